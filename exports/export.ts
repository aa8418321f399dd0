// A store into an export: the documents that were asked for, in one format, in a folder that is whole or not there.

import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { outputFault } from '#pipeline/system/system-errors.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { openChangeFeed } from './changes/feed.ts';
import { factDigests } from './dataset/facts.ts';
import { readLineage } from './dataset/lasting-ids.ts';
import { asPublicCursor, heldAt, saveCursor } from './entries/cursors.ts';
import { type Digests, differences, digestsOf, goneItems } from './entries/digests.ts';
import { type Entries, type Entry, readEntries } from './entries/entries.ts';
import type { ExportFormat, ExportSettings, FormatTraits } from './format.ts';
import { readEarlierExport } from './output/earlier-export.ts';
import { openOutFolder } from './output/out-folder.ts';
import { ofAnotherStore } from './output/store-id.ts';
import { openWithheldList } from './output/withheld-list.ts';
import { readPassages } from './passages/read.ts';
import { passageWriter } from './passages/writer.ts';
import { type Placements, readPlacements } from './search/placements.ts';
import { withDate } from './selection/dates.ts';
import type { Filter } from './selection/filter.ts';
import type { ExportSummary } from './summary.ts';

export interface Selection {
  readonly filter: Filter;
  /** Only what anyone may read. */
  readonly onlyPublic: boolean;
  /** Only documents that are cleared for publication. */
  readonly onlyCleared?: boolean;
  /** The cursor of an earlier export; null for all documents. */
  readonly since: string | null;
  /** Passages instead of items. */
  readonly passages?: boolean | undefined;
}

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
  /** An update replaces files that a reader may have loaded, so their cursor must say nothing of what the reader has. */
  readonly isRepeated?: boolean | undefined;
  /** Called before any document is read. It may refuse. */
  readonly onListed?: ((entries: Entries) => Promise<void>) | undefined;
  /** Called when nothing speaks against the place any more, and before its first file is written. */
  readonly beforeWrite?: (() => Promise<unknown>) | undefined;
  /** Announces so many documents, and returns a function to call after each. */
  readonly startProgress?: ((total: number) => () => void) | undefined;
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
  const { filter, since, onlyCleared = false } = selection;
  checkSelection(format, selection);
  const publicStore = selection.onlyPublic ? await order.protect() : undefined;
  const folder = await openOutFolder(order.out, { public: selection.onlyPublic, onlyCleared });
  try {
    const isSearchFeed = selection.passages || format.isSearchFeed;
    const leavesOut = order.settings.allVersions ? undefined : isSearchFeed ? 'versions' : format.leavesOut;
    const entries = await readEntries({ ...order, publicStore, onlyCleared, filter, leavesOut });
    await order.onListed?.(entries);
    const head = await openChangeFeed(store, order.onStaleFeed).head(publicStore);
    const settings = {
      ...order.settings,
      publicStore,
      catalogue: entries.file,
      entries,
      readLineage: () => readLineage({ ...order, publicStore }, entries),
    };
    const target = selection.passages ? await format.openPassages?.(folder, settings) : undefined;
    const writer = target
      ? passageWriter(target, (shown) => readPassages(store, shown))
      : await format.open(folder, settings, store, signal);
    const placements = format.refuses?.since ? undefined : await readPlacements(entries.file, publicStore, settings);
    const linked = placements && (await linkedValues(format, entries, placements, selection));
    const digests = (): Digests => digestsOf(entries.shown(), ({ id }) => linked?.(id));
    const before = since === null ? null : await heldAt(store, since, head, digests());
    // A cursor begins with the name of its store's feed.
    const [feed, number] = readEarlierExport(order.out)?.cursor.split('-') ?? [];
    if (number !== undefined && !head.startsWith(`${feed}-`)) throw ofAnotherStore(order.out, 'export');
    const due = before ? differences(before, digests()) : [...entries.all.keys()];
    const advance = order.startProgress?.(due.length);
    const counts = { documents: 0, items: 0, removed: 0 };
    const withheld = openWithheldList(folder);
    for (const id of due) {
      signal.throwIfAborted();
      const entry = entries.all.get(id);
      const reading = entry && isWorthReading(entry) ? await entries.read(entry) : undefined;
      await withheld.add(reading?.withheld ?? []);
      const content = entry?.absence ? undefined : reading?.content;
      const record = content?.record ?? null;
      const items = goneItems([before?.get(id)?.items, record ? entry?.items : 0], record?.items);
      if (before && (record === null || items.length > 0)) {
        counts.removed += 1;
        await writer.remove({ document: id, items, whole: record === null });
      }
      if (entry && content && record) {
        counts.documents += 1;
        counts.items += record.items.length;
        const isLinked = isSearchFeed || !isPaperKind(record.documentKind);
        await writer.add({
          ...content,
          record: withDate(record, (format.describesMeetings && entry.date) || undefined),
          isIncremental: before !== null,
          withheldItems: entry.withheldItems ?? 0,
          linked: isLinked ? placements?.get(id)?.meeting : undefined,
        });
      }
      advance?.();
    }
    await writer.finish();
    const withheldCount = await withheld.finish();
    // A bag has the files that could not be read, too.
    const { lacking, undecided, ...leftOut } = format.isVerbatim && !publicStore ? { missing: [] } : entries.summary();
    const absent = (reason: string): number => [...entries.all.values()].filter((one) => one.absence === reason).length;
    const cursor = placements && !order.isRepeated ? await saveCursor(store, head, digests()) : head;
    const counted = {
      format: format.name,
      public: selection.onlyPublic,
      filter,
      since,
      cursor: placements && publicStore ? asPublicCursor(cursor) : cursor,
      ...counts,
      passed: absent('filtered'),
      ...leftOut,
      ...(!publicStore && !isSearchFeed && absent('superseded') > 0 && { superseded: absent('superseded') }),
      ...(publicStore && { withheld: withheldCount }),
    };
    const summary = (await writer.seal?.(counted)) ?? counted;
    await order.beforeWrite?.();
    await folder.commit(summary);
    return { ...summary, ...(lacking && { lacking }), ...(undecided && { undecided }) };
  } catch (error) {
    await folder.discard();
    if (signal.aborted) throw error;
    throw outputFault(error, `Writing ${order.out}`);
  }
}

/** One that is withheld as a whole is read for its line in `withheld.ndjson`. */
const isWorthReading = ({ absence, version }: Entry): boolean =>
  !absence || (!!version && ['closed', 'listed-closed', 'held', 'unchecked', 'outdated', 'damaged'].includes(absence));

/** Gives all that the format takes from the catalogue for a document. */
async function linkedValues(
  { isTabular, describesMeetings }: ExportFormat,
  { file, all }: Entries,
  placements: Placements,
  { onlyPublic }: Selection,
): Promise<(id: string) => unknown> {
  const facts = isTabular ? await requireSnapshot(file, onlyPublic, factDigests) : undefined;
  const own = (id: string): unknown => [all.get(id)?.digest, placements.get(id)?.meeting, facts?.get(id)];
  if (!describesMeetings) return own;
  // A meeting has its extracts and their papers.
  const pairs = [...placements].flatMap(([id, { sources }]) => sources.map((source) => ({ id, source })));
  const attached = Map.groupBy(pairs, ({ source }) => source);
  const withAttached = (id: string): string[] => [id, ...(attached.get(id) ?? []).map((each) => each.id)];
  return (id) => {
    const parts = [...withAttached(id), ...(placements.get(id)?.sources ?? [])];
    return [...new Set(parts.flatMap(withAttached))].map(own);
  };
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
