// The names below a label such as "Absent:" have its status, also where remarks keep the rules from reading the list.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { indexAfter, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { isInBracket } from '#extractors/parse/people/name-ends.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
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
    return labelOf(folded.slice(start, end), lexicon, folded[end - 1] === ':');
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
