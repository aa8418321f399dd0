// Prepares the folder of a run's examples and checkpoints, which must all come from the same documents.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { TrainingDocument } from './data/corpus.ts';

/** Throws `bad_args` if the folder holds a run on other documents or labels. */
export function prepareRun(run: string, documents: readonly TrainingDocument[]): void {
  const [examples, file] = [path.join(run, 'examples'), path.join(run, 'documents.sha256')];
  fs.mkdirSync(examples, { recursive: true });
  const checksum = checksumOf(documents);
  // A run of an earlier version has no checksum, only the names of its examples.
  const names = new Set(fs.readdirSync(examples));
  const isSame = fs.existsSync(file)
    ? fs.readFileSync(file, 'utf8') === checksum
    : names.size === 0 || (names.size === documents.length && documents.every(({ name }) => names.has(`${name}.json`)));
  if (!isSame)
    throw new MinutebookError(
      'bad_args',
      `${run} holds a run on other minutes or labels. Add --fresh to replace it, or name another folder with --work.`,
    );
  fs.writeFileSync(file, checksum);
}

function checksumOf(documents: readonly TrainingDocument[]): string {
  const sum = createHash('sha256');
  const sorted = documents.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  for (const { name, organisation, fold, gold } of sorted) sum.update(JSON.stringify([name, organisation, fold, gold]));
  for (const file of new Set(sorted.flatMap(({ files }) => files)))
    if (fs.existsSync(file)) sum.update(fs.readFileSync(file));
  return sum.digest('hex');
}
