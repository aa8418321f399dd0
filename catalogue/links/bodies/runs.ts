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
  const usual = intervals.sort((left, right) => left - right)[intervals.length >> 1] ?? 1;
  const crowded = changes.filter((step) => daysOf(step) < minInterval * usual);
  return { changes, repeats, isCrowded: 3 * crowded.length > changes.length, meetings };
}

/** Members come and go over the years, so only the meetings around each change are compared. */
export function sharesMembersAtChanges({ changes, meetings }: Run, one: Group): boolean {
  const own = new Set(one);
  const sampled = new Set(sampleOf(changes.map(([, next]) => next)));
  const shared = [...sampled].flatMap((next) => {
    const at = meetings.indexOf(next);
    const near = meetings.slice(Math.max(0, at - rules.series), at + rules.series);
    const [few, many] = [near.filter((each) => own.has(each)), near.filter((each) => !own.has(each))]
      .map((side) => ({
        members: membersOf(side.flatMap((each) => [...each.members().keys])),
        size: Math.max(...side.map((each) => each.members().keys.size)),
      }))
      .sort((left, right) => left.members.keys.size - right.members.keys.size);
    if (!few || !many || few.size < rules.sharedMembers) return [];
    const { count, weight } = membersIn(few.members, many.members);
    // A committee is a small part of its council.
    const isWhole = Math.min(few.size, many.size) > rules.sharedPart * Math.max(few.size, many.size);
    return isWhole && weight >= rules.sharedMembers && count >= rules.sharedPart * few.members.keys.size;
  });
  return shared.length > 0 && 2 * shared.filter(Boolean).length >= shared.length;
}

export function continuesRun(group: Group, series: Group): boolean {
  const run = runOf(group, series);
  return !run.isCrowded && sharesMembersAtChanges(run, group);
}
