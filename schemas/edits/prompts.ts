// Privacy prompts that recur in an archive, and can be answered once. See docs/publishing.md#recurring-prompts.
import * as z from 'zod';
import { batchMark, lookAlike } from './look-alikes.ts';

export const promptId = z.string().regex(/^[0-9a-f]{16}$/);
const span = lookAlike.pick({ start: true, end: true });

export const prompt = z.strictObject({
  id: promptId,
  kind: z.enum(['phone', 'email', 'closure']),
  words: z.array(z.string()).describe('the number or address as printed, or each wording that withholds the items'),
  places: z.int(),
  meetings: z.int(),
  dismissed: z.boolean().describe('the value stays public, or the items stay withheld'),
  spans: z.array(span).optional().describe('its places in the document that was asked for'),
});
export type Prompt = z.infer<typeof prompt>;

export const promptPlace = lookAlike.pick({ document: true, name: true, date: true, start: true, end: true }).extend({
  id: promptId,
  text: z.string().describe('the words around the value, or the whole text of the item'),
});
export type PromptPlace = z.infer<typeof promptPlace>;

/** Less than a listed place, because the text of an item can be long. */
export const chosenPlace = z.object(promptPlace.pick({ id: true, document: true }).shape);
export type ChosenPlace = z.infer<typeof chosenPlace>;

const opening = batchMark.pick({ id: true }).extend({
  author: z.string(),
  time: z.string().describe('ISO 8601'),
  text: z.string().describe('the start of one of the items'),
  places: z.int(),
  documents: z.array(lookAlike.shape.document),
});
export type Opening = z.infer<typeof opening>;

export const promptList = z.strictObject({
  prompts: z.array(prompt).describe('closures last, and otherwise those with the most places first'),
  openings: z.array(opening).describe('batches of items that were made public, newest first'),
});
export type PromptList = z.infer<typeof promptList>;
