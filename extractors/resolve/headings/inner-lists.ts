// Drops the headings of a list that lies between the labels of one item, whatever their type.
//
//   2. Mobility plan
//   Background
//   1. More cycling        ← would take the decision of item 2
//   2. Better buses
//   Decision
import { spansIn } from '#extractors/annotations/spans.ts';
import { isItemLabel } from '#extractors/outline/outline/labelled-items.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { findDates } from '#extractors/text/dates.ts';
import type { Heading, Outline } from './outline.ts';

/** The share of a heading that a date fills in a timetable or a calendar. */
const dateShare = 0.4;

/** An item with labels keeps the decision below a numbered list or a row of dates, unless these repeat its labels. */
export function listTakesNoDecision(headings: readonly Heading[], outline: Outline): readonly Heading[] {
  const { layout, folded, lexicon, entryOf } = outline;
  const labels = headings.map(({ end }, i) =>
    spansIn(layout.blocks, { start: end, end: headings[i + 1]?.from ?? layout.bodyEnd })
      .filter((block) => block.start >= end && isItemLabel(outline, block))
      .map((block) => sectionLabel(layout, folded, lexicon, block)?.role),
  );
  const numberAt = (i: number): number => entryOf(headings[i])?.value ?? Number.NaN;
  const isDate = ({ from, end }: Heading): boolean =>
    findDates(folded.slice(from, end), lexicon.calendar).some(
      (date) => date.end - date.start >= dateShare * (end - from),
    );
  const [dropped, levels] = [new Set<Heading>(), new Map<number, number>()];
  for (const [i, own] of labels.entries()) {
    if (own.length === 0 || own.includes('decision')) continue;
    const last = labels.findIndex((roles, k) => k > i && roles.length > 0);
    const inner = headings.slice(i + 1, last + 1);
    const below = labels[last] ?? [];
    if (
      !below.includes('decision') ||
      own.includes(below[0]) ||
      inner.some((each) => outline.compare(each, headings[i] ?? each) > 0)
    )
      continue;
    const isList = inner.length > 1 && inner.every((_, k) => numberAt(i + 1 + k) === k + 1);
    const goesOn = numberAt(last + 1) === numberAt(last) + 1 && numberAt(last + 1) !== numberAt(i) + 1;
    const isFirstOfMany = goesOn && labels[last + 1]?.includes('decision');
    if (!(isList && !isFirstOfMany) && !inner.every(isDate)) continue;
    for (const each of inner) dropped.add(each);
    // The items below may have been taken for the rest of that list.
    for (let k = 1; numberAt(last + k) === numberAt(i) + k; k++) levels.set(last + k, headings[i]?.level ?? 1);
  }
  return headings.flatMap((each, i) => {
    const level = levels.get(i) ?? each.level;
    return dropped.has(each) ? [] : level === each.level ? each : { ...each, level };
  });
}
