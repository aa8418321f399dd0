// Tells whether some meetings continue the run of a series: its members attend them, on days when it was due to meet.
//
//   Board   x . x . x . . . . . x        Board   x . x . x . x . x . x
//   ?       . . . . . . x . x . .        ?       . x . x . x . x . x .      another body
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { dayOrNull } from '../values.ts';
import { inOrder } from './clusters.ts';
import { sampleOf } from './evidence.ts';
import { membersIn, membersOf } from './members.ts';

type Group = readonly Signature[];

/** Two meetings that follow each other. */
export type Step = readonly [Signature, Signature];

export interface Run {
  /** The steps from one of the two groups to the other, and those within a group. */
  readonly changes: readonly Step[];
  readonly repeats: readonly Step[];
  /** The changes come sooner than the next meeting is due, as when two bodies take turns. */
  readonly isCrowded: boolean;
  readonly meetings: Group;
}

/** Share of the usual interval that passes where the name changes. Two bodies that take turns leave half. */
const minInterval = 0.6;

const daysOf = ([last, next]: Step): number => (dayOrNull(next.date) ?? 0) - (dayOrNull(last.date) ?? 0);

/** Puts the dated meetings of two groups in one order. */
export function runOf(one: Group, other: Group): Run {
  const meetings = [...one, ...other].filter(({ date }) => date !== null).sort(inOrder);
  const own = new Set(one);
  const { changes = [], repeats = [] } = Object.groupBy(
    meetings.slice(1).map((next, at): Step => [meetings[at] ?? next, next]),
    ([last, next]) => (own.has(last) === own.has(next) ? 'repeats' : 'changes'),
  );
  const intervals = repeats.map(daysOf).filter((days) => days > 0);
  const usual = intervals.sort((left, right) => left - right)[intervals.length >> 1] ?? Infinity;
  const crowded = changes.filter((step) => daysOf(step) < minInterval * usual);
  return { changes, repeats, isCrowded: 3 * crowded.length > changes.length, meetings };
}

/** True if a series, given by its dates in order, skips a meeting, and the day lies where that was due. */
export function fillsGap(date: string, dates: readonly string[]): boolean {
  const [day, days] = [dayOrNull(date) ?? 0, [...new Set(dates)].map((each) => dayOrNull(each) ?? 0)];
  const next = days.findIndex((each) => each >= day);
  if (days.length < rules.series || next < 1) return false;
  const intervals = days.slice(1).map((each, at) => each - (days[at] ?? 0));
  const usual = intervals.sort((one, other) => one - other)[(intervals.length - 1) >> 1] ?? 0;
  return Math.min(day - (days[next - 1] ?? 0), (days[next] ?? 0) - day) >= minInterval * usual;
}

/** Members come and go over the years, so only the meetings around each change are compared. */
export function sharesMembersAtChanges({ changes, meetings }: Run, one: Group): boolean {
  const own = new Set(one);
  const shared = sampleOf(changes.map(([, next]) => next)).flatMap((next) => {
    const at = meetings.indexOf(next);
    const before = meetings.slice(Math.max(0, at - rules.series), at).filter((each) => own.has(each) !== own.has(next));
    const after = meetings.slice(at, at + rules.series).filter((each) => own.has(each) === own.has(next));
    const sizes = [before, after].map((side) => Math.max(...side.map(({ members }) => members().keys.size)));
    if (Math.min(...sizes) < rules.sharedMembers) return [];
    // A committee is a small part of its council.
    const isWhole = Math.min(...sizes) > rules.sharedPart * Math.max(...sizes);
    return isWhole && (isAttendedBy(after, before) || isAttendedBy(before, after));
  });
  return shared.length > 0 && 2 * shared.filter(Boolean).length >= shared.length;
}

/** True if most of the members at one of the `meetings` also came to some of the `others`. */
function isAttendedBy(meetings: Group, others: Group): boolean {
  const known = membersOf(others.flatMap(({ members }) => [...members().keys]));
  return meetings.some(({ members }) => {
    const { count, weight } = membersIn(members(), known);
    return weight >= rules.sharedMembers && count >= rules.sharedPart * members().keys.size;
  });
}

export function continuesRun(group: Group, series: Group): boolean {
  const run = runOf(group, series);
  return !run.isCrowded && sharesMembersAtChanges(run, group);
}
