// `minutebook export`: the records of a store in the shape that somebody else needs.

import { type Command, InvalidArgumentError, Option } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { catalogueOption } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { laterInterruption } from '#apps/cli/interruption.ts';
import { failIfMissing } from '#apps/cli/lacking.ts';
import { noRememberOption, storeOption } from '#apps/cli/options.ts';
import { type Counting, startCounting } from '#apps/cli/progress/counting.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, print, printJson } from '#apps/cli/terminal.ts';
import { showTaskWarnings } from '#apps/cli/warnings.ts';
import { canonicalTimeZone } from '#exports/date-time.ts';
import type { ExportSummary } from '#exports/export.ts';
import { allFormats } from '#exports/formats.ts';
import { unknownAddress } from '#exports/oparl/addresses.ts';
import { keepHeapSmall } from '#exports/small-heap.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { errorTable } from '#pipeline/system/errors.ts';
import { leftOutText, unclearedText, warnOfUndecided } from './uncleared.ts';

type ExportOptions = InputOf<'export'> & { readonly store: string; readonly catalogue?: string };

export function addExport(program: Command): void {
  const names = allFormats.map(({ name }) => name);
  const command = program
    .command('export')
    .summary(
      'export records as a JSON dataset, Excel, CSV, Parquet, search feeds, open standards, PDFs or a deposit package',
    )
    .description(
      `Writes the current records of a store into a folder or a bucket, in one of these formats:\n\n${allFormats.map(({ name, summary }) => `  ${name.padEnd(14)}${summary}`).join('\n')}\n\nEvery format is public unless --all is given: it lacks masked text, closed business, PDF metadata and personal identity numbers. Detection is best effort, so review the output before publishing it. \`minutebook update\` keeps a public export current. An export replaces the earlier one, but keeps the files that you added.`,
    )
    .addOption(storeOption())
    .addOption(catalogueOption())
    .addOption(new Option('--to <format>', 'export format').choices(names).makeOptionMandatory())
    .requiredOption(
      '--out <dir>',
      'a folder that is new, empty or an earlier export, or s3://bucket/prefix; for a workbook also NAME.xlsx',
    )
    .option('--body <name>', 'only bodies whose name contains these words or this text')
    .option('--organization <name>', 'only this municipality, company or association')
    .option('--from <date>', 'only meetings in or after this year, month or day: 2024, 2024-01 or 2024-01-31')
    .option('--until <date>', 'only meetings in or before this year, month or day')
    .option('--language <code>', 'only minutes in this language (da, en …)')
    .option('--since <cursor>', 'only changes since an earlier export; the cursor is in its export.json')
    .option(
      '--all-versions',
      'also superseded drafts and copies, in tables, ndjson and search feeds that are not public',
    )
    .option('--passages', 'short passages of all the text instead of items; for search feeds and ndjson')
    .option('--site-url <url>', 'address of the website; each hit of a search feed then links to its item and page')
    .option('--no-site-pdf', 'the website was published with --no-pdf, so hits link to no page')
    .addOption(new Option('--locale <code>', "language of a workbook's headings (default: en)").choices(['en', 'da']))
    .option('--base-url <url>', 'URL prefix of OParl object ids', addressFrom, unknownAddress)
    .option(
      '--time-zone <name>',
      'time zone of the meetings, for OParl and Popolo (default: local times without an offset)',
      timeZoneFrom,
    )
    .option(
      '--bag-info <label=value>',
      'a field of bag-info.txt, such as Source-Organization; repeatable',
      (field: string, fields: string[] = []) => [...fields, field],
    )
    .addOption(new Option('--public', 'only the public part of each record, which is the default').conflicts('all'))
    .addOption(
      new Option('--cleared', 'only the public part of documents that are approved for publication').conflicts('all'),
    )
    .option('--all', 'include closed items, closed attachments and unmasked text')
    .addOption(noRememberOption())
    .action(exportRecords);
  addExamples(command, [
    [
      'export --to json --out s3://dataset',
      'writes each public meeting as JSON, and remembers the bucket for `update`',
    ],
    ['export --to xlsx --out minutes.xlsx --all', 'writes an Excel workbook of everything, for your own use'],
    ['export --to parquet --out tables/', 'writes the public tables of ./minutes-store for DuckDB or pandas'],
    ['export --to opensearch --out feed/ --language da', 'writes bulk requests with the public part of Danish minutes'],
    ['export --to opensearch --out feed/ --since CURSOR', 'writes the index updates since an earlier export'],
    ['export --to ndjson --out feed/ --passages', 'writes passages for an embedding model'],
    ['export --to akoma-ntoso --out xml/ --body council --from 2020-01-01', 'writes XML for an archive'],
    ['export --to bagit --all --out bag/ --bag-info "Source-Organization=City Archive"', 'writes a deposit package'],
  ]);
}

function timeZoneFrom(text: string): string {
  try {
    return canonicalTimeZone(text.trim());
  } catch {
    throw new InvalidArgumentError('It must be an IANA time zone such as Europe/Copenhagen.');
  }
}

function addressFrom(text: string): string {
  if (URL.canParse(text) && /^https?:\/\//u.test(text)) return text.endsWith('/') ? text : `${text}/`;
  throw new InvalidArgumentError('It must be a URL such as https://example.org/oparl/.');
}

async function exportRecords({ store, catalogue, ...options }: ExportOptions, command: Command): Promise<void> {
  const settings = settingsOf(command);
  const interruption = laterInterruption();
  const { signal } = interruption;
  const startProgress = (total: number): Counting => {
    keepHeapSmall();
    interruption.listen('Stopping. An earlier export stays as it is.');
    return startCounting(total, settings, signal);
  };
  try {
    const { isFile, warnings, ...summary } = await runTask(command, 'export', options, { signal, startProgress });
    showTaskWarnings(warnings, settings);
    const isIncremental = !allFormats.find(({ name }) => name === options.to)?.refuses?.since;
    if (summary.skipped) process.exitCode = errorTable.partial.exitCode;
    if (settings.json) printJson(summary);
    else if (!settings.quiet) print(summaryText(summary, options.out, isIncremental, isFile));
    failIfMissing(summary, settings);
    if (!settings.json) warnOfUndecided(summary, summary.dataset ? 'dataset' : 'export', 'export');
  } catch (error) {
    const exitCode = interruption.exitCode();
    if (exitCode === null) throw error;
    process.exitCode = exitCode;
  }
}

function summaryText(summary: ExportSummary, out: string, isIncremental: boolean, isFile: boolean): string {
  const { documents, items, removed, passed, withheld, cursor, files, rejectedFiles, unchanged, skipped } = summary;
  const { included, omitted } = summary.filesWithoutRecord ?? {};
  const [{ dataset }, view] = [summary, summary.public ? 'public part' : 'everything'];
  const content = summary.passages === undefined ? counted(items, 'item') : counted(summary.passages, 'passage');
  return [
    dataset
      ? `${out} has ${counted(dataset.meetings, 'meeting')} and ${counted(dataset.papers, 'paper')} (${view}): ${counted(dataset.written, 'file')} written, ${dataset.deleted} deleted.`
      : `${counted(documents, 'document')} with ${content} written to ${out} (${view}).`,
    files === undefined ? '' : `The bag has ${counted(files, 'original file')}.`,
    included ? `${counted(included, 'file')} failed or not yet processed, included without a record.` : '',
    omitted ? `${counted(omitted, 'file')} failed or not yet processed, left out because of the filter.` : '',
    rejectedFiles
      ? `${counted(rejectedFiles, 'file')} rejected at import, not in the bag; see minutebook failures.`
      : '',
    unchanged ? `${counted(unchanged, 'PDF')} copied unchanged; problems.ndjson gives the reasons.` : '',
    skipped ? `${counted(skipped, 'document')} skipped; problems.ndjson gives the reasons.` : '',
    removed > 0 ? `${counted(removed, 'document')} with deletions.` : '',
    summary.superseded
      ? `${counted(summary.superseded, 'superseded version')} left out; --all-versions includes them.`
      : '',
    passed > 0 ? `${counted(passed, 'document')} excluded by the filter.` : '',
    withheld
      ? `${counted(withheld, 'closed part')} withheld${isFile ? '' : '; withheld.ndjson gives the reasons'}.`
      : '',
    unclearedText(summary),
    leftOutText(summary),
    summary.awaitingApproval && !summary.onlyCleared ? 'For your own use, --all includes them.' : '',
    isIncremental ? `Next incremental export: --since ${cursor}` : '',
  ]
    .filter((line) => line !== '')
    .join('\n');
}
