// Takes the answers out of a store, as positions without text.
import * as z from 'zod';
import { attemptsIn } from '#extractors/annotators/model/apply.ts';
import { placeBlocks } from '#extractors/annotators/model/pointers.ts';
import { meetingsIn } from './meetings.ts';
import { placedAnswer } from './placed.ts';

/** One line of `answers.jsonl`: the answer to one request. */
export const savedAnswer = z.object({ file: z.string(), promptVersion: z.int(), answer: z.unknown() });
export type SavedAnswer = z.infer<typeof savedAnswer>;

export async function savedAnswersIn(store: string): Promise<SavedAnswer[]> {
  const saved: SavedAnswer[] = [];
  for await (const { file, segmented, inputs } of meetingsIn(store)) {
    const [attempt] = attemptsIn(inputs);
    if (attempt?.type !== 'answer') continue;
    const { layout } = segmented;
    for (const { runs, answer } of attempt.parts) {
      const placed = placedAnswer(answer, { layout, blocks: placeBlocks(layout, runs) });
      saved.push({ file, promptVersion: attempt.promptVersion, answer: placed });
    }
  }
  return saved.sort((a, b) => Number(a.file > b.file) - Number(a.file < b.file));
}
