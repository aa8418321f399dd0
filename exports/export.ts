// A store into an export: the documents that were asked for, in one format, in a folder that is whole or not there.

import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { type LeftOutCounts, withOmission } from '#pipeline/public/left-out.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import { lackingIn } from '#pipeline/public/unanswered.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { outputFault } from '#pipeline/system/system-errors.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { openChangeFeed } from './changes/feed.ts';
import type { ExportFormat, ExportSettings, ExportWriter, FormatTraits, Shown } from './format.ts';
import { openOutFolder } from './output/out-folder.ts';
import { openWithheldList } from './output/withheld-list.ts';
import { readPassages } from './passages/read.ts';
import { passageWriter } from './passages/writer.ts';
import { type Placement, readPlacements } from './search/placements.ts';
import { exportCatalogue } from './selection/catalogue.ts';
import { readRepairedDates, withDate } from './selection/dates.ts';
import { differencesSince, digestsOf, saveDigests } from './selection/digests.ts';
import { documentsOf, type Selection, type Step } from './selection/documents.ts';
import { isFiltered, matchesInCatalogue } from './selection/filter.ts';
import { kindSettler } from './selection/kinds.ts';
import type { ExportSummary } from './summary.ts';

export interface ExportOrder {
  readonly store: Store;
  /** Called for an export of the public view. */
  readonly protect: Protect;
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  readonly format: ExportFormat;
  readonly selection: Selection;
  readonly settings: ExportSettings;
  /** Folder for the files. */
  readonly out: string;
  readonly signal: AbortSignal;
  /** Called after each document that was looked at. */
  onDocument(): void;
  /** See `onStale` of `openChangeFeed`. */
  readonly onStaleFeed?: () => void;
}

export type { ExportSummary };

/**
 * Writes an export, one document in memory at a time. Rejects with a MinutebookError, or with the reason of the signal
 * when it is aborted; then nothing is left behind.
 */
export async function exportStore(order: ExportOrder): Promise<ExportSummary> {
  const { store, format, selection, signal } = order;
  checkSelection(format, selection);
  const publicStore = selection.onlyPublic ? await order.protect() : undefined;
  // Taken first: what changes while the export runs is in the next one again, so nothing is missed.
  const head = await openChangeFeed(store, order.onStaleFeed).head(publicStore);
  const onlyCleared = selection.onlyCleared === true;
  const folder = await openOutFolder(order.out, { public: selection.onlyPublic, onlyCleared });
  try {
    const catalogue = exportCatalogue({ ...order, publicStore, onlyCleared });
    const catalogued = isFiltered(selection.filter) ? await matchesIn(await catalogue.update(), selection) : undefined;
    const settings = { ...order.settings, publicStore, catalogue: catalogue.update };
    const target = selection.passages ? await format.openPassages?.(folder, settings) : undefined;
    const writer = target
      ? passageWriter(target, (shown) => readPassages(store, publicStore, shown))
      : await format.open(folder, settings, store, signal);
    const withKind = kindSettler(catalogue.update, publicStore);
    const isSearchFeed = selection.passages || format.isSearchFeed;
    const file = format.refuses?.since ? undefined : await catalogue.update();
    const placements = file === undefined ? undefined : await readPlacements(file, publicStore, settings);
    const tables = file !== undefined && format.isTabular ? { file, isPublic: !!publicStore } : undefined;
    const digests = placements && (await digestsOf(placements, tables));
    const dates = format.hasSettledDates && (await readRepairedDates(await catalogue.update(), !!publicStore));
    const settled = async (shown: Shown): Promise<Shown> => {
      const record = withDate(await withKind(shown.record), dates?.get(shown.record.id));
      const isLinked = isSearchFeed || (format.hasEachMeetingOnce && !isPaperKind(record.documentKind));
      return { ...shown, record, linked: isLinked ? placements?.get(record.id)?.meeting : undefined };
    };
    const { allVersions } = settings;
    const checked = {
      ...selection,
      publicStore,
      catalogued,
      placements,
      isSuperseded: ({ kind, successor, meeting }: Placement): boolean => {
        if (allVersions) return false;
        if (isSearchFeed) return !!successor;
        return !!format.hasEachMeetingOnce && (!!successor || (!!meeting.superseded && !isPaperKind(kind)));
      },
      differences: digests && selection.since ? await differencesSince(store, selection.since, digests) : undefined,
    };
    const counts = { documents: 0, items: 0, removed: 0, passed: 0 };
    const withheld = openWithheldList(folder);
    let [uncleared, outdated, damaged, superseded] = [0, 0, 0, 0];
    let leftOut: LeftOutCounts = {};
    for await (const step of documentsOf(store, checked)) {
      signal.throwIfAborted();
      const shown = step.shown && !format.isVerbatim && (await settled(step.shown));
      await take(writer, shown ? { ...step, shown } : step, counts);
      await withheld.add(step.withheld ?? []);
      leftOut = withOmission(leftOut, step.omission);
      if (step.uncleared) uncleared += 1;
      if (step.superseded && !isSearchFeed) superseded += 1;
      if (step.withheld?.[0]?.outdated) outdated += 1;
      if (step.withheld?.[0]?.damaged) damaged += 1;
      order.onDocument();
    }
    await writer.finish(catalogue.update);
    const withheldCount = await withheld.finish();
    const { filter, since } = selection;
    // The reader of an incremental export also lacks those that have not changed.
    const unanswered = publicStore && since !== null ? lackingIn(publicStore.checked).unanswered : 0;
    if (publicStore) damaged = Math.max(damaged, lackingIn(publicStore.checked).damaged);
    const counted = {
      format: format.name,
      public: selection.onlyPublic,
      filter,
      since,
      cursor: digests ? await saveDigests(store, head, digests) : head,
      ...counts,
      ...leftOut,
      ...(unanswered > 0 && { unanswered }),
      ...(superseded > 0 && { superseded }),
      ...(outdated > 0 && { outdated }),
      ...(damaged > 0 && { damaged }),
      ...(selection.onlyPublic && { withheld: withheldCount, onlyCleared, uncleared }),
    };
    const summary = (await writer.seal?.(counted)) ?? counted;
    await folder.commit(summary);
    return summary;
  } catch (error) {
    await folder.discard();
    if (signal.aborted) throw error;
    throw outputFault(error, `Writing ${order.out}`);
  }
}

/** Throws `bad_args` if the format refuses the selection. */
export function checkSelection(
  { refuses, openPassages }: FormatTraits,
  { onlyPublic, since, passages }: Selection,
): void {
  if (passages && !openPassages)
    throw new MinutebookError('bad_args', 'Passages need the format ndjson, opensearch, meilisearch or typesense.');
  if (onlyPublic && refuses?.public) throw new MinutebookError('bad_args', refuses.public);
  if (since !== null && refuses?.since) throw new MinutebookError('bad_args', refuses.since);
}

async function matchesIn(file: string, { filter, onlyPublic }: Selection): Promise<ReadonlyMap<string, boolean>> {
  return requireSnapshot(file, onlyPublic, (db) => matchesInCatalogue(db, filter));
}

interface Counts {
  documents: number;
  items: number;
  removed: number;
  passed: number;
}

async function take(writer: ExportWriter, step: Step, counts: Counts): Promise<void> {
  if (step.passed) counts.passed += 1;
  if (step.gone) {
    counts.removed += 1;
    await writer.remove(step.gone);
  }
  if (step.shown) {
    const { record, changed } = step.shown;
    counts.documents += 1;
    counts.items += changed === null ? record.items.length : record.items.filter(({ id }) => changed.has(id)).length;
    await writer.add(step.shown);
  }
}
