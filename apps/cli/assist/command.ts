// `minutebook assist`: lets a language model point at the facts of stored documents.

import { type Command, Option } from 'commander';
import { choiceOf, type ModelOptions } from '#assist/endpoint/settings.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import { archiveOf } from '../archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { settingsOf } from '../settings.ts';
import { counted, print, printJson } from '../terminal.ts';
import { showTaskWarnings } from '../warnings.ts';
import { withWildcards } from '../wildcards.ts';
import { addModelOptions, askModelReads, choiceOptions } from './options.ts';
import { modelProgress } from './progress.ts';
import { exitCodeOfAssist, showAssistReport } from './report.ts';

interface AssistOptions extends CatalogueOptions, ModelOptions {
  readonly responses?: readonly string[];
  readonly revert?: true;
  readonly all?: true;
  readonly where?: string;
  readonly largestSums?: true;
  readonly askAgain?: true;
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
        'A typical meeting takes about 7,500 input and 1,300 output tokens.',
    )
    .addOption(new Option('--all', 'select every document that is not reviewed').conflicts('where'))
    .option('--where <condition>', 'select documents by an SQL condition, as in reextract')
    .addOption(
      new Option('--largest-sums', 'select the ten meetings with the largest unchecked sums')
        .implies({ modelReads: 'all' })
        .conflicts(['all', 'where', 'responses', 'revert']),
    )
    .addOption(
      new Option(
        '--ask-again',
        'send the documents that an earlier version asked about, to get their topics',
      ).conflicts(['responses', 'enqueue', 'revert']),
    )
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
        "take the model's answers and what they taught out of all records, or the answers out of those of --where",
        'modelReads',
        'learnProfiles',
        'transcribe',
      ),
    );
  addModelOptions(
    addCatalogueOptions(command),
    'the name of the model at the endpoint',
    ...choiceOptions('ask', 'estimate the tokens and the cost'),
  )
    .hook('preAction', askModelReads)
    .action(assist);
  addExamples(command, [
    ['assist --model NAME --model-reads all --dry-run --price 3,15', 'estimates the cost of all documents'],
    ['assist --provider ollama --model NAME --model-reads all', 'sends them to Ollama on this machine'],
    ['assist --model NAME --model-reads sample', 'sends only a few of a large, uniform series, for a small budget'],
    ['assist --model NAME --all --requests requests.jsonl', 'writes a batch file for all documents'],
    ['assist --responses results.jsonl', 'applies the results of that batch'],
  ]);
}

async function assist(options: AssistOptions, command: Command): Promise<void> {
  const { store, catalogue, update, responses, revert, enqueue, ...input } = options;
  const { where, all, largestSums } = input;
  const choice = choiceOf(options);
  const settings = settingsOf(command);
  const { signal, exitCode } = listenForInterruption();
  await using archive = await archiveOf(command);
  if (enqueue) {
    const { queued } = await archive.run('enqueueForModel', { ...choice, where, all, largestSums }, { signal });
    if (settings.json) printJson({ queued });
    else if (!settings.quiet) print(`Queued ${counted(queued, 'document')} for \`minutebook work --model NAME\`.`);
    return;
  }
  const hooks = { ...modelProgress(settings, signal, responses || revert ? {} : choice), signal };
  const run = async (): Promise<AssistReport> => {
    if (revert) return archive.run('revertAnswers', { where }, hooks);
    if (!responses) return archive.run('assist', input, hooks);
    const { report, warnings } = await archive.run('applyResponses', { ...choice, paths: responses }, hooks);
    showTaskWarnings(warnings, settings);
    return report;
  };
  try {
    const report = await run();
    if (settings.json) printJson(report);
    else showAssistReport(report, settings, { ...choice, askAgain: input.askAgain });
    process.exitCode = exitCode() ?? exitCodeOfAssist(report);
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
  }
}
