// Turns corrections of the meeting's header fields into annotations.
import { type Annotation, meetingFields, rejectOthers } from '#extractors/annotations/annotation.ts';
import { hull, sharedLength } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { Batch } from './edits.ts';

export function fieldAnnotations(
  { meeting, input, origins }: Draft,
  { changes, covers, unseen = [] }: Batch,
): Annotation[] {
  // The review of a meeting that was later joined to the previous one says nothing about this header.
  if (covers && !covers(0)) return [];
  return meetingFields.flatMap((role): Annotation[] => {
    const change = changes.findLast((each) => each.role === role);
    if (!change && (!covers || sharedLength(meeting.evidence[role] ?? [], unseen) > 0)) return [];
    const replaces = input.annotations.filter((each) => each.role === role);
    const value = change?.values?.value;
    if (!change || value === undefined) return [{ ...rejectOthers(role, 'correction'), replaces }];
    const { passages } = change;
    const amends = covers && meeting[role] === value ? origins.get(role) : undefined;
    return [
      { ...hull(passages), role, source: 'correction', confidence: 1, passages, values: { value }, replaces, amends },
    ];
  });
}
