// Marks the facts of a record as confirmed. The migration of older records uses this module too.
import { type Confirmable, withConfirmed } from '#schemas/confirmation.ts';
import type { FactValues } from '#schemas/edits/fact-values.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { meetingFields } from '../annotations/annotation.ts';
import { valuesOf } from './typed-values.ts';

type ListRole = keyof typeof valuesOf;
interface Fact extends Confirmable {
  readonly id: string;
  readonly confidence: number;
}

/** Changes each attendee, item, decision, vote and attachment. */
export function mapFacts(
  record: MinutesRecord,
  change: <Own extends Fact>(fact: Own, role: ListRole, values: FactValues) => Own,
): MinutesRecord {
  const attachments = (list: Item['attachments']): Item['attachments'] =>
    list.map((each) => change(each, 'attachment', valuesOf.attachment(each)));
  return {
    ...record,
    attendance: record.attendance.map((each) => change(each, 'attendee', valuesOf.attendee(each))),
    items: record.items.map((item) => ({
      ...change(item, 'heading', valuesOf.heading(item)),
      decisions: item.decisions.map((each) => change(each, 'decision', valuesOf.decision(each))),
      votes: item.votes.map((each) => change(each, 'vote', valuesOf.vote(each))),
      attachments: attachments(item.attachments),
    })),
    attachments: attachments(record.attachments),
  };
}

/** A review confirms every field, also the empty ones. */
export function confirmedByReview(record: MinutesRecord): MinutesRecord {
  const fields = [...new Set([...meetingFields, ...Object.keys(record.meeting.confidence)])];
  return {
    ...mapFacts(record, (fact, _role, values) => withConfirmed(fact, Object.keys(values), 'review')),
    meeting: withConfirmed(record.meeting, fields, 'review'),
  };
}
