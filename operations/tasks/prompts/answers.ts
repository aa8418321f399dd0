// Answers a recurring privacy prompt: it is dismissed for the archive, or the items that it withholds are made public.

import type { ReadCatalogue } from '../../../catalogue/database.ts';
import { closedPlaces } from '../../../catalogue/prompts/closures.ts';
import { findPrompt } from '../../../catalogue/prompts/prompts.ts';
import { sharedLength } from '../../../extractors/annotations/spans.ts';
import { answeredPersons } from '../../../extractors/annotators/model/private-persons.ts';
import { exposedPeople } from '../../../extractors/privacy/masks/subjects.ts';
import { inputsIn } from '../../../pipeline/edits/plan.ts';
import { type Archive, laidOut, saveCorrection } from '../../../pipeline/review/corrections/save.ts';
import { dismiss, undoDismissal } from '../../../pipeline/store/edits/dismissals.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import type { Edit } from '../../../schemas/edits/correction.ts';
import type { BatchMark, BatchResult } from '../../../schemas/edits/look-alikes.ts';
import type { ChosenPlace } from '../../../schemas/edits/prompts.ts';
import { inEachMeeting } from '../look-alikes/batches.ts';

/** It changes no record: the value stays public, or the items stay withheld. Resolves to the number of places. */
export async function setDismissed(store: Store, read: ReadCatalogue, id: string, isOn: boolean): Promise<number> {
  const { places } = await findPrompt(store, read, id);
  await (isOn ? dismiss : undoDismissal)(store, id);
  return places;
}

/**
 * Each place is found again in the current record. It is skipped if its text or what withholds it has changed, or if
 * the meeting was approved after it was listed.
 */
export function openPlaces(
  archive: Archive,
  batch: BatchMark,
  places: readonly ChosenPlace[],
  author: string,
): Promise<BatchResult> {
  const byDocument = Map.groupBy(places, ({ document }) => document);
  return inEachMeeting(archive, [...byDocument.keys()], async ({ state, inputs, range }) => {
    const { id, revision, corrections } = state;
    const wanted = byDocument.get(id) ?? [];
    const { record, layout } = await laidOut(archive, state);
    const current = closedPlaces(record, layout.text).filter((place) =>
      wanted.some((chosen) => chosen.id === place.id),
    );
    const matters = exposedPeople(record, layout.text, answeredPersons(layout, inputsIn(range, inputs))).flatMap(
      (person) => person.matters.map(({ sentence }) => sentence),
    );
    // The record does not show it if a correction has closed an item that its wording closes too.
    const hasOwnClosure = corrections.some(
      ({ state, changes }) => state !== 'undone' && changes.some(({ op }) => op === 'close'),
    );
    const refused = current.filter((place) => hasOwnClosure || sharedLength([place], matters) > 0);
    for (const place of refused) await dismiss(archive.store, place.id);
    const edits = current.flatMap((place): Edit[] =>
      refused.includes(place) ? [] : [{ op: 'open', fact: place.item }],
    );
    if (edits.length > 0) await saveCorrection(archive, id, { revision, author, batch, edits });
    return { places: edits.length, skipped: wanted.length - edits.length };
  });
}
