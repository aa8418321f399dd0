// Detects two-page spreads, and distinguishes them from tables on landscape pages.
//
//   61. Minutes      ┊  63. Speed sign      ← nothing crosses the gutter
//   62. Bus shelter  ┊  Residents asked …
//         112        ┊        113

import { readWords } from '#extractors/judgement/scan-layer.ts';
import type { Box, PageModel, Word } from '#schemas/pages.ts';
import { sizeOf } from '../lines.ts';
import { enclosing, right, round } from '../model.ts';
import { type Row, rowsOf } from '../rows.ts';
import { spreadThresholds as t, watermarkThresholds } from './thresholds.ts';
import { bodySize } from './watermarks.ts';

interface Candidate {
  readonly page: PageModel;
  /** x at which the pages meet. */
  readonly fold: number;
  readonly verso: readonly Row[];
  readonly recto: readonly Row[];
}

/** The x of the fold of each spread. The document decides as a whole, since one sheet may be nearly empty. */
export function foldsOf(pages: readonly PageModel[]): ReadonlyMap<PageModel, number> {
  const wide = pages.filter(
    ({ width, height, words }) => words.length > 0 && width > t.aspect[0] * height && width < t.aspect[1] * height,
  );
  const candidates = wide.flatMap((page) => candidateOf(page) ?? []);
  const full = candidates.filter(({ verso, recto }) => verso.length > 0 && recto.length > 0);
  const likely = full.filter((candidate) => continuesNumbering(candidate) || hasIndependentHalves(candidate));
  const unlikely = wide.length - candidates.length + full.length - likely.length;
  const isSpread = full.some(hasFacingFurniture) || (likely.length > 0 && likely.length >= unlikely);
  return new Map(isSpread ? candidates.map(({ page, fold }) => [page, fold]) : []);
}

function candidateOf(page: PageModel): Candidate | null {
  const upright = readWords(page).filter(({ turned }) => !turned);
  const maxSize = watermarkThresholds.stampSize * bodySize(page, upright);
  const words = upright.filter((word) => sizeOf(page, word) < maxSize);
  const obstacles = [
    ...words.filter((word) => !isNoise(word)).map(({ box }) => box),
    ...page.rules.filter(({ y1, y2 }) => y1 === y2).map(({ x1, x2, y1 }): Box => [x1, y1, x2 - x1, 0]),
    ...page.areas.map(({ box }) => box).filter((box) => box[3] < page.height / 2),
  ].filter(([, y, , height]) => y + height > t.edge * page.height && y < (1 - t.edge) * page.height);
  const fold = foldBetween(obstacles, page.width);
  if (fold === null) return null;
  const clear = (t.gutter * page.width) / 2;
  const verso = words.filter(({ box }) => box[0] < fold - clear);
  const recto = words.filter(({ box }) => box[0] > fold && right(box) > fold + clear);
  return { page, fold, verso: rowsOf(page, verso), recto: rowsOf(page, recto) };
}

function isNoise({ text, confidence }: Word): boolean {
  return (
    confidence !== undefined &&
    !/\d/u.test(text) &&
    (text.length <= t.noiseCharacters || confidence < t.noiseConfidence)
  );
}

/** The x nearest to the centre that has an empty gutter around it. */
function foldBetween(boxes: readonly Box[], width: number): number | null {
  const [centre, clear] = [width / 2, (t.gutter * width) / 2];
  const edge: Box = [width, 0, 0, 0];
  let [best, reach] = [Infinity, 0];
  for (const box of [...boxes, edge].sort((a, b) => a[0] - b[0])) {
    const x = Math.min(Math.max(centre, reach + clear), box[0] - clear);
    if (box[0] - reach >= 2 * clear && Math.abs(x - centre) < Math.abs(best - centre)) best = x;
    reach = Math.max(reach, right(box));
  }
  return Math.abs(best - centre) <= t.offCentre * width ? round(best) : null;
}

/** `112` and `113`, `Page 1 of 4` and `Page 2 of 4`: outermost lines that differ only in a number, by one. */
function hasFacingFurniture({ page, verso, recto }: Candidate): boolean {
  const outermost = (rows: readonly Row[]): string[] =>
    [...rows.slice(0, 1), ...rows.slice(-1)]
      .filter(({ baseline }) => Math.min(baseline, page.height - baseline) < t.headZone * page.height)
      .flatMap(({ lines }) => lines.map(({ text }) => text));
  const facing = new Set(outermost(recto));
  return outermost(verso).some((text) =>
    [...text.matchAll(/(?<![\d.,])\d{1,3}(?![\d,])/gu)].some(({ 0: number, index }) =>
      facing.has(`${text.slice(0, index)}${Number(number) + 1}${text.slice(index + number.length)}`),
    ),
  );
}

/** The first numbered heading on the right follows the last one on the left. */
function continuesNumbering({ verso, recto }: Candidate): boolean {
  const numbers = (rows: readonly Row[]): number[] =>
    rows
      .flatMap(({ lines }) => /^(?:§ ?|\p{L}{2,8}\.? )?(\d{1,4})[.):]? \p{Lu}/u.exec(lines[0]?.text ?? '')?.[1] ?? [])
      .map(Number);
  const last = numbers(verso).at(-1);
  return last !== undefined && numbers(recto)[0] === last + 1;
}

/** Both halves are set like pages, and their paragraphs do not begin side by side as table cells do. */
function hasIndependentHalves({ page, fold, verso, recto }: Candidate): boolean {
  const extent = (rows: readonly Row[]): Box => enclosing(rows.flatMap(({ lines }) => lines.map(({ box }) => box)));
  const [first, second] = [extent(verso), extent(recto)];
  if (first[2] < t.textWidth * page.width || Math.abs(second[0] - fold - first[0]) > t.marginDrift * page.width)
    return false;
  // The text of a right-hand page begins at the top, and a table's second column below the title.
  const startsAtTop = second[1] < first[1] + t.sameRowPt + (verso[0]?.size ?? 0);
  if (!startsAtTop && second[2] < t.textWidth * page.width) return false;
  const starts = paragraphStarts(recto).slice(startsAtTop ? 1 : 0);
  if (starts.length === 0) return recto.length < verso.length / 2;
  const beside = startsAtTop ? paragraphStarts(verso) : verso;
  const aligned = starts.filter((row) =>
    beside.some(({ baseline }) => Math.abs(baseline - row.baseline) < t.sameRowPt),
  );
  return aligned.length < t.alignedShare * starts.length;
}

function paragraphStarts(rows: readonly Row[]): Row[] {
  return rows.filter(({ baseline, size }, i) => baseline - (rows[i - 1]?.baseline ?? -Infinity) > t.paragraphEm * size);
}

/** The part of a page between two x positions, as a page of its own. A word goes where its centre is. */
export function pagePart(page: PageModel, from: number, to: number): PageModel {
  const holds = (x: number): boolean => (from === 0 || x >= from) && (to === page.width || x < to);
  const within = <Thing extends { box: Box }>(things: readonly Thing[]): Thing[] =>
    things.filter(({ box }) => holds(box[0] + box[2] / 2)).map(shifted);
  const shifted = <Thing extends { box: Box }>(thing: Thing): Thing => {
    const [x, ...rest] = thing.box;
    return { ...thing, box: [round(x - from), ...rest] };
  };
  return {
    ...page,
    width: round(to - from),
    words: within(page.words),
    rules: page.rules
      .filter(({ x1, x2 }) => holds((x1 + x2) / 2))
      .map((rule) => ({ ...rule, x1: round(rule.x1 - from), x2: round(rule.x2 - from) })),
    areas: within(page.areas),
    images: page.images.filter(({ box }) => box[0] < to && right(box) > from).map(shifted),
    links: within(page.links),
  };
}
