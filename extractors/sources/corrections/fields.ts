// Applies corrections to the header fields of the meeting.
import type { Meeting } from '../../../schemas/record.ts';
import { type MeetingField, meetingFields } from '../../annotations/annotation.ts';
import { valuesIn } from '../../annotations/fields.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import type { Segmented } from '../../segment/model.ts';
import { evidenceOf } from '../../text/span.ts';
import type { Batch, LocatedChange } from './edit-list.ts';

export function correctFields(facts: MinutesFacts, { changes, covers }: Batch): MinutesFacts {
  // The review of a meeting that was later joined to the previous one says nothing about this header.
  if (covers && !covers(0)) return facts;
  let { meeting, dateAmbiguous } = facts;
  for (const field of meetingFields) {
    const change = changes.findLast(({ role }) => role === field);
    if (!change && !covers) continue;
    if (field === 'date') dateAmbiguous = false;
    const isConfirmed = covers && meeting[field] === (change?.values?.value ?? null);
    if (!isConfirmed) meeting = withField(meeting, field, change, facts.segmented);
  }
  return { ...facts, meeting, dateAmbiguous };
}

function withField(
  { typed = [], ...meeting }: Meeting,
  field: MeetingField,
  change: LocatedChange | undefined,
  segmented: Segmented,
): Meeting {
  const { [field]: _evidence, ...evidence }: Meeting['evidence'] = meeting.evidence;
  const { [field]: _confidence, ...confidence }: Meeting['confidence'] = meeting.confidence;
  const value = change?.values?.value ?? null;
  const fields = typed.filter((name) => name !== field);
  if (change && value !== null) {
    const printed = change.passages
      .flatMap((span) => valuesIn(segmented, field, span))
      .find((found) => found.value === value);
    evidence[field] = (printed ? [printed] : change.passages).flatMap((span) =>
      evidenceOf(segmented.layout, span, `correction-${field}`),
    );
    confidence[field] = 1;
    if (!printed) fields.push(field);
  }
  return { ...meeting, [field]: value, evidence, confidence, ...(fields.length > 0 && { typed: fields }) };
}
