// In a scan, a label of absentees or guests holds for the names below it, up to the next label or sentence.
// The rules lose such a list at a speck or a misread entry, and miss a label that is typed half a line above its names.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { type Label, labelOf } from '#extractors/languages/attendance/labels.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { isScanned } from '../scanned.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Paragraphs and cells of a list, with its specks. */
const maxRows = 80;

export function labelOutlastsSpecks(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  const { segmented } = rules;
  const { layout } = segmented;
  const { mentions } = rules.reading;
  const labels = labelsIn(segmented);
  const changed = new Map<Attendee, Attendee>();
  for (const [head, label] of labels) {
    // Below "Present ⇥ Absent", only the column tells the status.
    if (label.kind !== 'list' || labels.keys().some((other) => areSideBySide(head, other))) continue;
    const status = label.status === 'absent' || label.status === 'excused' ? label.status : undefined;
    if (!status && label.of !== 'guests') continue;
    const at = layout.blocks.indexOf(head);
    const below = layout.blocks.slice(at + 1, at + 1 + maxRows);
    const end = below.find((block) => labels.has(block) || !isRow(block, readings, layout.text)) ?? below.at(-1);
    const listsAbove = new Set(mentions.flatMap(({ person, list }) => (person.span.end <= head.start ? list : [])));
    const isInOwnList = (name: Attendee): boolean =>
      mentions.some(({ person, list }) => overlaps(person.nameSpan, name) && !listsAbove.has(list));
    for (const name of spansIn(readings, { start: head.end, end: end?.start ?? head.end })) {
      // Without a remark, only the network has taken the name for excused.
      const isGuess = name.status === 'excused' && !name.entry && /^[\n\t]/u.test(layout.text.charAt(name.end));
      if (!(name.status === 'present' || isGuess) || isInOwnList(name)) continue;
      const office = !status ? 'guest' : name.office === 'guest' && label.of === 'members' ? 'member' : name.office;
      changed.set(name, { ...name, status: status ?? name.status, office });
    }
  }
  return readings.map((each) => changed.get(each) ?? each);
}

function labelsIn({ layout, folded, lexicon }: Segmented): Map<Block, Label> {
  return new Map(
    layout.blocks.flatMap((block) => {
      const [printed = ''] = sliceOf(folded, block).split(':');
      const label = isScanned(layout, block) ? labelOf(printed, lexicon, false) : null;
      return label ? [[block, label] as const] : [];
    }),
  );
}

function areSideBySide(one: Block, other: Block): boolean {
  const [left, right] = [firstLine(one), firstLine(other)];
  return one !== other && left.page === right.page && Math.abs(left.baseline - right.baseline) < left.size / 2;
}

/** Names, specks or the remains of a name with initials, but no sentence, heading or unknown label. */
function isRow(block: Span, readings: readonly Attendee[], text: string): boolean {
  const printed = sliceOf(text, block).replaceAll(/\([^()]{0,80}\)/gu, '');
  const shortWords = printed.match(/(?<!\S)\p{Ll}{3}/gu)?.length ?? 0;
  const names = spansIn(readings, block).length;
  if (/\p{L}{3} ?:|^\d{1,2}[.)] |(?<!\S)\p{Ll}{5}/u.test(printed) || shortWords > Math.max(1, names)) return false;
  return names > 0 || !/\p{L}{4}/u.test(printed) || /(?<!\S)\p{Lu}\p{Ll}?[.,] /u.test(printed);
}
