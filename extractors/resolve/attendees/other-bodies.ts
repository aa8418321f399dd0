// Keeps other bodies out of the attendance: their names are no people, and their chairs do not chair this one.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { withinLine } from '#extractors/annotations/spans.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { isPartyName, nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength, nameSpanOf } from './names.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters on either side of a name that may hold its post. */
const postReach = 110;
/** Characters at the start of the minutes that name the body. */
const headerLength = 300;
/** Letters that the inflections of a word have in common. */
const stemLength = 6;
/** Letters from which one word names a particular committee: "Bauausschuss", but not "Ausschusses". */
const compoundLength = 12;
/** Full names that a list needs for each abbreviation, for that not to be someone's initials. */
const namesPerAcronym = 4;

const topics = perLexicon(({ language }) => listMatcher(language.meeting.topics));

const isAcronym = (word: string): boolean => /^\p{Lu}{2,5}$/u.test(word);

/** "Ann Holm, ~chair of the Harbour Committee~", "~Planning Board Chair~ Bo Ek", "Ida Lund, ~voorzitter OCMW~" */
export function otherChairIsMember(
  readings: readonly Attendee[],
  { rules: { segmented } }: Tagging,
): readonly Attendee[] {
  const { folded, lexicon } = segmented;
  const { bodies, committees } = detailWords(lexicon);
  const header = folded.slice(0, Math.min(readings[0]?.start ?? 0, headerLength));
  const isBody = (each: Attendee): boolean =>
    isAcronym(nameOf(each, segmented)) || hasPhrase(bodies, sliceOf(folded, nameSpanOf(each)));
  const posts = new Map<Attendee, Span>();
  for (const each of readings) {
    const post = cellsBeside(each, segmented).find(
      (cell) =>
        otherBodyIn(cell, header, segmented).length > 0 &&
        readings.every((other) => !overlaps(nameSpanOf(other), cell) || isBody(other)),
    );
    if (post && !isBody(each)) posts.set(each, post);
  }
  if (posts.size === 0) return readings;
  const people = readings.filter((each) => ![...posts.values()].some((post) => overlaps(nameSpanOf(each), post)));
  const presides = ({ entry }: Attendee): boolean =>
    entry?.titles.some((title) => officesIn(sliceOf(folded, title), lexicon).includes('presiding')) ?? false;
  const leaders = people.filter((each) => !posts.has(each) && (each.office === 'chair' || presides(each)));
  const attending = leaders.filter(({ status }) => status !== 'absent' && status !== 'excused');
  return people.map((each) => {
    const post = posts.get(each);
    if (!post) return attending.length === 1 && attending[0] === each ? { ...each, office: 'chair' } : each;
    // Without another chair, an unknown name may be that of this body, unless it is a particular committee's.
    const words = otherBodyIn(post, header, segmented).join(' ');
    const isCommittee =
      words.length >= compoundLength && hasPhrase(committees, words) && !hasPhrase(committees, header);
    if (leaders.length === 0 && !isCommittee) return each;
    const office = each.office === 'chair' || each.office === 'vice-chair' ? 'member' : each.office;
    return { ...each, office, ...(each.entry && { entry: { ...each.entry, titles: [post] } }) };
  });
}

/** The titles of an entry, the label or cell before the name, and the cell after it, without and with its next part. */
function cellsBeside(attendee: Attendee, { layout: { text } }: Segmented): Span[] {
  const name = nameSpanOf(attendee);
  const line = withinLine(text, name, postReach);
  const [, label = ''] = /^([^,;:\t]{4,90})(?::\s|\t| )$/u.exec(text.slice(line.start, name.start)) ?? [];
  const [, gap = '', cell = '', more = ''] =
    /^((?: \([^()]{1,8}\))?(?:, | [-–] |\t| \())([^,;()\t]{4,90}?)(, [^,;()\t]{2,60}?)?\.?(?=[,;()\t]|$)/u.exec(
      text.slice(name.end, line.end),
    ) ?? [];
  const start = name.end + gap.length;
  return [
    { start, end: start + cell.length },
    { start, end: start + cell.length + more.length },
    { start: line.start, end: line.start + label.length },
    ...(attendee.entry?.titles ?? []),
  ];
}

/** If the cell has the word for a chair and names a body that the header does not, the words of that name. */
function otherBodyIn(cell: Span, header: string, { layout, lexicon }: Segmented): string[] {
  const { general, meeting } = lexicon.language;
  const words = sliceOf(layout.text, cell).match(/\p{L}{2,40}/gu) ?? [];
  const isChair = (word: string): boolean =>
    officesIn(fold(word), lexicon).some((office) => office === 'chair' || office === 'vice-chair');
  if (!words.some(isChair)) return [];
  const { any, honours } = nameWordsOf(lexicon);
  const initials = header.replaceAll(/(\p{L})\p{L}{0,40}\P{L}{0,9}/gu, '$1');
  const isOwn = (word: string): boolean =>
    header.includes(fold(word).slice(0, stemLength)) || (isAcronym(word) && initials.includes(fold(word)));
  const named = words.filter(
    (word) => !isChair(word) && ![general.functionWords, meeting.articles].some((list) => list.includes(fold(word))),
  );
  const isAbbreviated = named.some(
    (word) =>
      isAcronym(word) &&
      !isOwn(word) &&
      words.some((other) => /\p{Ll}/u.test(other)) &&
      !honours.has(fold(word)) &&
      !hasPhrase(any, fold(word)) &&
      !isPartyName(fold(word), nameWordsOf(lexicon)) &&
      // After a comma it may be a party, or the person's initials.
      !sliceOf(layout.text, cell).includes(`, ${word}`),
  );
  const { bodies, committees } = detailWords(lexicon);
  // If the header names no body, "Council President" may chair this one.
  const nouns = hasPhrase(bodies, header) ? [bodies, topics(lexicon)] : [committees];
  const isSpelledOut = named.some((word) => !isOwn(word) && nouns.some((list) => hasPhrase(list, fold(word))));
  return isAbbreviated || isSpelledOut ? named.map(fold) : [];
}

/** "Ann Holm⏎Bo Ek⏎Ida Lund⏎Per Dam⏎~OCMW~". Up to three capitals may be initials, and so may a minute-taker's. */
export function acronymIsNoPerson(
  readings: readonly Attendee[],
  { rules: { segmented } }: Tagging,
): readonly Attendee[] {
  const names = readings.map((each) => nameOf(each, segmented));
  const full = names.filter((name) => nameLength(name) > 1 && !/\p{Lu}{3}/u.test(name));
  if (full.length < namesPerAcronym * names.filter((name) => /\p{Lu}{2}/u.test(name)).length) return readings;
  return readings.filter(({ office }, at) => office === 'secretary' || !/^\p{Lu}{4,5}$/u.test(names[at] ?? ''));
}
