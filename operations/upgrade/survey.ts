// Finds the checks that a store's documents call for, and keeps them in the store.
import * as z from 'zod';
import { isCleared } from '#pipeline/public/clearance.ts';
import { standingOf } from '#pipeline/public/standing.ts';
import { readAnswers } from '#pipeline/store/edits/publication-answers.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments, readRecord } from '#pipeline/store/records/repository.ts';
import { baseVersion, isNewer, isOutdated } from '#pipeline/store/records/versions.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { readPlaces } from '../updates/places.ts';
import { checks, type Surveyed } from './checks.ts';

/** By the name of a check, the documents that it is about. It has no text of theirs. */
const findings = z.object({ formatVersion: z.literal(1), checks: z.record(z.string(), z.array(z.string())) });
export type Findings = z.infer<typeof findings>['checks'];

type Phase = Parameters<typeof keys.upgrade>[1];

const keyOf = (phase: Phase): string => keys.upgrade(buildWith(defaultConfiguration).pipelineVersion, phase);

export async function readFindings(store: Store, phase: Phase): Promise<Findings | null> {
  const bytes = await store.get(keyOf(phase));
  return bytes && parseStored(findings, bytes, keyOf(phase)).checks;
}

/** What was found before is never replaced, because the records that show it are. */
export async function saveFindings(store: Store, phase: Phase, found: Findings): Promise<void> {
  if (phase === 'after') await store.delete(keyOf(phase));
  await store.putIfAbsent(keyOf(phase), Buffer.from(`${JSON.stringify({ formatVersion: 1, checks: found })}\n`));
}

/** A document counts for the last earlier release that read it, also if this one has read it since. */
export async function survey(store: Store, phase: Phase, signal: AbortSignal): Promise<Findings> {
  const ours = buildWith(defaultConfiguration).version;
  const answers = await readAnswers(store);
  const removed = new Set(await Array.fromAsync(store.list(keys.removed('')), ({ key }) => key));
  const found: Findings = {};
  for await (const { id, fileId, record: ref, allRecords, history } of listDocuments(store)) {
    if (signal.aborted) break;
    const earlier = allRecords.map(({ version }) => version).filter((version) => isOutdated(version, ours));
    const release = earlier.find((version) => !earlier.some((other) => isNewer(other, version)));
    if (ref === null || (release === undefined && phase === 'before')) continue;
    // `verify` reports a damaged record.
    const loaded = await orCorruption(readRecord(store, ref));
    if (loaded === null || loaded instanceof Error) continue;
    const meetingsIn = (version: string): number => history.manifests.get(baseVersion(version))?.count ?? 1;
    const document: Surveyed = {
      ...loaded.record,
      hasReturned: removed.has(keys.removed(fileId)),
      hasAnswer:
        standingOf({ answer: answers.get(fileId) }, { isApproved: isCleared(loaded.record) }).reason !== 'unanswered',
      needsApproval: answers.get(fileId) === 'needs-approval',
      isOutdated: isOutdated(ref.version, ours),
      isSplitAnew: id === fileId && release !== undefined && meetingsIn(release) !== meetingsIn(ref.version),
    };
    // A public output may have read it again already, and so have lost a closure that the user must check.
    const old = phase === 'before' && !document.isOutdated && allRecords.find(({ version }) => version === release);
    const former = old ? await orCorruption(readRecord(store, old)) : null;
    const readings = former && !(former instanceof Error) ? [document, { ...document, ...former.record }] : [document];
    for (const [name, { upTo, test }] of Object.entries(checks)) {
      const applies =
        upTo === undefined ? phase === 'after' && test : phase === 'before' && !isNewer(release ?? ours, upTo);
      if (!applies || (test && !readings.some(test))) continue;
      found[name] ??= [];
      if (test) found[name].push(id);
    }
  }
  const { places } = await readPlaces(store);
  if (phase === 'after' && places.some(({ waitsFor }) => waitsFor)) found['waiting-sources'] = [];
  if (places.some(({ kind, formatVersion }) => kind === 'address' && !formatVersion)) found['web-sources'] = [];
  return found;
}

export interface ListedCheck {
  readonly name: string;
  readonly text: string;
  /** Empty if it concerns the store as a whole. */
  readonly documents: readonly string[];
}

export async function listChecks(store: Store): Promise<ListedCheck[]> {
  const found = { ...(await readFindings(store, 'before')), ...(await readFindings(store, 'after')) };
  return Object.entries(checks).flatMap(([name, { text }]) => {
    const documents = found[name];
    return documents ? { name, text, documents } : [];
  });
}
