// The names below a label such as "Absent:" have its status, also where remarks keep the rules from reading the list.
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { indexAfter, spansIn, withinLine } from '../../annotations/spans.ts';
import { labelOf, statesPresence } from '../../parse/people/labels.ts';
import { isInBracket } from '../../parse/people/name-ends.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';
import { fold } from '../../text/folding.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Words of a paragraph for each name in it: titles and a reason, but no sentence. */
const wordsPerName = 8;
/** Characters before a name in which its label is sought. */
const labelReach = 260;

/** The list ends at the first paragraph without a name, or with a label. A lone surname within it is a name too. */
export function absentListRunsOn(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  const changed = new Map<Attendee, Attendee[]>();
  const labelAt = (at: number) => {
    const { start = 0, end = 0 } = layout.blocks[at] ?? {};
    return labelOf(folded.slice(start, end), lexicon, false);
  };
  const starts = new Set(readings.map(({ start }) => indexAfter(layout.blocks, start)));
  for (const first of starts) {
    const label = layout.blocks[first - 1]?.cell === null ? labelAt(first - 1) : null;
    if (label?.kind !== 'list' || (label.status !== 'absent' && label.status !== 'excused')) continue;
    const { status } = label;
    let missed: Attendee[] = [];
    let last: Attendee | undefined;
    for (const [i, block] of layout.blocks.slice(first).entries()) {
      const [text, names] = [layout.text.slice(block.start, block.end), spansIn(readings, block)];
      if (block.cell || text.includes(':') || labelAt(first + i)) break;
      if (last && names.length === 0 && /^\p{Lu}\p{Ll}{1,30},$/u.test(text)) {
        missed.push({
          ...last,
          start: block.start,
          end: block.end - 1,
          status,
          office: 'unknown',
          candidate: undefined,
        });
        continue;
      }
      if (names.length === 0 || text.split(' ').length > wordsPerName * names.length) break;
      if (names.some(({ candidate }) => candidate?.verdict?.status === 'present')) break;
      for (const name of names) {
        changed.set(name, [...missed, name.status === 'present' ? { ...name, status } : name]);
        [last, missed] = [name, []];
      }
    }
  }
  return readings.flatMap((each) => changed.get(each) ?? each);
}

/**
 * The same after a label on its line: "Proxies: from Bo Ek to Ann Holm". But a name in the brackets after an absent
 * person is someone who came instead: "Bo Ek (Ida Lund attended as his deputy)".
 */
export function absenceLabelHolds(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  return readings.map((each) => {
    if (each.entry) return each;
    const before = folded.slice(withinLine(layout.text, each, labelReach).start, each.start);
    const [, printed = '', between = ''] = /^([^:]{3,60}):([^:.]{0,200})$/u.exec(before) ?? [];
    const label = labelOf(printed, lexicon, false);
    if (label?.kind !== 'list' || (label.status !== 'absent' && label.status !== 'excused')) return each;
    const isRemark = isInBracket(layout.text, { start: each.start - between.length, end: each.start });
    if (isRemark) return each.status === 'present' ? each : { ...each, status: 'unknown' };
    const isFirst = readings.every(
      (other) => !other.entry || other.end > each.start || other.end < each.start - between.length,
    );
    const isOverruled = each.status === 'present' || (each.status === 'absent' && label.status === 'excused');
    return isFirst && isOverruled ? { ...each, status: label.status } : each;
  });
}

/** "LAW: Ann Holm⏎Absent: Bo Ek⏎MED: ~Ida Lund~": the next group is not part of the absentees of the one before. */
export function groupEndsAbsence(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { text } = segmented.layout;
  const lineOf = (each: Attendee): number => withinLine(text, each, labelReach).start;
  const groupOf = (each: Attendee): string | undefined =>
    /^(\p{Lu}{2,4}): [^:.(]{0,200}$/u.exec(text.slice(lineOf(each), each.start))?.[1];
  const present = new Set(readings.flatMap((each) => (each.status === 'present' && groupOf(each)) || []));
  return readings.map((each) => {
    const group = !each.entry && each.status === 'absent' && groupOf(each);
    const followsAbsentee =
      group &&
      readings.some(
        (other) => other.entry && other.status === 'absent' && other.end === lineOf(each) - 1 && !groupOf(other),
      );
    return followsAbsentee && present.size > 0 && !present.has(group) ? { ...each, status: 'present' } : each;
  });
}

/** A table below "Absent:" is governed by it as far as it repeats the groups of those present: "Staff ⇥ ~Bo Ek~". */
export function absenceGovernsGroups(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const {
    layout: { text },
    folded,
    lexicon,
  } = segmented;
  const groups = new Set<string>();
  const changed = new Map<Attendee, Attendee>();
  let status: Attendee['status'] | undefined;
  let pending: Attendee[] = [];
  let group = '';
  for (const [i, each] of readings.entries()) {
    const line = withinLine(text, each, labelReach).start;
    const [, ...between] = text
      .slice(readings[i - 1]?.end ?? line, line)
      .split('\n')
      .slice(0, -1);
    // A second name in a row may be the substitute.
    if ((readings[i - 1]?.end ?? 0) > line) continue;
    const cell = text[each.start - 1] === '\t' ? folded.slice(line, each.start - 1) : '';
    if (between.length > 0) {
      const label = labelOf(fold(between.at(-1) ?? ''), lexicon, true);
      const away =
        cell && label?.kind === 'list' && (label.status === 'absent' || label.status === 'excused') && label.status;
      [status, pending, group] = [away || undefined, [], ''];
    }
    if (statesPresence(cell, lexicon) || (!cell && line < each.start)) status = undefined;
    group = cell || group;
    if (!status) {
      if (/^\p{L}{3}/u.test(cell)) groups.add(cell);
      continue;
    }
    if (each.status === 'present' && !each.substituteFor) pending.push(each);
    if (groups.has(group)) for (const row of pending.splice(0)) changed.set(row, { ...row, status });
  }
  return readings.map((each) => changed.get(each) ?? each);
}
