// Lists, removes and resumes the sources and outputs that a store remembers, and dismisses their problems.
import { existsSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { convertSources } from '#operations/earlier/sources.ts';
import { readUpdates } from '#operations/updates/history.ts';
import {
  changePlace,
  forgetPlace,
  homeOf,
  idOf,
  isPaused,
  readPlaces,
  rememberPlace,
} from '#operations/updates/places.ts';
import { placeOf } from '#operations/updates/sources.ts';
import { endTakeDown, readTakeDowns } from '#pipeline/store/edits/take-downs.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { dismissRejected, endDelivery, unfinishedPaths } from '#pipeline/store/records/deliveries.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isInside, realPath } from '#pipeline/system/local-paths.ts';
import { type ListedPlace, listedPlace, type Place } from '#schemas/updates.ts';
import { keyOf } from '#sources/earlier-downloads.ts';
import { NotFound } from '../not-found.ts';
import { defineTask } from '../task.ts';

/** An id, or the path or address as the list shows it. */
const name = z.string().min(1);

const listed = (store: Store, place: Place): ListedPlace =>
  listedPlace.parse({ ...place, paused: isPaused(store, place) });

const isNamed = ({ id, place }: Pick<Place, 'id' | 'place'>, given: string): boolean =>
  [id, place].includes(given) || place === path.resolve(given);

function find<Found extends Pick<Place, 'id' | 'place'>>(places: readonly Found[], given: string): Found {
  const found = places.find((place) => isNamed(place, given));
  if (found) return found;
  throw new NotFound(`The store remembers no source or output ${given}. \`minutebook sources\` lists them.`);
}

export const listPlaces = defineTask({
  input: z.strictObject({}),
  async run({ store }) {
    const [{ places }, [last]] = await Promise.all([readPlaces(store), readUpdates(store)]);
    return { places: places.map((place) => listed(store, place)), updated: last?.ended ?? null };
  },
});

/** Its documents, website or index stay as they are. */
export const removePlace = defineTask({
  input: z.strictObject({ name }),
  async run({ store }, { name: given }) {
    const { places, damaged } = await readPlaces(store);
    const { id, place } = damaged.includes(given) ? { id: given, place: given } : find(places, given);
    await dismissRejected(store, place);
    await forgetPlace(store, id);
    return { id, place };
  },
});

/** A problem that ends and comes back is new again. It also gives up an unfinished import of that path, and its rejected files. */
export const dismissProblems = defineTask({
  /** `until` spares those that were found after the list was shown. */
  input: z.strictObject({ name, until: z.iso.datetime().optional() }),
  async run({ store }, { name: given, until }) {
    const unfinished = await unfinishedPaths(store);
    const { places } = await readPlaces(store);
    const { place: named = placeOf(given), last } = places.find((each) => isNamed(each, given)) ?? {};
    const hasUnseen = until && last?.problems.some(({ since }) => since > until);
    const paths = !hasUnseen && (await dismissRejected(store, named)) > 0 ? [...unfinished, named] : unfinished;
    const imports = paths.map((place) => ({ id: idOf({ kind: 'folder', place }), place }));
    const { id, place } = find([...places, ...imports], given);
    if (unfinished.includes(place)) await endDelivery(store, [place]);
    await changePlace(store, id, ({ last, ...rest }) => {
      const problems = last?.problems.map((each) =>
        until && each.since > until ? each : { ...each, dismissed: true },
      );
      return last && problems && { ...rest, last: { ...last, problems } };
    });
    return { id, place };
  },
});

/** Says whether files stay public when their publisher takes them down. Ending that takes effect with the next update. */
export const keepPublic = defineTask({
  input: z.strictObject({ name, keepsPublic: z.boolean() }),
  async run({ store, catalogue }, { name: given, keepsPublic }) {
    const { id, kind, place } = find((await readPlaces(store)).places, given);
    if (kind !== 'address') throw new MinutebookError('bad_args', 'Only files from a web address are ever taken down.');
    await changePlace(store, id, ({ last, ...rest }) => {
      const problems = last?.problems.filter(({ code }) => !keepsPublic || code !== 'taken_down') ?? [];
      return { ...rest, keepsPublic, last: last && { ...last, problems } };
    });
    for (const mark of keepsPublic ? await readTakeDowns(store) : [])
      if (mark.source === keyOf(place)) await endTakeDown(store, mark).finally(() => catalogue.changed(mark.file));
    return { id, place, keepsPublic };
  },
});

/** Makes this store the home of one that is paused, or of all. */
export const resumePlaces = defineTask({
  input: z.strictObject({ name: name.optional() }),
  async run({ store }, { name: given }) {
    await convertSources(store);
    const { places } = await readPlaces(store);
    const paused = (given === undefined ? places : withSubfolders(places, find(places, given))).filter((place) =>
      isPaused(store, place),
    );
    const resumed = await Array.fromAsync(
      paused,
      async ({ id, kind, place, options, answer, waitsFor, logo, keepsPublic, home }) => {
        const moved = <Value>(file: Value): Value | string => movedWith(home.store, homeOf(store, place).store, file);
        const own = {
          ...options,
          metadata: moved(options.metadata),
          logo: moved(options.logo),
          within: moved(options.within),
        };
        // A subfolder follows its source, even if it is empty and was not copied.
        const at =
          own.within !== options.within ? `${own.within}${place.slice(String(options.within).length)}` : moved(place);
        const next = { kind, place: at, options: own, answer, waitsFor, logo, keepsPublic };
        const saved = await rememberPlace(store, next);
        if (idOf(next) !== id) await forgetPlace(store, id);
        return saved ? [listed(store, saved)] : [];
      },
    );
    return { resumed: resumed.flat() };
  },
});

const withSubfolders = (places: readonly Place[], source: Place): Place[] =>
  places.filter((each) => each === source || each.options.within === source.place);

/** A path that lay beside the store follows it, if it was moved or copied too. */
function movedWith<Value>(from: string, to: string, file: Value): Value | string {
  if (typeof file !== 'string' || ![from, to, file].every((each) => path.isAbsolute(each))) return file;
  const moved = path.resolve(to, path.relative(realPath(from), realPath(file)));
  return isInside(file, path.dirname(from)) && existsSync(moved) ? moved : file;
}
