// A page of a minute book with matters on the left and decisions on the right → each matter, then its decision.
//
//   4. Application from the        Refused, as the
//   Rifle Club for a grant.        club has funds.
//   5. The county's letter.        Noted.
import { type Line, right } from '../model.ts';
import type { Row } from '../rows.ts';
import { transcriptionThresholds as t } from '../transcriptions/transcription-thresholds.ts';
import { hasDitto, isName, isWrap, opensNumbered } from '../transcriptions/transcriptions.ts';

export interface Matter {
  readonly matter: Line[];
  readonly decision: Line[];
}

/** Consecutive rows, with their matters if they stand in the two columns. */
export interface Stretch {
  readonly rows: Row[];
  readonly matters: Matter[] | null;
}

/** The x at which the right column begins: most rows have text on both sides of it. Null if no row is divided. */
export function gutterOf(rows: readonly Row[]): number | null {
  const starts = rows.flatMap(({ lines }) => lines.slice(1).map(({ box }) => Math.floor(box[0])));
  const scored = [...new Set(starts)].map((x) => {
    const free = rows.filter((row) => !crosses(row, x));
    return { x, score: free.filter((row) => isPaired(row, x)).length + free.length / (rows.length + 1) };
  });
  return scored.sort((a, b) => b.score - a.score || b.x - a.x)[0]?.x ?? null;
}

function crosses({ lines }: Row, gutter: number): boolean {
  return lines.some(({ box }) => box[0] < gutter && right(box) > gutter);
}

function isPaired({ lines }: Row, gutter: number): boolean {
  return lines.some(({ box }) => box[0] < gutter) && lines.some(({ box }) => box[0] >= gutter);
}

function sidesOf(rows: readonly Row[], gutter: number): [Line[], Line[]] {
  const lines = rows.flatMap((row) => row.lines);
  return [lines.filter(({ box }) => box[0] < gutter), lines.filter(({ box }) => box[0] >= gutter)];
}

/**
 * Divides the rows of a page at those that cross the gutter. `carried` is the gutter of a page before that ended in
 * the two columns: this page may continue only one of them.
 */
export function stretchesOf(rows: readonly Row[], carried: number | null = null): Stretch[] {
  const gutter = gutterOf(rows) ?? carried;
  if (gutter === null) return [{ rows: [...rows], matters: null }];
  const runs: Row[][] = [];
  let wasWide: boolean | undefined;
  rows.forEach((row, i) => {
    const isWide: boolean = crosses(row, gutter) || (wasWide === true && endsParagraph(rows[i - 1], row, gutter));
    if (isWide === wasWide) runs.at(-1)?.push(row);
    else runs.push([row]);
    wasWide = isWide;
  });
  const stretches: Stretch[] = [];
  for (const [i, run] of runs.entries()) {
    const isFree = !run.some((row) => crosses(row, gutter));
    const isColumns = isFree && ((i === 0 && carried !== null) || holdsMatters(run, gutter));
    const last = stretches.at(-1);
    if (!isColumns && last?.matters === null) last.rows.push(...run);
    else stretches.push({ rows: run, matters: isColumns ? mattersOf(...sidesOf(run, gutter)) : null });
  }
  return stretches;
}

/** A short line on the left, directly below a paragraph that spans both columns. */
function endsParagraph(above: Row | undefined, { lines: [line, more], baseline }: Row, gutter: number): boolean {
  if (!above || !line || more || line.box[0] >= gutter || opensNumbered(line.text)) return false;
  return baseline - above.baseline < t.pitchEm * line.size;
}

/** Text beside text. Sums beside their purposes are a table, and names beside names are signatures. */
function holdsMatters(rows: readonly Row[], gutter: number): boolean {
  const paired = rows.filter((row) => isPaired(row, gutter));
  const isSigned = ({ lines }: Row) => lines.every(({ text }) => isName(text) || !text.includes(' '));
  const isDecided = (row: Row) => row.lines.length === 2 && !isSigned(row) && isDecision(row.lines[1]?.text ?? '');
  const decided = paired.filter(isDecided).length;
  if (decided === 0 || decided < t.decidedShare * paired.filter((row) => !isSigned(row)).length) return false;
  const [left] = sidesOf(rows, gutter);
  return left.some((line, i) => opensNumbered(line.text) || (i > 0 && runsOn(left[i - 1], line)));
}

/** Words or a ditto mark, but not `Page 5` in a contents list. */
function isDecision(text: string): boolean {
  if (/^\p{L}{1,10} \d{1,4}$/u.test(text)) return false;
  return /\p{L}{4}|^[Dd]o\b/u.test(text) || (hasDitto(text) && !/\d/u.test(text));
}

/** A decision belongs to the last matter that begins level with it or above it, however far down it then runs. */
function mattersOf(left: readonly Line[], decisions: readonly Line[]): Matter[] {
  const isNumbered = left.some(({ text }) => opensNumbered(text));
  const matters: Matter[] = [{ matter: [], decision: [] }];
  const opening = decisions.filter((line, i) => !runsOn(decisions[i - 1], line));
  left.forEach((line, i) => {
    const above = left[i - 1];
    const isApart = !above || line.baseline - above.baseline > t.pitchEm * line.size;
    const isBeside = !isNumbered && opening.some((other) => isLevel(other, line)) && /[.!?]$/u.test(above?.text ?? '');
    const opens = opensNumbered(line.text)
      ? !isDate(above, line)
      : (isApart || isBeside) && !/^\p{Ll}/u.test(line.text);
    if (opens) matters.push({ matter: [], decision: [] });
    matters.at(-1)?.matter.push(line);
  });
  let owner = matters[0];
  for (const line of decisions) {
    if (opening.includes(line))
      owner =
        matters.findLast(({ matter: [first] }) => first && (first.baseline < line.baseline || isLevel(first, line))) ??
        matters[0];
    owner?.decision.push(line);
  }
  return matters;
}

/** `letter of` / `3. May` */
function isDate(above: Line | undefined, line: Line): boolean {
  return above !== undefined && /^\d{1,2}\. /u.test(line.text) && / (?:\p{Ll}{1,3}|d\.)$/u.test(above.text);
}

function isLevel(a: Line, b: Line): boolean {
  return Math.abs(a.baseline - b.baseline) < t.levelEm * a.size;
}

function runsOn(above: Line | undefined, line: Line): boolean {
  return above !== undefined && !hasDitto(line.text) && isWrap(above, line, 1);
}

/** The two columns of a page, each as a whole, and its other rows. */
export function bothColumnsOf(rows: readonly Row[]): { columns: Line[][]; others: Row[][] } {
  const stretches = stretchesOf(rows);
  const matters = stretches.flatMap((stretch) => stretch.matters ?? []);
  return {
    columns: [matters.flatMap(({ matter }) => matter), matters.flatMap(({ decision }) => decision)],
    others: stretches.filter((stretch) => !stretch.matters).map((stretch) => stretch.rows),
  };
}

export function hasMatterColumns(rows: readonly Row[]): boolean {
  return stretchesOf(rows).some(({ matters }) => matters !== null);
}
