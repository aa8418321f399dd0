// Reads the questions of the benchmark, and names the files that it keeps for each.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { type CitedAnswer, citedAnswer } from '#schemas/assist/answer.ts';

const questionFile = z.object({
  questions: z.array(z.object({ question: z.string(), answer: z.unknown(), files: z.array(z.string()).default([]) })),
});

export type KeyedQuestion = z.infer<typeof questionFile>['questions'][number] & {
  readonly id: string;
  readonly archive: string;
};

/** An archive is named after its file, or after the folder of a `key.json`. */
export function readQuestions(file: string): KeyedQuestion[] {
  const { name, dir } = path.parse(path.resolve(file));
  const archive = name === 'key' ? path.basename(dir) : name;
  const { questions } = questionFile.parse(JSON.parse(fs.readFileSync(file, 'utf8')));
  return questions.map((each, at) => ({ ...each, archive, id: `${archive}-${at + 1}` }));
}

export const readIfThere = (file: string): string | null =>
  fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : null;

export function write(file: string, text: string): void {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, text);
}

const outcome = z.union([citedAnswer, z.object({ error: z.string() })]);
export type Outcome = CitedAnswer | { error: string };

export const outcomeFile = (work: string, id: string): string => path.join(work, 'answers', `${id}.json`);

/** Null while the question is open. */
export function readOutcome(work: string, id: string): Outcome | null {
  const text = readIfThere(outcomeFile(work, id));
  return text === null ? null : outcome.parse(JSON.parse(text));
}
