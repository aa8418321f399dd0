// `minutebook compare`: one search, shown by organization.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { missingNote } from '#apps/cli/views/news-view.ts';
import type { ComparedHit, ComparedOrganization } from '#catalogue/browse/comparison-schema.ts';
import { comparisonRows } from '#exports/csv/comparison.ts';
import { byteOrderMark, csvLineFor } from '#exports/csv/csv.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { allowDashedArguments } from './dashed-arguments.ts';
import { localeFrom } from './decisions.ts';

const formats = ['text', 'csv', 'json'] as const;

interface Options extends CatalogueOptions, Partial<Record<'followed' | 'body' | 'from' | 'to' | 'until', string>> {
  readonly public?: true;
  readonly format?: (typeof formats)[number];
  readonly locale?: string;
}

export function addCompare(program: Command): void {
  const command = program
    .command('compare')
    .summary('compare a search by organisation')
    .description("Shows each organisation's period, hits, decisions by outcome, and first and latest hit.")
    .argument('[words...]', 'as for `minutebook search`')
    .option('--followed <name>', 'a followed search, instead of words')
    .option('--body <name>', 'only bodies whose name has these words')
    .option('--from <date>', 'earliest year, month or day')
    .option('--to <date>', 'latest year, month or day')
    .addOption(new Option('--until <date>', 'the same as --to').conflicts('to'))
    .option('--public', 'use only the public view')
    .addOption(new Option('--format <format>', 'output format (default: text)').choices(formats))
    .option('--locale <code>', 'write CSV for a spreadsheet in this language', localeFrom);
  addCatalogueOptions(allowDashedArguments(command)).action(compare);
  addExamples(command, [['compare solar --from 2022 --format csv > solar.csv', 'saves a row for each organisation']]);
}

async function compare(words: string[], options: Options, self: Command): Promise<void> {
  const { store, catalogue, update, format: chosen, locale, until, to = until, ...filters } = options;
  if (words.length > 0 === (filters.followed !== undefined))
    throw new MinutebookError('bad_args', 'Give either the words to search for, or --followed NAME.');
  const found = await runTask(self, 'compare', { ...filters, to, q: words.join(' ') });
  const format = chosen ?? (settingsOf(self).json ? 'json' : locale ? 'csv' : 'text');
  if (format === 'json') printJson(found);
  else if (format === 'csv')
    process.stdout.write(
      (locale ? byteOrderMark : '') +
        comparisonRows(found)
          .map(csvLineFor(locale ?? ''))
          .join(''),
    );
  else print([...found.organizations.map(rowText), missingNote(found)].filter(Boolean).join('\n\n') || 'No meetings.');
}

function rowText(row: ComparedOrganization): string {
  const { organization, meetings, from, to, hits, outcomes, uncertain, first, latest } = row;
  const period = from === null ? '' : from === to ? ` on ${from}` : ` from ${from} to ${to}`;
  const searched = meetings > 0 ? `in ${counted(meetings, 'meeting')}${period}` : 'and no meeting to search';
  const decisions = Object.entries(outcomes).map(([outcome, count]) => `${count} ${outcome}`);
  return [
    `${pc.bold(oneLine(organization ?? 'No organisation named'))}  ${counted(hits, 'hit')} ${searched}`,
    decisions.length > 0 &&
      `decisions: ${decisions.join(', ')}${uncertain > 0 ? ` (${uncertain} may be misread)` : ''}`,
    first && `first:     ${hitText(first)}`,
    hits > 1 && latest && `latest:    ${hitText(latest)}`,
  ]
    .filter(Boolean)
    .join('\n  ');
}

const hitText = ({ date, title, file, page }: ComparedHit): string =>
  `${pc.cyan(date ?? 'no date')}  ${oneLine(title, 60)}  ${pc.dim(`${oneLine(file)} p. ${page}`)}`;
