// Reads and writes the committed files of the benchmark's archives. bench/archives/README.md describes them.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { type FileKey, type Position, positionKey } from '#evaluation/archives/key.ts';
import { type Finding, type Judged, measures, verdicts } from '#evaluation/archives/scores.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export const archivesFolder: string = path.join(packageRoot, 'bench', 'archives');

const listedFile = z.object({
  file: z.string().regex(/^[^./\\][^/\\]{0,250}$/u),
  repository: z.string().regex(/^\w[\w-]{0,38}\/\w[\w.-]{0,99}$/u),
  blob: z.string().regex(/^[\da-f]{40}$/u),
  sha256: z.string().regex(/^[\da-f]{64}$/u),
  bytes: z.int(),
});
export type ListedFile = z.infer<typeof listedFile>;

const fileScores = z.object({
  file: z.string(),
  right: z.partialRecord(z.enum(measures), z.int()),
  errors: z.array(z.tuple([z.enum(measures), z.enum(verdicts), z.string()])),
});
export type FileScores = z.infer<typeof fileScores>;

/** The folder of the Danish councils' items, which are scored point by point and are no archive. */
export const pointsName = 'points';

export function archiveNames(): string[] {
  return fs
    .globSync('*/files.jsonl', { cwd: archivesFolder })
    .map((file) => path.dirname(file))
    .filter((name) => name !== pointsName)
    .sort();
}

export const listedFiles = (name: string): ListedFile[] => readLines(name, 'files', listedFile);
export const committedKeys = (name: string): FileKey<Position>[] => readLines(name, 'keys', positionKey);
export const committedScores = (name: string, part: ScorePart = 'scores'): FileScores[] =>
  readLines(name, part, fileScores);

/** The scores of the offline reader, and those of the committed answers. */
export type ScorePart = 'scores' | 'answer-scores';
type Part = 'files' | 'keys' | 'answers' | ScorePart;

/** The files whose key has all decisions. A model is scored on these. */
export const keyedNames = (name: string): string[] =>
  committedKeys(name).flatMap(({ file, decisions }) => (decisions ? [file] : []));

export function readLines<Line>(name: string, part: Part, schema: z.ZodType<Line>): Line[] {
  const file = path.join(archivesFolder, name, `${part}.jsonl`);
  const lines = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n') : [];
  return lines.flatMap((line, at) => {
    try {
      return line.trim() === '' ? [] : [schema.parse(JSON.parse(line))];
    } catch (error) {
      const reason = error instanceof z.ZodError ? z.prettifyError(error) : String(error);
      throw new MinutebookError('bad_args', `Line ${at + 1} of ${file} is not valid. Correct it.\n${reason}`);
    }
  });
}

export function writeLines(name: string, part: Part, lines: readonly object[]): void {
  fs.mkdirSync(path.join(archivesFolder, name), { recursive: true });
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
  fs.writeFileSync(path.join(archivesFolder, name, `${part}.jsonl`), text);
}

/** Leaves out the details, which quote the minutes. */
export function scoresOf(file: string, findings: readonly Finding[]): FileScores {
  const scores: FileScores = { file, right: {}, errors: [] };
  for (const { measure, verdict, fact } of findings) {
    if (verdict === 'right') scores.right[measure] = (scores.right[measure] ?? 0) + 1;
    else scores.errors.push([measure, verdict, fact]);
  }
  return scores;
}

export function verdictsIn({ right, errors }: FileScores): Judged[] {
  return [
    ...measures.flatMap((measure) => Array<Judged>(right[measure] ?? 0).fill({ measure, verdict: 'right' })),
    ...errors.map(([measure, verdict]) => ({ measure, verdict })),
  ];
}
