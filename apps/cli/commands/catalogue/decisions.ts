// `minutebook decisions`: lists, filters and counts decisions.
import { once } from 'node:events';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { archiveOf, runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { notice, print, printJson } from '#apps/cli/terminal.ts';
import { countTable, decisionsText, topicNote } from '#apps/cli/views/decisions-view.ts';
import { missingNote } from '#apps/cli/views/news-view.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import {
  type CountKey,
  countKeys,
  type DecisionSelection,
  decisionOrders,
  maxDecisionsPerPage,
  topicChoice,
} from '#catalogue/decisions/options.ts';
import { byteOrderMark, csvLineFor, isLocale } from '#exports/csv/csv.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { decisionKind, outcome } from '#schemas/decision.ts';
import { allowDashedArguments } from './dashed-arguments.ts';

const formats = ['text', 'csv', 'json', 'xlsx'] as const;

interface DecisionOptions extends CatalogueOptions, DecisionSelection {
  readonly format?: (typeof formats)[number];
  readonly locale?: string;
  readonly countBy?: CountKey;
  readonly limit?: number;
  readonly cursor?: string;
}

const defaultLimit = 20;

export function addDecisions(program: Command): void {
  const command = program
    .command('decisions')
    .summary('list, filter and count decisions')
    .description(
      'Lists one row for each decision, with its outcome, vote, sums and page. A decision must pass all the filters ' +
        'that you give. A person is given by a name, such as Holm, or by an id.',
    )
    .argument('[words...]', "words in the decision or its item's title, written as for search")
    .option('--from <date>', 'earliest year, month or day: 2010, 2010-05 or 2010-05-31')
    .option('--until <date>', 'latest year, month or day (inclusive)')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--body <name>', 'only this body; repeatable', (name: string, earlier: string[] = []) => [...earlier, name])
    .option('--kind <kinds>', ...oneOrMore(decisionKind.options))
    .option('--outcome <outcomes>', ...oneOrMore(outcome.options))
    .option('--topic <topics>', ...oneOrMore(topicChoice.options))
    .option('--measure <measure>', 'ordinance (also bylaws and bills), resolution, or the number of one')
    .option('--final', 'only the last word that was found on each matter')
    .option('--divided', 'only decisions that were not unanimous')
    .option('--moved-by <person>', 'only what this person moved')
    .option('--opposed-by <person>', 'only what this person voted against or dissented from')
    .option('--abstained-by <person>', 'only where this person abstained')
    .option('--missed-by <person>', 'only where this member was absent')
    .option('--payee <name>', 'only decisions with a sum for this recipient')
    .option('--min-sum <number>', 'the largest sum of the decision is at least this', sumFrom)
    .option('--max-sum <number>', 'the largest sum is at most this', sumFrom)
    .option('--currency <code>', 'the largest sum is in this currency, such as DKK')
    .option('--with-attachments', 'only decisions whose item lists attachments')
    .option('--closed', 'only closed business')
    .option('--confirmed', 'only decisions that a person has confirmed')
    .option('--uncertain', 'only outcomes that may be misread')
    .option('--no-uncertain', 'leave those out')
    .option('--public', 'use only the public view')
    .addOption(new Option('--sort <order>', 'by date or by the largest sum').choices(decisionOrders).default('newest'))
    .addOption(new Option('--count-by <what>', 'print counts instead of rows').choices(countKeys))
    .option(
      '--limit <n>',
      `maximum number of rows (default: ${defaultLimit}; all in csv and xlsx, but xlsx refuses over 25,000)`,
      countFrom,
    )
    .option('--cursor <next>', 'continue after an earlier page')
    .addOption(new Option('--format <format>', 'output format (default: text)').choices(formats))
    .option('--locale <code>', 'write for a spreadsheet in this language: da gives semicolons in CSV', localeFrom);
  addCatalogueOptions(allowDashedArguments(command)).action(listDecisions);
  addExamples(command, [
    ['decisions --from 2024-04 --until 2024-06 --format csv > quarter.csv', "saves one quarter's decisions"],
    ['decisions --count-by year', 'counts all decisions, and the business without adjourning and the like'],
    ['decisions --final --from 2024', 'lists what was finally decided, without the recommendations before it'],
    ['decisions --outcome rejected,postponed', 'lists what was turned down or put off'],
    ['decisions --min-sum 100000 --sort largest', 'lists the decisions with large sums'],
    ['decisions --topic planning --count-by month', 'counts the decisions on a subject'],
    ['decisions --measure ordinance --kind business', 'lists each ordinance once, with its earlier readings'],
    ['decisions --count-by person', 'shows how often each member moved, opposed, abstained and was absent'],
  ]);
}

async function listDecisions(words: string[], options: DecisionOptions, self: Command): Promise<void> {
  const { store, catalogue, update, format: chosen, locale, countBy, limit, cursor, ...filters } = options;
  const format = chosen ?? (settingsOf(self).json ? 'json' : locale ? 'csv' : 'text');
  const selection = { ...filters, query: words.join(' ') };
  const isFile = format === 'csv' || format === 'xlsx';
  if (format === 'xlsx' && (countBy || process.stdout.isTTY))
    throw new MinutebookError('bad_args', 'A workbook holds rows, not counts, and needs a file: add > decisions.xlsx.');
  if (isFile && cursor !== undefined) throw new MinutebookError('bad_args', 'A file has all rows. Leave out --cursor.');
  if (isFile && !countBy) {
    await using archive = await archiveOf(self);
    const file = await archive.run('downloadDecisions', { ...selection, format, locale, limit });
    for await (const piece of file instanceof Uint8Array ? [file] : file)
      if (!process.stdout.write(piece)) await once(process.stdout, 'drain');
    return;
  }
  if (limit !== undefined && limit > maxDecisionsPerPage)
    throw new MinutebookError('bad_args', `A page has at most ${maxDecisionsPerPage} rows. --format csv gives all.`);
  const page = await runTask(self, 'decisions', {
    ...selection,
    countBy,
    cursor,
    limit: limit ?? (countBy ? 0 : defaultLimit),
  });
  if (format === 'json') return printJson(page);
  if (!countBy) return print(decisionsText(page));
  const { columns, rows } = countTable(countBy, page);
  const note = [topicNote(page), missingNote(page)].filter(Boolean).join('\n');
  if (format === 'text')
    return print([page.hasTopics !== false && tableText(columns, rows), note].filter(Boolean).join('\n'));
  process.stdout.write((locale ? byteOrderMark : '') + [columns, ...rows].map(csvLineFor(locale ?? '')).join(''));
  if (note) notice(note);
}

/** The description and the parser of an option that takes several of these choices. */
export function oneOrMore(choices: readonly string[]): [string, (text: string, earlier?: string[]) => string[]] {
  const parse = (text: string, earlier: string[] = []): string[] => {
    const given = text.split(',').map((part) => part.trim().toLowerCase());
    if (given.every((part) => choices.includes(part))) return [...earlier, ...given];
    throw new InvalidArgumentError(`Allowed choices are ${choices.join(', ')}.`);
  };
  return [`one or more, with commas: ${choices.join(', ')}`, parse];
}

/** 100.000 is a hundred in English and a hundred thousand in Danish, so it is refused. */
function sumFrom(text: string): number {
  if (/^-?\d{1,18}(?:\.\d\d?)?$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Write it with digits only, such as 100000 or 99.50.');
}

function countFrom(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('It must be a whole number.');
}

export function localeFrom(given: string): string {
  if (isLocale(given)) return given;
  throw new InvalidArgumentError('It must be a language code such as da or en-GB.');
}
