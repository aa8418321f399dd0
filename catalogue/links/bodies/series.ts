// Summarises a group of meetings, so that two groups can be compared as wholes.
import { mostFrequent } from '../frequency.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Members, membersIn, membersOf } from './members.ts';
import { bodyName, isKindOfMeeting, stemmed } from './name-similarity.ts';

export interface Series {
  readonly meetings: readonly Signature[];
  readonly language: string;
  /** The stems of the names of its bodies. */
  readonly bodies: ReadonlySet<string>;
  readonly years: ReadonlySet<number>;
  /** Everyone whom any of its meetings lists. */
  members(): Members;
}

export function seriesOf(meetings: readonly Signature[]): Series {
  const language = languageOf(meetings);
  const names = new Set(meetings.flatMap(({ body }) => (body === null || isKindOfMeeting(body) ? [] : body)));
  let members: Members | undefined;
  return {
    meetings,
    language,
    bodies: new Set(Array.from(names, (name) => stemmed(bodyName(name, null), language))),
    years: new Set(meetings.flatMap(({ date }) => (date === null ? [] : Number(date.slice(0, 4))))),
    members: () => (members ??= membersOf(meetings.flatMap((meeting) => [...meeting.members().keys]))),
  };
}

export function languageOf(meetings: readonly Signature[]): string {
  const languages = meetings.map(({ language }) => language).filter((language) => language !== 'und');
  return mostFrequent(languages, 'und');
}

/** True if they have more members in common than chance would explain. */
export function shareSomeMembers(one: Series, other: Series): boolean {
  const [few, many] = one.members().keys.size <= other.members().keys.size ? [one, other] : [other, one];
  return membersIn(few.members(), many.members()).count > Math.max(1, rules.outvotedPart * few.members().keys.size);
}

/** Both list their members, hardly any are the same, and too little time has passed for all to have been replaced. */
export function haveOtherMembers(one: Series, other: Series, years?: number): boolean {
  const fewer = Math.min(one.members().keys.size, other.members().keys.size);
  return fewer >= rules.sharedMembers && !shareSomeMembers(one, other) && meetInSameYears(one, other, years);
}

export function meetInSameYears(one: Series, other: Series, years: number = rules.yearsAround): boolean {
  const isNear = (year: number): boolean => [...other.years].some((near) => Math.abs(near - year) <= years);
  return one.years.size === 0 || other.years.size === 0 || [...one.years].some(isNear);
}

/** False if the dated meetings of one list all come before those of the other, as when a name is changed. */
export function overlapInTime(one: readonly Signature[], other: readonly Signature[]): boolean {
  const [first = [], second = []] = [one, other].map((meetings) => meetings.flatMap(({ date }) => date ?? []).sort());
  const endsBefore = (earlier: string[], later: string[]): boolean => (earlier.at(-1) ?? '9') < (later[0] ?? '');
  return !endsBefore(first, second) && !endsBefore(second, first);
}
