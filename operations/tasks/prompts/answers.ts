// Answers to the questions that a review asks.

import * as z from 'zod';
import type { ReadCatalogue } from '#catalogue/database.ts';
import { closedPlaces } from '#catalogue/prompts/closures.ts';
import { findPrompt, placesOfPrompt } from '#catalogue/prompts/prompts.ts';
import { sharedLength } from '#extractors/annotations/spans.ts';
import { answeredPersons } from '#extractors/annotators/model/private-persons.ts';
import { exposedPeople } from '#extractors/privacy/masks/subjects.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { type Archive, laidOut, saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { inputsIn } from '#pipeline/stages/edits/plan.ts';
import { dismiss, undoDismissal } from '#pipeline/store/edits/dismissals.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { type BatchMark, type BatchResult, batchMark } from '#schemas/edits/look-alikes.ts';
import { type ChosenPlace, chosenPlace, type PromptPlace } from '#schemas/edits/prompts.ts';
import { inEachMeeting, newBatchId } from '../look-alikes/batches.ts';
import { defineTask } from '../task.ts';

// Answers a recurring privacy prompt: it is dismissed for the archive, or the items that it withholds are made public.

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

/** Dismisses a recurring prompt for the whole archive, or restores it. */
export const dismissPrompt = defineTask({
  input: z.strictObject({ id: z.string(), restore: z.boolean().default(false) }),
  run: async ({ store, catalogue }, { id, restore }) => ({
    places: await setDismissed(store, (use) => catalogue.read(false, use), id, !restore),
  }),
});

/** Makes items public that a recurring closure withholds, as one batch that can be undone. */
export const openPromptPlaces = defineTask({
  input: z.union([
    z.strictObject({ batch: batchMark, places: z.array(chosenPlace), author: z.string().optional() }),
    z.strictObject({ prompt: z.string(), ids: z.array(z.string()), author: z.string().optional() }),
  ]),
  async run(context, input) {
    const { batch, places } =
      'batch' in input
        ? input
        : { batch: { id: newBatchId() }, places: await placesNamed(context, input.prompt, input.ids) };
    return { batch: batch.id, ...(await openPlaces(context, batch, places, localAuthor(input.author))) };
  },
});

async function placesNamed(
  { store, catalogue }: TaskContext,
  prompt: string,
  ids: readonly string[],
): Promise<PromptPlace[]> {
  const read: ReadCatalogue = (use) => catalogue.read(false, use);
  const { kind } = await findPrompt(store, read, prompt);
  const chosen = (await placesOfPrompt(store, read, prompt)).filter(({ id }) => kind === 'closure' && ids.includes(id));
  const unknown = ids.find((id) => !chosen.some((place) => place.id === id));
  if (unknown === undefined) return chosen;
  throw new MinutebookError(
    'bad_args',
    `This prompt has no withheld item ${JSON.stringify(unknown)}. List its places again.`,
  );
}
