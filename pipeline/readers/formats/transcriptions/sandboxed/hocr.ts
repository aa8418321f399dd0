// Reads hOCR 1.1 and 1.2: https://kba.github.io/hocr-spec/1.2/
import type { Box } from '#schemas/pages.ts';
import type { Point, TranscribedLine, TranscribedPage, TranscribedRegion, Transcription } from '../model.ts';
import { boxAround, lineOf, numberIn, type Piece, pointsIn, producerOf, regionOf, sizeOf } from './lines.ts';
import { childrenOf, type Element, findAll, textOf } from './markup.ts';

function ofClass(...names: string[]): (element: Element) => boolean {
  return ({ attributes }) => attributes.class?.split(/\s/).some((name) => names.includes(name)) ?? false;
}

const isWord = ofClass('ocrx_word', 'ocr_word');
const isLine = ofClass('ocr_line', 'ocrx_line');
const isCharacter = ofClass('ocrx_cinfo', 'ocr_cinfo');

export function readHocr(document: Element): Transcription {
  const system = findAll(document, 'meta').find(({ attributes }) => attributes.name === 'ocr-system');
  const producer = producerOf(system?.attributes.content);
  const pages = findAll(document, ofClass('ocr_page')).map((page): TranscribedPage => {
    const [x = 0, y = 0, width = 0, height = 0] = boxOf(page) ?? [];
    const image = (propertyOf(page, 'image') ?? propertyOf(page, 'file'))?.replace(/^["']|["']$/g, '');
    const regions = regionsIn(page, undefined);
    const upwards = /^ocrop/i.test(producer ?? '') && runsUpwards(regions);
    return {
      ...(image && { image }),
      ...sizeOf(x + width, y + height),
      unit: 'pixel',
      ...(upwards && { upwards }),
      regions,
    };
  });
  return { format: 'hocr', producer, pages };
}

/** Some versions of OCRopus count from the bottom of the image, against the specification. */
function runsUpwards(regions: readonly TranscribedRegion[]): boolean {
  const tops = regions.flatMap(({ lines }) => lines.flatMap(({ box }) => box?.[1] ?? []));
  return 2 * tops.filter((top, index) => top < (tops[index - 1] ?? top)).length >= tops.length;
}

/** Early versions of kraken separate properties by commas. */
function propertyOf({ attributes }: Element, name: string): string | undefined {
  const properties = (attributes.title ?? '').split(/;|(?<=\d), (?=[a-z])/).map((property) => property.trim());
  return properties.find((property) => property.startsWith(`${name} `))?.slice(name.length + 1);
}

const boxOf = (element: Element): Box | undefined =>
  boxAround(pointsIn(propertyOf(element, 'bbox') ?? propertyOf(element, 'poly')));

/** Tesseract writes headings as lines of the class `ocr_header`. A running header contains lines. */
function furnitureOf(element: Element): TranscribedRegion['furniture'] {
  if (ofClass('ocr_pageno')(element)) return 'page-number';
  const isHeader = ofClass('ocr_header')(element) && findAll(element, isLine).length > 0;
  return isHeader || ofClass('ocr_footer')(element) ? 'running-line' : undefined;
}

/** A line, or any other innermost element with a box and words or text. */
function holdsLine(element: Element): boolean {
  if (isLine(element) || isWord(element)) return true;
  if (!boxOf(element) || findAll(element, isLine).length > 0) return false;
  return childrenOf(element).every(
    (child) => isWord(child) || findAll({ ...element, children: [child] }, hasBox).length === 0,
  );
}

const hasBox = (element: Element): boolean => boxOf(element) !== undefined;

/** Lines that follow each other in one element are a region. */
function regionsIn(parent: Element, inherited: TranscribedRegion['furniture']): TranscribedRegion[] {
  const regions: TranscribedRegion[] = [];
  let lines: TranscribedLine[] = [];
  const endRegion = (): void => {
    regions.push(...regionOf(lines, boxOf(parent), inherited));
    lines = [];
  };
  for (const child of childrenOf(parent).filter(({ name }) => name !== 'br')) {
    const own = furnitureOf(child);
    const isLeaf = holdsLine(child);
    if (own || !isLeaf) endRegion();
    if (!isLeaf) regions.push(...regionsIn(child, own ?? inherited));
    else if (own) regions.push(...regionOf(read(child), boxOf(child), own));
    else lines.push(...read(child));
  }
  endRegion();
  return regions;
}

/** Without rejected alternatives, and without the characters that repeat or replace the text of a word. */
function readingOf(node: Element | string): string {
  if (typeof node === 'string') return node;
  if (node.name === 'del' && ofClass('alt')(node)) return '';
  const characters = childrenOf(node).filter(isCharacter);
  const text = node.children.map((child) => (characters.some((one) => one === child) ? '' : readingOf(child))).join('');
  return text.trim() || characters.length === 0 ? text : characters.map(textOf).join('');
}

function read(line: Element): TranscribedLine[] {
  const pieces = findAll(line, isWord).map(
    (word): Piece => ({
      text: readingOf(word),
      box: boxOf(word),
      bold: findAll(word, ({ name }) => name === 'b' || name === 'strong').length > 0,
    }),
  );
  // kraken writes the spaces as words too.
  const words = pieces.map(({ text }) => text).join(pieces.some(({ text }) => text === ' ') ? '' : ' ');
  const whole = readingOf(line);
  const isAllInWords = whole.replace(/\s/g, '') === words.replace(/\s/g, '');
  const box = boxOf(line);
  return lineOf(isAllInWords ? words : whole, pieces, { box, baseline: box ? baselineOf(line, box) : [] });
}

/** `baseline` is a slope and an offset from the bottom left corner. `textangle` turns counter-clockwise. */
function baselineOf(line: Element, [x, y, width, height]: Box): Point[] {
  const [right, bottom] = [x + width, y + height];
  const turned: Readonly<Record<number, string>> = {
    90: `${right} ${bottom} ${right} ${y}`,
    180: `${right} ${y} ${x} ${y}`,
    270: `${x} ${y} ${x} ${bottom}`,
  };
  const angle = numberIn(propertyOf(line, 'textangle'));
  if (angle && turned[angle]) return pointsIn(turned[angle]);
  const [first, ...more] = pointsIn(propertyOf(line, 'baseline'));
  if (!first || more.length > 0) return [];
  return [x, right].map((at) => [at, bottom + first[1] + first[0] * (at - x)]);
}
