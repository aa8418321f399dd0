// Asks a yes-or-no question in the terminal.
import { createInterface } from 'node:readline/promises';
import { notice } from './terminal.ts';

export async function confirm(explanation: string, question: string): Promise<boolean> {
  notice(explanation);
  using terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question(`${question} [y/N] `).catch(() => 'no');
  return /^y(?:es)?$/i.test(answer.trim());
}
