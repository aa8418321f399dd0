// Describes each paragraph by its style, its place, and the paragraphs that resemble it.
import { firstLine, type Layout, lastLine, right } from '../../layout/model.ts';
import type { PreparedText } from '../../outline/prepared-text.ts';
import type { Paragraph } from '../tokens.ts';
import { type Branch, hierarchyOf } from './hierarchy.ts';
import { extentOf, type ListEntry, listEntries, parentsOf } from './lists.ts';
import { magnitude, shapeOf } from './words.ts';

export interface DescribedParagraph {
  readonly paragraph: Paragraph;
  /** Equal for paragraphs with the same style and kind of numbering, as the headings of one level are. */
  readonly form: string;
  /** Its place among all paragraphs, and among those of its form. */
  readonly index: number;
  readonly rank: number;
  readonly peers: readonly Paragraph[];
}

export interface LayoutFeatures {
  readonly described: readonly DescribedParagraph[];
  featuresOf(described: DescribedParagraph): string[];
}

/** Points. Indents that differ by less are the same. */
const indentStep = 6;
/** Points. Positions are rounded, so an indent of exactly one step may measure this much less. */
const roundingError = 0.03;
/** Letters that two paragraphs share if one repeats the other, as a heading repeats its line of the agenda. */
const repeatedLetters = 25;

export function layoutFeatures(segmented: PreparedText, paragraphs: readonly Paragraph[]): LayoutFeatures {
  const { layout } = segmented;
  const { text } = layout;
  const body = bodyStyle(layout);
  const opening = ({ start, end }: Paragraph, length: number): string =>
    text.slice(start, Math.min(end, start + length));
  const wording = (paragraph: Paragraph): string =>
    opening(paragraph, 60).toLowerCase().replaceAll(/\P{L}/gu, '').slice(0, repeatedLetters);
  const numeral = (paragraph: Paragraph | undefined): number =>
    Number(paragraph && /^\D{0,8}(?:\d{1,4}[./-](?=\d)){0,3}(\d{1,4})/u.exec(opening(paragraph, 30))?.[1]);
  const markerOf = (paragraph: Paragraph): string =>
    shapeOf(/^\S{0,6}/u.exec(opening(paragraph, 6))?.[0] ?? '')
      .replaceAll(/0{1,9}/gu, '0')
      .replaceAll(/[Aa]{2,9}/gu, shapeOf('Xy'));
  const entries = listEntries(segmented);
  const [entryOf, parents] = [new Map(entries.map((entry) => [entry.block, entry])), parentsOf(entries)];
  const hierarchy = hierarchyOf(segmented);
  const fullWidth = paragraphs.map(widthOf).sort((a, b) => a - b)[Math.floor(0.9 * paragraphs.length)] || 1;
  const repeats = Map.groupBy(paragraphs, wording);
  const forms = new Map<string, Paragraph[]>();
  const described = paragraphs.map((paragraph, index) => {
    const indent = Math.round(leftOf(paragraph) / indentStep);
    const form = [...styleOf(paragraph, layout, body), indent, paragraph.cell?.column, markerOf(paragraph)].join();
    const peers = forms.get(form) ?? [];
    forms.set(form, peers);
    return { paragraph, form, index, rank: peers.push(paragraph) - 1, peers };
  });
  const featuresOf = ({ paragraph, index, rank, peers }: DescribedParagraph): string[] => {
    const same = repeats.get(wording(paragraph)) ?? [];
    const [own, next] = [numeral(paragraph), peers[rank + 1]];
    const entry = entryOf.get(paragraph);
    const numbering = `${numeral(peers[rank - 1]) === own - 1},${numeral(next) === own + 1},${own === 1}`;
    return [
      ...styleOf(paragraph, layout, body),
      ...placeOf(paragraph, paragraphs[index - 1], paragraphs[index + 1], layout, body),
      `marker=${markerOf(paragraph)}`,
      `ending=${shapeOf(text.charAt(paragraph.end - 1))}`,
      `length=${magnitude(paragraph.end - paragraph.start)}`,
      `width=${Math.min(5, Math.round((5 * widthOf(paragraph)) / fullWidth))},${paragraph.lines.length > 1}`,
      ...(entry ? listFeatures(entry, parents.has(entry), layout) : []),
      ...hierarchyFeatures(hierarchy.get(paragraph)),
      `position=${magnitude(index)}`,
      `tenth=${Math.floor((10 * index) / paragraphs.length)}`,
      `peers=${magnitude(peers.length)}`,
      `peerShare=${Math.round((8 * peers.length) / paragraphs.length)}`,
      `nextPeer=${next ? magnitude((next.start - paragraph.end) / 20) : 'none'}`,
      ...(Number.isNaN(own) ? [] : [`numbering=${numbering}`]),
      ...(wording(paragraph).length > 5 && same.length > 1
        ? [`repeated=${same[0] !== paragraph},${same.at(-1) !== paragraph},${same.length > 2}`]
        : []),
    ];
  };
  return { described, featuresOf };
}

function listFeatures(entry: ListEntry, isNested: boolean, { bodyEnd }: Layout): string[] {
  const { list, rank, mark, index } = entry;
  const { start, end } = extentOf(entry);
  const isDense = list[rank - 1]?.index === index - 1 || list[rank + 1]?.index === index + 1;
  return [
    `list.numeral=${mark.numeral},${mark.value.length > 1},${mark.word !== ''}`,
    `list.length=${magnitude(list.length)}`,
    `list.share=${Math.round((5 * (end - start)) / bodyEnd)}`,
    `list.place=${rank === 0},${rank === list.length - 1},${list[0]?.value === 1}`,
    `list.nested=${isNested},${isDense}`,
  ];
}

function hierarchyFeatures(branch: Branch | undefined): string[] {
  if (!branch) return [];
  const { above, labels, decisions } = branch;
  const parent = above.at(-1);
  return [
    `parent=${parent && (parent.label ?? parent.isNumbered)}`,
    `governed=${above.some(({ label }) => label)},${above.some(({ isNumbered }) => isNumbered)}`,
    `governs=${Math.min(2, decisions)},${Math.min(2, labels - decisions)}`,
  ];
}

function widthOf({ lines }: Paragraph): number {
  return lines.reduce((max, { box }) => Math.max(max, box[2]), 0);
}

interface BodyStyle {
  readonly size: number;
  readonly left: number;
  readonly colour: string | undefined;
}

/** The style of most of the text. */
function bodyStyle(layout: Layout): BodyStyle {
  const commonest = <Value>(valueIn: (paragraph: Paragraph) => Value): Value | undefined => {
    const weights = new Map<Value, number>();
    for (const block of layout.blocks)
      weights.set(valueIn(block), (weights.get(valueIn(block)) ?? 0) + block.end - block.start);
    return [...weights].sort((a, b) => b[1] - a[1])[0]?.[0];
  };
  return {
    size: commonest((block) => Math.round(2 * firstLine(block).size) / 2) || 1,
    left: commonest((block) => Math.round(leftOf(block))) ?? 0,
    colour: commonest((block) => colourOf(block, layout)),
  };
}

function leftOf(paragraph: Paragraph): number {
  return firstLine(paragraph).box[0] - (paragraph.print?.shift ?? 0);
}

function colourOf(paragraph: Paragraph, { pages }: Layout): string {
  const { page, words } = firstLine(paragraph);
  return pages[page - 1]?.styles[words.at(-1)?.word.style ?? 0]?.colour ?? '';
}

function styleOf(paragraph: Paragraph, layout: Layout, body: BodyStyle): string[] {
  const line = firstLine(paragraph);
  const flags = {
    bold: line.bold,
    boldLead: line.boldLead > 0,
    italic: line.italic,
    underlined: line.underlined,
    underlinedLead: line.underlinedLead > 0,
    capitals: /\p{Lu}{3}/u.test(line.text) && !/\p{Ll}{2}/u.test(line.text),
    coloured: colourOf(paragraph, layout) !== body.colour,
  };
  const size = Math.max(-2, Math.min(5, Math.round(8 * Math.log2(Math.max(1, line.size) / body.size))));
  return [`size=${size}`, ...Object.entries(flags).flatMap(([name, isSet]) => (isSet ? `style=${name}` : []))];
}

function placeOf(
  paragraph: Paragraph,
  above: Paragraph | undefined,
  below: Paragraph | undefined,
  { pages, blocks }: Layout,
  body: BodyStyle,
): string[] {
  const { box, page, source } = firstLine(paragraph);
  const { cell, margin, contents, caption } = paragraph;
  const steps = (points: number): number =>
    Math.sign(points) * Math.round(Math.log2(1 + Math.abs(points) / indentStep));
  const shift = (other: Paragraph | undefined): number | undefined =>
    other && Math.sign(Math.trunc((leftOf(other) - leftOf(paragraph)) / (indentStep - roundingError)));
  const gap = (upper: Paragraph | undefined, lower: Paragraph | undefined): string | number => {
    if (!upper || !lower || lastLine(upper).page !== firstLine(lower).page) return 'page';
    const lines = (firstLine(lower).baseline - lastLine(upper).baseline) / body.size;
    return lines < 0.5 ? 'beside' : Math.min(8, Math.round(2 * lines));
  };
  const width = pages[page - 1]?.width ?? 0;
  const isCentred = Math.abs(box[0] + right(box) - width) < 4 * indentStep && box[2] < 0.6 * width;
  return [
    `indent=${steps(leftOf(paragraph) - body.left)}`,
    `shifts=${shift(above)},${shift(below)}`,
    `above=${gap(above, paragraph)}`,
    `below=${gap(paragraph, below)}`,
    `page=${Math.max(1, Math.min(page - (blocks[0]?.lines[0]?.page ?? 1) + 1, 3))}`,
    `source=${source}`,
    ...(isCentred ? ['centred'] : []),
    ...(cell
      ? [`column=${Math.min(cell.column, 3)}/${Math.min(cell.columns, 4)}`, `row=${Math.min(cell.row, 2)}`]
      : []),
    ...(margin ? [`margin=${margin}`] : []),
    ...(contents ? ['contents'] : []),
    ...(caption ? ['caption'] : []),
  ];
}
