// Finds the e-mail addresses and telephone numbers of a meeting that the public can read and nobody has decided about.
import { hash } from 'node:crypto';
import { sharedLength } from '#extractors/annotations/spans.ts';
import { type Contact, contactsIn } from '#extractors/privacy/masks/contacts.ts';
import { covers } from '#extractors/privacy/masks/matches.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { maskerFor } from '#pipeline/public/masking.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** The same for one address in any capitals, and for the same digits in any grouping. Dismissals are stored under it. */
export function contactId(printed: string): string {
  const value = printed.includes('@') ? printed.toLowerCase().replaceAll(/\s/gu, '') : printed.replaceAll(/\D/gu, '');
  return hash('sha256', `contact ${value}`).slice(0, 16);
}

/** The first public place of each. `text` is the canonical text. */
export function publicContacts(record: MinutesRecord, text: string, isClosed: (span: Span) => boolean): Contact[] {
  return undecidedAmong(contactsIn(text, record.language), record, text, isClosed);
}

export function undecidedAmong<Found extends Span>(
  found: readonly Found[],
  record: MinutesRecord,
  text: string,
  isClosed: (span: Span) => boolean,
): Found[] {
  if (found.length === 0) return [];
  const { masks = [], dismissedSuggestions = [] } = record.review ?? {};
  const dismissed = dismissedSuggestions.filter(({ role }) => role === 'mask');
  const withoutIdentityNumbers = maskerFor(record, []);
  const readable = found.filter((contact) => /[\p{L}\d]/u.test(withoutIdentityNumbers(sliceOf(text, contact))));
  const same = Map.groupBy(readable, (contact) => sliceOf(text, contact).toLowerCase().replaceAll(' ', ''));
  return [...same.values()].flatMap((contacts) => {
    const open = contacts.find(({ start, end }) => {
      // A mask may leave out the "+" or "(" in front.
      const core = { start: start + text.slice(start, end).search(/[\p{L}\d]/u), end };
      return !isClosed(core) && !masks.some((mask) => covers(mask, core));
    });
    return open && sharedLength(contacts, dismissed) === 0 ? open : [];
  });
}
