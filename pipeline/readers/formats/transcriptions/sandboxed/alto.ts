// Reads ALTO 2 to 4: https://www.loc.gov/standards/alto/
import type { Box } from '#schemas/pages.ts';
import {
  type Point,
  type TranscribedLine,
  type TranscribedRegion,
  type Transcription,
  transcribedPage,
} from '../model.ts';
import { type BrokenParts, brokenPartsOf } from './broken-words.ts';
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

/** The tags and styles of a file, by id. */
type Definitions = ReadonlyMap<string | undefined, Element>;

const margins = new Map<string, TranscribedRegion['furniture']>([
  ['TopMargin', 'running-line'],
  ['BottomMargin', 'running-line'],
  ['LeftMargin', 'margin'],
  ['RightMargin', 'margin'],
]);

export function readAlto(root: Element): Transcription {
  const [description] = childrenOf(root, 'Description');
  const described = (name: string): string => textOf(findAll(description, name)[0]).trim();
  // Until version 2 the unit could be left out.
  const usual = /ns-v2|ccs-gmbh/.test(root.attributes.xmlns ?? '') ? 'mm10' : 'pixel';
  const unit = transcribedPage.shape.unit.safeParse(described('MeasurementUnit') || usual).data;
  if (unit === undefined) throw new Error('its MeasurementUnit is not pixel, mm10 or inch1200');
  const defined = [...childrenOf(root, 'Tags'), ...childrenOf(root, 'Styles')].flatMap((list) => childrenOf(list));
  const definitions = new Map(defined.map((element) => [element.attributes.ID, element]));
  const order = findAll(childrenOf(root, 'ReadingOrder')[0], 'ElementRef').flatMap(({ attributes }) =>
    idsIn(attributes.REF),
  );
  const image = described('fileName');
  const pages = findAll(root, 'Page');
  const broken = brokenPartsOf(findAll(root, 'String'));
  return {
    format: 'alto',
    producer: producerOf(`${described('softwareName')} ${described('softwareVersion')}`),
    pages: pages.map((page) => {
      const { size } = sizeOf(numberIn(page.attributes.WIDTH), numberIn(page.attributes.HEIGHT));
      const blackened = blackenedIn(page, definitions, size);
      return {
        ...(image && pages.length === 1 && { image }),
        ...(size && { size }),
        unit,
        regions: regionsOf(page, order, definitions, broken),
        ...(blackened.length > 0 && { blackened }),
      };
    }),
  };
}

/** The areas of redacted blocks, and of redacted lines and words without text. Transkribus starts an id with the type. */
function blackenedIn(page: Element, definitions: Definitions, size: Point | undefined): Box[] {
  const isEmpty = (element: Element): boolean =>
    ![element, ...findAll(element, 'String')].some(({ attributes }) => attributes.CONTENT?.trim());
  const isArea = (element: Element): boolean =>
    [element.attributes.TYPE, element.attributes.ID, ...labelsOf(element, definitions)].some(isBlackening) &&
    element.name !== 'SP' &&
    (element.name.endsWith('Block') || isEmpty(element));
  return findAll(page, isArea).flatMap((part) =>
    redactedArea(boxOf(part), part.name === 'ComposedBlock' || isEmpty(part), size),
  );
}

const idsIn = (references = ''): string[] => references.split(/\s/).filter((id) => id !== '');

/** Lines that stand in no block are one. */
function blocksIn(space: Element): Element[] {
  const inner = childrenOf(space).flatMap((child) => (child.name === 'TextLine' ? [] : blocksIn(child)));
  return childrenOf(space, 'TextLine').length > 0 || space.name === 'TextBlock' ? [space, ...inner] : inner;
}

function regionsOf(
  page: Element,
  order: readonly string[],
  definitions: Definitions,
  broken: BrokenParts,
): TranscribedRegion[] {
  const blocks = childrenOf(page).flatMap((space) => blocksIn(space).map((block) => ({ space, block })));
  const ids = order.length > 0 ? order : chainOf(blocks.map(({ block }) => block));
  const ranks = new Map<string | undefined, number>(ids.map((id, rank) => [id, rank]));
  const rankOf = (element: Element | undefined): number | undefined => ranks.get(element?.attributes.ID);
  return sortedBy(blocks, ({ block }) => rankOf(block) ?? rankOf(childrenOf(block, 'TextLine')[0])).flatMap(
    ({ space, block }) => {
      const labels = labelsOf(block, definitions);
      const lines = sortedBy(childrenOf(block, 'TextLine'), rankOf).flatMap((line) =>
        read(line, block, definitions, broken),
      );
      return regionOf(lines, boxOf(block), labels.map(furnitureOf).find(Boolean) ?? margins.get(space.name));
    },
  );
}

/** The ids of the blocks in the order that IDNEXT gives. */
function chainOf(blocks: readonly Element[]): string[] {
  const next = new Map(blocks.map(({ attributes }) => [attributes.ID, attributes.IDNEXT]));
  const followers = new Set(next.values());
  const chain = new Set<string>();
  for (const first of next.keys())
    for (let id = followers.has(first) ? undefined : first; id && !chain.has(id); id = next.get(id)) chain.add(id);
  return [...chain];
}

const labelsOf = ({ attributes }: Element, definitions: Definitions): (string | undefined)[] =>
  idsIn(attributes.TAGREFS).map((id) => definitions.get(id)?.attributes.LABEL);

function read(line: Element, block: Element, definitions: Definitions, broken: BrokenParts): TranscribedLine[] {
  const children = childrenOf(line).filter(({ name }) => name === 'String' || name === 'SP' || name === 'HYP');
  const hasSpaces = children.some(({ name }) => name === 'SP');
  const pieces: Piece[] = [];
  let text = '';
  for (const [index, child] of children.entries()) {
    if (child.name !== 'String') continue;
    const { SUBS_TYPE, STYLE } = child.attributes;
    const written = broken.get(child)?.text ?? child.attributes.CONTENT ?? '';
    const isBroken = children[index + 1]?.name === 'HYP' || SUBS_TYPE === 'HypPart1';
    const content = isBroken && !/[-¬=⸗\u00AD]$/u.test(written) ? `${written}-` : written;
    const inherited = [child, line, block].flatMap(({ attributes }) => idsIn(attributes.STYLEREFS));
    const style = STYLE ?? inherited.map((id) => definitions.get(id)).find(isTextStyle)?.attributes.FONTSTYLE ?? '';
    const blackened = [child, line, block].some((element) => labelsOf(element, definitions).some(isBlackening));
    pieces.push({
      text: content,
      spelled: broken.get(child)?.spelled,
      box: boxOf(child),
      bold: /bold/.test(style),
      struck: /strikethrough/.test(style),
      blackened,
    });
    text += hasSpaces && children[index - 1]?.name === 'String' ? content : ` ${content}`;
  }
  const box = boxOf(line);
  return lineOf(text, pieces, { box, baseline: baselineOf(line.attributes.BASELINE, box) });
}

const isTextStyle = (element: Element | undefined): boolean => element?.name === 'TextStyle';

/** Before version 4.2 it is a single height. */
function baselineOf(text: string | undefined, box: Box | undefined): Point[] {
  const points = pointsIn(text);
  const y = numberIn(text);
  if (points.length > 1 || !box || y === undefined || y <= box[1] || y > box[1] + box[3]) return points;
  return [box[0], box[0] + box[2]].map((x) => [x, y]);
}

function boxOf(element: Element): Box | undefined {
  const [x, y, width, height] = ['HPOS', 'VPOS', 'WIDTH', 'HEIGHT'].map((name) => numberIn(element.attributes[name]));
  if (x !== undefined && y !== undefined && width && height && width > 0 && height > 0) return [x, y, width, height];
  return boxAround(pointsIn(childrenOf(childrenOf(element, 'Shape')[0], 'Polygon')[0]?.attributes.POINTS));
}
