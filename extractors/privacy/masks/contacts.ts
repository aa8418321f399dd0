// Finds e-mail addresses and telephone numbers, which a reviewer may want to mask.
import {
  type CountryCode,
  findPhoneNumbersInText,
  isSupportedCountry,
  parsePhoneNumberFromString,
} from 'libphonenumber-js/max';
import { byStart, disjoint } from '../../annotations/spans.ts';
import { accessPhrases, lexiconFor } from '../../languages/closures/phrases.ts';
import { fold } from '../../text/folding.ts';
import { localDialling } from '../../text/international.ts';
import { findPhrases } from '../../text/phrases/matcher.ts';
import type { Span } from '../../text/span.ts';

export interface Contact extends Span {
  readonly kind: 'email' | 'phone';
}

const email = /(?<![\p{L}\d._%+-])[\p{L}\d._%+-]{1,64} ?@ ?(?:[\p{L}\d-]{1,63}\.){1,5}\p{L}{2,24}/gu;
/** The space where an address wraps: after a hyphen, or after the first dot of its domain. */
const wrap = /(?<=[\p{L}\d]-)\s(?=[\p{L}\d])|(?<=\S@[\p{L}\d-]{1,63}\.)\s(?=\p{Ll})/gu;
/** Seven to fifteen digits that are not part of a longer code. */
const digits = /(?<![\p{L}\d+/-])(?<!\d[ .,])[+(]{0,2}\d(?:[ ().\p{Pd}/]{0,3}\d){6,14}(?![\p{L}\d]|[,/-]\d)/gu;
const date =
  /^(?:\d\d?[ ./-]\d\d?[ ./-](?:19|20)\d\d|(?:19|20)\d\d[ ./-]\d\d?[ ./-]\d\d?|(?:19|20)\d\d ?[\p{Pd}/] ?(?:19|20)\d\d)(?!\d)/u;
const amount = /^[1-9]\d{0,2}(?:[ .]\d{3}){1,4}$/u;
/** "20-12-34-56", "06.12.34.56.78". */
const evenGroups = /^\d\d([.-])\d\d(?:\1\d\d){2,3}$/u;
/** North America without the area code: "555-0144". Not the range "500-1000", nor the case "214-2024". */
const localNumber = /^(?!\d\d0-\d{3}0)[2-9]\d\d-(?!19|20[0-4])\d{4}$/u;
/** Fewer digits without a gap are as often a case, account or company number. */
const minUngroupedDigits = 9;
/** Between a label and its number: "tlf. nr.: ", "phone is ". */
const afterLabel = /^[\s.:-]{0,4}(?:\p{L}{1,6}[\s.:]{1,4})?$/u;

/** Characters before a number that are searched for its label. */
const labelReach = 80;

/** A number of nine digits in groups of three is an amount if it is round, or has a currency or decimals. */
const priced = /^(?:\s?\p{Sc}|[,.]\d|\s?\p{Lu}{3}(?!\p{L}))/u;

function found(text: string, pattern: RegExp, kind: Contact['kind']): Contact[] {
  return Array.from(text.matchAll(pattern), ({ 0: { length }, index }) => ({
    kind,
    start: index,
    end: index + length,
  }));
}

export function addressesIn(text: string): Contact[] {
  return text.includes('@') ? found(text.replaceAll(wrap, '-'), email, 'email') : [];
}

/** In printed order. */
export function contactsIn(printedText: string, language: string): Contact[] {
  const text = printedText.replaceAll(/[\u00A0\u2009\u202F]/gu, ' ');
  const countries = lexiconFor(language)
    .language.access.phoneCountries.map((code) => code.toUpperCase())
    .filter((code) => isSupportedCountry(code));
  const phones = found(text, digits, 'phone').filter(({ start, end }) => {
    const printed = text.slice(start, end);
    if (date.test(printed)) return false;
    const before = text.slice(Math.max(0, start - labelReach), start);
    const label = findPhrases(accessPhrases('phoneLabels'), fold(before)).at(-1);
    const gap = label && before.slice(label.end);
    // With a word between, "telephone costs 1.250.000" is an amount.
    if (gap !== undefined && afterLabel.test(gap) && !(/\p{L}{3}/u.test(gap) && amount.test(printed))) return true;
    const isPriced =
      priced.test(text.slice(end, end + 5)) || /\p{Sc} ?$/u.test(text.slice(Math.max(0, start - 2), start));
    if (amount.test(printed) && (isPriced || !/^\d{3} \d{3} (?!000)\d{3}$/u.test(printed))) return false;
    return isWrittenAsPhone(printed, countries);
  });
  return disjoint([...addressesIn(text), ...phones]).sort(byStart);
}

/** Many case and account numbers are valid telephone numbers, but they are not grouped like one. */
function isWrittenAsPhone(printed: string, from: readonly CountryCode[]): boolean {
  if (/^\(?(?:\+|00[1-9]\d{0,2}\)? )/u.test(printed))
    return findPhoneNumbersInText(printed.replace(/^\(?00/u, '+')).length > 0;
  if (localNumber.test(printed)) return from.some((country) => localDialling.has(country));
  const groupsOf = (number: string): string[] => number.match(/\d{1,20}/gu) ?? [];
  const groups = groupsOf(printed);
  const isYear = (group = ''): boolean => /^(?:19|20)\d\d$/u.test(group);
  if (groups.length === 2 && isYear(groups[1]) && (isYear(groups[0]) || !printed.includes(' '))) return false;
  return from.some((country) => {
    const number = parsePhoneNumberFromString(groups.join(''), country);
    const usual = number?.isValid() ? groupsOf(number.formatNational()) : [];
    // North America may print a 1 in front.
    if (usual.length === 0 || ![usual.join(''), `1${usual.join('')}`].includes(groups.join(''))) return false;
    if (groups.length === 1) return printed.length >= minUngroupedDigits && number?.getType() === 'MOBILE';
    const isUsual = usual.join() === groups.slice(-usual.length).join() && !/\/| \p{Pd}/u.test(printed);
    if (isUsual || evenGroups.test(printed)) return true;
    // After an area code, people group the digits as they like.
    if (/^[0(]/u.test(printed) && (groups[0] === usual[0] || (groups.length > 2 && !/[./-]/u.test(printed))))
      return true;
    return (
      /^[1-9]\d{1,4}(?: \d{2,7}){1,4}$/u.test(printed) &&
      (groups.length > 2 || groups[0] === usual[0] || /^\d{4} \d{4}$/u.test(printed))
    );
  });
}
