// `minutebook assist`: lets a language model point at the facts of stored documents.

import { type Command, Option } from 'commander';
import { documentsWhere } from '../../../exports/selection/where.ts';
import { demandRedis } from '../../../pipeline/config/services.ts';
import { selectDocuments } from '../../../pipeline/model/run.ts';
import { openStore } from '../../../pipeline/store/address.ts';
import { addCatalogueOptions, type CatalogueOptions, catalogueFile } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { withWildcards } from '../wildcards.ts';
import { addModelOptions, budgetOption, requireModel } from './options.ts';
import { exitCodeOfAssist, showAssistReport } from './report.ts';
import type { RunContext, RunOptions } from './run.ts';

interface AssistOptions extends CatalogueOptions, RunOptions {
  readonly all?: true;
  readonly where?: string;
  readonly teach?: true;
  readonly enqueue?: true;
}

const modes = ['dryRun', 'requests', 'responses', 'enqueue', 'revert'];

/** An option that excludes the other modes, and the named options. */
function modeOption(flags: string, description: string, ...conflicts: string[]): Option {
  const option = new Option(flags, description);
  return option.conflicts([...modes.filter((name) => name !== option.attributeName()), ...conflicts]);
}

export function addAssist(program: Command): void {
  const command = program
    .command('assist')
    .summary('improve records with a language model')
    .description(
      'Sends the text of documents graded fair or poor to a language model, worst first, and updates their records ' +
        'with the facts that it points at. Closed items and ID numbers are withheld. Answers are stored, so repeating ' +
        'the command resumes. There is no default endpoint; a key is read from MINUTEBOOK_MODEL_KEY.',
    )
    .addOption(new Option('--all', 'select every document that is not reviewed').conflicts('where'))
    .option('--where <condition>', 'select documents by an SQL condition, as in reextract')
    .option('--teach', 'send up to three minutes per template, and learn profiles for the others')
    .addOption(modeOption('--dry-run', 'estimate the tokens and send nothing'))
    .addOption(modeOption('--requests <file>', 'write the requests as an OpenAI Batch file and send nothing'))
    .addOption(
      modeOption('--responses <file...>', 'apply OpenAI Batch results', 'where', 'maxTokens').argParser(withWildcards),
    )
    .addOption(
      modeOption(
        '--enqueue',
        'queue the documents for `work --model`',
        'model',
        'maxTokens',
        'sendConfidential',
        'teach',
      ),
    )
    .addOption(modeOption('--revert', "take the model's answers out of all records, or those of --where", 'teach'));
  addModelOptions(addCatalogueOptions(command), 'the name of the model at the endpoint', budgetOption()).action(assist);
  addExamples(command, [
    ['assist --model NAME --dry-run', 'estimates the tokens for the doubtful documents'],
    ['assist --model NAME --model-url http://localhost:8080/v1', 'sends them to a local server'],
    ['assist --model NAME --teach', 'learns a profile for each template that has none'],
    ['assist --model NAME --all --requests requests.jsonl', 'writes a batch file for all documents'],
    ['assist --responses results.jsonl', 'applies the results of that batch'],
  ]);
}

async function assist(options: AssistOptions, command: Command): Promise<void> {
  const { modeOf, runAssist } = await import('./run.ts');
  // Before the selection, which takes a while in a large store.
  if (modeOf(options) === 'endpoint' && !options.enqueue) requireModel(options);
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption();
  const store = await openStore(options.store, { create: false });
  const context = { store, settings, signal };
  const ids =
    options.where === undefined
      ? null
      : new Set(await documentsWhere(await catalogueFile(options, command), options.where, signal));
  const filter = options.revert ? 'assisted' : ids || options.all ? 'unreviewed' : 'doubtful';
  const selected = options.responses || options.teach ? [] : await selectDocuments(store, { ids, filter });
  if (options.enqueue) return enqueue(selected, context);

  try {
    const report = options.teach
      ? await (await import('./teach.ts')).runTeaching(ids, options, context)
      : await runAssist(selected, options, context);
    if (settings.json) printJson(report);
    else showAssistReport(report, settings);
    process.exitCode = exitCode() ?? exitCodeOfAssist(report);
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
  }
}

async function enqueue(ids: readonly string[], { store, settings }: RunContext): Promise<void> {
  const { enqueueForModel } = await import('../../../pipeline/model/queue.ts');
  await enqueueForModel(await demandRedis(), store, ids);
  if (settings.json) printJson({ queued: ids.length });
  else if (!settings.quiet) print(`Queued ${counted(ids.length, 'document')} for \`minutebook work --model NAME\`.`);
}
