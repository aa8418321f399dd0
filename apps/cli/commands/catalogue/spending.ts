import { type Command, Option } from 'commander';
import { runTask } from '#apps/cli/archive.ts';
import { addCatalogueOptions, type CatalogueOptions } from '#apps/cli/catalogue-access.ts';
import { addExamples } from '#apps/cli/examples.ts';
import { settingsOf } from '#apps/cli/settings.ts';
import { counted, oneLine, print, printJson } from '#apps/cli/terminal.ts';
import { topicNote } from '#apps/cli/views/decisions-view.ts';
import { missingNote } from '#apps/cli/views/news-view.ts';
import { tableText } from '#apps/cli/views/table-view.ts';
import { ranked, uncheckedOf } from '#catalogue/browse/checked-sums.ts';
import type { LargestSums, SumToCheck } from '#catalogue/browse/largest-sums.ts';
import type {
  LeftOutCount,
  LeftOutSum,
  PayeeTotal,
  SpendingYear,
  TopicTotal,
} from '#catalogue/browse/spending-schema.ts';
import { withShortIds } from '#catalogue/citations/ids.ts';
import { noTopic } from '#catalogue/decisions/filter-names.ts';
import { type DecisionFilters, topicChoice } from '#catalogue/decisions/options.ts';
import { leftOutReasons } from '#exports/left-out-reasons.ts';
import { moneyText } from '#exports/money.ts';
import { oneOrMore } from './decisions.ts';

interface Options extends CatalogueOptions {
  readonly largest?: true;
  readonly counted?: true;
  readonly leftOut?: true;
  readonly organization?: string;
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
    .summary('show what each body spent, confirmed and unchecked')
    .description(
      'Shows the adopted expenditure of each body and year. Sums that a person or a language model has confirmed stand apart from the unchecked ones. ' +
        'Confirm a sum with `corrections count`, take it out with `corrections leave-out`, or correct it with `corrections set FILE i2.d1.m1 value=1250`.',
    )
    .option('--largest', 'list the largest sums to check, until nine tenths of the money are confirmed')
    .option('--counted', 'with --largest, list only the sums that are in the totals')
    .addOption(
      new Option('--left-out', 'list the sums that are in no figure, with the reason').conflicts([
        'largest',
        'countBy',
      ]),
    )
    .option('--organization <name>', 'only this municipality, company or association')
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
  const { organization, body, year, from, until, countBy, counted } = options;
  const show = (result: object, text: string): void =>
    settingsOf(self).json ? printJson(result) : print(text || nothingFound);
  if (options.largest) {
    const result = await runTask(self, 'largestByCurrency', { organization, body, year, counted });
    return show(result, result.currencies.map((each) => largestText(each, counted)).join('\n\n'));
  }
  const { years, leftOut, leftOutSums, payees, topics, withoutTopic, hasTopics, missingMeetings } = await runTask(
    self,
    'spending',
    {
      organization,
      body,
      year,
      from,
      until,
      countBy,
      topic: options.topic,
      public: options.public,
      list: options.leftOut && 'left-out',
    },
  );
  if (leftOutSums)
    return show({ leftOut, leftOutSums }, leftOutSums.map(leftOutText).join('\n') || 'No sum is left out.');
  const table = topics
    ? rankingText(hasTopics ? topics : [], 'topic', ({ topic }) => topic ?? noTopic)
    : payees
      ? rankingText(payees, 'payee', ({ name }) => name ?? '(no payee)')
      : totalsText(years);
  const note = table && !options.public && years.some((row) => uncheckedOf(row) !== 0) && `\n${uncheckedNote}`;
  const text = [
    table || (hasTopics !== false && nothingFound),
    leftOutNote(leftOut),
    topicNote({ withoutTopic, hasTopics }),
    missingNote({ missingMeetings }),
    note,
  ]
    .filter(Boolean)
    .join('\n');
  show({ years, leftOut, payees, topics, withoutTopic, hasTopics, missingMeetings }, text);
}

function leftOutNote(rows: readonly LeftOutCount[]): string {
  const largest = Array.from(
    Map.groupBy(rows, ({ currency }) => currency),
    ([currency, own]) => moneyText(Math.max(...own.map((row) => row.largest)), currency, 'en-GB'),
  );
  const sums = counted(
    rows.reduce((sum, row) => sum + row.sums, 0),
    'sum',
  );
  return rows.length > 0
    ? `In no figure: ${sums}, up to ${largest.join(' and ')}. \`--left-out\` gives the reasons.`
    : '';
}

/** The file and the amount are named as `corrections` takes them. */
function entryText(sum: Omit<LeftOutSum, 'reason' | 'body' | 'title'>, status: string, remark?: string | null): string {
  const [file, ...amount] = withShortIds(sum.id).split('.');
  const place = [file, `p. ${sum.page ?? '?'}`, !sum.id.includes('@') && amount.join('.')].filter(Boolean).join(' ');
  const head = [
    moneyText(sum.value, sum.currency, 'en-GB'),
    status,
    sum.organization && oneLine(sum.organization),
    sum.date ?? 'no date',
    place,
  ]
    .filter(Boolean)
    .join(' · ');
  return [head, oneLine(sum.line, 300), remark].filter(Boolean).join('\n  ');
}

const leftOutText = (sum: LeftOutSum): string => entryText(sum, 'left out', leftOutReasons.en[sum.reason]);

const figureNames = ['confirmed', 'unchecked', 'unknown'];
const figuresOf = (row: SpendingYear | PayeeTotal | TopicTotal): number[] => [
  row.confirmedTotal,
  uncheckedOf(row),
  row.unknownTotal,
];

const uncheckedNote = `Unchecked sums were found only by the offline reader, and some may be wrong.
To check the largest: minutebook spending --largest
To let a model read them: minutebook assist --largest-sums --provider NAME --model NAME`;

/** The rows without a confirmed sum have a table of their own, so that they are not ranked with the others. */
function rankingText<Row extends PayeeTotal | TopicTotal>(
  rows: readonly Row[],
  heading: string,
  nameOf: (row: Row) => string,
): string {
  const lists = Array.from(Map.groupBy(rows, ({ currency }) => currency).values(), ranked);
  const table = (own: readonly Row[], from: number): string =>
    tableText(
      [heading, 'currency', ...figureNames.slice(from), 'decisions'],
      own.map((row) => [nameOf(row), row.currency, ...figuresOf(row).slice(from), row.decisions]),
      figureNames,
    );
  const [confirmed, unchecked] = [lists.flatMap((list) => list.confirmed), lists.flatMap((list) => list.unchecked)];
  return [
    confirmed.length > 0 && table(confirmed, 0),
    unchecked.length > 0 && `With no confirmed sum:\n${table(unchecked, 1)}`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function totalsText(years: readonly SpendingYear[]): string {
  if (years.length === 0) return '';
  return tableText(
    ['organisation', 'body', 'year', 'currency', ...figureNames],
    years.map((row) => [row.organization, row.body, row.year, row.currency, ...figuresOf(row)]),
    figureNames,
  );
}

function largestText(
  {
    currency,
    total,
    confirmedTotal,
    unknownTotal,
    remaining,
    sums,
    leftOutSums,
  }: LargestSums & { currency: string | null; leftOutSums: readonly SumToCheck[] },
  onlyCounted = false,
): string {
  const money = (value: number): string => moneyText(value, currency, 'en-GB');
  const statuses = {
    counted: 'unchecked',
    unknown: 'unknown',
    outside: 'outside the decision',
    'left-out': 'left out',
  };
  const remark = ({ amount }: SumToCheck): string | null | undefined =>
    amount?.reason
      ? leftOutReasons.en[amount.reason]
      : amount?.sameMoney &&
        `It may be the same money as the ${money(amount.sameMoney.value)} of ${amount.sameMoney.date ?? 'another decision'}.`;
  const entries = [...sums.slice(0, remaining), ...leftOutSums].map((sum) =>
    entryText(sum, statuses[sum.status], remark(sum)),
  );
  if ([total, confirmedTotal, unknownTotal].every((figure) => figure === 0))
    return [
      `Sums ${currency ? `in ${currency}` : 'without a currency'} add nothing to the totals. Check:`,
      ...entries,
    ].join('\n');
  const goal = onlyCounted && unknownTotal > 0 ? 'nine tenths of what is counted' : 'nine tenths';
  const rest = remaining > 0 ? `Check ${counted(remaining, 'sum')} to reach ${goal}.` : `That is at least ${goal}.`;
  const figures = `${money(confirmedTotal)} is confirmed, ${money(uncheckedOf({ total, confirmedTotal }))} unchecked and ${money(unknownTotal)} unknown.`;
  return [`${figures} ${rest}`, ...entries].join('\n');
}
