// Finds e-mail addresses and telephone numbers, which a reviewer may want to mask.
import { type CountryCode, findPhoneNumbersInText, isSupportedCountry } from 'libphonenumber-js/max';
import { accessPhrases, lexiconFor } from '../access/phrases.ts';
import { byStart, disjoint } from '../annotations/spans.ts';
import { fold } from '../text/folding.ts';
import { findPhrases } from '../text/phrases/matcher.ts';
import type { Span } from '../text/span.ts';

export interface Contact extends Span {
  readonly kind: 'email' | 'phone';
}

const email = /(?<![\p{L}\d._%+-])[\p{L}\d._%+-]{1,64} ?@ ?(?:[\p{L}\d-]{1,63}\.){1,5}\p{L}{2,24}/gu;
/** Seven to fifteen digits that are not part of a longer code. */
const digits = /(?<![\p{L}\d+/-])(?<!\d[ .,])[+(]{0,2}\d(?:[ ().\p{Pd}/]{0,3}\d){6,14}(?![\p{L}\d]|[,/-]\d)/gu;
const date =
  /^(?:\d\d?[ ./-]\d\d?[ ./-](?:19|20)\d\d|(?:19|20)\d\d[ ./-]\d\d?[ ./-]\d\d?|(?:19|20)\d\d ?[\p{Pd}/] ?(?:19|20)\d\d)(?!\d)/u;
const amount = /^[1-9]\d{0,2}(?:[ .]\d{3}){1,4}$/u;
/** Between a label and its number: "tlf. nr.: ", "phone is ". */
const afterLabel = /^[\s.:-]{0,4}(?:\p{L}{1,6}[\s.:]{1,4})?$/u;

/** In printed order. */
export function contactsIn(text: string, language: string): Contact[] {
  const found = (pattern: RegExp, kind: Contact['kind']): Contact[] =>
    Array.from(text.matchAll(pattern), ({ 0: printed, index }) => ({
      kind,
      start: index,
      end: index + printed.length,
    }));
  const countries = lexiconFor(language)
    .language.access.phoneCountries.map((code) => code.toUpperCase())
    .filter((code) => isSupportedCountry(code));
  const labels = findPhrases(accessPhrases('phoneLabels'), fold(text));
  const phones = found(digits, 'phone').filter(({ start, end }) => {
    const printed = text.slice(start, end);
    if (date.test(printed)) return false;
    const label = labels.findLast((each) => each.end <= start);
    const gap = label && text.slice(label.end, start);
    // With a word between, "telephone costs 1.250.000" is an amount.
    if (gap !== undefined && afterLabel.test(gap) && !(/\p{L}{3}/u.test(gap) && amount.test(printed))) return true;
    return !amount.test(printed) && isWrittenAsPhone(printed, countries);
  });
  return disjoint([...found(email, 'email'), ...phones]).sort(byStart);
}

/** Many case and account numbers are valid telephone numbers, but they are not grouped like one. */
function isWrittenAsPhone(printed: string, from: readonly CountryCode[]): boolean {
  if (/^\(?\+/u.test(printed)) return findPhoneNumbersInText(printed).length > 0;
  const groupsOf = (number: string): string[] => number.match(/\d{1,20}/gu) ?? [];
  const groups = groupsOf(printed);
  if (groups.length < 3 && !/^\(?0\d{2,4}\)? \d/u.test(printed)) return false;
  // Case numbers are grouped by full stops, hyphens and slashes. In North America and France, so are telephone numbers.
  const isSpaced = printed.includes(' ') && !/[./]| \p{Pd}/u.test(printed);
  if (!isSpaced && !/^(?:\d{3}[.-]\d{3}[.-]\d{4}|0\d(?:\.\d\d){4})$/u.test(printed)) return false;
  return from.some((country) =>
    findPhoneNumbersInText(printed, country).some(({ number }) => {
      const usual = groupsOf(number.formatNational());
      // After an area code, people group the digits as they like.
      return printed.startsWith('0') ? usual.join('') === groups.join('') : usual.join() === groups.join();
    }),
  );
}
