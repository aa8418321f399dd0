// Writes the contact details and closures of a meeting that may also be asked about in other meetings.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { closedTextTest, isClosedDocument } from '#extractors/privacy/closures/closed-text.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { contactId, publicContacts } from '#pipeline/jobs/review/corrections/contacts.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { closedPlaces } from './closures.ts';

/** `text` is the canonical text. */
export function promptWriter(db: DatabaseSync): (record: MinutesRecord, text: string) => void {
  const insert = db.prepare('INSERT INTO privacy_prompts VALUES (?, ?, ?, ?, ?, ?, ?)');
  return (record, text) => {
    for (const { kind, start, end } of publicContacts(record, text, closedTest(record, text))) {
      const printed = sliceOf(text, { start, end });
      const id = hash('sha256', `${record.id} ${start}`).slice(0, 16);
      insert.run(record.id, id, contactId(printed), kind, JSON.stringify([printed]), start, end);
    }
    for (const { id, prompt, words, start, end } of closedPlaces(record, text))
      insert.run(record.id, id, prompt, 'closure', JSON.stringify(words), start, end);
  };
}

/** Running headers and footers, which follow a form feed, belong to no item. */
function closedTest(record: MinutesRecord, text: string): (span: Span) => boolean {
  const { closures = [] } = record;
  if (isClosedDocument(record, closures)) return () => true;
  const isClosed = closedTextTest(record, closures, withheldItems(record, closures));
  return (span) => text.lastIndexOf('\f', span.start) < 0 && isClosed({ ...span, page: Infinity });
}
