// Makes items public that a recurring closure withholds, as one batch that can be undone.

import * as z from 'zod';
import type { ReadCatalogue } from '../../../catalogue/database.ts';
import { findPrompt, placesOfPrompt } from '../../../catalogue/prompts/prompts.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { batchMark } from '../../../schemas/edits/look-alikes.ts';
import type { PromptPlace } from '../../../schemas/edits/prompts.ts';
import { chosenPlace } from '../../../schemas/edits/prompts.ts';
import type { TaskContext } from '../../archive/context.ts';
import { newBatchId } from '../look-alikes/batches.ts';
import { defineTask } from '../task.ts';
import { openPlaces } from './answers.ts';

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
