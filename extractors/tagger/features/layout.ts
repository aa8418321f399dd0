// Describes each paragraph by its style, its place, and the paragraphs that resemble it.
import { firstLine, type Layout, lastLine, right } from '#extractors/layout/model.ts';
import type { PreparedText } from '#extractors/outline/prepared-text.ts';
import { letterRuns } from '#extractors/text/characters.ts';
import type { Paragraph } from '../tokens.ts';
import { type Branch, hierarchyOf } from './hierarchy.ts';
import { extentOf, type ListEntry, listEntries, parentsOf } from './lists.ts';
import { magnitude, shapeOf } from './words.ts';

interface DescribedParagraph {
  readonly paragraph: Paragraph;
  /** Equal for paragraphs with the same style and kind of numbering, as the headings of one level are. */
  readonly form: string;
  readonly features: readonly string[];
}

/** What a paragraph is compared by. */
interface Traits {
  readonly paragraph: Paragraph;
  readonly style: readonly string[];
  readonly marker: string;
  readonly form: string;
  readonly wording: string;
  /** NaN if it has none. */
  readonly numeral: number;
}

/** Points. Indents that differ by less are the same. */
const indentStep = 6;
/** Points. Positions are rounded, so an indent of exactly one step may measure this much less. */
const roundingError = 0.03;
/** Letters that two paragraphs share if one repeats the other, as a heading repeats its line of the agenda. */
const repeatedLetters = 25;

export function* describedParagraphs(
  segmented: PreparedText,
  paragraphs: readonly Paragraph[],
): Generator<DescribedParagraph> {
  const { layout } = segmented;
  const body = bodyStyle(layout);
  const entries = listEntries(segmented);
  const [entryOf, parents] = [new Map(entries.map((entry) => [entry.block, entry])), parentsOf(entries)];
  const hierarchy = hierarchyOf(segmented);
  const fullWidth = paragraphs.map(widthOf).sort((a, b) => a - b)[Math.floor(0.9 * paragraphs.length)] || 1;
  const all = paragraphs.map((paragraph) => traitsOf(paragraph, layout, body));
  const [repeats, forms] = [Map.groupBy(all, ({ wording }) => wording), Map.groupBy(all, ({ form }) => form)];
  const ranks = new Map<string, number>();
  for (const [index, traits] of all.entries()) {
    const { paragraph, style, marker, form, wording, numeral } = traits;
    const rank = ranks.get(form) ?? 0;
    ranks.set(form, rank + 1);
    const peers = forms.get(form) ?? [];
    const same = repeats.get(wording) ?? [];
    const next = peers[rank + 1];
    const entry = entryOf.get(paragraph);
    const features = style.concat(
      placeOf(paragraph, paragraphs[index - 1], paragraphs[index + 1], layout, body),
      [
        `marker=${marker}`,
        `ending=${shapeOf(layout.text.charAt(paragraph.end - 1))}`,
        `length=${magnitude(paragraph.end - paragraph.start)}`,
        `width=${Math.min(5, Math.round((5 * widthOf(paragraph)) / fullWidth))},${paragraph.lines.length > 1}`,
      ],
      entry ? listFeatures(entry, parents.has(entry), layout) : [],
      hierarchyFeatures(hierarchy.get(paragraph)),
      [
        `position=${magnitude(index)}`,
        `tenth=${Math.floor((10 * index) / paragraphs.length)}`,
        `peers=${magnitude(peers.length)}`,
        `peerShare=${Math.round((8 * peers.length) / paragraphs.length)}`,
        `nextPeer=${next ? magnitude((next.paragraph.start - paragraph.end) / 20) : 'none'}`,
      ],
    );
    if (!Number.isNaN(numeral))
      features.push(
        `numbering=${peers[rank - 1]?.numeral === numeral - 1},${next?.numeral === numeral + 1},${numeral === 1}`,
      );
    if (wording.length > 5 && same.length > 1)
      features.push(`repeated=${same[0] !== traits},${same.at(-1) !== traits},${same.length > 2}`);
    yield { paragraph, form, features };
  }
}

const wordShape = shapeOf('Xy');

function traitsOf(paragraph: Paragraph, layout: Layout, body: BodyStyle): Traits {
  const opening = layout.text.slice(paragraph.start, Math.min(paragraph.end, paragraph.start + 60));
  const style = styleOf(paragraph, layout, body);
  const marker = shapeOf(/^\S{0,6}/u.exec(opening.slice(0, 6))?.[0] ?? '')
    .replaceAll(/0{1,9}/gu, '0')
    .replaceAll(/[Aa]{2,9}/gu, wordShape);
  return {
    paragraph,
    style,
    marker,
    form: `${style},${Math.round(leftOf(paragraph) / indentStep)},${paragraph.cell?.column},${marker}`,
    wording: letterRuns(opening.toLowerCase(), repeatedLetters, repeatedLetters).join('').slice(0, repeatedLetters),
    numeral: Number(/^\D{0,8}(?:\d{1,4}[./-](?=\d)){0,3}(\d{1,4})/u.exec(opening.slice(0, 30))?.[1]),
  };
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
    for (const block of layout.blocks) {
      const value = valueIn(block);
      weights.set(value, (weights.get(value) ?? 0) + block.end - block.start);
    }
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
  const size = Math.max(-2, Math.min(5, Math.round(8 * Math.log2(Math.max(1, line.size) / body.size))));
  const style = [`size=${size}`];
  if (line.bold) style.push('style=bold');
  if (line.boldLead > 0) style.push('style=boldLead');
  if (line.italic) style.push('style=italic');
  if (line.underlined) style.push('style=underlined');
  if (line.underlinedLead > 0) style.push('style=underlinedLead');
  if (!/\p{Ll}{2}/u.test(line.text) && /\p{Lu}{3}/u.test(line.text)) style.push('style=capitals');
  if (colourOf(paragraph, layout) !== body.colour) style.push('style=coloured');
  return style;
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
