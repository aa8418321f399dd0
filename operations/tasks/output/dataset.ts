// Writes the dataset for `export --to json`, and remembers it.
import { type DatasetOrder, openDestination, writeDataset } from '#exports/dataset/dataset.ts';
import type { ExportSummary } from '#exports/summary.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { lockOutput } from '../../updates/lock.ts';
import { idOf, isPaused, type NewPlace, readPlaces, rememberPlace } from '../../updates/places.ts';
import { outputPlace, untilUnchanged } from './places.ts';

/** `options` are those that `update` repeats it with. Without them, it is not remembered. */
export async function exportDataset(order: DatasetOrder, options?: NewPlace['options']): Promise<ExportSummary> {
  const { store, out, signal } = order;
  const output: NewPlace | undefined = options && { kind: 'dataset', place: out, options };
  await using _lock = output && (await lockOutput(store, output, signal));
  const beforeWrite = output && (() => rememberPlace(store, output));
  return await untilUnchanged(() => writeDataset({ ...order, beforeWrite }));
}

/** For a server that starts with a dataset. One that is remembered keeps its options. */
export async function keepDataset(store: Store, given: string): Promise<void> {
  const output: NewPlace = { kind: 'dataset', place: await outputPlace(store, given), options: { to: 'json' } };
  await openDestination(store, output.place, true);
  const { places } = await readPlaces(store);
  if (!places.some((place) => place.id === idOf(output) && !isPaused(store, place))) await rememberPlace(store, output);
}
