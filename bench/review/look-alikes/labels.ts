// The model-labelled facts of three meetings of each archive, and the corrections that make a record agree with them.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { sharedLength } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import { type AmountKind, isDoubtful, type Outcome } from '#schemas/decision.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { Attendance, MinutesRecord } from '#schemas/record.ts';

/** An offset, a length and a digest of the text there, by which it is found again if the offsets move. */
type Position = readonly [number, number, string];

interface MeetingLabels {
  /** With a null outcome, a reader may or may not call it a decision. */
  readonly decisions: readonly (readonly [...Position, Outcome | null])[];
  readonly amounts: readonly (readonly [...Position, AmountKind])[];
  readonly attendees: readonly (readonly [...Position, Attendance['role'], Attendance['status']])[];
}

interface ArchiveLabels {
  /** By the start of the document's id. */
  readonly meetings: Readonly<Record<string, MeetingLabels>>;
  /** The document, position and change of a look-alike, and whether that change is right. */
  readonly judgements: readonly (readonly [string, ...Position, string, boolean])[];
}

export const labels: Readonly<Record<string, ArchiveLabels>> = JSON.parse(
  fs.readFileSync(new URL('labels.json', import.meta.url), 'utf8'),
);

export const digestOf = (text: string): string => hash('sha256', text.replaceAll(/\s/g, ' ')).slice(0, 8);

export function locate(text: string, [offset, length, digest]: readonly [...Position, ...unknown[]]): Span {
  for (let distance = 0; distance < text.length; distance++)
    for (const start of [offset + distance, offset - distance])
      if (start >= 0 && digestOf(text.slice(start, start + length)) === digest) return { start, end: start + length };
  throw new Error(`The labelled text at offset ${offset} has changed. Label it again.`);
}

/** Each is one action of the reviewer. Make only the first, because it can change the ids in the others. */
export function* neededEdits(record: MinutesRecord, text: string, wanted: MeetingLabels): Generator<Edit> {
  const isAt = (label: Parameters<typeof locate>[1], evidence: readonly Span[] = []): boolean =>
    sharedLength(evidence, [locate(text, label)]) > 0;
  const decisions = record.items.flatMap((item) => item.decisions);
  for (const { id: fact, evidence, outcome, amounts } of decisions) {
    const label = wanted.decisions.find((each) => isAt(each, evidence));
    if (!label) yield { op: 'delete', fact };
    else if (label[3] && label[3] !== outcome) yield { op: 'set', fact, values: { outcome: label[3] } };
    const kinds = amounts.map((amount) => wanted.amounts.find((each) => isAt(each, amount.evidence))?.[3]);
    if (amounts.some((amount, i) => kinds[i] && (kinds[i] !== amount.kind || isDoubtful(amount))))
      yield {
        op: 'set',
        fact,
        values: { amounts: amounts.map(({ value, currency }, i) => ({ value, currency, kind: kinds[i] })) },
      };
  }
  for (const label of wanted.decisions)
    if (label[3] && !decisions.some(({ evidence }) => isAt(label, evidence)))
      yield { op: 'add', role: 'decision', selection: locate(text, label) };
  const people = wanted.attendees.map((label) => {
    const selection = locate(text, label);
    const name = text.slice(selection.start, selection.end);
    return {
      selection,
      name,
      role: label[3],
      status: label[4],
      found: record.attendance.find((each) => each.name === name),
    };
  });
  for (const person of record.attendance)
    if (!people.some(({ found }) => found === person)) yield { op: 'delete', fact: person.id };
  for (const { selection, name, role, status, found } of people)
    if (!found) yield { op: 'add', role: 'attendee', selection, values: { name } };
    else if (found.role !== role) yield { op: 'set', fact: found.id, values: { role } };
    else if (found.status !== status) yield { op: 'set', fact: found.id, values: { status } };
}
