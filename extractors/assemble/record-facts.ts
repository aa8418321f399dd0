// Lists the facts of a record that a correction can name.

import { type Confirmable, isConfirmed, mainFields } from '#schemas/confirmation.ts';
import type { FactRole, FactValues } from '#schemas/edits/correction.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { meetingFields } from '../annotations/annotation.ts';
import { valuesOf } from './typed-values.ts';

export interface RecordFact {
  readonly role: FactRole;
  readonly pointer: string;
  /** For a meeting field, its name. */
  readonly id: string;
  readonly evidence: readonly Evidence[];
  /** Empty for a meeting field that has no value. */
  readonly values: FactValues;
  readonly confidence: number;
  /** By a person, in more than a detail. */
  readonly isConfirmed: boolean;
  readonly isClosed?: boolean;
  /** The item of a decision, vote or attachment; null for an attachment of the document. */
  readonly item?: Item | null | undefined;
}

export function recordFacts({
  meeting,
  attendance,
  items,
  attachments,
}: Pick<MinutesRecord, 'meeting' | 'attendance' | 'items' | 'attachments'>): RecordFact[] {
  const fields = meetingFields.map((role): RecordFact => {
    const value = meeting[role];
    return {
      role,
      pointer: `/meeting/${role}`,
      id: role,
      confidence: meeting.confidence[role] ?? 0,
      isConfirmed: isConfirmed(meeting, [role]),
      evidence: meeting.evidence[role] ?? [],
      values: value === null ? {} : { value },
    };
  });
  return [
    ...fields,
    ...listed('attendee', '/attendance', attendance, valuesOf.attendee),
    ...listed('heading', '/items', items, valuesOf.heading).flatMap((heading, i) => {
      const item = items[i];
      return [
        heading,
        ...listed('decision', `/items/${i}/decisions`, item?.decisions ?? [], valuesOf.decision, item),
        ...listed('vote', `/items/${i}/votes`, item?.votes ?? [], valuesOf.vote, item),
        ...listed('attachment', `/items/${i}/attachments`, item?.attachments ?? [], valuesOf.attachment, item),
      ];
    }),
    ...listed('attachment', '/attachments', attachments, valuesOf.attachment, null),
  ];
}

function listed<
  Fact extends Confirmable & { id: string; confidence: number; evidence: Evidence[]; public?: boolean | null },
>(
  role: keyof typeof valuesOf,
  path: string,
  facts: readonly Fact[],
  values: (fact: Fact) => FactValues,
  item?: Item | null,
): RecordFact[] {
  return facts.map((fact, i) => ({
    role,
    pointer: `${path}/${i}`,
    id: fact.id,
    confidence: fact.confidence,
    isConfirmed: isConfirmed(fact, mainFields[role]),
    evidence: fact.evidence,
    values: values(fact),
    isClosed: fact.public === false,
    item,
  }));
}
