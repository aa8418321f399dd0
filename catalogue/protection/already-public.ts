// Reduces a meeting to what people have hidden in it, which is all that a file that is already public inherits.
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { withoutWording } from '#pipeline/public/wording.ts';
import { isInheritedWording } from '#pipeline/stages/edits/added-corrections.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Meeting, Protection } from './meeting.ts';
import type { ClosedListing } from './papers/closed.ts';

/** An undone correction stays in the log, so that what a person has released is not inherited again. */
export async function hiddenByPeople(store: Store, meeting: Meeting): Promise<Meeting> {
  const ownLog = meeting.ownLog.filter((entry) => entry.undone || !isInheritedWording(entry));
  return { ...meeting, record: await withoutWording(store, meeting.record), ownLog };
}

export function isClosedIn({ record }: Meeting, { meeting, item, attachment, quote }: ClosedListing): boolean {
  if (record.id !== meeting) return false;
  const [itemId = '', attachmentId] = [item, attachment].map((id) => id?.slice(meeting.length + 1));
  const attachments = [record, ...record.items].flatMap((each) => each.attachments);
  return (
    record.supplied?.restricted === true ||
    record.review?.closedNames.includes(quote) === true ||
    withheldItems(record, record.closures ?? []).has(itemId) ||
    attachments.some((each) => each.id === attachmentId && each.public === false)
  );
}

/** Sorts before every time, and stands in for one that is not known, such as that of a restriction. */
const unknownTime = '0';

/** A key without a time would be taken for wording, and would hide nothing. */
export function markedAsPersonal(protection: Protection): Protection {
  const { inherited } = protection;
  if (!isInheritedWording(protection)) return protection;
  return { ...protection, inherited: { ...inherited, key: inherited.key + unknownTime } };
}
