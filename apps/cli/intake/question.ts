// Asks the user of a terminal a question that is answered with yes or no.
import { createInterface } from 'node:readline/promises';
import { offerMilliseconds } from '../../../pipeline/config/ocr-models/engine-choice.ts';

/** No answer in time, the end of the input and an interruption count as no. */
export async function agrees(question: string, interruption?: AbortSignal): Promise<boolean> {
  // Without readline's line editing, Ctrl-C still reaches the import.
  using terminal = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  const ended = new AbortController();
  terminal.once('close', () => ended.abort());
  using _timer = setTimeout(() => ended.abort(), offerMilliseconds);
  const signal = AbortSignal.any([...(interruption ? [interruption] : []), ended.signal]);
  // Enter alone is no answer, since it may have been pressed before the question.
  for (;;) {
    const answer = await terminal.question(`${question} [y/n] `, { signal }).catch(() => 'no');
    if (answer.trim() !== '') return /^(?:y|yes|j|ja)$/i.test(answer.trim());
  }
}
