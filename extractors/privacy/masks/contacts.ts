// Finds e-mail addresses and telephone numbers, which a reviewer may want to mask.
import { type CountryCode, isSupportedCountry, parsePhoneNumberFromString } from 'libphonenumber-js/max';
import { byStart, disjoint, sharedLength } from '#extractors/annotations/spans.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { fold } from '#extractors/text/folding.ts';
import { localDialling, numberWord } from '#extractors/text/international.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Contact extends Span {
  readonly kind: 'email' | 'phone';
}

/** `\r` stands where the address wraps. Its end may be out of reach, in the next line of a table's cell. */
const email =
  /(?<![\p{L}\d._%+-])[\p{L}\d][\p{L}\d._%+\r-]{0,64}(?:\s?@\s?(?:[\p{L}\d\r-]{1,63}\.){1,5}\r?\p{L}{2,24}|@\p{L}[\p{L}\d-]{1,63})/gu;
/** The spaces inside an address. Those that could also follow or precede a whole one must end a printed line, `\v`. */
const wraps = [
  /(?<=[\p{L}\d][-_])\s(?=[\p{L}\d])/gu,
  /(?<=\S@[\p{L}\d\r-]{1,63}\.)\s(?=\p{L})|(?<=\S@[\p{L}\d.\r-]{1,63})\s(?=\.\p{L})/gu,
  /(?<=\S@[\p{L}\d.\r-]{1,63})\v(?!www\.|\S{0,64}@)(?=[\p{Ll}\d-]{1,63}\.\p{L}{2}|(?<=\.\v)\p{Ll}|(?<=\.\p{L}\v)\p{Ll})/gu,
  /(?<=(?<![\p{L}\d@.-])\p{L}[\p{L}\d_-]{0,30}\.[\p{L}\d.-]{0,30})\v(?=[\p{L}\d_-]{1,64}@)|(?<=\p{L})\v(?=[._]\S{1,64}@)/gu,
];
/** Seven to thirty digits that are not part of a longer code: one number, or two. An extension may follow. */
const digits =
  /(?<![\p{L}\d+-])(?:(?=\(?\+)|(?<!\d[ .,/]))(?:\((?=\+?[\d ]{1,7}\)))?\+?\d(?:(?:[ ().\p{Pd}/]{0,3}|[)-]\n)\d){6,29}(?!(?!x\d)[\p{L}\d]|[,/-]\d)/gu;
const date =
  /^(?:\d\d?[ ./-]\d\d?[ ./-](?:19|20)\d\d|(?:19|20)\d\d[ ./-][01]?\d[ ./-][0-3]?\d|(?:19|20)\d\d ?[\p{Pd}/] ?(?:19|20)\d\d)(?!\d)/u;
/** A whole date is taken out first, so that the figures on either side of it stand alone. */
const wholeDate = /(?<![\d+]|\d[./-])[0-3]?\d([./-])[01]?\d\1(?:19|20)\d\d(?![./-]?\d)/gu;
const amount = /^[1-9]\d{0,2}(?:[ .]\d{3}){1,4}$/u;
/** Forms that mean something else, although their digits may make a valid number. */
const otherForms = [
  /^(?:(?:19|20)\d\d(?: (?:19|20)\d\d|[/-]\d{1,8}|-\d{4}[.-]\d\d)|\d{1,4}[./-](?:19|20)\d\d)$/u, // years and cases: "0221/2024"
  /^(?:[0-3]\d[01]\d(?:19|20)\d\d|20\d\d(?:0\d|1[0-2])[0-3]\d|\d{6}-\d{4})$/u, // a date, an identity number
  /^[1-9]\d{0,3}\/\d{1,8}$|\d\/\d\d? ?\p{Pd} ?\d\d?\/\d/u, // a case, two days: "24/123456", "21/11 - 26/11"
  /^\d\d?\.\d\d[ \p{Pd}]{1,3}\d\d?\.\d\d|^\d{1,9}\.\d{1,2}$/u, // two times, decimals
  /^[1-9]\d{0,8}000$|^[1-9]\d{0,4}0 ?\p{Pd} ?\d{1,5}0$/u, // a round figure, a range
  /^[1-9]\d{0,2}(?:\.\d{3}){1,4}$|^[1-9]\d{0,2}(?: \d{3}){0,3} 000$/u, // thousands
];
/** Grouped as thousands are, unlike "912 345 678". It is an amount in a table, or beside a round figure with such spaces. */
const spacedAmount = /^(?!\d{3} \d{3} \d{3}$)[1-9]\d{0,2}(?: \d{3}){1,4}$/u;
const spacedRoundFigure = /(?<!\d)[1-9]\d{0,2}(?: \d{3}){0,3} \d00(?!\d)/u;
/** Few other figures begin with a zero, so these need no assigned range: "01223 496012", "0639981572". */
const trunkDialled = /^\(?0[1-9]\d{1,3}\)?[ -]\d{3}[ -]?\d{3,4}$|^0[1-9](?:[ .-]\d\d){4}$|^0[1-9](?: ?\d){8,9}$/u;
/** The end of a line of prose between two groups of digits. */
const wrappedDigits = /(?<=\p{L}[^\t\n]{1,20}\d)\n(?=\d\d)/gu;
/** North America, with or without the area code. */
const northAmerican = /^(?:\(\d{3}\) ?|\d{3}[ .-] ?)?[2-9]\d\d(?:- ?|(?<=\d{3}\D{1,2}\d{3})[ .])\d{4}$/u;
/** Between a label and its number: "tlf. nr.: ", "phone is ". Further numbers share it: "tlf. 20123453 og ". */
const furtherNumbers = String.raw`(?:\d\S{0,20}(?:,| \p{L}{1,3}) ){0,5}$`;
const afterLabel = new RegExp(String.raw`^[\s.:#-]{0,4}(?:\p{L}{1,6}[\s.:#]{1,4})?${furtherNumbers}`, 'u');
/** The same after the label of another number. Only the word "number" may lead on: "the company on …" is no label. */
const afterCode = new RegExp(
  String.raw`^(?:s?[ .-]{0,2}(${numberWord})(?:\.? \p{L}{1,6})?)?[\s.:#(-]{0,4}${furtherNumbers}`,
  'u',
);
/** With a prefix, or grouped as few other numbers are. */
const phoneGroups = /^[+(]|^\d{2,4}([ .-])\d{2,4}\1\d{2,4}|^0\d{2,4} \d{6,8}$/u;

/** Characters before a number that are searched for its label. */
const labelReach = 80;

export function addressesIn(text: string): Contact[] {
  if (!text.includes('@')) return [];
  const joined = wraps.reduce((all, wrap) => all.replaceAll(wrap, '\r'), text);
  return Array.from(joined.matchAll(email), ({ 0: { length }, index: start }) => ({
    kind: 'email',
    start,
    end: start + length,
  }));
}

function phonesIn(text: string, language: string): Span[] {
  const lexicon = lexiconFor(language);
  const countries = lexicon.language.access.phoneCountries
    .map((code) => code.toUpperCase())
    .filter((code) => isSupportedCountry(code));
  const isPhone = (start: number, end: number): boolean => {
    const [printed, before] = [text.slice(start, end), text.slice(Math.max(0, start - labelReach), start)];
    if (date.test(printed) || !/^(?:\D{0,3}\d){7,15}$/u.test(printed)) return false;
    const label = findPhrases(accessPhrases('phoneLabels'), fold(before)).at(-1);
    const gap = label && afterLabel.exec(before.slice(label.end))?.[0];
    // With a word between, "telephone costs 1.250.000" is an amount.
    if (gap !== undefined && !(/\p{L}{3}/u.test(gap) && amount.test(printed))) return true;
    if (!hasPhoneForm(printed.replace('\n', ''), countries)) return false;
    const isCell = /[\t\n]$/u.test(before) || text[end] === '\t';
    const near = `${before.split('\n').at(-1)}|${text.slice(end, end + labelReach).split('\n', 1)[0]}`;
    if (spacedAmount.test(printed) && (isCell || spacedRoundFigure.test(near))) return false;
    const sums = moneyIn(before + text.slice(start, end + 12), lexicon);
    const isSum = sharedLength(sums, [{ start: before.length, end: before.length + printed.length }]) > 0;
    return !isSum && !isOtherNumber(printed, before, lexicon);
  };
  return Array.from(text.replaceAll(wholeDate, (each) => '|'.repeat(each.length)).matchAll(digits)).flatMap(
    ({ 0: run, index: start }) => {
      const end = start + run.length;
      if (isPhone(start, end)) return [{ start, end }];
      const likely: Span[] = [];
      // Two numbers side by side, or one beside another figure: "20 12 34 53 (2 lines)", "Elm Road 8 020 7946 0958".
      for (const { 0: gap, index } of run.matchAll(/[./]? ?[/-]? (?=[\d(])|\/(?=\d{7})|(?<=(?:\d[ -]?){7})\//gu)) {
        const halves = [
          { start, end: start + index },
          { start: start + index + gap.length, end },
        ].filter((half) => isPhone(half.start, half.end));
        if (halves.length > (gap === ' ' && run[index + 1] !== '(' ? 1 : 0)) return halves;
        const isBesideFigure = (half: Span): boolean =>
          phoneGroups.test(text.slice(half.start, half.end)) &&
          /^[\d.]{1,5}$/u.test(half.start === start ? run.slice(index + 1) : run.slice(0, index));
        likely.push(...halves.filter(isBesideFigure));
      }
      return likely.length > 1 ? [{ start, end }] : likely;
    },
  );
}

/**
 * "Policy no. 202-555-0143", "CVR 20 12 34 53". Before a number that is grouped as telephone numbers are, a plain word
 * may be no label at all: "in any case 202-555-0143".
 */
function isOtherNumber(printed: string, before: string, lexicon: Lexicon): boolean {
  if (printed.startsWith('+')) return false;
  const folded = fold(before);
  return before.matchAll(/(?<!\p{L})(?:(\p{Lu}{3,5})(?!\p{L})|\p{L})/gu).some(({ index, 1: acronym }) =>
    lexicon.language.access.codeLabels.some((label) => {
      const gap = folded.startsWith(label, index) && afterCode.exec(folded.slice(index + label.length));
      return gap && (acronym !== undefined || gap[1] !== undefined || !phoneGroups.test(printed));
    }),
  );
}

/** In printed order. With the lines of its layout, an address may wrap at any place. */
export function contactsIn(printedText: string, language: string, lines: Layout['lines'] = []): Contact[] {
  const text = printedText.replaceAll(/[\u00A0\u2009\u202F]/gu, ' ');
  const joined = text.replaceAll(wrappedDigits, ' ');
  const wrapped = joined === text ? [] : phonesIn(joined, language);
  // Two digits after a whole number are more likely those of the next item.
  const whole = wrapped.filter(({ end }) => text[end - 3] !== '\n');
  const phones = [...whole, ...phonesIn(text, language), ...wrapped];
  const ends = new Set(text.includes('@') ? lines.map(({ words }) => words.at(-1)?.end) : []);
  const addresses = addressesIn(text.replaceAll(/[ \n]/gu, (gap, at) => (gap === '\n' || ends.has(at) ? '\v' : gap)));
  return disjoint([...addresses, ...phones.map((span): Contact => ({ kind: 'phone', ...span }))]).sort(byStart);
}

/** A valid number in any grouping. One with a prefix needs only the right length, since new ranges keep being assigned. */
function hasPhoneForm(printed: string, from: readonly CountryCode[]): boolean {
  if (/^\(?(?:\+|00[1-9])/u.test(printed))
    return parsePhoneNumberFromString(printed.replace(/^\(?(?:00|\+)/u, '+'))?.isPossible() ?? false;
  if (otherForms.some((form) => form.test(printed))) return false;
  if (northAmerican.test(printed) && from.some((country) => localDialling.has(country))) return true;
  const dialled = printed.replaceAll(/\D/gu, '');
  return from.some((country) => {
    const number = parsePhoneNumberFromString(dialled, country);
    if (!number?.isValid()) return trunkDialled.test(printed) && !!number?.isPossible();
    // Its groups are fixed, so "20-255-501-43" is a parcel.
    if (localDialling.has(country) && !/^(?:1\D{0,2})?\(?\d{3}\D{0,3}\d{3}\D{0,3}\d{4}$/u.test(printed)) return false;
    // North America may print a 1 in front.
    return ['', '1'].some((prefix) => prefix + number.formatNational().replaceAll(/\D/gu, '') === dialled);
  });
}
