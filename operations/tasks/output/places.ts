// What the website, the dataset and the other exports share in choosing their place and writing there.
import path from 'node:path';
import { HiddenMeanwhile } from '#exports/site/documents/later-edits.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isAddress } from '#pipeline/system/local-paths.ts';
import { isSource } from '#schemas/updates.ts';
import { overlaps, readPlaces } from '../../updates/places.ts';

/** A further attempt keeps the files that are still right. */
const maxAttempts = 3;

/**
 * An absolute path, or the address of a bucket. Others can read an output's prefix, so it must not overlap the store,
 * and a source that had it would import the output's own files.
 */
export async function outputPlace(store: Store, given: string): Promise<string> {
  if (given.trim() === '' || (isAddress(given) && !isS3Address(given)))
    throw new MinutebookError('bad_args', '--out must be a local folder, or s3://bucket/prefix.');
  if (!isS3Address(given)) return path.resolve(given);
  const out = given.replace(/\/$/, '');
  const sources = (await readPlaces(store)).places.filter(isSource).map(({ place }) => place);
  const other = [store.place, ...sources].find((place) => overlaps(place, out));
  if (other === undefined) return out;
  const what = other === store.place ? 'the store' : 'the source';
  throw new MinutebookError('bad_args', `${out} overlaps ${what} ${other}. Choose another --out.`);
}

/** Starts again if something was hidden meanwhile. `write` must begin with the privacy check. */
export async function untilUnchanged<Result>(write: (attempt: number) => Promise<Result>): Promise<Result> {
  for (let attempt = 1; ; attempt++)
    try {
      return await write(attempt);
    } catch (error) {
      if (!(error instanceof HiddenMeanwhile) || attempt === maxAttempts) throw error;
    }
}
