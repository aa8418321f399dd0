// `minutebook query`: a question in SQL into a table, CSV or JSON.
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { type Command, InvalidArgumentError, Option } from 'commander';
import pc from 'picocolors';
import { archiveOf } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { laterInterruption } from '#apps/cli/interruption.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, notice, print } from '#apps/cli/terminal.ts';
import { named, tableText } from '#apps/cli/views/table-view.ts';
import { limits } from '#catalogue/limits.ts';
import { hasSecondStatement } from '#catalogue/query/query.ts';
import { tables, views } from '#catalogue/tables/tables.ts';
import { byteOrderMark, type Cell, csvLineFor, incompleteMark, isLocale } from '#exports/csv/csv.ts';

interface QueryOptions extends CatalogueOptions {
  readonly format?: Format;
  readonly locale?: string;
  readonly timeout: number;
}

const formats = ['table', 'csv', 'json'] as const;
type Format = (typeof formats)[number];

/** A day: whoever wants more has another mistake. */
const mostSeconds = 86_400;

export function addQuery(program: Command): void {
  const command = program
    .command('query')
    .summary('query the catalogue with SQL')
    .description(
      'Runs a read-only SQLite query on the catalogue. The query cannot open other files and has a time ' +
        'limit. Without SQL, lists the tables and views. docs/catalogue.md describes every column and ' +
        'docs/questions.md has examples.',
    )
    .argument('[sql]', 'one SELECT; - reads it from standard input')
    .addOption(new Option('--format <format>', 'output format (default: table)').choices(formats))
    .addOption(
      new Option(
        '--locale <code>',
        'write CSV for a spreadsheet in this language: da gives semicolons and decimal commas',
      )
        .argParser(localeFrom)
        .implies({ format: 'csv' }),
    )
    .option('--public', 'query only the public view')
    .option('--timeout <seconds>', 'time limit in seconds', secondsFrom, limits.querySeconds);
  addCatalogueOptions(command).action(async (sql: string | undefined, options: QueryOptions, self: Command) => {
    if (sql === undefined) return print(tablesText());
    const format = options.format ?? (settingsOf(self).json ? 'json' : 'table');
    await answer(self, sql === '-' ? await text(process.stdin) : sql, format, options);
  });
  addExamples(command, [
    ['query', 'lists tables and views'],
    ['query "select outcome, count(*) from decisions group by outcome"', 'counts outcomes'],
    ['query "select * from rejected_proposals" --format csv > rejected.csv', 'saves the result as CSV'],
    ['query - --format json < question.sql', 'reads the query from a file'],
  ]);
}

async function answer(self: Command, sql: string, format: Format, options: QueryOptions): Promise<void> {
  if (hasSecondStatement(sql))
    notice(
      `${pc.yellow('warning')} Only the first SQL statement is run. Run each of the others as a query of its own.`,
    );
  const interruption = laterInterruption();
  await using archive = await archiveOf(self);
  const input = { sql, onlyFirst: true, timeoutSeconds: options.timeout, public: options.public };
  const parts = await archive.run('sql', input, { signal: interruption.signal });
  interruption.listen();
  const write = writerFor(format, options.locale);
  try {
    for await (const part of parts) {
      if ('columns' in part) await write.columns(part.columns);
      else await write.rows(part.rows);
      if (write.isFull()) break;
    }
  } catch (error) {
    await write.abandon?.();
    throw error;
  }
  process.exitCode = interruption.exitCode() ?? process.exitCode ?? 0;
  await (interruption.signal.aborted ? write.abandon?.() : write.end());
}

interface Writer {
  columns(columns: readonly string[]): Promise<void>;
  rows(rows: readonly (readonly Cell[])[]): Promise<void>;
  /** No more rows are wanted. */
  isFull(): boolean;
  end(): Promise<void>;
  /** Takes the place of `end` if rows are missing, for a format that would look complete without it. */
  abandon?(): Promise<void>;
}

function writerFor(format: Format, locale?: string): Writer {
  if (format === 'table') return tableWriter();
  return format === 'csv' ? csvWriter(locale) : jsonWriter();
}

/** A table needs all its rows before the first, so it stops where nobody reads on. */
function tableWriter(): Writer {
  const kept: (readonly Cell[])[] = [];
  let columns: readonly string[] = [];
  return {
    async columns(names) {
      columns = names;
    },
    rows: async (rows) => void kept.push(...rows),
    isFull: () => kept.length > limits.shownRows,
    async end() {
      print(tableText(columns, kept.slice(0, limits.shownRows)));
      if (kept.length > limits.shownRows)
        notice(pc.dim(`Showing the first ${counted(limits.shownRows, 'row')}; use --format csv or json for all rows.`));
      else notice(pc.dim(counted(kept.length, 'row')));
    },
  };
}

function csvWriter(locale = ''): Writer {
  const csvLine = csvLineFor(locale);
  let hasBegun = false;
  return {
    columns(names) {
      hasBegun = true;
      return written((locale && byteOrderMark) + csvLine(names));
    },
    rows: (rows) => written(rows.map(csvLine).join('')),
    isFull: () => false,
    end: async () => undefined,
    abandon: () => written(hasBegun ? incompleteMark : ''),
  };
}

/** A list of objects, written as the rows come. */
function jsonWriter(): Writer {
  let columns: readonly string[] = [];
  let before = '[\n';
  return {
    async columns(names) {
      columns = names;
    },
    async rows(rows) {
      for (const row of rows) {
        await written(`${before}  ${JSON.stringify(named(columns, row))}`);
        before = ',\n';
      }
    },
    isFull: () => false,
    end: () => written(before === '[\n' ? '[]\n' : '\n]\n'),
  };
}

async function written(piece: string): Promise<void> {
  if (!process.stdout.write(piece)) await once(process.stdout, 'drain');
}

function tablesText(): string {
  const lines = [
    ...tables.map(({ name, note, columns }) => [name, note, Object.keys(columns).join(', ')] as const),
    ...views.map(({ name, note }) => [name, note, 'a view'] as const),
  ];
  return lines.map(([name, note, columns]) => `${pc.bold(name)}  ${note}\n  ${pc.dim(columns)}`).join('\n');
}

function localeFrom(given: string): string {
  if (isLocale(given)) return given;
  throw new InvalidArgumentError('It must be a language code such as da or en-GB.');
}

export function secondsFrom(given: string): number {
  const seconds = Number(given);
  if (Number.isFinite(seconds) && seconds > 0 && seconds <= mostSeconds) return seconds;
  throw new InvalidArgumentError(`It must be a number of seconds up to ${mostSeconds}.`);
}
