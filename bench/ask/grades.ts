// Writes what a grader needs, and reports the grades.
import path from 'node:path';
import * as z from 'zod';
import { answerText } from '#apps/cli/ask/view.ts';
import { type KeyedQuestion, readIfThere, readOutcome, write } from './questions.ts';

const grade = z.enum(['true', 'partly', 'false']);
const gradeFile = z.record(z.string(), z.object({ grade, reason: z.string().optional() }));

const task = (file: string): string => `Grade each answer against the minutes. The key is a help, but the pages decide.
- true: nothing in it is false, and it answers the whole question.
- partly: nothing in it is false, but something is missing, or it found no answer.
- false: it states something that the minutes contradict or do not support, such as a wrong count, sum or page.
Write ${file}, as {"ID": {"grade": "true", "reason": "one sentence"}, …}.`;

/** One sheet for each archive whose questions have all been answered. */
export function writeSheets(work: string, questions: readonly KeyedQuestion[]): void {
  for (const [archive, own] of Map.groupBy(questions, (each) => each.archive)) {
    const parts = own.map(({ id, question, answer: key, files }) => {
      const outcome = readOutcome(work, id);
      const answer = outcome && ('error' in outcome ? `Error: ${outcome.error}` : answerText(outcome));
      const expected = typeof key === 'string' ? key : JSON.stringify(key);
      return (
        answer && `# ${id}: ${question}\n\n## Answer\n${answer}\n\n## Key\n${expected}\nFiles: ${files.join(', ')}`
      );
    });
    const sheet = path.join(work, 'grading', archive);
    if (!parts.includes(null)) write(`${sheet}.txt`, `${[task(`${sheet}.grades.json`), ...parts].join('\n\n')}\n`);
  }
}

const median = (values: readonly number[]): number | undefined =>
  values.toSorted((one, other) => one - other)[Math.floor(values.length / 2)];

export function report(work: string, questions: readonly KeyedQuestion[]): void {
  const rows = questions.map(({ id, archive }) => {
    const grades = gradeFile.parse(
      JSON.parse(readIfThere(path.join(work, 'grading', `${archive}.grades.json`)) ?? '{}'),
    );
    const outcome = readOutcome(work, id);
    const answer = outcome && 'usage' in outcome ? outcome : undefined;
    const { requests, inputTokens } = answer?.usage ?? {};
    return { id, archive, grade: grades[id]?.grade ?? 'ungraded', requests, inputTokens, leftOut: answer?.leftOut };
  });
  console.table(rows, ['id', 'grade', 'requests', 'inputTokens', 'leftOut']);
  const totals = [...Map.groupBy(rows, ({ archive }) => archive), ['all', rows] as const].map(([archive, own]) => {
    const counts = [...grade.options, 'ungraded'].map((name) => [name, own.filter((row) => row.grade === name).length]);
    const tokens = median(own.flatMap(({ inputTokens }) => inputTokens ?? []));
    return [archive, { questions: own.length, ...Object.fromEntries(counts), medianInputTokens: tokens }];
  });
  console.table(Object.fromEntries(totals));
}
