// Finds identity numbers by their label, whatever their format or checksum.
//
//   cpr-nr. 06.01.90-0006        National Insurance number is QQ 12 34 56 C        0201900002 (CPR)
import { accessPhrases } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/** Digits with separators or letters between them, and optional capitals around them. */
const candidate =
  /(?:(?<!\p{L})(?:[A-Z]{1,2}[ -]|[A-Z]{1,4}))?\d(?:(?:[\s\p{Pd}−\u00AD./+_·]{1,3}|[ -]?[A-Zlo]{1,6}[ -]?)?\d){5,40}(?:[ -]?[A-Z]{1,2}(?!\p{L})|[a-z](?!\p{L}))?/gu;
/** Dates, ranges of years, and round amounts. */
const everyday = /^(?:\d\d?[./-]\d\d?[./-]\d{4}|\d{4}-\d\d-\d\d|\d{4}[-–/]\d{4}|\d{1,3}(?:[. ]\d{3}){0,2}[. ]\d00)$/u;
/** Numbers of cases and documents, which have a year or a class of a filing plan: 2025-418270, 25/4102, 00.30.10-P19-1-25. */
const fileNumber =
  /(?<!\d[ ./-]?)(?:(?:19|20)?\d\d[-/]\d{4,7}(?:-\d{1,3})?|\d{4,7}\/(?:20)?\d\d|(?:\d\d\.){2}\d\d-?\p{Lu}\d\d-\d{1,5}-\d\d)(?![ ./-]?\d)/gu;

/** Maximum characters between a label and its number. */
const reach = {
  /** Any number counts. */
  adjacent: 8,
  /** "The applicant's CPR number, as given on the form, is …" */
  sentence: 60,
  /** A list or table column under one label. Only numbers of full length count. */
  list: 2000,
} as const;
/** Digits of the shortest national identity numbers. */
const fullLength = 8;
/** Digits of a candidate. */
const minLength = 6;
/** A candidate may run on into the next cell or line. A number itself breaks only after a dash or a date of birth. */
const nextCell = /(?<!\p{Pd}|(?<!\d)\d{6})[\t\n]/u;
/** What follows a label in the heading of a list or column. */
const endsHeading = /^(?:[^\n]{0,60}[:\t]|[^\n.]{0,12}(?:(?<!\p{L})\p{L}{2}\.)?\n)/u;

export function labelledNumbersIn(text: string): Span[] {
  if (text.search(candidate) < 0) return [];
  // Digits are blanked so that a label ends at a word boundary in "CPR0101900001".
  const labels = findPhrases(accessPhrases('idLabels'), fold(text).replaceAll(/[\d_]/gu, ' '));
  if (labels.length === 0) return [];
  const isBeside = (start: number, end: number): boolean =>
    labels.some((label) => {
      const between = label.start < start ? text.slice(label.end, start) : text.slice(end, label.start);
      return between.length <= (between.includes('\n') ? reach.adjacent : reach.sentence);
    });
  const rest = text.replaceAll(fileNumber, (number, at: number) =>
    isBeside(at, at + number.length) ? number : '#'.repeat(number.length),
  );
  return [...rest.matchAll(candidate)].flatMap(({ 0: printed, index: start }) => {
    const span = { start, end: start + printed.length };
    return labels.some((label) => isReached(text, label, span)) ? [span] : [];
  });
}

function isReached(text: string, label: Span, { start, end }: Span): boolean {
  const [printed, distance] = [text.slice(start, end), start - label.end];
  if (distance > reach.list || label.start - end > reach.sentence) return false;
  const parts = printed.split(nextCell);
  const long = parts.filter((part) => !everyday.test(part) && digitsIn(part) >= minLength);
  if (long.length === 0 && parts.some((part) => everyday.test(part)))
    return distance <= reach.adjacent && label.start <= end;
  if (distance <= 0) return digitsIn(printed) >= fullLength || label.start - end <= reach.adjacent;
  const between = text.slice(label.end, start);
  const isHeading = endsHeading.test(between);
  if (distance <= reach.sentence && (isHeading || !between.includes('.\n'))) return true;
  // Below a sentence that only speaks of such numbers, the shortest are more likely those of documents or firms.
  return long.some((part) => digitsIn(part) >= fullLength && (isHeading || part.length > fullLength));
}

const digitsIn = (text: string): number => text.replaceAll(/\D/gu, '').length;
