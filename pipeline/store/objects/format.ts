// The version of the store layout. A store has the format of its highest `format/<n>.json`, or format 1 if it has none.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import type { Store } from './store.ts';

/**
 * Raise this when the previous release would misread a store, or damage it by writing. Format 2 added the history, and
 * format 3 inputs and volumes.
 */
const storeFormat = 3;
/** A store gets this format with its first transcription, style sheet or archive mask. Until then, earlier releases can use it. */
const transcriptionFormat = 4;
/**
 * Likewise, with the first input that 0.7.0 cannot read: a page that a model transcribed, corrected text, an ALTO file
 * with `SUBS_CONTENT`, or a model answer that closes an item or partly failed.
 */
const modelTextFormat = 5;
/** Likewise, with the first file that LibreOffice has converted. */
const conversionFormat = 6;
/** Likewise, with the first file that needs approval. */
const approvalFormat = 7;
/** Likewise, with the first file that is public by its wording. An earlier release would follow the answer before it. */
const wordingFormat = 8;
/** Likewise, with the first object that 0.18 would overlook, and so publish what it must not. */
const latestFormat = 9;

const markAs = (store: Store, format: number): Promise<unknown> =>
  store.putIfAbsent(`format/${format}.json`, Buffer.from(`${JSON.stringify({ format })}\n`));

export const markTranscriptions = (store: Store): Promise<unknown> => markAs(store, transcriptionFormat);
export const markArchiveMasks = (store: Store): Promise<unknown> => markAs(store, transcriptionFormat);
export const markFormat5 = (store: Store): Promise<unknown> => markAs(store, modelTextFormat);
export const markConversions = (store: Store): Promise<unknown> => markAs(store, conversionFormat);
export const markNeedsApproval = (store: Store): Promise<unknown> => markAs(store, approvalFormat);
export const markNewNames = (store: Store): Promise<unknown> => markAs(store, wordingFormat);
export const markFailuresInFeed = (store: Store): Promise<unknown> => markAs(store, wordingFormat);
export const markByWording = (store: Store): Promise<unknown> => markAs(store, wordingFormat);
export const markFormat9 = (store: Store): Promise<unknown> => markAs(store, latestFormat);

/** Throws `upgrade_required` for a newer format. With `mark`, labels an older store as current unless it is read-only. */
export async function checkFormat(store: Store, { mark }: { readonly mark: boolean }): Promise<void> {
  const markers = await Array.fromAsync(store.list('format/'));
  const found = Math.max(1, ...markers.map(({ key }) => Number(/^format\/(\d{1,9})\.json$/.exec(key)?.[1] ?? 1)));
  if (found > latestFormat)
    throw new MinutebookError(
      'upgrade_required',
      `The store ${store.place} has format ${found}, but this minutebook supports up to format ${latestFormat}.`,
    );
  if (!mark || found >= storeFormat) return;
  try {
    await markAs(store, storeFormat);
  } catch (error) {
    if (!isReadOnly(error)) throw error;
  }
}
