// Updates the outcomes of an import after a language model has changed its records.

import type { Outcome } from '#pipeline/jobs/workers/outcome.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, meetingsOf, readRecord } from '#pipeline/store/records/repository.ts';
import { type Summary, summarise, summariseFile } from '#pipeline/store/records/summary.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';

export function currentOutcomes(store: Store, outcomes: readonly Outcome[]): Promise<Outcome[]> {
  return Array.fromAsync(outcomes, async (outcome) => {
    const mayChange = outcome.summary !== null || (outcome.status === 'failed' && outcome.fault?.stage !== 'intake');
    const summary = outcome.id && mayChange && (await currentSummary(store, outcome.id));
    return summary ? { ...outcome, status: summary.status, fault: null, summary } : outcome;
  });
}

async function currentSummary(store: Store, id: string): Promise<Summary | null> {
  const file = await documentState(store, id);
  const first = await orCorruption(readRecord(store, file.record));
  if (!file.record || file.failure || !first || first instanceof Error) return null;
  const later: Summary[] = [];
  for (const { record } of (await meetingsOf(store, file, baseVersion(file.record.version))).slice(1)) {
    const loaded = await orCorruption(readRecord(store, record));
    if (!loaded || loaded instanceof Error) return null;
    later.push(summarise(loaded.record));
  }
  return summariseFile([first.record], later);
}
