// Converts the sources of 0.18.0, so that no command that writes answers can miss their restrictions.
import { readBodyAnswers } from '#pipeline/store/edits/publication-answers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { around, isStricter, resolved, strictestOf } from '../updates/answers/nesting.ts';
import { addSubfolder, restrictSource, setWaiting } from '../updates/answers/restrict.ts';
import { changePlace, readSources } from '../updates/places.ts';

/** Each step can be repeated, and the last marks the sources as converted. */
export async function convertSources(store: Store): Promise<void> {
  const sources = (await readSources(store)).sources.filter(({ formatVersion }) => formatVersion === undefined);
  if (sources.length === 0) return;
  const subfolders = sources.flatMap((source) =>
    (source.subfolders ?? []).map(({ folder, answer }) => ({ source, place: resolved(source.place, folder), answer })),
  );
  for (const { source, place } of subfolders) {
    const answers = subfolders.flatMap((each) => (each.place === place ? each.answer : []));
    await addSubfolder(store, source, place, strictestOf(...answers));
  }
  // The strictest source around a file decided, and not the nearest.
  for (const { id, place, answer = 'none' } of sources)
    await restrictSource(store, id, strictestOf(answer, ...around(sources, place).map((each) => each.answer)));
  const ofBodies = await readBodyAnswers(store);
  // The rule for a body held in every source, also in one that had not yet delivered any of its files.
  for (const { id, answer } of sources)
    await setWaiting(store, id, () => [...ofBodies].flatMap(([file, own]) => (isStricter(own, answer) ? file : [])));
  for (const { id } of sources)
    await changePlace(store, id, ({ subfolders: _, ...place }) => ({ ...place, formatVersion: 2 }));
}
