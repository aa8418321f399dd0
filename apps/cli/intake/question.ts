// Asks the user of a terminal a question with a few possible answers.
import { createInterface } from 'node:readline/promises';
import { offerMilliseconds } from '#pipeline/system/config/ocr-models/engine-choice.ts';

/** No answer in time, the end of the input and an interruption count as no. */
export async function agrees(question: string, interruption?: AbortSignal): Promise<boolean> {
  return (await chooses(question, { y: /^(?:y|yes|j|ja)$/i, n: /./ }, interruption)) === 'y';
}

/** Asks until the answer matches one of the choices, and returns the first such. Null if no answer comes. */
export async function chooses<Choice extends string>(
  question: string,
  choices: Readonly<Record<Choice, RegExp>>,
  interruption?: AbortSignal,
): Promise<Choice | null> {
  const names = Object.keys(choices) as Choice[];
  // Without readline's line editing, Ctrl-C still reaches the import.
  using terminal = createInterface({ input: process.stdin, output: process.stderr, terminal: false });
  const ended = new AbortController();
  terminal.once('close', () => ended.abort());
  using _timer = setTimeout(() => ended.abort(), offerMilliseconds);
  const signal = AbortSignal.any([...(interruption ? [interruption] : []), ended.signal]);
  // Enter alone is no answer, since it may have been pressed before the question.
  for (;;) {
    const answer = await terminal.question(`${question} [${names.join('/')}] `, { signal }).catch(() => null);
    const choice = answer === null ? null : names.find((name) => choices[name].test(answer.trim()));
    if (choice !== undefined) return choice;
  }
}
