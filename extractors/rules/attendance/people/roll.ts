// Keeps remarks in the course of business from overriding the roll.

import { hull, spansIn } from '#extractors/annotations/spans.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { attendedItems } from '#extractors/parse/items/item-references.ts';
import { isOtherApology } from '#extractors/parse/people/absences.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { isAboutItem, occasionOf } from '#extractors/parse/people/occasions.ts';
import { fits, nameKey, nameMatchRank } from '#extractors/parse/people/person-match.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import { isAttendanceItem } from '../chunks/zone.ts';

/** "Bo Ek was excused during this item", or "Absent for item 3: Bo Ek". */
export function missesOneItem({ person, status }: Mention, segmented: Segmented): boolean {
  return (status === 'absent' || status === 'excused') && occasionOf(person.nameSpan, segmented) === 'item';
}

/** Some templates list all members as participants, so a plain absence in the first item still counts. */
export function isAside(mention: Mention, all: readonly Mention[], segmented: Segmented): boolean {
  const { person, rule, status, of } = mention;
  const item = segmented.items.findLast(({ heading }) => heading.start <= person.span.start);
  const isBusiness = item !== undefined && !isAttendanceItem(segmented, item);
  const isSentence = rule === 'attendance-sentence';
  const isUnrelated = mention.listed === 'excused' && isOtherApology(person.span, segmented);
  const isForItem = missesOneItem(mention, segmented);
  if (of === 'closing' || (!isBusiness && !isSentence && !isUnrelated && !isForItem)) return false;
  const key = nameKey(person.name);
  const roll = all.filter(
    (other) =>
      other.list !== mention.list &&
      other.person.span.end <= person.span.start &&
      nameMatchRank(nameKey(other.person.name), key) >= fits.surname,
  );
  if (isUnrelated && roll.some((other) => other.listed === 'present' && other.of !== 'roster')) return true;
  if ((isSentence || isForItem) && (isBusiness || roll.length > 0) && occasionOf(person.nameSpan, segmented))
    return true;
  if (!isBusiness || (status !== 'absent' && status !== 'excused')) return false;
  const isPresent = ({ listed, of, person }: Mention): boolean =>
    (listed === 'present' || listed === 'remote') && of !== 'roster' && person.span.end <= item.heading.start;
  if (roll.length === 0 || !roll.every(isPresent)) return false;
  const { text } = segmented.layout;
  const followsTally = /\s\(?\d{1,2}[-–]\d[\s.,)-]/u.test(text.slice(item.body.start, person.span.start));
  const isQualified = isSentence && /^,?(?: \p{Ll}{1,30}){4} \S/u.test(text.slice(person.nameSpan.end, item.body.end));
  return item !== segmented.items[0] || followsTally || isQualified;
}

/**
 * "Bo Ek replaces Ann Holm in this item": a member who is on the roll has then only missed a part of the meeting. The
 * roll may say so itself, or the sentence, or its place in a later item.
 */
export function isReplacedForPart({ person }: Mention, lists: readonly Mention[], segmented: Segmented): boolean {
  const { layout, folded, lexicon, items } = segmented;
  const roll = lists.filter(
    (other) =>
      other.of !== 'roster' &&
      !overlaps(other.person.nameSpan, person.nameSpan) &&
      nameMatchRank(nameKey(other.person.name), nameKey(person.name)) >= fits.surname,
  );
  if (roll.length === 0 || !roll.every(({ status }) => ['present', 'remote', 'partial'].includes(status))) return false;
  const item = items.findLast(({ heading }) => heading.start <= person.span.start);
  if (item && item !== items[0] && !isAttendanceItem(segmented, item)) return true;
  const [sentence] = spansIn(sentencesIn(layout.text, hull(spansIn(layout.blocks, person.span)), lexicon), person.span);
  const words = sliceOf(folded, sentence ?? person.span);
  const named = attendedItems(words, items, lexicon).length;
  const isForItems = named > 0 ? named < items.length : isAboutItem(words, lexicon);
  return isForItems || roll.some(({ status }) => status === 'partial');
}
