// Replaces the committed answers of an archive: `node bench/benchmark/answers/add.ts NAME STORE`.
// STORE has the archive's keyed files, and a model has read them all.
import { Argument, Command } from 'commander';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { runCommand } from '#training/options.ts';
import { archiveNames, keyedNames, writeLines } from '../archives.ts';
import { savedAnswersIn } from './save.ts';

async function add(name: string, store: string): Promise<void> {
  const keyed = keyedNames(name);
  const saved = (await savedAnswersIn(store)).filter(({ file }) => keyed.includes(file));
  if (saved.length === 0)
    throw new MinutebookError('bad_args', `${store} has no answer for ${name}. Run minutebook assist.`);
  for (const file of keyed) if (!saved.some((each) => each.file === file)) console.error(`${file} has no answer.`);
  writeLines(name, 'answers', saved);
}

await runCommand(
  new Command('node bench/benchmark/answers/add.ts')
    .addArgument(new Argument('<name>').choices(archiveNames()))
    .argument('<store>')
    .action(add),
);
