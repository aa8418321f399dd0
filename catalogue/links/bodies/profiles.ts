// Decides whether two groups of meetings are clearly of different organizations.

import { nameWords, slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { evidenceNear, sampleOf } from './evidence.ts';
import { areNumberedAlike } from './file-names.ts';
import { areConsecutive } from './folders.ts';
import {
  compareOrganizations,
  compareSpellings,
  hasBodyNoun,
  isBoard,
  isGoverning,
  isKindOfMeeting,
  kindWords,
  ownWords,
  statesKind,
  topicWords,
} from './name-similarity.ts';
import { bestName, keyOf, nameOfOrganization } from './organization-names.ts';
import { haveOtherMembers, meetInSameYears, type Series, seriesOf, shareSomeMembers } from './series.ts';

export interface Profile {
  readonly meetings: readonly Signature[];
  /** Of a sample of the meetings. */
  readonly series: Series;
  /** Null also for the name of a department, such as "Parks Office" above the minutes of the Parks Board. */
  readonly name: string | null;
  /** The name is an organization's for certain, as in "Town of Elm", or above the minutes of a plain "Board". */
  readonly isClear: boolean;
  /** Of the printed name, even a department's. */
  readonly words: ReadonlySet<string>;
  readonly isSupplied: boolean;
  /** Its main body is one of which an organization has only one, or has no name. */
  readonly governs: boolean;
  readonly isPlainBoard: boolean;
}

export function profileOf(meetings: readonly Signature[]): Profile {
  const sample = sampleOf(meetings);
  const isSupplied = meetings.some(({ supplied }) => supplied.organization);
  const printing = meetings.filter(keyOf);
  const { name } = nameOfOrganization(isSupplied || printing.length > 0 ? meetings : sample);
  const named = sample.filter((one) => !isKindOfMeeting(one.body ?? ''));
  const body = bestName(named, 'body');
  const hasKind = name !== null && statesKind(name);
  const isCut = name !== null && !isSupplied && isCutFromHeading(name, printing);
  const governs = body === null || isGoverning(body, hasKind ? name : null);
  const isClear = name !== null && (isSupplied || ((hasKind || governs) && !isCut && ownWords(name).length > 0));
  const topic = new Set(topicWords(nameWords(body ?? '')));
  const shared = new Set(ownWords(name ?? '').map((word) => topic.has(word)));
  const recurs = printing.length >= Math.min(rules.series, meetings.length);
  const counts = isClear || (recurs && shared.size === 1 && !isCut);
  const isPlainBoard = body !== null && isBoard(body, null);
  return {
    meetings,
    series: seriesOf(sample),
    name: counts ? name : null,
    words: new Set(ownWords(name ?? '')),
    isClear,
    isSupplied,
    governs,
    isPlainBoard,
  };
}

/** True for the name of a committee, or the beginning of a joint heading: "Town Council/School". */
function isCutFromHeading(name: string, printing: readonly Signature[]): boolean {
  const [first = '', ...rest] = name.split(/[,/&]/u);
  if (!hasBodyNoun(first)) return false;
  return rest.length > 0 || (!statesKind(name) && printing.some(({ body }) => slug(body ?? '').includes(slug(name))));
}

/** Within one folder, a name that few meetings print may be a venue's, and a file without members proves nothing. */
export function areDistinct(one: Profile, other: Profile, inOneFolder: boolean): boolean {
  if (one.isSupplied && other.isSupplied) return keyOfName(one) !== keyOfName(other);
  const [few = one, many = other] = [one, other].sort((left, right) => left.meetings.length - right.meetings.length);
  const languages = new Set([one, other].map(({ series }) => series.language)).difference(new Set(['und']));
  const hasOtherName = namesDiffer(one, other);
  if (inOneFolder) {
    const isRegular = few.meetings.length > Math.max(rules.rareName, rules.outvotedPart * many.meetings.length);
    const hasOtherClearName = hasOtherName && one.isClear && other.isClear;
    if (hasOtherClearName && isRegular) return true;
    const mayBeTwo = isRegular && ((one.governs && other.governs) || areParallel(one, other));
    if (!hasOtherName && languages.size < 2 && !mayBeTwo) return false;
    const evidence = evidenceNear(few.meetings, many.meetings);
    if (evidence.some(({ sharesMembers, sameTemplate }) => sharesMembers || sameTemplate)) return false;
    if (hasOtherClearName || languages.size > 1) return true;
    return evidence.some(({ otherMembers }) => otherMembers) && meetInSameYears(one.series, other.series);
  }
  if (hasOtherName || languages.size > 1) return true;
  // Sister organizations have one board, so only a comparison of their meetings may join two names.
  const hasTwoNames = one.name !== null && other.name !== null && keyOfName(one) !== keyOfName(other);
  if (one.governs && other.governs)
    return hasTwoNames || !(shareSomeMembers(one.series, other.series) || areOfOneKeeper(one, other));
  if (!one.words.isDisjointFrom(other.words)) return false;
  return !one.series.bodies.isDisjointFrom(other.series.bodies) && haveOtherMembers(one.series, other.series);
}

/** Their files are numbered alike, and their lists of members, if they have any, are years apart. */
const areOfOneKeeper = (one: Profile, other: Profile): boolean =>
  areNumberedAlike(one.series.meetings, other.series.meetings) && !haveOtherMembers(one.series, other.series);

/** Where there is no series yet, two groups need a sign that they belong together. */
export const areAlike = (one: Profile, other: Profile): boolean =>
  shareSomeMembers(one.series, other.series) || areOfOneKeeper(one, other);

/** One body seems to meet twice over in the same period, as when two towns have named their folders alike. */
const areParallel = (one: Profile, other: Profile): boolean =>
  !one.series.bodies.isDisjointFrom(other.series.bodies) && !areConsecutive(one.meetings, other.meetings);

/** Two series are too few to show a town's arrangement, so a board without a name may well be an association's. */
export const isLoneBoard = (one: Profile, other: Profile): boolean =>
  [one, other].some(({ isPlainBoard, name }) => isPlainBoard && name === null) &&
  haveOtherMembers(one.series, other.series);

/** True if the series prints the name of one of the `neighbours`, or has their members, and not those of the `main` one. */
export function isCloserTo(neighbours: readonly Profile[], main: readonly Profile[], one: Profile): boolean {
  const hasName = (other: Profile): boolean => one.name !== null && keyOfName(one) === keyOfName(other);
  const hasMembers = (other: Profile): boolean => shareSomeMembers(one.series, other.series);
  if (neighbours.length === 0 || main.some(hasName)) return false;
  if (neighbours.some(hasName)) return main.some(({ name }) => name !== null);
  return one.name === null && neighbours.some((other) => other.isClear && hasMembers(other)) && !main.some(hasMembers);
}

const keyOfName = ({ name }: Profile): string => nameWords(name ?? '').join('');

export function namesDiffer(one: Profile, other: Profile): boolean {
  if (one.name === null || other.name === null) return false;
  if (compareSpellings(one.name, other.name) === 'distinct') return true;
  // "Town of Elm" is not "Elm Rowing Club".
  const [kinds, otherKinds] = [new Set(kindWords(one.name)), new Set(kindWords(other.name))];
  if (kinds.size > 0 && otherKinds.size > 0 && kinds.isDisjointFrom(otherKinds)) return true;
  const [own, others] = [one.name, other.name].map((name) => ownWords(name).join(' '));
  const relation = compareOrganizations(own ?? '', others ?? '');
  return relation === 'unrelated' || (relation === 'related' && one.isClear && other.isClear);
}
