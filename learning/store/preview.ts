// Shows what other profiles would change in a stored document, without storing anything.

import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { recordFacts } from '#pipeline/stages/edits/record-facts.ts';
import type { Member } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { findResult } from '#pipeline/store/records/repository.ts';
import type { FactSummary } from '#schemas/edits/correction.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { PreviewedDocument } from '#schemas/learning/teaching.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export async function previewDocument(
  store: Store,
  { id, name, date }: Member,
  profiles: readonly Profile[],
): Promise<PreviewedDocument> {
  const stored = await findResult(store, id);
  const { pages, inputs } = await readMeeting(store, id);
  const before = stored.type === 'minutes' ? summaries(stored) : [];
  const after = summaries((await extractPages(pages, undefined, undefined, { profiles }, inputs)).record);
  return { id, name, date, removed: without(before, after), added: without(after, before) };
}

function summaries(record: MinutesRecord): FactSummary[] {
  return recordFacts(record).flatMap(({ role, values }) => (Object.keys(values).length > 0 ? [{ role, values }] : []));
}

/** A multiset difference: many decisions have the same words. */
function without(facts: readonly FactSummary[], others: readonly FactSummary[]): FactSummary[] {
  const unmatched = Map.groupBy(others, (fact) => JSON.stringify(fact));
  return facts.filter((fact) => !unmatched.get(JSON.stringify(fact))?.pop());
}
