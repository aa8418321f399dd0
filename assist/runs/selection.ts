// Selects the documents for the language model.
import { Readable } from 'node:stream';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords, listDocuments, type RecordRef, readRecord } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { isEarlier } from '../reading/prompt.ts';
import { estimateFor } from '../reading/request.ts';
import type { AssistReport } from './report.ts';

/** These documents, and all meetings of these files. Null for the whole store. */
export type Scope = { readonly ids?: ReadonlySet<string>; readonly files?: ReadonlySet<string | null> } | null;

export interface Selection {
  /** Null for the whole store. */
  readonly ids: ReadonlySet<string> | null;
  readonly filter: keyof typeof filters;
}

/** A review outranks any answer, so reviewed documents are never worth sending. */
const isUnreviewed = ({ review }: MinutesRecord): boolean => review?.status !== 'reviewed';

const filters = {
  unreviewed: isUnreviewed,
  doubtful: (record) =>
    isUnreviewed(record) &&
    (['fair', 'poor'].includes(record.extraction.grade) || record.issues.some(({ code }) => code === 'MODEL_STALE')),
  earlier: (record) => isUnreviewed(record) && isEarlier(record.extraction.model),
  assisted: ({ extraction, issues }) =>
    extraction.model !== undefined || issues.some(({ code }) => code.startsWith('MODEL_')),
} satisfies Record<string, (record: MinutesRecord) => boolean>;

/** Hides the latency of S3. */
const concurrentReads = 8;

/** The id of each document, with that of its file. */
export async function documentsIn(store: Store, scope: Scope): Promise<Map<string, string>> {
  const found = new Map<string, string>();
  for await (const { id, fileId } of listDocuments(store))
    if (!scope || scope.ids?.has(id) || scope.files?.has(fileId)) found.set(id, fileId);
  return found;
}

/** A document that has failed comes last, so that a few of them cannot stop every run. */
const rankOf = ({ extraction, issues }: MinutesRecord): number =>
  (extraction.quality ?? 0) + Number(issues.some(({ code }) => code === 'MODEL_FAILED'));

/** Lowest estimated quality first, so that a budget is spent where it gains most. */
export async function selectDocuments(store: Store, { ids, filter }: Selection): Promise<string[]> {
  const rated: { id: string; rank: number }[] = [];
  // A damaged record is selected, so that the run reports it.
  for await (const { id, record } of recordsOf(store, ids))
    if (!record || filters[filter](record)) rated.push({ id, rank: record ? rankOf(record) : 0 });
  return rated.sort((a, b) => a.rank - b.rank).map(({ id }) => id);
}

/** Block numbers and styles make a request this much longer than its text. */
const markupFactor = 1.2;

/** Counts the unselected documents that only the tagger has read, the undecided disputes, and the answers to earlier prompts. */
export async function openWork(
  store: Store,
  ids: ReadonlySet<string>,
  selected: ReadonlySet<string>,
): Promise<Pick<AssistReport, 'notSent' | 'disputes' | 'earlierAnswers'>> {
  const counts = { notSent: 0, disputes: 0 };
  const earlier = { documents: 0, inputTokens: 0, outputTokens: 0 };
  for await (const { id, record } of recordsOf(store, ids)) {
    if (!record || !isUnreviewed(record)) continue;
    if (!selected.has(id) && !record.extraction.model) counts.notSent += 1;
    counts.disputes += record.disputes?.filter(({ decided }) => !decided).length ?? 0;
    const { model, coverage } = record.extraction;
    if (!isEarlier(model)) continue;
    const { input, output } = estimateFor(markupFactor * coverage.characters, model?.requests.length);
    earlier.documents += 1;
    earlier.inputTokens += input;
    earlier.outputTokens += output;
  }
  return { ...counts, ...(earlier.documents > 0 && { earlierAnswers: earlier }) };
}

/** `record` is null if it is damaged. */
function recordsOf(store: Store, ids: Selection['ids']): AsyncIterable<{ id: string; record: MinutesRecord | null }> {
  const load = async (ref: RecordRef): Promise<object[]> => {
    const loaded = ids && !ids.has(ref.id) ? null : await orCorruption(readRecord(store, ref));
    return loaded === null ? [] : [{ id: ref.id, record: loaded instanceof Error ? null : loaded.record }];
  };
  return Readable.from(currentRecords(store)).flatMap(load, { concurrency: concurrentReads });
}
