// Remembers the dataset that a server starts with.
import { openDestination } from '#exports/dataset/dataset.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { idOf, isPaused, type NewPlace, readPlaces, rememberPlace } from '../../updates/places.ts';
import { outputPlace } from './places.ts';

/** For a server that starts with a dataset. One that is remembered keeps its options. */
export async function keepDataset(store: Store, given: string): Promise<void> {
  const output: NewPlace = { kind: 'dataset', place: await outputPlace(store, given), options: { to: 'json' } };
  await openDestination(store, output.place, true);
  const { places } = await readPlaces(store);
  if (!places.some((place) => place.id === idOf(output) && !isPaused(store, place))) await rememberPlace(store, output);
}
