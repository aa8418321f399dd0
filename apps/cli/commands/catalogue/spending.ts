// `minutebook spending`: the totals with their confirmed part, and the largest sums to check.
import type { DatabaseSync } from 'node:sqlite';
import type { Command } from 'commander';
import { type LargestSums, listLargest } from '../../../../catalogue/browse/largest-sums.ts';
import { listSpending, type SpendingYear } from '../../../../catalogue/browse/spending.ts';
import { findSubject, listSubjects } from '../../../../catalogue/links/edits/subjects.ts';
import { moneyText } from '../../../../exports/money.ts';
import { MinutebookError } from '../../../../pipeline/errors.ts';
import { addCatalogueOptions, type CatalogueOptions, withCatalogue } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { settingsOf } from '../../settings.ts';
import { counted, oneLine, print, printJson } from '../../terminal.ts';
import { tableText } from '../../views/table-view.ts';

interface Options extends CatalogueOptions {
  readonly largest?: true;
  readonly counted?: true;
  readonly body?: string;
  readonly year?: string;
}

/** Sums that are listed for each currency. */
const maxListed = 20;

export function addSpending(program: Command): void {
  const command = program
    .command('spending')
    .summary('show what each body spent, and how much of it is confirmed')
    .description(
      'Shows the adopted expenditure of each body and year, and how much of it a person or a language model has confirmed. ' +
        'Confirm a sum with `corrections count`, or take it out with `corrections leave-out`.',
    )
    .option('--largest', 'list the largest sums to check, until nine tenths of the money are confirmed')
    .option('--counted', 'with --largest, list only the sums that are in the totals')
    .option('--body <name>', 'only this body, by id or name')
    .option('--year <year>', 'only this year');
  addCatalogueOptions(command).action(showSpending);
  addExamples(command, [
    ['spending', 'shows the totals'],
    ['spending --largest --year 2024', 'lists the sums that make most of that year'],
  ]);
}

async function showSpending(options: Options, self: Command): Promise<void> {
  const { year } = options;
  if (year !== undefined && !/^\d{4}$/u.test(year))
    throw new MinutebookError('bad_args', 'Write the year with four digits, such as 2024.');
  const bodyIn = (db: DatabaseSync): string | undefined =>
    options.body && findSubject(db, listSubjects(db, 'body'), 'body', options.body).id;
  const result = await withCatalogue(options, self, (db) => {
    const body = bodyIn(db);
    if (!options.largest)
      return {
        years: listSpending(db).years.filter((row) => (!body || row.bodyId === body) && (!year || row.year === year)),
      };
    const currencies = listSpending(db)
      .currencies.map((currency) => ({
        currency,
        ...listLargest(db, {
          body,
          year,
          currency: currency ?? undefined,
          status: options.counted && 'counted',
          limit: maxListed,
        }),
      }))
      .filter(({ total, openTotal }) => total !== 0 || openTotal !== 0);
    return { currencies };
  });
  if (settingsOf(self).json) printJson(result);
  else
    print(
      (result.years ? totalsText(result.years) : result.currencies.map(largestText).join('\n\n')) ||
        'No spending found.',
    );
}

function totalsText(years: readonly SpendingYear[]): string {
  if (years.length === 0) return '';
  return tableText(
    ['organisation', 'body', 'year', 'currency', 'counted', 'confirmed', 'unknown'],
    years.map((row) => [
      row.organization,
      row.body,
      row.year,
      row.currency,
      row.total,
      row.confirmedTotal,
      row.unknownTotal,
    ]),
  );
}

function largestText({
  currency,
  total,
  confirmedTotal,
  remaining,
  sums,
}: LargestSums & { currency: string | null }): string {
  const money = (value: number): string => moneyText(value, currency, 'en-GB');
  const statuses = { counted: 'counted', unknown: 'unknown', outside: 'outside the decision' };
  const entries = sums
    .slice(0, remaining)
    .map(
      (sum) =>
        `${money(sum.value)} · ${statuses[sum.status]} · ${sum.date ?? 'no date'} · ${sum.document.slice(0, 12)} p. ${sum.page ?? '?'}\n  ${oneLine(sum.line, 300)}`,
    );
  const rest =
    remaining > 0 ? `Check ${counted(remaining, 'sum')} to reach nine tenths.` : 'That is at least nine tenths.';
  return [`${money(confirmedTotal)} of ${money(total)} is confirmed. ${rest}`, ...entries].join('\n');
}
