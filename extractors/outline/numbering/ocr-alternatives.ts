// Adds corrected alternatives for number markers misread by OCR, for the chain search to choose from.
//
//   § 17 Elections          §
//   318 Motions             ← "§18": the sign was read as a digit
//   15 Auditors          ← the sign was lost
//   398 Minutes             ← "39 §", on OCR pages, where 408, 418 … follow
//   i. Election of a chair  ← "1."
//   2. Accounts
import { type Block, firstLine, type Layout } from '#extractors/layout/model.ts';
import type { NumberMark } from '#extractors/layout/number-marks.ts';
import type { Candidate } from '../headings/heading.ts';
import { headingPoints as points, segmentThresholds as t } from '../thresholds.ts';

/** Returns the candidates in reading order, each followed by its alternative if it has one. */
export function withOcrAlternatives(layout: Layout, candidates: readonly Candidate[]): Candidate[] {
  const paragraphs = candidates.filter(({ mark }) => mark?.word === '§').length >= t.readingSample;
  const lost = (candidate: Candidate) => (paragraphs ? withoutSign(layout, candidate) : null);
  const arabic = candidates.filter(({ mark }) => mark?.numeral === 'arabic' && mark.close !== '').length;
  const listed = new Set(candidates.flatMap(({ mark }) => (mark?.numeral === 'letter' ? [mark.value[0] ?? 0] : [])));
  const isListed = (candidate: Candidate) =>
    isNextRoman(candidate, candidates) ||
    (candidate.mark?.numeral === 'letter' && listed.has((candidate.mark.value[0] ?? 0) - 1));
  const signed = withTrailingSign(layout, candidates);
  return candidates.flatMap((candidate) => {
    if (isListed(candidate)) return [candidate];
    const second =
      signed.get(candidate) ??
      ocrAlternative(layout, candidate, paragraphs, arabic >= t.readingSample) ??
      lost(candidate);
    return second ? [candidate, { ...candidate, mark: second, score: candidate.score + points.misread }] : [candidate];
  });
}

/** On an OCR page, reads `5, Title` as `5. Title` and `Ks 3 18` as `Ks § 18`. Offsets are kept. */
export function withMarkRepaired(block: Block, folded: string): string {
  const { source, text } = firstLine(block);
  if (source !== 'ocr') return folded;
  if (/^\d{1,3}, \p{Lu}/u.test(text)) return folded.replace(',', '.');
  return folded.replace(/^(\p{L}{2,4} )[358](?= \d{1,3}$)/u, '$1§');
}

/** `ll.`, `Il.`, `|.`, `HI.` on an OCR page: the strokes of a roman numeral. */
export function misreadRoman(block: Block): NumberMark | null {
  const { source, text } = firstLine(block);
  const printed = source === 'ocr' ? /^(?:[Il|]{1,3}|H[Il])(?=\.\s\p{Lu})/u.exec(text)?.[0] : undefined;
  if (!printed || /^I{1,3}$/u.test(printed)) return null;
  const value = printed.replace('H', 'II').length;
  const place = { numberStart: 0, numberEnd: printed.length, end: printed.length + 1 };
  return { word: '', numeral: 'roman', value: [value], text: 'I'.repeat(value), close: '.', ...place, misread: true };
}

/** `i. Colour`, `ii. Price` at the same indent, even with text between: `ii` is not a misread 11. */
function isNextRoman({ at, mark, style }: Candidate, candidates: readonly Candidate[]): boolean {
  if (mark?.numeral !== 'roman' || mark.value[0] === 1) return false;
  const above = candidates.findLast(
    (other) => other.at < at && other.mark && isAtEdge(other.style.indent, style.indent),
  );
  return above?.mark?.numeral === 'roman' && above.mark.value[0] === (mark.value[0] ?? 0) - 1;
}

const isAtEdge = (a: number, b: number): boolean => Math.abs(a - b) <= t.sameIndentPt;

function ocrAlternative(
  layout: Layout,
  { mark, number, style }: Candidate,
  paragraphs: boolean,
  arabic: boolean,
): NumberMark | null {
  if (!mark || !number) return null;
  const printed = layout.text.slice(number.start, number.end);
  const mayLackSign = mark.word === '' || (style.measured && mark.word !== '§');
  if (paragraphs && mayLackSign && mark.close === '' && signAsDigit.test(printed))
    return reading(mark, '§', printed.slice(1));
  if (mark.word !== '') return null;
  const digits = lettersAsDigits(printed);
  if (!arabic || digits === null || mark.close === '') return null;
  return reading(mark, '', digits);
}

/**
 * OCR numbers whose last digit is a misread §: they are consecutive only without it. If page headers repeat a
 * number, the best-scoring candidate is kept.
 */
function withTrailingSign(layout: Layout, candidates: readonly Candidate[]): Map<Candidate, NumberMark> {
  const signed = candidates.flatMap((candidate) => {
    const { mark, number } = candidate;
    const block = layout.blocks[candidate.at];
    if (!mark || !number || mark.word !== '' || mark.close !== '' || !block) return [];
    const printed = layout.text.slice(number.start, number.end);
    const isSigned = firstLine(block).source === 'ocr' && digitAsSign.test(printed);
    return isSigned ? [{ candidate, mark: reading(mark, '§', printed.slice(0, -1)) }] : [];
  });
  const values = signed.map(({ mark }) => mark.value[0] ?? 0);
  const steps = values.filter((value, i) => value === (values[i - 1] ?? value) + 1).length;
  const best = new Map(
    signed.toSorted((a, b) => a.candidate.score - b.candidate.score).map((one) => [one.mark.text, one]),
  );
  return new Map(steps >= t.signSteps ? [...best.values()].map(({ candidate, mark }) => [candidate, mark]) : []);
}

/** `15  Elections` between § 14 and § 16 on an OCR page: the § was missed. */
function withoutSign(layout: Layout, { mark, at }: Candidate): NumberMark | null {
  const line = layout.blocks[at]?.lines[0];
  const fromOcr = line?.source === 'ocr' || line?.words[0]?.word.hidden !== undefined;
  const bare = mark?.word === '' && mark.close === '' && mark.numeral === 'arabic' && mark.value.length === 1;
  return fromOcr && mark && bare ? reading(mark, '§', mark.text) : null;
}

function reading(mark: NumberMark, word: string, digits: string): NumberMark {
  return { ...mark, numeral: 'arabic', word, text: digits, value: [Number(digits)], misread: true };
}

/** The sign § read as 3, 5 or 8, before a number of one or two digits, and as 8 after one of up to three. */
const signAsDigit = /^[358]\d{1,2}$/u;
const digitAsSign = /^[1-9]\d{0,2}8$/u;

const confusables = new Map([
  ['i', '1'],
  ['I', '1'],
  ['l', '1'],
  ['|', '1'],
  ['S', '5'],
  ['s', '5'],
  ['o', '0'],
  ['O', '0'],
  ['B', '8'],
]);

/** `i` → 1, `lO` → 10; null where a letter looks like no digit. */
function lettersAsDigits(printed: string): string | null {
  if (printed.length > 3 || /^\d*$/u.test(printed)) return null;
  const digits = [...printed].map((letter) => confusables.get(letter) ?? (/\d/u.test(letter) ? letter : '')).join('');
  return digits.length === printed.length && !digits.startsWith('0') ? digits : null;
}
