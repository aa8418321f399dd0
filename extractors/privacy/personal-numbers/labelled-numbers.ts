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

export function labelledNumbersIn(text: string): Span[] {
  const numbers = [...text.matchAll(candidate)];
  if (numbers.length === 0) return [];
  // Digits are blanked so that a label ends at a word boundary in "CPR0101900001".
  const labels = findPhrases(accessPhrases('idLabels'), fold(text).replaceAll(/[\d_]/gu, ' '));
  return numbers.flatMap(({ 0: printed, index: start }) => {
    const end = start + printed.length;
    const isFull = printed.replaceAll(/\D/gu, '').length >= fullLength;
    const distance = reach[isFull ? 'list' : 'sentence'];
    const [after, before] = everyday.test(printed)
      ? [reach.adjacent, 0]
      : [distance, isFull ? reach.sentence : reach.adjacent];
    return labels.some((label) => start - label.end <= after && label.start - end <= before) ? [{ start, end }] : [];
  });
}
