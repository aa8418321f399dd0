// Links arrivals, departures and recusals to the assembled people and items. An absence from some items, or a
// presence for some, becomes the departures and arrivals around them.

import type { Attendance, AttendanceChange } from '#schemas/record.ts';
import { barredBy } from '../annotations/regions.ts';
import { itemSpan } from '../annotations/spans.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { ItemSegment, Segmented } from '../outline/model.ts';
import { attendeeKey, type Scope } from '../parse/context.ts';
import { attendedItems, itemReferenceIn } from '../parse/items/item-references.ts';
import { type Movement, timingIn } from '../parse/people/changes.ts';
import { sliceOf } from '../text/span.ts';
import { findTimes } from '../text/times.ts';
import type { Annotated } from './draft.ts';
import { isThere, isVisitor } from './presence.ts';

type Step = Pick<AttendanceChange, 'change' | 'item' | 'timing' | 'time'> & { readonly movement: Movement };

interface Placed {
  readonly movement: Movement;
  readonly items: readonly ItemSegment[];
}

/** A change of someone whom no source lists as an attendee is left out. */
export function buildChanges(
  { reading, notes }: Annotated,
  { segmented, context }: Scope,
  attendance: readonly Attendance[],
): AttendanceChange[] {
  const movements = reading.movements.filter(
    ({ span, person: { name } }) =>
      !barredBy(notes.regions ?? [], 'attendee', span) &&
      (attendeeKey(context, name) !== null || reading.context.personId(name) !== null),
  );
  const steps = [...Map.groupBy(movements, ({ person: { name } }) => context.personId(name) ?? name)].flatMap(
    ([id, own]) => {
      const all = own.map((movement) => placed(movement, segmented));
      const stated = all.flatMap((each) => stepsOf(each, segmented));
      const attendee = attendance.find((each) => each.id === id);
      const implied = attendee && isThere(attendee) ? stepsAround(all, stated, isVisitor(attendee), segmented) : [];
      return [...stated, ...implied].filter(
        (step, i, steps) => !steps.slice(0, i).some((other) => isSame(other, step)),
      );
    },
  );
  return steps
    .sort((a, b) => a.movement.span.start - b.movement.span.start)
    .map(({ movement: { person, span }, change, item, timing, time }) => ({
      person: context.personId(person.name),
      verbatim: sliceOf(segmented.layout.text, span),
      ...{ change, item, timing, time },
      evidence: evidenceOf(segmented.layout, span, 'attendance-change'),
    }));
}

/** Duplicates have the same time or item. */
function isSame(one: Step, other: Step): boolean {
  const isAnywhere = one.time !== null && (one.item === null || other.item === null);
  return one.change === other.change && one.time === other.time && (one.item === other.item || isAnywhere);
}

/** A clause is about the items that it names, or that the clause before it names, or else the one it is printed in. */
function placed(movement: Movement, { folded, items, lexicon }: Segmented): Placed {
  const { words, span, lead, isRemark } = movement;
  const texts = [words, lead].map((each) => sliceOf(folded, each));
  const [own = [], earlier = []] = texts.map((text) => attendedItems(text, items, lexicon));
  if (own.length > 0 || itemReferenceIn(texts[0] ?? '', lexicon)) return { movement, items: own };
  const around = items.filter((item) => itemSpan(item).start <= span.start && span.start < itemSpan(item).end);
  return { movement, items: (earlier.length > 0 || isRemark ? earlier : around).slice(-1) };
}

function stepsOf({ movement, items }: Placed, { folded, lexicon, items: all }: Segmented): Step[] {
  const { change, words, lead, isReversed } = movement;
  if (change === 'absence' || change === 'attended') return [];
  const [text, before] = [sliceOf(folded, words), sliceOf(folded, lead)];
  const opens = lead.start < movement.span.start && itemReferenceIn(before, lexicon);
  const timing = timingIn(opens ? `${before} ${text}` : text, lexicon);
  const [first, last] = [items[0], items.at(-1)];
  const step = { movement, timing, time: findTimes(text)[0]?.value ?? null, item: first?.id ?? null };
  if (change === 'recusal' || change === 'missed')
    return (first ? items : [null]).map((item) => ({ ...step, change: 'recusal', item: item?.id ?? null }));
  const own = { ...step, change, timing: timing ?? (isReversed && first && change === 'departure' ? 'before' : null) };
  // "from item 2 to 4" also says when it ends.
  const isRange = first && last && last !== first && all[all.indexOf(first) + items.length - 1] === last;
  if (!isRange || (change === 'departure') !== Boolean(isReversed)) return [own];
  return [own, { movement, change: isReversed ? 'arrival' : 'departure', item: last.id, timing: 'after', time: null }];
}

/** Nobody is made to return whose departure is `stated`. The items of a visitor are in `participantIds`. */
function stepsAround(all: readonly Placed[], stated: readonly Step[], visits: boolean, { items }: Segmented): Step[] {
  const ofKind = (kind: string) => all.filter(({ movement, items }) => movement.change === kind && items.length > 0);
  const [absences, attended] = [ofKind('absence'), visits ? [] : ofKind('attended')];
  const covers = (item: ItemSegment) => (each: Placed) =>
    each.items.some(({ id }) => id === item.id || id === item.parent);
  const causes = items.map((item, i) => {
    // An item without a number goes with the one before it.
    const numbered =
      items.slice(0, i + 1).findLast(({ number }) => number) ?? items.find(({ number }) => number) ?? item;
    const isAttended = attended.some(
      (each) => covers(numbered)(each) || each.items.some(({ parent }) => parent === item.id),
    );
    return (absences.find(covers(item)) ?? (isAttended ? undefined : attended[0]))?.movement;
  });
  const hasLeft = (at: number): boolean =>
    stated.some(({ change, item }) => change === 'departure' && items.findIndex(({ id }) => id === item) <= at);
  return items.flatMap(({ id: item }, i): Step[] => {
    const movement = causes[i];
    if (!movement) return [];
    const returns = i < items.length - 1 && !causes[i + 1] && !hasLeft(i);
    return [
      ...(i > 0 && !causes[i - 1]
        ? [{ movement, item, change: 'departure', timing: 'before', time: null } as const]
        : []),
      ...(returns ? [{ movement, item, change: 'arrival', timing: 'after', time: null } as const] : []),
    ];
  });
}
