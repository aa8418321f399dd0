// Remembers the dataset that a server starts with.
import path from 'node:path';
import { openDestination } from '#exports/dataset/dataset.ts';
import { datasetNotes } from '#exports/output/earlier-export.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { ensureFolder } from '#pipeline/system/local-paths.ts';
import { idOf, isPaused, mayBeDisconnected, type NewPlace, readPlaces, rememberPlace } from '../../updates/places.ts';
import { outputPlace } from './places.ts';

/** For a server that starts with a dataset. One that is remembered keeps its options. */
export async function keepDataset(store: Store, given: string): Promise<void> {
  const output: NewPlace = { kind: 'dataset', place: await outputPlace(store, given), options: { to: 'json' } };
  await openDestination(store, output.place, true);
  const known = (await readPlaces(store)).places.find((place) => place.id === idOf(output) && !isPaused(store, place));
  // An update forgets a dataset that has no folder.
  if (path.isAbsolute(output.place) && !(known && mayBeDisconnected(known)))
    ensureFolder(path.dirname(path.join(output.place, datasetNotes)));
  if (!known) await rememberPlace(store, output);
}
