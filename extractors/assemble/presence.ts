// Follows each person's arrivals, departures and recusals through the items, to say who was there for each.
//
//   item                            1 2 3 4 5 6
//   arrived during item 2           - + + + + +
//   left before item 3, back for 5  + + - - + +
//   recused from items 3 and 6      + + - + + -

import type { Attendance, AttendanceChange, Ballot, Item } from '#schemas/record.ts';
import { firstOffset } from '../annotations/spans.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { isReturn } from '../parse/people/clauses.ts';
import type { Participant } from '../parse/people/participants.ts';
import { personFinder } from '../parse/people/person-finder.ts';
import { fold } from '../text/folding.ts';

export const isThere = ({ status }: Attendance): boolean => ['present', 'partial', 'remote'].includes(status);

export const isVisitor = ({ role }: Attendance): boolean => role === 'guest' || role === 'staff';

export const hasVoted = ({ option }: Ballot): boolean => option === 'yes' || option === 'no' || option === 'abstain';

/**
 * Without recorded changes `presentIds` stays null. Those who came for some items are not present for the others.
 * Whoever moves, seconds or votes in an item was there, at least for a part of it.
 */
export function withPresence(
  items: readonly Item[],
  attendance: readonly Attendance[],
  changes: readonly AttendanceChange[],
  participants: readonly Participant[],
  lexicon: Lexicon,
): Item[] {
  const placed = changes.filter((change) => items.some(({ id }) => id === change.item));
  const personId = personFinder(attendance);
  const taking = participants.map((each) => ({ ...each, person: personId(each.name) }));
  const acting = items.map(({ votes }) =>
    (placed.length > 0 ? votes : []).flatMap(({ mover, seconder, ballots }) => [
      ...[mover, seconder].map((name) => name && personId(name)),
      ...ballots.filter(hasVoted).map(({ person }) => person),
    ]),
  );
  const timelines = attendance.filter(isThere).map((attendee) => {
    const isOwn = ({ person }: { person: string | null }): boolean => person === attendee.id;
    const visits = taking.flatMap((each) => (isOwn(each) && (each.isRoll || isVisitor(attendee)) ? each.item : []));
    const there = timelineOf(placed.filter(isOwn), items, lexicon);
    return items.map(({ id }, i) =>
      (there[i] && (visits.length === 0 || visits.includes(id))) || acting[i]?.includes(attendee.id)
        ? attendee.id
        : null,
    );
  });
  return items.map((item, i) => {
    const participantIds = [...new Set(taking.flatMap((each) => (each.item === item.id && each.person) || []))];
    return {
      ...item,
      recusals: placed
        .filter((change) => change.change === 'recusal' && change.item === item.id)
        .map(({ person, verbatim }) => attendance.find(({ id }) => id === person)?.name ?? verbatim),
      presentIds: placed.length > 0 ? timelines.flatMap((timeline) => timeline[i] ?? []) : null,
      ...(participantIds.length > 0 && { participantIds }),
    };
  });
}

/** Given the changes of one person, says for each item whether they were there. */
function timelineOf(changes: readonly AttendanceChange[], items: readonly Item[], lexicon: Lexicon): boolean[] {
  const steps = changes.map((change) => stepOf(change, items)).sort((a, b) => a.at - b.at || a.printed - b.printed);
  const there = items.map(() => true);
  for (const [i, { change, at, from, verbatim, printed }] of steps.entries()) {
    const [before, later] = [steps[i - 1], steps.slice(i + 1).filter((step) => step.change === 'arrival')];
    // Whoever leaves for a conflict of interest comes back, even if the minutes do not say so.
    const isRecused = later.length === 0 && steps.some((step) => step.change === 'recusal' && step.at === at);
    if (change === 'departure' && !isRecused) there.fill(false, from);
    if (change !== 'arrival') continue;
    if (before?.change === 'recusal' && before.isInItem) there.fill(false, before.at, from);
    const comesBack = isReturn(fold(verbatim), lexicon) && later.every((step) => step.printed !== printed);
    const isFirst = steps.slice(0, i).every((step) => step.change === 'recusal' && !step.isInItem);
    if (isFirst && !comesBack) there.fill(false, 0, from);
    there.fill(true, before?.timing === 'before' ? Math.max(from, before.at + 1) : from);
  }
  for (const { change, at, end } of steps) if (change === 'recusal') there.fill(false, at, end);
  return there;
}

/**
 * A change at the item `at` holds `from` that item on, or from its `end`, which includes the sub-items of an item that
 * is named elsewhere. Within an item, its place above or below the decisions counts.
 */
function stepOf(step: AttendanceChange, items: readonly Item[]) {
  const { change, timing, item, evidence } = step;
  const [at, printed] = [items.findIndex(({ id }) => id === item), firstOffset(evidence)];
  const isInItem = at === items.findLastIndex((each) => firstOffset(each.evidence) <= printed);
  const end =
    1 +
    (isInItem
      ? at
      : Math.max(
          at,
          items.findLastIndex(({ parent }) => parent === item),
        ));
  const decided = (isInItem ? (items[at]?.decisions ?? []) : []).map((decision) => firstOffset(decision.evidence));
  const isBefore =
    change === 'arrival'
      ? timing !== 'after' && (timing !== null || printed <= (decided.at(-1) ?? printed))
      : timing === 'before' || (timing !== 'after' && printed < (decided[0] ?? printed));
  return { ...step, at, end, printed, isInItem, from: isBefore ? at : end };
}
