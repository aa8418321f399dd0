// The names below a label such as "Absent:" have its status, also where remarks keep the rules from reading the list.
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { indexAfter, spansIn } from '../../annotations/spans.ts';
import { labelOf } from '../../parse/people/labels.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Words of a paragraph for each name in it: titles and a reason, but no sentence. */
const wordsPerName = 8;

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
