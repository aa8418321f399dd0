// Reads a couple whose surname is printed once as two people.
//
//   Ann and Bert Roe          → Ann Roe, Bert Roe
//   Mr. and Mrs. Bert Roe     → Bert Roe, Roe
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { entryOf, nameOf } from '#extractors/parse/people/entries.ts';
import { peopleBeside, personAtEnd } from '#extractors/parse/people/name-ends.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { isSuffix } from '#extractors/text/name-suffixes.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength, nameSpanOf } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

interface Couple {
  /** All that is printed of the first partner: a given name or a form of address. */
  readonly first: Span;
  /** The start of the second partner's own words. */
  readonly second: number;
  /** The name that is printed with the second partner. */
  readonly printed: NameSpan;
  readonly isAddressed: boolean;
}

/** Characters on either side of a couple in which its names end. */
const reach = 80;
/** The network's probability from which a word that it has rejected may still be the first given name. */
const minGivenName = 0.02;
/** From this share of single names among the attendees, the minutes are on first-name terms. */
const firstNameShare = 0.25;

const andOf = perLexicon(({ language }) => {
  const words = ['&', ...language.general.and.slice(0, 1)].map(RegExp.escape).join('|');
  return new RegExp(` (?:${words}) `, 'gu');
});

export function coupleIsTwoPeople(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const blocks = new Set(readings.flatMap((each) => spansIn(segmented.layout.blocks, each)));
  const attends = ({ printed }: Couple): boolean => readings.some((each) => overlaps(each, printed.nameSpan));
  const addressed = [...blocks].flatMap((block) => addressedCouplesIn(block, segmented)).filter(attends);
  const named = [...blocks].flatMap((block) => namedCouplesIn(block, segmented)).filter(attends);
  const couples = [...addressed, ...named];
  const singles = readings.filter(
    (each) => nameLength(nameOf(each, segmented)) === 1 && !couples.some((couple) => overlaps(spanOf(couple), each)),
  );
  const isCouple = (couple: Couple): boolean => {
    // "Ann⏎~Holm~ and Bert Roe"
    if (
      readings.some(
        (each) =>
          overlaps(each, couple.first) &&
          segmented.layout.text[couple.first.start - 1] === '\n' &&
          each.start < couple.first.start,
      )
    )
      return false;
    const [block = couple.first] = spansIn(segmented.layout.blocks, couple.first);
    const [beside, pairs] = [spansIn(singles, block), named.filter(({ first }) => overlaps(first, block))];
    const usesFirstNames = beside.length > 0 || singles.length >= Math.max(2, firstNameShare * readings.length);
    if (usesFirstNames && pairs.length <= Math.max(1, beside.length)) return false;
    const { status } = readings.find((each) => overlaps(each, couple.printed.nameSpan)) ?? {};
    const others = [block, ...readings.filter((each) => each.status !== status)];
    return mayBeAttendee(couple.first, readings, tagging) && !hasOtherName(couple, others, segmented);
  };
  return [...addressed, ...named.filter(isCouple)].reduce(
    (all, couple) => withCouple(all, couple, segmented),
    readings,
  );
}

const spanOf = ({ first, printed }: Couple): Span => hull([first, printed.nameSpan]);

/** The person whose name begins exactly here, and not with a title. */
function personFrom(start: number, block: Span, { layout: { text }, lexicon }: Segmented): NameSpan | undefined {
  const [person] = peopleBeside(text, { start, end: Math.min(block.end, start + reach) }, 'left', lexicon);
  return person?.nameSpan.start === start ? person : undefined;
}

function addressedCouplesIn(block: Span, segmented: Segmented): Couple[] {
  const { folded, lexicon } = segmented;
  return findPhrases(nameWordsOf(lexicon).couples, sliceOf(folded, block)).flatMap((match) => {
    const [start, end] = [block.start + match.start, block.start + match.end];
    const [, own = '', and = ''] = /^(.{1,20})( \S{1,4} )\S{1,20}$/u.exec(folded.slice(start, end)) ?? [];
    const printed = personFrom(folded.indexOf(' ', end) + 1, block, segmented);
    if (!printed || printed.nameSpan.start > end + 2) return [];
    const first = { start, end: start + own.length };
    return { first, second: first.end + and.length, printed, isAddressed: true };
  });
}

function namedCouplesIn(block: Span, segmented: Segmented): Couple[] {
  const { text } = segmented.layout;
  return [...sliceOf(text, block).matchAll(andOf(segmented.lexicon))].flatMap(({ index, 0: and }) => {
    const [end, second] = [block.start + index, block.start + index + and.length];
    const printed = personFrom(second, block, segmented);
    if (!printed || !/^\p{Lu}\p{Ll}[\p{L}-]{0,30} .{0,60}\p{L}{2}/u.test(sliceOf(text, printed.nameSpan))) return [];
    // Brackets after a name hold an office or an organisation: "Bo Ek (Parks and Open Spaces)".
    if (/\([^()]{0,80}$/u.test(text.slice(Math.max(block.start, end - reach), end))) return [];
    const partner = personAtEnd(text, { start: Math.max(block.start, end - reach), end }, segmented.lexicon);
    const isGivenName = partner && /^\p{Lu}\p{Ll}[\p{L}-]{0,30}$/u.test(text.slice(partner.span.start, end));
    return isGivenName ? { first: partner.nameSpan, second, printed, isAddressed: false } : [];
  });
}

function mayBeAttendee(word: Span, readings: readonly Attendee[], { candidates }: Tagging): boolean {
  return (
    readings.some((each) => overlaps(nameSpanOf(each), word)) ||
    candidates.some((each) => each.role === 'attendee' && each.probability >= minGivenName && overlaps(each, word))
  );
}

/** The text calls the first partner "Ann Holm", or shows by "Mr. Ann" that the word is a surname. `others` name other people. */
function hasOtherName(couple: Couple, others: readonly Span[], segmented: Segmented): boolean {
  const { layout, lexicon } = segmented;
  const word = sliceOf(layout.text, couple.first);
  if (layout.text.includes(`${word} ${surnameOf(couple, segmented)}`)) return false;
  const places = layout.text.matchAll(new RegExp(String.raw`(?<!\p{L})${RegExp.escape(word)}(?!\p{L})`, 'gu'));
  return places.some(({ index: start }) => {
    const end = start + word.length;
    if (others.some((other) => overlaps(other, { start, end }))) return false;
    const person = personAtEnd(layout.text, { start: Math.max(0, start - reach), end }, lexicon);
    return (person !== null && person.span.start < start) || /^ \p{Lu}\p{Ll}/u.test(layout.text.slice(end, end + 3));
  });
}

/** With its particles, and without the given names, initials and "Jr." of the partner that it is printed with. */
function surnameOf({ printed }: Couple, { lexicon }: Segmented): string {
  const words = printed.name.split(/,? /u).filter((word, i) => i === 0 || !isSuffix(word));
  const particle = words.findIndex((word) => /^\p{Ll}/u.test(word));
  const hasTwo = lexicon.language.attendance.twoSurnames && words.length > 2;
  return words.slice(particle >= 0 ? particle : hasTwo ? -2 : -1).join(' ');
}

/** An office or remark after the names belongs to the second partner, but both have one status. */
function withCouple(all: readonly Attendee[], couple: Couple, segmented: Segmented): readonly Attendee[] {
  const { first, second, printed, isAddressed } = couple;
  const found = all.find((each) => overlaps(each, printed.nameSpan));
  if (!found) return all;
  const others = all.filter((each) => each !== found && !overlaps(nameSpanOf(each), spanOf(couple)));
  const listed = found.entry ?? entryOf({ ...found, ...printed.nameSpan }, others, segmented);
  const surname = surnameOf(couple, segmented);
  const names = isAddressed
    ? [printed.name, surname]
    : [`${sliceOf(segmented.layout.text, first)} ${surname}`, printed.name];
  const [firstName = '', secondName = ''] = names;
  const span = { start: second, end: Math.max(listed.span.end, printed.nameSpan.end) };
  const partner: NameSpan = {
    ...listed,
    ...{ name: firstName, nameSpan: first, span: spanOf(couple), sharesName: true },
    ...{ titles: [], remarks: [], initials: null },
  };
  const office = found.office === 'guest' || found.office === 'unknown' ? found.office : 'member';
  return [
    ...others,
    { ...found, ...first, office, entry: partner, substituteFor: undefined },
    { ...found, ...span, entry: { ...listed, name: secondName, nameSpan: printed.nameSpan, span } },
  ];
}
