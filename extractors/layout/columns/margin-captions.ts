// Words of a page → its parts in reading order, where headings stand in the margin beside the text they head.
//
//   The president called the meeting to      CALL TO ORDER
//   order at 7:32.
//   Moved by Ames, seconded by Foss, to      APPROVAL OF
//   approve the minutes.                     MINUTES          ← read before the text beside it
//
//   APPROVAL OF     Moved by Ames, seconded by Foss, to
//   MINUTES         approve the minutes.                      ← the same on the left, where headings take several lines
//
//   § 5             The board heard the manager's report
//   Rents in 2032   and agreed to it.                         ← or have numbers

import { runsOf } from '#extractors/text/runs.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { extentOf, rowsBy, wordsOfLines } from '../geometry/measures.ts';
import { lineOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import { captionThresholds as t } from '../thresholds.ts';
import { beginsOf } from './begins.ts';
import type { PrintPart } from './print-columns.ts';

/** Given the pages and the upright words of each, returns the parts of each page with captions, by page number. */
export function captionParts(
  pages: readonly PageModel[],
  wordsOf: (page: PageModel) => readonly Word[],
): ReadonlyMap<number, readonly PrintPart[]> {
  const read = pages.map((page) => ({ page, words: wordsOf(page) }));
  for (const find of [captionsOn, captionsBefore]) {
    const found = read.flatMap(({ page, words }) => {
      const captions = find(page, words);
      return captions.length > 0 ? [{ page, words, captions }] : [];
    });
    const all = found.flatMap(({ captions }) => captions);
    const isTorn = find === captionsOn || all.filter(({ length }) => length > 1).length >= t.tornCaptions;
    if (all.length >= t.captions && isTorn && !areLabels(all))
      return new Map(found.map(({ page, words, captions }) => [page.number, partsOf(words, captions)]));
  }
  return new Map();
}

/** `PROPOSAL:`, `DECISION:`, `PROPOSAL:`: what comes again and again labels the parts of items. */
function areLabels(captions: readonly Caption[]): boolean {
  const said = captions.map((caption) => caption.map(({ text }) => text).join(' '));
  return new Set(said).size < t.distinctShare * said.length;
}

/** The lines of one heading in the margin, from top to bottom. */
type Caption = readonly Line[];

/** The captions right of the text, at the edge where most lines in capitals or bold begin. */
function captionsOn(page: PageModel, words: readonly Word[]): readonly Caption[] {
  const edges = headedEdges(page, words, edgesOf(words));
  const rows = edges.length > 0 ? rowsBy(words, () => t.sameRowPt) : [];
  const found = edges.flatMap((x) => {
    if (rows.filter((row) => mayHead(page, row, placeOf(x, x, row))).length < t.captionsOnPage) return [];
    const open = rows.flatMap((row) => partedAt(x, x, row)).map(([text, margin]) => ({ text, margin }));
    const margins = open.flatMap(({ text, margin }) =>
      margin.length > 0 ? [{ text, line: lineOf(page, margin) }] : [],
    );
    if (margins.filter(({ line }) => isHeading(line)).length < t.captionsOnPage) return [];
    const isTitle = (text: readonly Word[]) => text.length > 0 && isHeading(lineOf(page, text));
    const lines = margins.flatMap(({ text, line }) => (isTitle(text) ? [] : [line]));
    const captions = groupsOf(lines.filter(isHeading));
    const texts = open.filter(({ text }) => text.length > 0);
    const isMargin = captions.flat().length >= t.headingShare * lines.length;
    return isMargin && areCaptions(captions, texts) ? [captions] : [];
  });
  return found.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

/**
 * The captions left of the text, before the edge at which most rows of it begin; each opens in capitals, in bold or with
 * the next number: `§ 5`. What stands there with no text beside it is text itself.
 */
function captionsBefore(page: PageModel, words: readonly Word[]): readonly Caption[] {
  const x = textEdge(words);
  if (x === null) return [];
  const rows = rowsBy(words, () => t.sameRowPt).flatMap((row) => partedAt(x, x - t.gapPt, row));
  const open = rows.map(([margin, text]) => ({ text, margin }));
  const lines = open.flatMap(({ margin }) => (margin.length > 0 ? [lineOf(page, margin)] : []));
  const texts = open.filter(({ text }) => text.length > 0);
  const beside = groupsOf(lines).filter(standsBeside(texts));
  const marked = beside.filter((group, i) => opensCaption(group, beside[i - 1]));
  const captions = marked.length > 0 ? marked : beside.filter(opensPlainly);
  const isMargin = captions.flat().length >= t.headingShare * beside.flat().length;
  const top = captions[0]?.[0]?.baseline ?? Infinity;
  const below = texts.filter(({ text }) => (text[0]?.baseline ?? 0) > top - t.sameRowPt);
  const prose = below.filter(({ text }) => text.length >= t.proseWords).length;
  const split = below.filter(({ text, margin }) => hasGap(text) || hasGap(margin));
  const isText = prose > t.proseShare * below.length && split.length < t.splitShare * below.length;
  return isMargin && isText ? captions : [];
}

/** Given a row from left to right, returns its words before and behind an edge; nothing where one before it reaches over `end`. */
function partedAt(x: number, end: number, row: readonly Word[]): [readonly Word[], readonly Word[]][] {
  const at = placeOf(x, end, row);
  return at < 0 ? [] : [[row.slice(0, at), row.slice(at)]];
}

/** How many words of a row stand before an edge; -1 where one of them reaches over `end`. */
function placeOf(x: number, end: number, row: readonly Word[]): number {
  let before = 0;
  for (const { box } of row) {
    if (box[0] >= x - t.edgePt) break;
    if (right(box) >= end) return -1;
    before++;
  }
  return before;
}

/** Edges behind which enough words are bold or in capitals: the rows are not looked at for any other. */
function headedEdges({ styles }: PageModel, words: readonly Word[], edges: readonly number[]): readonly number[] {
  const least = Math.min(...edges) - t.edgePt;
  const loud = words.filter(
    ({ box, text, style }) =>
      box[0] >= least && (styles[style]?.bold || (isInCapitals(text) && /\p{L}{2}/u.test(text))),
  );
  return edges.filter((x) => loud.filter(({ box }) => box[0] >= x - t.edgePt).length >= t.captionsOnPage);
}

/** False where the words of a row from one on are no heading for sure, which is told without making a line of them. */
function mayHead({ styles }: PageModel, row: readonly Word[], from: number): boolean {
  if (from < 0 || from === row.length) return false;
  const isLoud =
    row.every(({ text }, i) => i < from || isInCapitals(text)) ||
    row.some(({ style }, i) => i >= from && styles[style]?.bold);
  return isLoud && row.some(({ text }, i) => i >= from && /\p{L}{2}/u.test(text));
}

/** A gap as between columns stands in the row. */
function hasGap(row: readonly Word[]): boolean {
  return row.some(({ box }, i) => i > 0 && box[0] - right(row[i - 1]?.box ?? box) > t.columnPt);
}

function opensCaption([first, ...more]: Caption, before: Caption | undefined): boolean {
  if (first === undefined) return false;
  if (isHeading(first)) return true;
  const [own, last] = [first, before?.[0]].map((line) => captionNumber.exec(line?.text ?? '')?.[1]);
  const isTitled = [first, ...more].some(({ text }) => /\p{L}{3}/u.test(text));
  return own !== undefined && isTitled && (last === undefined || Number(own) === Number(last) + 1);
}

/** `Minutes of May 4`, set as the text beside it: where no heading of the margin stands out, a capital opens them. */
function opensPlainly([first]: Caption): boolean {
  return first !== undefined && /^\p{Lu}/u.test(first.text) && !/[:;]$/u.test(first.text);
}

/** `§ 5`, `Item 5`, `5.` */
const captionNumber = /^(?:§|\p{L}{2,9}\.?)?\s?(\d{1,3})[.:)]?(?:\s|$)/u;

/** The first line of a caption stands beside one of the text; the others may go on below it. */
function standsBeside(rows: readonly Beside[]): (caption: Caption) => boolean {
  const baselines = rows.map(({ text }) => text[0]?.baseline ?? Infinity);
  return ([first]) =>
    first !== undefined && baselines.some((baseline) => Math.abs(baseline - first.baseline) < t.besideEm * first.size);
}

/** Where (points) most rows of prose begin, if that leaves a margin wide enough for words. */
function textEdge(words: readonly Word[]): number | null {
  const { from, width } = extentOf(words);
  const [least, most] = [from + t.marginShare * width, from + t.textShare * width];
  let [edge, rows]: [number | null, number] = [null, t.linesBeside - 1];
  const { places, counts } = beginsOf(words, 1);
  for (const x of places) {
    const count = counts[x] ?? 0;
    if (count > rows && x > least && x < most) [edge, rows] = [x, count];
  }
  return edge;
}

/** Places (points) in the right part of the text at which several rows begin. */
function edgesOf(words: readonly Word[]): number[] {
  const { from, width } = extentOf(words);
  const behind = words.filter(({ box }) => box[0] > from + t.textShare * width);
  const { places, counts } = beginsOf(behind, 1);
  return places.filter((x) => (counts[x] ?? 0) >= t.linesOnPage);
}

function isHeading({ text, bold }: Line): boolean {
  return /\p{L}{2}/u.test(text) && (bold || isInCapitals(text));
}

/** The first test spares most words the conversion. */
function isInCapitals(text: string): boolean {
  return !/[a-z]/u.test(text) && text === text.toUpperCase();
}

interface Beside {
  readonly text: readonly Word[];
  readonly margin: readonly Word[];
}

/** Set apart from the text, each beside a line of it, and most lines of the text beside none. */
function areCaptions(captions: readonly Caption[], rows: readonly Beside[]): boolean {
  const lines = captions.flat();
  const beside = rows.filter(({ margin }) => margin.length > 0);
  const prose = rows.filter(({ text }) => text.length >= t.proseWords);
  return (
    captions.length >= t.captionsOnPage &&
    beside.length >= t.besideShare * lines.length &&
    beside.length < t.headedShare * rows.length &&
    prose.length > t.proseShare * rows.length
  );
}

/** Lines set as close as one heading. */
function groupsOf(lines: readonly Line[]): Line[][] {
  return runsOf(lines, (above, line) => line.baseline - above.baseline < t.pitchEm * line.size);
}

/** The text above the first caption, then each caption before the text from its first line on. */
function partsOf(words: readonly Word[], captions: readonly Caption[]): PrintPart[] {
  const taken = new Set(wordsOfLines(captions.flat()));
  const text = words.filter((word) => !taken.has(word));
  const tops = captions.map(([first]) => (first?.baseline ?? 0) - t.sameRowPt);
  const between = (from: number, to: number) => text.filter(({ baseline }) => baseline >= from && baseline < to);
  const parts: PrintPart[] = [
    { words: between(-Infinity, tops[0] ?? Infinity), column: null },
    ...captions.flatMap((caption, i) => [
      { words: wordsOfLines(caption), column: null, heading: true },
      { words: between(tops[i] ?? 0, tops[i + 1] ?? Infinity), column: null },
    ]),
  ];
  return parts.filter((part) => part.words.length > 0);
}
