// Lines of one column or cell → paragraphs, by the break a typesetter would not have made.
//
//   Bestyrelsens beretning blev taget      ← full: the next word would not have fitted
//   til efterretning.                      ← the paragraph ends here
//   2. Regnskab

import { isFilledUp, opensFilled } from './furniture/line-fillers.ts';
import { endsSentence, isProse, linePitch, opensEntry, wrapDistances } from './line-measures.ts';
import { hasBoldLabel, isNextField, wrapsEntry } from './list-lines.ts';
import { type Line, right } from './model.ts';
import { indentTolerance, scannedSpacing, wrapsOnScan } from './scans/wraps.ts';
import { layoutThresholds as t } from './thresholds.ts';
import { continuesHandwritten } from './transcriptions/transcriptions.ts';
import { isUnfinished, wrapEdge } from './unfinished.ts';

/** Given the lines of a column from top to bottom and its right edge (points), returns its paragraphs. */
export function paragraphsOf(lines: readonly Line[], rightEdge: number): Line[][] {
  const wrapped = wrapDistances(lines);
  const spacing = scannedSpacing(lines);
  const pitch = spacing ? () => spacing : linePitch(lines, wrapped);
  const numbered = numberedLines(lines);
  const paragraphs: Line[][] = [];
  for (const [i, line] of lines.entries()) {
    // The entries of a list in lowercase, or with their number on a line of its own, look like narrow prose.
    const mayBeEntry = opensEntry(line.text) || /^\p{Ll}{2}|^\d{1,3} ?[-–]$/u.test(line.text);
    const edge = mayBeEntry ? rightEdge : Math.min(rightEdge, wrapEdge(lines, i - 1));
    const paragraph = numbered.has(line) ? undefined : paragraphs.at(-1);
    const goesOn =
      paragraph && (continuesByTags(paragraph, line, rightEdge) ?? continues(paragraph, line, edge, pitch, wrapped));
    if (goesOn) paragraph.push(line);
    else paragraphs.push([line]);
  }
  return paragraphs;
}

/**
 * Lines that begin with the number before or after that of another at the same indent. They begin a paragraph even below
 * a full line without a full stop, unless that ends in a short word, as before a date: `am` / `3. Mai`.
 */
export function numberedLines(lines: readonly Line[]): ReadonlySet<Line> {
  const starts = lines.flatMap((line, i) => {
    const number = /^(\d{1,3})[.)] \p{Lu}/u.exec(line.text)?.[1];
    return number ? [{ line, above: lines[i - 1]?.text ?? '', number: Number(number) }] : [];
  });
  const counted = starts.filter(({ line, above, number }, i) => {
    const isAt = (other: (typeof starts)[number] | undefined, step: number) =>
      other?.number === number + step && Math.abs(other.line.box[0] - line.box[0]) < t.indentPt;
    return (isAt(starts[i - 1], -1) || isAt(starts[i + 1], 1)) && !/ \p{Ll}{1,4}$/u.test(above.slice(-5));
  });
  return new Set(counted.map(({ line }) => line));
}

/**
 * What the tags of a PDF say, or null to go by the page. People also break lines by hand within one paragraph, as in a list,
 * and some converters tag each line as a paragraph.
 */
function continuesByTags(paragraph: readonly Line[], line: Line, rightEdge: number): boolean | null {
  const above = paragraph.at(-1);
  const [before, after] = [above?.words.at(-1)?.word.paragraph, line.words[0]?.word.paragraph];
  if (!above || !before || !after) return null;
  if (before !== after && completes(paragraph, line, rightEdge)) return null;
  const wraps = isFull(above, line, rightEdge) && !opensEntry(line.text);
  if (before === after) return wraps && Math.abs(above.size - line.size) <= t.sameSizePt ? true : null;
  return wraps && !endsSentence(above.text) && /^\p{Ll}/u.test(line.text) ? null : false;
}

function continues(
  paragraph: readonly Line[],
  line: Line,
  rightEdge: number,
  pitch: (size: number) => number,
  wrapped: readonly number[],
): boolean {
  const above = paragraph.at(-1);
  const first = paragraph[0];
  if (!above || !first || isFilledUp(above.text) || opensFilled(line.text)) return false;
  if (wrapsOnScan(paragraph, line, rightEdge, pitch(line.size))) return true;
  if (above.page === line.page) {
    const distance = line.baseline - above.baseline;
    const usual = pitch(line.size);
    if (distance < 0 || distance > t.spacedOutGap * usual) return false;
    if (distance <= t.paragraphGap * usual && completes(paragraph, line, rightEdge)) return true;
    if (isOneWeight(above, line) && continuesHandwritten(paragraph, line)) return true;
    const isBelowHeading = above.bold && /^\p{Lu}\p{Ll}/u.test(line.text) && distance > t.labelGapEm * line.size;
    if (isBelowHeading && !/(?:[,-]| \p{Ll}{1,3})$/u.test(above.text.slice(-4))) return false;
    if (distance > t.paragraphGap * usual && !isSpacedOut(paragraph, line, rightEdge, wrapped)) return false;
  }
  if (/\p{L}[¬⸗‗]$/u.test(above.text.slice(-3)) && /^[¬⸗‗]?\p{L}/u.test(line.text)) return true;
  if (Math.abs(above.size - line.size) > t.sameSizePt || !isOneWeight(above, line)) return false;
  if (startsCapitals(above, line) || startsHeading(above, line) || endsHeading(paragraph, line)) return false;
  if (isEntry(above, line) || isNextFile(first, above, line) || isNextField(first, above, line)) return false;
  if (!isFull(above, line, rightEdge) && !runsOn(paragraph, line, rightEdge) && !isJustified(paragraph, line))
    return false;
  if (
    opensEntry(line.text) &&
    !isInitial(first, above, line) &&
    (endsSentence(above.text) || line.box[0] < above.box[0] - t.indentPt || alignsWithEntry(first, line))
  )
    return false;
  return indentAgrees(paragraph, line);
}

/** The line has the word that the one above needs, even if that looks like the number of an item: `No.` / `25-1037.` */
function completes(paragraph: readonly Line[], line: Line, rightEdge: number): boolean {
  const [first, above] = [paragraph[0], paragraph.at(-1)];
  if (!first || !above || !isUnfinished(above) || !isMostlyFull(above, rightEdge)) return false;
  if (Math.abs(above.size - line.size) > 2 * t.sameSizePt || (line.bold && !isOneWeight(above, line))) return false;
  if (!opensEntry(line.text)) return /^[\p{L}\d\p{Sc}§"“„«(]/u.test(line.text) && !hasBoldLabel(line);
  const opensList = /^(?:[^\d\p{Lu}§]|[1AI][.)] \p{Lu}|\S\))/u.test(line.text);
  const isOutdented = first !== above && line.box[0] < above.box[0] - t.indentPt;
  return !opensList && !isOutdented && !alignsWithEntry(first, line);
}

function isMostlyFull({ box }: Line, rightEdge: number): boolean {
  return box[2] >= t.fullLineShare * (rightEdge - box[0]);
}

/**
 * Both bold or both plain; or a heading in bold that ends within the second line, behind its first words, or before the
 * last of the first: `**Letter 12/20, of the mayor:** Sends` / `the accounts of May.`
 */
export function isOneWeight(above: Line, line: Line): boolean {
  // A harder keystroke looks bold, so a typed sentence continues whatever its weight.
  if (above.typewritten && /[\p{Ll},]$/u.test(above.text) && above.box[2] > t.justifiedEm * above.size) return true;
  if (above.bold === line.bold || (above.bold && line.boldLead > 0)) return true;
  return above.bold ? above.turns && !above.endsBold : above.endsBold && line.turns;
}

/** A whole line in capitals below the end of a sentence that is not: a heading, however full the line above. */
function startsCapitals(above: Line, line: Line): boolean {
  const isCapitals = ({ text }: Line) =>
    !/\p{Ll}/u.test(text) && (text.match(/\p{Lu}/gu)?.length ?? 0) >= t.headingCapitals;
  return endsSentence(above.text) && !endsSentence(line.text) && isCapitals(line) && !isCapitals(above);
}

/** Below a full stop, however full its line: a label, a run-in heading, a number like `4.2`, or a line in another style. */
function startsHeading(above: Line, line: Line): boolean {
  if (!isBelowFullStop(above, line)) return false;
  // Bold run-in headings are counted and split later, with those inside a line.
  if (line.boldLead > 0) return false;
  if (/^(?:\p{Lu}\p{L}{3,24}:|\d{1,2}(?:\.\d{1,2}){1,3} \p{Lu}\p{Ll})/u.test(line.text)) return true;
  if (isRunIn(line, line.underlinedLead)) return true;
  return !endsSentence(line.text) && isSetApart(line, above);
}

/** A single letter before the full stop is an initial. */
export function isBelowFullStop(above: Line, line: Line): boolean {
  return /[\p{L}\d)]{2}[.!?]["”’)]?$/u.test(above.text.slice(-4)) && /^[\p{Lu}\d]/u.test(line.text);
}

/** Punctuation separates the first `lead` words of a line from its text. */
export function isRunIn({ words }: Line, lead: number): boolean {
  const [last, next] = [words[lead - 1]?.word.text ?? '', words[lead]?.word.text ?? ''];
  return lead > 0 && (/[:.–—-]$/u.test(last) || /^[:–—-]$/u.test(next));
}

/** One line in a style of its own, or numbered and in capitals, above the start of a sentence in plain text. */
function endsHeading([heading, more]: readonly Line[], line: Line): boolean {
  if (!heading || more || heading.text.endsWith(',') || !/^\p{Lu}\p{Ll}/u.test(line.text)) return false;
  return isSetApart(heading, line) || (opensEntry(heading.text) && /^\S{1,9}\s[^\p{Ll}]{6,200}$/u.test(heading.text));
}

/** The whole line is italic, underlined or coloured, and the other is not. */
function isSetApart(line: Line, other: Line): boolean {
  if (line.source === 'ocr' || line.words[0]?.word.hidden) return false;
  const isColoured = line.colour !== null && other.colour !== null && line.colour !== other.colour;
  return (
    (line.italic && !other.italic) || (line.underlined && !other.underlined && other.underlinedLead === 0) || isColoured
  );
}

/** A sentence set with every second line blank: a full line that ends nothing, and the next goes on in lower case or as far below as others do. */
function isSpacedOut(paragraph: readonly Line[], line: Line, rightEdge: number, wrapped: readonly number[]): boolean {
  const [before, above] = [paragraph.at(-2), paragraph.at(-1)];
  if (!above || above.bold || !isFull(above, line, rightEdge)) return false;
  if (completes(paragraph, line, rightEdge)) return true;
  if (endsSentence(above.text) && !/\p{Ll} \p{Lu}\.$/u.test(above.text.slice(-4))) return false;
  if (/^\p{Ll}/u.test(line.text)) return true;
  const last = before && before.page === above.page ? above.baseline - before.baseline : 0;
  return [last, ...wrapped].some((each) => Math.abs(line.baseline - above.baseline - each) < t.sameSizePt);
}

/** Wide lines that end at one place, short of where others end, are full: they are set to an edge of their own. */
function isJustified(paragraph: readonly Line[], line: Line): boolean {
  const [before, above] = [paragraph.at(-2), paragraph.at(-1)];
  if (!above || endsSentence(above.text) || above.box[2] < t.justifiedEm * above.size) return false;
  return [before, line].some(
    (other) =>
      other?.page === above.page &&
      Math.abs(right(other.box) - right(above.box)) < t.sameEndPt &&
      Math.abs(other.box[0] - above.box[0]) < t.indentPt,
  );
}

/** The first word of the next line would not have fitted behind this line. */
function isFull(line: Line, next: Line, rightEdge: number): boolean {
  const word = next.words[0]?.word;
  if (!word) return false;
  const isTypedProse = line.typewritten && !endsSentence(line.text) && line.box[2] > t.justifiedEm * line.size;
  const blank = line.size * (isTypedProse ? t.typedSlackEm : t.blankEm);
  return right(line.box) + blank + word.box[2] > rightEdge - t.edgeEm * line.size;
}

/** A line of a list or of a contents list, or a label: the next line is not its second half, however narrow the column. */
function isEntry(line: Line, next: Line): boolean {
  if (/[.·…_]{4}\s{0,3}\d{1,4}$/u.test(line.text.slice(-pageNumberEnd))) return true;
  if (line.text.length >= t.listEntry || (isProse(line) && line.words.length > 2)) return false;
  return line.text.endsWith(':') || (/^\p{Lu}/u.test(next.text) && !/^[-,\u00AD]$/u.test(line.text.slice(-1)));
}

/** `Annex 1 - Map` above `Annex 2 - Budget`, or a line below a file name. */
function isNextFile(first: Line, above: Line, line: Line): boolean {
  const leadOf = ({ text }: Line): string | undefined =>
    /^(\p{Lu}\p{L}{2,12})\.? (?:\d{1,3}|\p{Lu}|[-–])[.:]? /u.exec(text)?.[1];
  const lead = leadOf(line);
  return (
    (lead !== undefined && lead === leadOf(first)) ||
    (/\.(?:pdf|docx?|xlsx?|pptx?)\)?$/iu.test(above.text.slice(-6)) && /^[\p{Lu}\d]/u.test(line.text))
  );
}

/** Letters at the end of a line of a contents list: leaders, blanks and the number of a page. */
const pageNumberEnd = 12;

/** A line that breaks off early and yet goes on: it ends in a comma or within a name, or the next one begins in lower case. */
function runsOn(paragraph: readonly Line[], next: Line, rightEdge: number): boolean {
  const line = paragraph.at(-1);
  if (!line || !isMostlyFull(line, rightEdge)) return false;
  return (
    line.text.endsWith(',') ||
    wrapsEntry(paragraph, next) ||
    (/^\p{Ll}{2}/u.test(next.text) && !endsSentence(line.text) && !opensEntry(next.text))
  );
}

/**
 * `SECONDED:` above `B. EK`, or `… seconded by Ann` above `B. Ek, to …`: a list begins with its first letter or number,
 * so any other letter is that of a name.
 */
function isInitial(first: Line, above: Line, line: Line): boolean {
  const isInName = isProse(above) && !opensEntry(first.text) && /^\S{2} \p{L}{2,30},/u.test(line.text);
  return (above.text.endsWith(':') || isInName) && /^[B-HJ-Z]\.\s\p{Lu}/u.test(line.text);
}

function alignsWithEntry(first: Line, line: Line): boolean {
  const isSubtitle = first.bold && /^\d/u.test(first.text) && /^[-–]/u.test(line.text);
  return opensEntry(first.text) && !isSubtitle && Math.abs(first.box[0] - line.box[0]) < t.indentPt;
}

function indentAgrees(paragraph: readonly Line[], line: Line): boolean {
  const [first, second] = paragraph;
  if (!first) return false;
  const shift = (other: Line) => line.box[0] - other.box[0];
  if (second && isCentred(first, line) && isCentred(second, line) && /^\p{Ll}/u.test(line.text)) return true;
  if (second)
    return (
      Math.abs(shift(second)) <= indentTolerance(line) ||
      (second.page !== line.page && Math.abs(shift(first)) <= t.hangPt)
    );
  if (Math.abs(shift(first)) <= indentTolerance(line)) return true;
  if (shift(first) > 0) {
    const isAside = shift(first) > Math.max(t.deepIndentPt, first.box[2] / 2) && !/^\p{Ll}/u.test(line.text);
    return isCentred(first, line) || (!isAside && (opensEntry(first.text) || !endsSentence(first.text)));
  }
  const wraps = isProse(first) && !opensEntry(line.text) && (!first.bold || /^\p{Ll}/u.test(line.text));
  return -shift(first) < (wraps ? t.deepIndentPt : t.firstIndentPt);
}

function isCentred(a: Line, b: Line): boolean {
  return Math.abs(a.box[0] + a.box[2] / 2 - (b.box[0] + b.box[2] / 2)) < t.indentPt;
}

/** True where a paragraph at the foot of a page or column, which ends at `lastEdge`, goes on at the head of the next. */
export function goesOnOverBreak(
  last: readonly Line[],
  next: readonly Line[],
  rightEdge: number,
  lastEdge: number,
): boolean {
  const above = last.at(-1);
  const line = next[0];
  if (!above || !line || (line.page === above.page && line.baseline > above.baseline)) return false;
  if (wrapsOnScan(last, line, lastEdge, null)) return true;
  if (Math.abs(above.size - line.size) > t.sameSizePt || above.bold !== line.bold) return false;
  if (completes(last, line, rightEdge)) return true;
  if (opensEntry(line.text) || isFilledUp(above.text) || opensFilled(line.text)) return false;
  if (/^\p{Ll}/u.test(line.text)) return isFull(above, line, rightEdge) || !endsSentence(above.text);
  // "Carried" at the right margin reaches the edge without filling its line.
  if (above.box[0] - line.box[0] > t.flushRightWidths * above.box[2]) return false;
  return isFull(above, line, rightEdge) && !endsSentence(above.text) && !isSetApart(line, above);
}
