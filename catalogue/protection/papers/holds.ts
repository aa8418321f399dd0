// The correction that withholds a file for the closed listings that it may be.

import { slug } from '#catalogue/links/names.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { attachmentKey, isAttachmentHold, isEntryClosure } from '#pipeline/stages/edits/added-corrections.ts';
import { markedAsPersonal } from '../already-public.ts';
import { closedSince } from '../closures.ts';
import { keyOf, type Meeting, type Protection } from '../meeting.ts';
import type { ClosedListing } from './closed.ts';

/** One for all the listings that are new to it, so that one undo releases it, also from other versions of the minutes. */
export function closedPaperHold(
  target: Meeting,
  listings: readonly ClosedListing[],
  sources: readonly Meeting[],
): Protection[] {
  const known = target.ownLog.filter(isAttachmentHold).map(({ inherited }) => inherited?.key);
  const missing = listings.flatMap((listing) => {
    const source = sources.find(({ record }) => record.id === listing.meeting);
    if (source === undefined) return [];
    const [item, attachment] = [listing.item, listing.attachment].map((id) => id?.slice(listing.meeting.length + 1));
    const since = closedSince(source, item, attachment);
    const key = keyOf(source.record.meeting.date, slug(listing.quote), since);
    const isByPerson = since !== '' || source.record.supplied?.restricted === true;
    if (!isByPerson && isOnlyGuessed(source, item, attachment)) return [];
    return known.some((each) => each?.includes(key)) ? [] : { ...listing, key, isByPerson };
  });
  const [first] = missing;
  if (first === undefined) return [];
  const key = attachmentKey([...new Set(missing.map((each) => each.key))]);
  const hold = { inherited: { document: first.meeting, key }, quote: first.quote, isUnplaced: true };
  return [missing.some(({ isByPerson }) => isByPerson) ? markedAsPersonal(hold) : hold];
}

/** An agenda's entry that was closed in doubt withholds no file, unless the agenda itself prints a closure for it. */
function isOnlyGuessed({ record, ownLog }: Meeting, itemId?: string, attachmentId?: string): boolean {
  if (itemId === undefined || !ownLog.some((entry) => !entry.undone && isEntryClosure(entry))) return false;
  const items = record.items.map((item) => ({ ...item, public: item.public || null }));
  const printed = record.closures?.filter(({ evidence }) => evidence.length > 0) ?? [];
  const listed = items.flatMap(({ attachments }) => attachments).find(({ id }) => id === attachmentId);
  return listed?.public !== false && !withheldItems({ items }, printed).has(itemId);
}
