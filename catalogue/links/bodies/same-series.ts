// Joins the groups that are one series of one body, although they print different names.
//
//   Planning Committee   x . x . x        Board           x x . x x        Office   x x x . . .
//   Planning Meeting     . x . x .        Budget Hearing  . . x . .        Board    . . . x x x
import { stemOf } from '#catalogue/search/stems.ts';
import { mostFrequent } from '../frequency.ts';
import { nameWords } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Reasons } from './clusters.ts';
import { evidenceNear, evidenceOf, sampleOf } from './evidence.ts';
import { fileNamePattern, isDistinctive } from './file-names.ts';
import { bodyNouns, initialsOf, isAssembly, isBoard, ownWords, topicWords } from './name-similarity.ts';
import { bestName } from './organization-names.ts';
import { continuesRun, fillsGap } from './runs.ts';
import { overlapInTime } from './series.ts';
import { type EditsOf, mayJoin, type WordsOf } from './volumes.ts';

type Group = readonly Signature[];

export const continuedReason = 'another name, but one series with its members';

interface Named {
  readonly meetings: Group;
  /** Its usual name, and the first meeting that prints it. */
  readonly name: string;
  readonly first: Signature;
  readonly isBoard: boolean;
  readonly dates: readonly string[];
  /** The stems of what it deals with, without the words of its organization and of the places where it meets. */
  readonly topic: string;
  /** The words that were left out of it. */
  readonly aside: ReadonlySet<string>;
  readonly nouns: string;
  readonly initials: string;
  /** Of most of its files. */
  readonly pattern: string;
}

/** Each group is in the order of its dates. It joins a larger one only if no other fits too. */
export function joinSeries(
  bodies: readonly Group[],
  organization: string | null,
  wordsOf: WordsOf,
  editsOf: EditsOf,
  reasons: Reasons,
): Signature[][] {
  const all = bodies
    .flatMap((group) => namedOf(group, organization, wordsOf))
    .sort((one, other) => other.meetings.length - one.meetings.length);
  const isSeries = ({ meetings }: Named): boolean => meetings.length >= rules.series;
  const alike = Map.groupBy(
    all.filter((one) => isSeries(one) && !one.meetings.some(({ supplied, volume }) => supplied.body || volume)),
    ({ pattern }) => pattern,
  );
  const matches = all.flatMap((own, at): Match[] => {
    if (own.meetings.some(({ supplied, isBodyConfirmed }) => supplied.body || isBodyConfirmed)) return [];
    const [before, after, third] = alike.get(own.pattern) ?? [];
    const isOne = (other: Named): boolean =>
      areNamesakes(own, other) ||
      isOddOneOf(own, other) ||
      (other === before && own === after && !third && continues(own, other));
    const mayBeOne = ({ meetings }: Named): boolean =>
      isSeries(own) ? editsOf(own.meetings) === editsOf(meetings) : mayJoin(editsOf, own.meetings, meetings);
    const [host, second] = all.slice(0, at).filter((other) => isOne(other) && mayBeOne(other));
    return host && !second ? [{ pair: [host.first, own.first], strength: 0, reason: continuedReason }] : [];
  });
  const joined = mergeGroups(bodies, matches, { nameOf: () => null, conflicts: () => false }, reasons);
  // A longer series shows its gaps better.
  return matches.length > 0 ? joinSeries(joined, organization, wordsOf, editsOf, reasons) : joined;
}

function namedOf(meetings: Group, organization: string | null, wordsOf: WordsOf): Named[] {
  const name = bestName(meetings, 'body') ?? '';
  const first = meetings.find(({ body }) => body === name);
  if (first === undefined) return [];
  const words = wordsOf(first);
  // The "Park Board" of Oak Park names its topic, and so does a "Library Board" that meets in the library.
  const parent = words.includes(ownWords(organization ?? '')[0] ?? '') ? nameWords(organization ?? '') : [];
  const afterNoun = words.filter((_, at) => bodyNouns(words.slice(0, at)).length > 0);
  const venues = sampleOf(meetings)
    .map(({ location }) => topicWords(nameWords(location?.split(',')[0] ?? '')))
    .filter((venue) => venue.every((word) => afterNoun.includes(word)));
  const aside = new Set(topicWords(words)).intersection(new Set([...parent, ...venues.flat()]));
  const topic = topicWords(words.filter((word) => !aside.has(word))).map((word) => stemOf(word, first.language));
  return [
    {
      meetings,
      first,
      name,
      isBoard: isBoard(name, organization),
      dates: meetings.flatMap(({ date }) => date ?? []),
      topic: topic.join(' '),
      aside,
      nouns: bodyNouns(words).join(' '),
      initials: initialsOf(name) || nameWords(name).join(' '),
      pattern: mostFrequent(
        meetings.map(({ fileName }) => fileNamePattern(fileName)),
        '',
      ),
    },
  ];
}

/** A board and its general meeting have the same people. */
const areOfOneKind = (one: Named, other: Named): boolean => isAssembly(one.name) === isAssembly(other.name);

/** The names differ by a noun, by the name of the organization or of a venue, or one is the initials of the other. */
function areNamesakes(one: Named, other: Named): boolean {
  // Two local councils are named after the villages where they meet.
  if (!areOfOneKind(one, other) || !(one.aside.isSubsetOf(other.aside) || other.aside.isSubsetOf(one.aside)))
    return false;
  const isAbbreviated =
    one.initials === other.initials && [one, other].some(({ name, initials }) => name.toLowerCase() === initials);
  const fitsNoun =
    one.nouns === other.nouns ? one.topic + one.nouns !== '' : one.topic !== '' && !(one.nouns && other.nouns);
  // An organization has one board, whether or not it is called executive.
  const areBoards = one.nouns === other.nouns && one.isBoard && other.isBoard;
  if (!isAbbreviated && !areBoards && !(one.topic === other.topic && fitsNoun)) return false;
  if (2 * new Set(one.dates).intersection(new Set(other.dates)).size >= Math.max(1, one.dates.length)) return false;
  if (one.topic === other.topic || isAbbreviated) return isAbbreviated || haveSameMembers(one, other);
  return continuesRun(one.meetings, other.meetings);
}

/** Where either lists nobody, the template must do. */
function haveSameMembers({ meetings }: Named, other: Named): boolean {
  const listsNobody = (group: Group): boolean =>
    sampleOf(group).every(({ members }) => members().keys.size < rules.sharedMembers);
  const isUnlisted = listsNobody(meetings) || listsNobody(other.meetings);
  return evidenceNear(meetings, other.meetings).some(
    ({ sameMembers, sameTemplate }) => sameMembers || (isUnlisted && sameTemplate),
  );
}

/** A committee of all members may meet during a recess, so a name with a noun for a body must be doubtful. */
function isOddOneOf(one: Named, other: Named): boolean {
  const { meetings, nouns, dates } = one;
  const isClear = meetings.some(({ bodyConfidence }) => bodyConfidence >= rules.clearName);
  if (meetings.length > rules.rareName || dates.length < meetings.length || (isClear && nouns !== '')) return false;
  return areOfOneKind(one, other) && dates.every((date) => fillsGap(date, other.dates)) && haveSameMembers(one, other);
}

/** One series ends before the other begins, with most of its members and with file names that no third has. */
function continues(one: Named, other: Named): boolean {
  if (!isDistinctive(one.pattern) || overlapInTime(one.meetings, other.meetings) || !areOfOneKind(one, other))
    return false;
  const [earlier, later] = (one.dates.at(-1) ?? '') < (other.dates.at(-1) ?? '') ? [one, other] : [other, one];
  return earlier.meetings
    .slice(-rules.series)
    .some((last) => later.meetings.slice(0, rules.series).some((next) => evidenceOf(last, next).sharesMembers));
}
