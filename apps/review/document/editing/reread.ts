// Saves edits, also if the record was read again meanwhile, as happens when a profile has been learned.

import { ApiError, api } from '#apps/review/frame/api.ts';
import { recordFacts } from '#extractors/assemble/record-facts.ts';
import type { Dispute } from '#schemas/dispute.ts';
import type { CorrectionState, Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { factAt, factsOf } from '../facts/facts.ts';

/** True if an edit was not saved because the facts that it refers to were read differently meanwhile. */
export const isReread = (error: Error): boolean => error instanceof ApiError && error.code === 'reread';

/** Another person's correction is always a conflict. */
export async function saveEdits(seen: CorrectionState, edits: readonly Edit[]): Promise<CorrectionState> {
  const url = `/v1/documents/${seen.id}/corrections`;
  try {
    return await api<CorrectionState>(url, { body: { revision: seen.revision, edits } });
  } catch (error) {
    if (!(error instanceof ApiError && error.status === 409)) throw error;
    const latest = await api<CorrectionState>(url).catch(() => seen);
    const basis = ({ corrections, record }: CorrectionState): unknown => [
      corrections.map(({ number }) => number),
      record.extraction.textSha256,
      record.supplied,
    ];
    if (latest.revision === seen.revision || !isEqual(basis(seen), basis(latest))) throw error;
    const carried = edits.flatMap((edit) => carriedOver(edit, seen.record, latest.record) ?? [null]);
    if (!carried.every((edit) => edit !== null)) throw new ApiError(409, { code: 'reread' });
    return carried.length > 0 ? saveEdits(latest, carried) : latest;
  }
}

const isEqual = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** What a review confirms and a clearance makes public. A profile also changes confidences, which neither does. */
const contentOf = (record: MinutesRecord): unknown => [
  recordFacts(record).map(({ role, values, isClosed }) => [role, values, isClosed]),
  record.closures,
];

/** Null if the edit would confirm, decide or publish something that the reviewer has not seen. Empty if it is no longer needed. */
function carriedOver(edit: Edit, from: MinutesRecord, to: MinutesRecord): Edit[] | null {
  if (['review', 'clear', 'open', 'release'].includes(edit.op))
    return isEqual(contentOf(from), contentOf(to)) ? [edit] : null;
  if (edit.op === 'decide') {
    const subject = (dispute?: Dispute): unknown => [dispute?.role, dispute?.readings, dispute?.evidence];
    const seen = subject(from.disputes?.find(({ id }) => id === edit.dispute));
    const same = to.disputes?.find((dispute) => isEqual(subject(dispute), seen));
    if (same) return [{ ...edit, dispute: same.id }];
    // The profile has learned to agree with the model, whose reading the record has.
    return edit.reading === 'model' && isEqual(contentOf(from), contentOf(to)) ? [] : null;
  }
  if ('amount' in edit) return isEqual(contentOf(from), contentOf(to)) ? [edit] : null;
  if (!('fact' in edit || 'issue' in edit)) return [edit];
  const seen = factAt(factsOf(from), 'fact' in edit ? edit.fact : edit.issue);
  const found = factsOf(to).find(({ key }) => key === seen?.key);
  if (!found) return edit.op === 'delete' || edit.op === 'dismiss' ? [] : null;
  if (edit.op === 'accept' && !isEqual(seen?.values, found.values)) return null;
  return ['fact' in edit ? { ...edit, fact: found.pointer } : { ...edit, issue: found.pointer }];
}
