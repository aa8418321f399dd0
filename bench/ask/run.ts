// Measures `minutebook ask` on questions with known answers. See bench/ask/README.md.
import path from 'node:path';
import { parseArgs } from 'node:util';
import { type Archive, openArchive } from '#operations/archive/archive.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { openFileModel } from './file-model.ts';
import { report, writeSheets } from './grades.ts';
import { type KeyedQuestion, type Outcome, outcomeFile, readOutcome, readQuestions, write } from './questions.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    stores: { type: 'string', default: 'stores' },
    work: { type: 'string', default: '.cache/ask' },
    model: { type: 'string', default: 'files' },
    'model-url': { type: 'string' },
    report: { type: 'boolean' },
  },
});
const work = path.resolve(values.work);
const questions = positionals.flatMap(readQuestions);

/** A string is the file of a request that awaits its reply. */
async function ask(archive: Archive, { id, question }: KeyedQuestion): Promise<Outcome | string> {
  using files = values['model-url'] ? undefined : await openFileModel(path.join(work, 'requests', id));
  const input = { question, model: values.model, modelUrl: files?.url ?? values['model-url'] };
  try {
    return await archive.run('ask', input, { signal: files?.waiting });
  } catch (error) {
    if (files?.waiting.aborted) return String(files.waiting.reason);
    if (error instanceof MinutebookError && error.code === 'model_failed') return { error: error.message };
    throw error;
  }
}

if (values.report) report(work, questions);
else {
  const open = questions.filter(({ id }) => readOutcome(work, id) === null);
  let waiting = 0;
  for (const [name, own] of Map.groupBy(open, ({ archive }) => archive)) {
    await using archive = await openArchive({ store: path.join(values.stores, name), update: 'once' });
    for (const question of own) {
      const outcome = await ask(archive, question);
      if (typeof outcome === 'string') {
        waiting += 1;
        console.log(outcome);
      } else write(outcomeFile(work, question.id), JSON.stringify(outcome, null, 2));
    }
  }
  writeSheets(work, questions);
  console.log(`${questions.length - waiting} of ${questions.length} questions are answered. ${waiting} await a reply.`);
}
