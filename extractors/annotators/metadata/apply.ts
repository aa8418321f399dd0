// Turns supplied metadata into annotations of the meeting header, and reports where the document disagrees.

import type { Annotation } from '#extractors/annotations/annotation.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import type { Issue } from '#schemas/codes.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import type { Meeting } from '#schemas/record.ts';
import { withSource } from '../contribution.ts';
import { metadataIn, suppliedBy } from './state.ts';

interface SuppliedField {
  readonly role: 'organization' | 'body' | 'date';
  readonly value: string;
}

/** `range` is null unless the meeting is part of a volume. Pure. */
export function withMetadata(draft: Draft, inputs: readonly DocumentInput[], range: MeetingRange | null): Annotated {
  const supplied = suppliedBy(metadataIn(inputs));
  if (Object.keys(supplied).length === 0) return draft.input;
  const { meeting, segmented, origins } = draft;
  // Only a day, supplied for a single meeting, replaces the printed date. A period is just checked.
  const isDay = /^\d{4}-\d\d-\d\d$/.test(supplied.date ?? '');
  const isSingle = range === null && segmented.furtherHeads.length === 0;
  const fields = (['organization', 'body', 'date'] as const).flatMap((role) => {
    const value = supplied[role];
    return value === undefined || (role === 'date' && isDay && !isSingle) ? [] : [{ role, value }];
  });
  const annotations = fields
    .filter(({ role }) => role !== 'date' || isDay)
    .map(({ role, value }): Annotation => {
      // Evidence stays only if it reads as the value.
      const amends = meeting[role] === value ? origins.get(role) : undefined;
      return { start: 0, end: 0, role, source: 'metadata', confidence: 1, values: { value }, amends };
    });
  const issues = [...(draft.issues ?? []), ...fields.flatMap((field) => mismatch(field, meeting) ?? [])];
  return withSource(draft.input, 'metadata', annotations, { supplied, issues });
}

function mismatch({ role, value }: SuppliedField, meeting: Meeting): Issue | null {
  const printed = meeting[role];
  if (printed === null) return null;
  const [from = value, to = from] = value.split('/');
  const agrees =
    role === 'date'
      ? printed >= from && printed.slice(0, to.length) <= to
      : includesName(printed, value) || includesName(value, printed);
  const message = `The supplied ${role} is "${value}", but the document says "${printed}".`;
  return agrees ? null : issueOf('METADATA_MISMATCH', 'warning', `/meeting/${role}`, message, meeting.evidence[role]);
}

/** Allows for endings, compounds and the ASCII spellings of folder names: "Byraad" is in "Byrådet". */
function includesName(whole: string, part: string): boolean {
  const letters = wordsOf(whole).join('');
  return wordsOf(part).every((word) => letters.includes(word.length > 6 ? word.slice(0, -2) : word));
}

function wordsOf(name: string): string[] {
  const plain = withoutDiacritics(name.toLowerCase()).replaceAll('æ', 'a').replaceAll('ø', 'o');
  return plain.replace(/(?<=[aou])[ae]/g, '').match(/[\p{L}\d]{1,80}/gu) ?? [];
}
