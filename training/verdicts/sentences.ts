// Reads the text of labelled sentences from the repositories that hold it.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Sentence } from './examples.ts';
import type { Model } from './models.ts';

/** A sentence is given by the offsets of its bytes in a Git blob. In a JSON file, they lie within a string. */
const labelledFile = z.object({
  language: z.string(),
  organisation: z.string(),
  /** In lowercase, like all words in the labels. GitHub ignores the case. */
  repository: z.string(),
  blob: z.string().regex(/^[\da-f]{40}$/u),
  json: z.boolean(),
  sentences: z.array(z.tuple([z.int(), z.int(), z.string()])),
});

export function sentencesOf(model: Model, repositories: string): Sentence[] {
  const lines = fs
    .readFileSync(path.join(packageRoot, 'training', 'labels', `${model.name}.jsonl`), 'utf8')
    .split('\n');
  return lines.filter(Boolean).flatMap((line) => sentencesIn(line, model, repositories));
}

function sentencesIn(line: string, { labels }: Model, repositories: string): Sentence[] {
  const { language, organisation, repository, blob, json, sentences } = labelledFile.parse(JSON.parse(line));
  const folder = path.join(repositories, repository);
  const { status, stdout } = spawnSync('git', ['-C', folder, 'cat-file', 'blob', blob], { maxBuffer: Infinity });
  if (status !== 0)
    throw new MinutebookError('bad_args', `${folder} lacks the blob ${blob}. Clone ${repository} from GitHub there.`);
  return sentences.map(([start, end, label]) => {
    const printed = stdout.toString('utf8', start, end);
    const text = (json ? z.string().parse(JSON.parse(`"${printed}"`)) : printed).replaceAll(/\s+/gu, ' ');
    return { language, organisation, label: z.enum(labels).parse(label), text };
  });
}
