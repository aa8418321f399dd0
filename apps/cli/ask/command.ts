// `minutebook ask`: answers a question with a language model, and cites the minutes.
import { createInterface } from 'node:readline/promises';
import type { Command } from 'commander';
import pc from 'picocolors';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import { withoutOperators } from '#catalogue/search/questions.ts';
import type { Archive } from '#operations/archive/archive.ts';
import type { CitedAnswer } from '#schemas/assist/answer.ts';
import { archiveOf } from '../archive.ts';
import { addModelOptions, budgetOptions } from '../assist/options.ts';
import { modelProgress } from '../assist/progress.ts';
import { catalogueOption } from '../catalogue-access.ts';
import { addExamples } from '../examples.ts';
import { listenForInterruption } from '../interruption.ts';
import { storeOption } from '../options.ts';
import { settingsOf } from '../settings.ts';
import { printHits } from '../summary/hits.ts';
import { notice, print, printJson } from '../terminal.ts';
import { answerText, usageText } from './view.ts';

interface AskOptions extends Omit<ModelOptions, 'modelReads' | 'transcribe' | 'dryRun' | 'requests'> {
  readonly store: string;
  readonly catalogue?: string;
  readonly organization?: string;
  readonly sql?: true;
  readonly followUp?: readonly string[];
}

const howToConnect =
  'These are the results of a search. For an answer, connect a language model: add --provider NAME --model NAME, ' +
  'and put its key in MINUTEBOOK_MODEL_KEY. See docs/assist.md.';

export function addAsk(program: Command): void {
  const command = program
    .command('ask')
    .summary('answer a question, with citations')
    .description(
      'Lets a language model search and read the minutes for up to five rounds, and checks the quote or query behind ' +
        'each statement of its answer. The model is sent what `assist` may send. In a terminal, you can then ask a ' +
        'follow-up question. Without --model, it shows the results of a search.',
    )
    .argument('<question...>', 'in any language')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--follow-up <question...>', 'further questions, each in quotes')
    .option('--sql', 'show the SQL of each query beside its result')
    .addOption(storeOption())
    .addOption(catalogueOption());
  addModelOptions(command, 'the name of the model at the endpoint', ...budgetOptions()).action(ask);
  command.options.find(({ long }) => long === '--chunk-size')?.hideHelp();
  addExamples(command, [
    ['ask "What was the largest contract?" --provider ollama --model NAME', 'asks a model on this machine'],
    [
      'ask "Who has been chair?" --model NAME --price 3,15 --max-cost 0.50',
      'shows and limits the cost of each question',
    ],
  ]);
}

async function ask(words: string[], options: AskOptions, command: Command): Promise<void> {
  const { store, catalogue, chunkSize, followUp = [], sql, ...model } = options;
  const settings = settingsOf(command);
  await using archive = await archiveOf(command);
  if ((model.model ?? model.provider) === undefined)
    return await showHits(archive, words.join(' '), model.organization, settings.json);
  const { signal, exitCode } = listenForInterruption('Stopping.');
  const say = settings.quiet || settings.json ? undefined : (line: string) => notice(pc.dim(line));
  const questions = [words.join(' '), ...followUp];
  const isInteractive = say && process.stdin.isTTY && process.stdout.isTTY;
  let earlier: CitedAnswer['thread'] = [];
  try {
    for (let question = questions.shift(); question !== undefined; question = questions.shift()) {
      const answer: CitedAnswer = await archive.run(
        'ask',
        { ...model, question, earlier },
        {
          signal,
          onQuota: modelProgress(settings, signal).onQuota,
          onProgress: ({ round, tools, usage }) =>
            say?.(
              `Round ${round}: the model reads ${tools.join(', ') || 'the check'}${round > 1 ? ` (so far ${usageText(usage)})` : ''}…`,
            ),
        },
      );
      earlier = answer.thread;
      if (settings.json) printJson(answer);
      else print(answerText(answer, sql));
      const next = questions.length === 0 && isInteractive && (await readFollowUp(signal));
      if (next) questions.push(next);
    }
  } catch (error) {
    if (!signal.aborted) throw error;
    process.exitCode = exitCode();
  }
}

async function showHits(
  archive: Archive,
  query: string,
  organization: string | undefined,
  isJson: boolean,
): Promise<void> {
  const found = await archive.run('search', { query: withoutOperators(query), organization });
  if (isJson) printJson(found);
  else await printHits(archive, found);
  notice(`\n${howToConnect}`);
}

/** Empty after Enter, Ctrl-C or Ctrl-D. */
async function readFollowUp(signal: AbortSignal): Promise<string> {
  using lines = createInterface({ input: process.stdin, output: process.stderr });
  return (await lines.question('\nFollow-up question, or Enter to end: ', { signal }).catch(() => '')).trim();
}
