import { type Command, Option } from 'commander';
import type { LargestSums, SumToCheck } from '../../../../catalogue/browse/largest-sums.ts';
import type { PayeeTotal, SpendingYear, TopicTotal } from '../../../../catalogue/browse/spending-schema.ts';
import { noTopic } from '../../../../catalogue/decisions/filter-names.ts';
import { type DecisionFilters, topicChoice } from '../../../../catalogue/decisions/options.ts';
import { moneyText } from '../../../../exports/money.ts';
import { runTask } from '../../archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '../../catalogue-access.ts';
import { addExamples } from '../../examples.ts';
import { settingsOf } from '../../settings.ts';
import { counted, oneLine, print, printJson } from '../../terminal.ts';
import { topicNote } from '../../views/decisions-view.ts';
import { tableText } from '../../views/table-view.ts';
import { oneOrMore } from './decisions.ts';

interface Options extends CatalogueOptions {
  readonly largest?: true;
  readonly counted?: true;
  readonly body?: string;
  readonly year?: string;
  readonly from?: string;
  readonly until?: string;
  readonly topic?: DecisionFilters['topic'];
  readonly countBy?: 'payee' | 'topic';
  readonly public?: true;
}

const nothingFound = 'No spending found.';

export function addSpending(program: Command): void {
  const [topicHelp, topicsFrom] = oneOrMore(topicChoice.options);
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
    .option('--year <year>', 'only this year')
    .addOption(new Option('--from <year>', 'the first year').conflicts('largest'))
    .addOption(new Option('--until <year>', 'the last year').conflicts('largest'))
    .addOption(new Option('--topic <topics>', topicHelp).argParser(topicsFrom).conflicts('largest'))
    .addOption(
      new Option('--count-by <what>', 'show who was paid, or for what, largest first')
        .choices(['payee', 'topic'])
        .conflicts('largest'),
    )
    .addOption(new Option('--public', 'use only the public view').conflicts('largest'));
  addCatalogueOptions(command).action(showSpending);
  addExamples(command, [
    ['spending', 'shows the totals'],
    ['spending --count-by payee --from 2022', 'shows who was paid most since then'],
    ['spending --largest --year 2024', 'lists the sums that make most of that year'],
  ]);
}

async function showSpending(options: Options, self: Command): Promise<void> {
  const { body, year, from, until, countBy, counted } = options;
  const show = (result: object, text: string): void =>
    settingsOf(self).json ? printJson(result) : print(text || nothingFound);
  if (options.largest) {
    const result = await runTask(self, 'largestByCurrency', { body, year, counted });
    return show(result, result.currencies.map((each) => largestText(each, counted)).join('\n\n'));
  }
  const { years, payees, topics, withoutTopic, hasTopics } = await runTask(self, 'spending', {
    body,
    year,
    from,
    until,
    countBy,
    topic: options.topic,
    public: options.public,
  });
  const table = topics ? topicsText(hasTopics ? topics : []) : payees ? payeesText(payees) : totalsText(years);
  const text = [table || (hasTopics && nothingFound), topicNote({ withoutTopic, hasTopics })]
    .filter(Boolean)
    .join('\n');
  show({ years, payees, topics, withoutTopic, hasTopics }, text);
}

function topicsText(topics: readonly TopicTotal[]): string {
  const rows = topics.map((row) => [row.topic ?? noTopic, row.currency, row.total, row.decisions, row.unknownTotal]);
  return rows.length === 0 ? '' : tableText(['topic', 'currency', 'counted', 'decisions', 'unknown'], rows);
}

function payeesText(payees: readonly PayeeTotal[]): string {
  if (payees.length === 0) return '';
  return tableText(
    ['payee', 'currency', 'counted', 'decisions', 'unknown'],
    payees.map((row) => [row.name ?? '(no payee)', row.currency, row.total, row.decisions, row.unknownTotal]),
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

function largestText(
  { currency, total, confirmedTotal, unknownTotal, remaining, sums }: LargestSums & { currency: string | null },
  onlyCounted = false,
): string {
  const money = (value: number): string => moneyText(value, currency, 'en-GB');
  const statuses = { counted: 'counted', unknown: 'unknown', outside: 'outside the decision' };
  const warning = ({ amount }: SumToCheck): string =>
    amount?.sameMoney
      ? `\n  It may be the same money as the ${money(amount.sameMoney.value)} of ${amount.sameMoney.date ?? 'another decision'}.`
      : '';
  const entries = sums
    .slice(0, remaining)
    .map(
      (sum) =>
        `${money(sum.value)} · ${statuses[sum.status]} · ${sum.date ?? 'no date'} · ${sum.document.slice(0, 12)} p. ${sum.page ?? '?'}\n  ${oneLine(sum.line, 300)}${warning(sum)}`,
    );
  const goal = onlyCounted && unknownTotal > 0 ? 'nine tenths of what is counted' : 'nine tenths';
  const rest = remaining > 0 ? `Check ${counted(remaining, 'sum')} to reach ${goal}.` : `That is at least ${goal}.`;
  const parts = unknownTotal > 0 ? ` (${money(total)} counted, ${money(unknownTotal)} unknown)` : '';
  return [`${money(confirmedTotal)} of ${money(total + unknownTotal)}${parts} is confirmed. ${rest}`, ...entries].join(
    '\n',
  );
}
