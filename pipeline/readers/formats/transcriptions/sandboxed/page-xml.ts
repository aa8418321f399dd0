// Reads PAGE XML 2010 to 2019, with the extensions of Transkribus: https://github.com/PRImA-Research-Lab/PAGE-XML
import type { Box } from '#schemas/pages.ts';
import type { Point, TranscribedLine, TranscribedRegion, Transcription } from '../model.ts';
import {
  boxAround,
  furnitureOf,
  isBlackening,
  lineOf,
  numberIn,
  type Piece,
  pointsIn,
  producerOf,
  redactedArea,
  regionOf,
  sizeOf,
} from './lines.ts';
import { childrenOf, type Element, findAll, sortedBy, textOf } from './markup.ts';

export function readPageXml(root: Element): Transcription {
  const [metadata] = childrenOf(root, 'Metadata');
  const creator = textOf(childrenOf(metadata, 'Creator')[0]);
  // Transkribus lists every step with its author's e-mail address there.
  const isTranskribus = /transkribus|^prov=/i.test(creator) || childrenOf(metadata, 'TranskribusMetadata').length > 0;
  const step = childrenOf(metadata, 'MetadataItem').find(
    ({ attributes }) => attributes.name === 'machineTranscription',
  );
  const model = producerOf(step?.attributes.value);
  return {
    format: 'page',
    producer: isTranskribus ? 'Transkribus' : producerOf(creator.trim().split('\n', 1)[0]),
    pages: childrenOf(root, 'Page').map((page) => {
      const { imageFilename: image, imageWidth, imageHeight } = page.attributes;
      const order = childrenOf(page, 'ReadingOrder').flatMap(referencesIn);
      const { size } = sizeOf(numberIn(imageWidth), numberIn(imageHeight));
      const blackened = blackenedIn(page, size);
      return {
        ...(image && { image }),
        ...(size && { size }),
        unit: 'pixel',
        ...(model && { model }),
        regions: regionsIn(page, new Map(order.map((id, rank) => [id, rank])), { count: 0 }),
        ...(blackened.length > 0 && { blackened }),
      };
    }),
  };
}

function referencesIn(group: Element): string[] {
  const members = sortedBy(childrenOf(group), indexOf).flatMap(referencesIn);
  return group.attributes.regionRef ? [group.attributes.regionRef, ...members] : members;
}

/** The properties of each `name {key:value; …}` in the `custom` attribute. */
function customOf({ attributes }: Element, name: string): Record<string, string>[] {
  return (attributes.custom ?? '').split('}').flatMap((tag) => {
    const [tagName = '', properties = ''] = tag.split('{');
    const pairs = properties.split(';').map((pair) => pair.split(':').map((part) => part.trim()));
    return tagName.trim().toLowerCase() === name.toLowerCase() ? Object.fromEntries(pairs) : [];
  });
}

const indexOf = (element: Element): number | undefined =>
  numberIn(element.attributes.index ?? customOf(element, 'readingOrder')[0]?.index);

/** Until 2010 each point was an element. */
function pointsOf(parent: Element, name: string): Point[] {
  const [shape] = childrenOf(parent, name);
  const listed = childrenOf(shape, 'Point').map(({ attributes: { x, y } }) => `${x},${y}`);
  return pointsIn(shape?.attributes.points ?? listed.join(' '));
}

const boxOf = (element: Element): Box | undefined => boxAround(pointsOf(element, 'Coords'));
const typeOf = (element: Element): string | undefined =>
  customOf(element, 'structure')[0]?.type ?? element.attributes.type;
const hasBlackeningType = (element: Element): boolean =>
  [element.attributes, ...customOf(element, 'structure'), ...customOf(element, 'regionType')].some(({ type }) =>
    isBlackening(type),
  );
const isBlackened = (element: Element): boolean =>
  hasBlackeningType(element) || customOf(element, 'blackening').length > 0;

/** The areas of redacted regions, and of redacted lines and words without text. Other lines may lie under them. */
function blackenedIn(page: Element, size: Point | undefined): Box[] {
  const isEmpty = (element: Element): boolean => textOf(element).trim() === '';
  return findAll(page, (element) => isBlackened(element) && (isRegion(element) || isEmpty(element))).flatMap((part) =>
    redactedArea(boxOf(part), isEmpty(part), size),
  );
}

/** Of several readings, the one with the lowest index is the main one. */
function unicodeOf(element: Element): string {
  const [main] = sortedBy(childrenOf(element, 'TextEquiv'), indexOf);
  return textOf(childrenOf(main, 'Unicode')[0]) || textOf(childrenOf(main, 'PlainText')[0]);
}

const isRegion = ({ name }: Element): boolean => name.endsWith('Region') || name === 'TableCell';
const subregionsOf = (parent: Element): Element[] => childrenOf(parent).filter(isRegion);

type Ranks = ReadonlyMap<string | undefined, number>;

/** A reading order may list the cells of a table and not the table. */
function rankIn(ranks: Ranks, region: Element): number | undefined {
  const nested = (): number[] => subregionsOf(region).flatMap((part) => rankIn(ranks, part) ?? []);
  return ranks.get(region.attributes.id) ?? nested().sort((one, other) => one - other)[0];
}

function regionsIn(parent: Element, ranks: Ranks, tables: { count: number }, isHidden = false): TranscribedRegion[] {
  const rankOf = (region: Element): number | undefined => (ranks.size > 0 ? rankIn(ranks, region) : indexOf(region));
  const table = parent.name === 'TableRegion' ? tables.count++ : undefined;
  return sortedBy(subregionsOf(parent), rankOf).flatMap((region) => {
    const blackened = isHidden || isBlackened(region);
    const nested = regionsIn(region, ranks, tables, blackened);
    const lines = sortedBy(childrenOf(region, 'TextLine'), indexOf).flatMap((line) => read(line, blackened));
    const unplaced = lines.length + nested.length > 0 ? [] : unicodeOf(region).split('\n');
    const all = [...lines, ...unplaced.flatMap((text) => lineOf(text, [{ text, blackened }], nowhere))];
    const role = childrenOf(childrenOf(region, 'Roles')[0], 'TableCellRole')[0]?.attributes;
    const row = numberIn(region.attributes.row ?? role?.rowIndex);
    const column = numberIn(region.attributes.col ?? role?.columnIndex) ?? 0;
    const own = regionOf(all, boxOf(region), furnitureOf(typeOf(region)));
    if (own[0] && table !== undefined && row !== undefined) own[0].cell = [table, row, column];
    return [...own, ...nested];
  });
}

const nowhere = { box: undefined, baseline: [] };

function read(line: Element, isHidden: boolean): TranscribedLine[] {
  const pieces = sortedBy(childrenOf(line, 'Word'), indexOf).map(
    (word): Piece => ({
      text: unicodeOf(word),
      box: boxOf(word),
      ...styleOf([word, line].flatMap(stylesOf)),
      ...(customOf(word, 'textStyle').some(({ strikethrough }) => strikethrough === 'true') && { struck: true }),
      blackened: isBlackened(word),
    }),
  );
  const text = unicodeOf(line).trim() ? unicodeOf(line) : pieces.map((word) => word.text).join(' ');
  const tagged = lineOf(text, taggedWords(text, line, isHidden), nowhere)[0]?.words ?? [];
  return lineOf(text, pieces, { box: boxOf(line), baseline: pointsOf(line, 'Baseline') }).map((found) => ({
    ...found,
    words: found.words.map((word, index) => ({ ...word, ...tagged[index] })),
  }));
}

type Style = Readonly<Record<string, string>>;

const stylesOf = (element: Element): Style[] => childrenOf(element, 'TextStyle').map(({ attributes }) => attributes);

function styleOf(styles: readonly Style[]): Pick<Piece, 'bold' | 'struck'> {
  const has = (name: string): boolean => styles.some((style) => style[name] === 'true' || style[name] === '1');
  return { bold: has('bold'), struck: has('strikethrough') };
}

/** Transkribus tags ranges of a line's characters. A style must cover all but the last of a word, a redaction any one. */
function taggedWords(text: string, line: Element, isHidden: boolean): Piece[] {
  const [own, ranges, redactions] = [stylesOf(line), customOf(line, 'textStyle'), customOf(line, 'blackening')];
  const isAllHidden = isHidden || hasBlackeningType(line);
  return Array.from(text.matchAll(/\S{1,1000}/g), ({ 0: word, index }) => {
    const last = index + Math.max(1, word.length - 1);
    const styles = ranges.filter(
      ({ offset, length }) => Number(offset) <= index && last <= Number(offset) + Number(length),
    );
    // A range that cannot be read, or lies beyond the text, covers the line.
    const isClear = ({ offset, length }: Style): boolean =>
      Number(offset) < text.length &&
      (index + word.length <= Number(offset) || index >= Number(offset) + Number(length));
    return { text: word, ...styleOf([...own, ...styles]), blackened: isAllHidden || !redactions.every(isClear) };
  });
}
