// `minutebook assist`: lets a language model point at the facts of stored documents.

import { type Command, Option } from 'commander';
import { choiceOf, type ModelOptions, planOf } from '../../../assist/endpoint/settings.ts';
import { addJob, newGroup } from '../../../assist/runs/jobs.ts';
import { documentsIn, selectDocuments } from '../../../assist/runs/selection.ts';
import { documentsWhere } from '../../../exports/selection/where.ts';
import { demandRedis } from '../../../pipeline/config/services.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import type { ModelChoice } from '../../../schemas/assist/model-choice.ts';
import { addCatalogueOptions, type CatalogueOptions, catalogueFile } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { withWildcards } from '../wildcards.ts';
import { addModelOptions, choiceOptions } from './options.ts';
import { exitCodeOfAssist, showAssistReport } from './report.ts';
import type { RunContext } from './run.ts';

interface AssistOptions extends CatalogueOptions, ModelOptions {
  readonly responses?: readonly string[];
  readonly revert?: true;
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
      'Sends the text of stored documents to a language model, worst first, and updates their records ' +
        'with the facts that it points at. Closed items and identity numbers are withheld. Answers are stored, so repeating ' +
        'the command resumes. There is no default endpoint; a key is read from MINUTEBOOK_MODEL_KEY. ' +
        'A typical meeting takes about 7,000 input and 1,200 output tokens.',
    )
    .addOption(new Option('--all', 'select every document that is not reviewed').conflicts('where'))
    .option('--where <condition>', 'select documents by an SQL condition, as in reextract')
    .addOption(new Option('--teach', 'the same as --model-reads sample').implies({ modelReads: 'sample' }))
    .addOption(modeOption('--requests <file>', 'write the requests as an OpenAI Batch file and send nothing'))
    .addOption(
      modeOption('--responses <file...>', 'apply OpenAI Batch results', 'where', 'maxTokens', 'maxCost').argParser(
        withWildcards,
      ),
    )
    .addOption(modeOption('--enqueue', 'queue the documents for `work --model`', 'model', 'sendConfidential'))
    .addOption(
      modeOption(
        '--revert',
        "take the model's answers out of all records, or those of --where",
        'teach',
        'modelReads',
        'transcribe',
      ),
    );
  addModelOptions(
    addCatalogueOptions(command),
    'the name of the model at the endpoint',
    ...choiceOptions('doubtful', 'estimate the tokens and the cost'),
  ).action(assist);
  addExamples(command, [
    ['assist --model NAME --model-reads all --dry-run --price 3,15', 'estimates the cost of all documents'],
    ['assist --provider ollama --model NAME --model-reads all', 'sends them to Ollama on this machine'],
    ['assist --model NAME --model-reads sample', 'sends only a few of a large, uniform series, for a small budget'],
    ['assist --model NAME --all --requests requests.jsonl', 'writes a batch file for all documents'],
    ['assist --responses results.jsonl', 'applies the results of that batch'],
  ]);
}

async function assist(options: AssistOptions, command: Command): Promise<void> {
  const { applyResponses, revert, runModel } = await import('./run.ts');
  // Before the selection, which takes a while in a large store.
  const choice = choiceOf(options);
  const plan = options.responses || options.revert || options.enqueue ? null : planOf(options);
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption();
  const store = await openStore(options.store, { create: false });
  const ids =
    options.where === undefined
      ? null
      : new Set(await documentsWhere(await catalogueFile(options, command), options.where, signal));
  const byDefault = ids || options.all ? 'all' : 'doubtful';
  const context: RunContext = { store, address: options.store, settings, signal, byDefault };
  if (options.enqueue) return enqueue(ids, choice, context);

  try {
    const report = plan
      ? await runModel(ids && { ids }, plan, context)
      : await (options.responses ? applyResponses(options.responses, choice, context) : revert(ids, context));
    if (settings.json) printJson(report);
    else showAssistReport(report, settings, choice);
    process.exitCode = exitCode() ?? exitCodeOfAssist(report);
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
  }
}

/** A choice for the whole store makes a job of each file, and the worker selects. Otherwise each document is a job. */
async function enqueue(ids: ReadonlySet<string> | null, choice: ModelChoice, context: RunContext): Promise<void> {
  const { store, settings, byDefault } = context;
  if (ids && choice.transcribe)
    throw new MinutebookError('bad_args', 'With --where, --enqueue takes no --transcribe. Leave out --enqueue.');
  // The workers need it.
  await demandRedis();
  const isBatch = !ids && Object.keys(choice).length > 0;
  const queued = isBatch
    ? [...new Set((await documentsIn(store, null)).values())]
    : await selectDocuments(store, { ids, filter: byDefault === 'all' ? 'unreviewed' : 'doubtful' });
  const group = isBatch ? newGroup('batch', { modelReads: byDefault, ...choice }) : newGroup('selected', choice);
  for (const id of queued) await addJob(store, id, group);
  if (settings.json) printJson({ queued: queued.length });
  else if (!settings.quiet) print(`Queued ${counted(queued.length, 'document')} for \`minutebook work --model NAME\`.`);
}
