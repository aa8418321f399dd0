// Reads the absentees that a template lists under each item.
//
//   4. Harbour
//   Approved.
//   Absent: Bo Ek
import { spansIn } from '#extractors/annotations/spans.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { itemReferenceIn } from '#extractors/parse/items/item-references.ts';
import type { Movement } from '#extractors/parse/people/changes.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { peopleBeside } from '#extractors/parse/people/name-ends.ts';
import { fits, nameKey, nameMatchRank } from '#extractors/parse/people/person-match.ts';
import { talliesIn } from '#extractors/parse/votes/ballots.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { isAttendanceItem } from './chunks/zone.ts';

/**
 * Leaves out who missed the whole meeting: they are absent in the roll, in the first item alone, or in nearly all.
 * So did someone whom no roll lists, if only one item has such a label, because that is no habit of the template.
 */
export function itemAbsences(segmented: Segmented, mentions: readonly Mention[]): Movement[] {
  const { items, head } = segmented;
  const found = [null, ...items].flatMap((item) =>
    absenteesIn(item?.body ?? head, item, segmented).map((absentee) => ({ item, ...absentee })),
  );
  const decided = items.filter(({ sections }) => sections.some(({ role }) => role === 'decision'));
  const business = decided.length > 0 ? decided : items;
  return [...Map.groupBy(found, ({ movement }) => movement.person.name)].flatMap(([name, own]) => {
    const inRoll = mentions.filter(
      ({ person }) =>
        !own.some(({ movement }) => overlaps(movement.span, person.nameSpan)) &&
        nameMatchRank(nameKey(person.name), nameKey(name)) >= fits.surname,
    );
    const isFromStart = own[0]?.item === items[0] || own[0]?.item === business[0];
    const isWhole =
      inRoll.some(({ status }) => status === 'absent' || status === 'excused') ||
      (isFromStart && (own.length === 1 || own.length >= t.wholeAbsenceShare * business.length)) ||
      (inRoll.length === 0 && found.every(({ item }) => item !== null && item === own[0]?.item));
    return isWhole ? [] : own.flatMap(({ movement, isInTally }) => (isInTally ? [] : movement));
  });
}

interface Absentee {
  readonly movement: Movement;
  /** It is a part of a vote, which says nothing of the rest of the item. */
  readonly isInTally: boolean;
}

/** Outside the items, and beside a roll, the label must name its items: "Absent for item 3:". */
function absenteesIn(range: Span, item: ItemSegment | null, segmented: Segmented): Absentee[] {
  const { layout, folded, lexicon } = segmented;
  const labels = linesIn(layout, range).flatMap(({ words: [first] }) => {
    const start = first?.start ?? range.end;
    const [printed] = /^[^:\n]{3,70}:/u.exec(layout.text.slice(start, Math.min(range.end, start + 72))) ?? [];
    const words = { start, end: start + (printed?.length ?? 0) };
    const at = itemReferenceIn(folded.slice(start, words.end), lexicon)?.start ?? -1;
    const label = printed && labelOf(folded.slice(start, at < 0 ? words.end : start + at), lexicon, at >= 0);
    return label && label.kind === 'list' ? { words, status: label.status, namesItems: at >= 0 } : [];
  });
  const isRoll = !item || isAttendanceItem(segmented, item) || labels.some(({ status }) => status === 'present');
  return labels.flatMap(({ words, status, namesItems }) => {
    if ((status !== 'absent' && status !== 'excused') || (isRoll && !namesItems)) return [];
    const [block] = spansIn(layout.blocks, { start: words.end + 1, end: words.end + 2 });
    // "Yeas: ⇥ Absent:" are the heads of a table, and the next name stands under the first.
    const isLastHead = layout.text.endsWith(':\t', words.start) && layout.text[words.end] === '\n';
    if (!block || isLastHead) return [];
    const isInTally = talliesIn(layout.text, folded, range, lexicon).some(({ span }) => overlaps(span, words));
    return peopleBeside(layout.text, { start: words.end + 1, end: block.end }, 'left', lexicon)
      .filter(({ remarks }) => remarks.length === 0)
      .map((person): Absentee => {
        const span = { start: words.start, end: person.span.end };
        return { movement: { person, change: 'absence', words, span, lead: words }, isInTally };
      });
  });
}
