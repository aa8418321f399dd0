// Adds, suggests and removes masks.

import * as z from 'zod';
import type { Span } from '#extractors/text/offsets.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { watchApprovals } from '#operations/runs/approvals.ts';
import { addArchiveMask, maskedMeetings, removeArchiveMask } from '#pipeline/jobs/review/archive-masks.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { findMaskSuggestions } from '#pipeline/jobs/review/corrections/mask-suggestions.ts';
import { findCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { markedPlaces } from '#pipeline/public/markers.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { listDocuments, readRecord, readText } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { correct } from '../corrections.ts';
import { type DamagedDocument, unlessDamaged } from '../documents/pages.ts';
import { byPrefix } from '../documents/stored.ts';
import { type Call, defineTask } from '../task.ts';

// Finds places that wait for a decision, each with the text around it.

/** Characters shown on each side of a place. */
const contextLength = 40;

export const oneOrAll = byPrefix.partial();

/** The places that `placesOf` finds in one document or in all, each with the text around it. */
export async function placesInContext<Place extends Span>(
  store: Store,
  prefix: string | undefined,
  placesOf: (record: MinutesRecord) => readonly Place[],
): Promise<{ places: (Place & { id: string; context: string })[]; damaged: DamagedDocument[] }> {
  const damaged: DamagedDocument[] = [];
  const found: (Place & { id: string; context: string })[] = [];
  for await (const { id, record: ref } of listDocuments(store, prefix && (await findCorrections(store, prefix)).id)) {
    const read = async (): Promise<void> => {
      const record = (await readRecord(store, ref))?.record;
      if (!ref || !record || placesOf(record).length === 0) return;
      const text = Buffer.from(await readText(store, record, ref.version)).toString();
      for (const place of placesOf(record)) {
        const before = text.slice(Math.max(0, place.start - contextLength), place.start);
        const context = `${before}[${sliceOf(text, place)}]${text.slice(place.end, place.end + contextLength)}`;
        found.push({ id, ...place, context: context.replaceAll(/\s+/gu, ' ') });
      }
    };
    await unlessDamaged(id, read(), damaged);
  }
  return { places: found, damaged };
}

export interface MaskHooks {
  /** Takes the number of files to search, and returns a function to call after each. */
  readonly onStart?: (files: number) => () => void;
}

/** Masks a name in the whole archive, later imports included. Repeating it finishes an interrupted call. */
export const addMask = defineTask({
  input: z.strictObject({ name: z.string(), author: z.string().optional() }),
  run: (context, { name, author }, { onStart }: Call<MaskHooks>) =>
    addArchiveMask(context, name, localAuthor(author), onStart),
});

// Removes a mask of the whole archive, by its name or id, and says beforehand what that will show.

export const maskRemoval = defineTask({
  input: addMask.input.pick({ name: true }),
  run: ({ store }, { name }) => maskedMeetings(store, name),
});

export const removeMask = defineTask({
  input: addMask.input,
  async run(context, { name, author }, { onStart }: Call<MaskHooks>) {
    const { meetings } = await maskedMeetings(context.store, name);
    const files = [...new Set(meetings.map(({ fileId }) => fileId))].map((id) => ({ id }));
    const listLostApprovals = await watchApprovals(context.store, files);
    const update = await removeArchiveMask(context, name, localAuthor(author), onStart);
    const lostApprovals = (await listLostApprovals(false)).map((lost) => ({ ...lost, pages: [...lost.pages] }));
    return { ...update, ...(lostApprovals.length > 0 && { lostApprovals }) };
  },
});

/** Lists the e-mail addresses, telephone numbers and people to protect that the public can read in a document. */
export const suggestMasks = defineTask({ input: byPrefix, run: ({ store }, { id }) => findMaskSuggestions(store, id) });

/** Lists the doubtful matches of masks in one document, or in all. */
export const maskDoubts = defineTask({
  input: oneOrAll,
  run: ({ store }, { id }) => placesInContext(store, id, ({ review }) => review?.doubtfulMatches ?? []),
});

/** Masks doubtful matches and words under a marker, or leaves them public. */
export const decideMaskDoubts = defineTask({
  input: byPrefix.extend({
    decision: z.enum(['accept', 'reject']),
    places: z
      .array(z.union([z.string(), z.int()]))
      .min(1)
      .describe('the `start` of each, which stays the same while others are decided'),
    author: z.string().optional(),
  }),
  async run(context, { id, decision, places, author }, call) {
    const op = decision === 'accept' ? 'mask' : 'dismiss-mask';
    const { record, revision } = await findCorrections(context.store, id);
    const waiting = [...markedPlaces(record), ...(record.review?.doubtfulMatches ?? [])];
    const edits = places.map((place): Edit => {
      const match = waiting.find(({ start }) => `${start}` === `${place}`);
      if (match) return { op, selection: { start: match.start, end: match.end } };
      throw new MinutebookError(
        'bad_args',
        `No doubtful match is at ${place}. \`minutebook masks doubts\` lists them, and \`minutebook masks markers\` the words under a marker.`,
      );
    });
    return correct.run(context, { id, edits, revision, author }, call);
  },
});

/** Lists the words that OCR read through a marker in one document, or in all. */
export const markedWords = defineTask({
  input: oneOrAll,
  run: ({ store }, { id }) => placesInContext(store, id, markedPlaces),
});
