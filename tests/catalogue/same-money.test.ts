// The same money counts once, from the printed minutes of several meetings to the total.
import { expect, it } from 'vitest';
import { amountsQuery, listAmounts, listSpending } from '#catalogue/browse/spending.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { itemMinutes } from '../facts/item-minutes.ts';
import { catalogueOf, reading, rowsOf } from './archive.ts';
import { inventedRecord } from './invented.ts';

type Meeting = readonly [date: string, title: string, ...lines: string[]];

const recordOf = (meeting: Meeting): Promise<MinutesRecord> => recordIn('en', meeting);

async function recordIn(language: 'en' | 'da', [date, title, ...lines]: Meeting): Promise<MinutesRecord> {
  const { record } = await extractPages(itemMinutes(language, lines.join('\n'), { title, metOn: date }));
  return inventedRecord({ name: date, language, body: 'Parish Council', date, items: record.items });
}

const payments = (date: string, ...rows: string[]): Meeting => [
  date,
  'Payments',
  'Resolved that the following payments be approved:',
  ...[...rows, `Kemble Print Ltd|Newsletter|£${Number(date.slice(5, 7))}.00`].map((row) =>
    row.replaceAll('|', '      '),
  ),
];

/** The sums above the newsletter's, in order of time. `-` is left out, and `!` is counted with a warning. */
async function sumsIn(records: readonly MinutesRecord[]): Promise<string> {
  const sql = 'SELECT * FROM decision_amounts WHERE value > 12 ORDER BY date, amount';
  return rowsOf(await catalogueOf(...records), sql)
    .map(
      (row) =>
        `${row.counted ? '' : row.covered_by ? '-' : '?'}${row.value}${row.counted && row.same_money ? '!' : ''}`,
    )
    .join(' ');
}

const roof = (price: string): Meeting => [
  '2024-03-12',
  'Hall roof',
  `Resolved to accept the tender of Severn Roofing of ${price} for the hall roof.`,
];
const [april, may, june] = ['2024-04-09', '2024-05-14', '2024-06-11'];
const row = (purpose: string, sum: string): string => `Severn Roofing|${purpose}|£${sum}`;
const contract = (date: string, title: string, verb: string): Meeting => [
  date,
  title,
  `Resolved to ${verb} the contract with Severn Roofing for £12,000.`,
];
const grants = (date: string, ...lines: string[]): Meeting => [date, 'Grants', ...lines];
const camp = 'Resolved to grant £200 to Oakley Scouts for the summer camp.';

it.each<[string, Meeting[], string]>([
  ['a payment', [roof('£12,000'), payments(april, row('Hall roof', '12,000.00'))], '-12000 12000'],
  ['a payment with VAT', [roof('£1,500 plus VAT'), payments(april, row('Hall roof', '1,800.00'))], '-1500 1800'],
  ['VAT that the award does not mention', [roof('£65'), payments(april, row('Repairs', '76.38'))], '-65 76.38'],
  ['a payment a year later', [roof('£900'), payments('2025-02-11', row('Hall roof', '900.00'))], '-900 900'],
  [
    'a payment that is resolved in a sentence',
    [roof('£1,500 plus VAT'), [april, 'Finance', 'Resolved to pay £1,800 to Severn Roofing for the hall roof.']],
    '-1500 1800',
  ],
  [
    'a deposit and a balance',
    [roof('£12,000'), payments(april, row('Deposit', '4,000.00')), payments(may, row('Balance', '8,000.00'))],
    '12000 -4000 -8000',
  ],
  [
    'parts with VAT that only add up',
    [roof('£1,000 plus VAT'), payments(april, row('Hall roof', '480.00')), payments(may, row('Hall roof', '720.00'))],
    '1000 -480 -720',
  ],
  ['a deposit alone', [roof('£12,000'), payments(april, row('Hall roof, deposit', '4,000.00'))], '12000 -4000'],
  ['a smaller sum for the same work', [roof('£12,000'), payments(april, row('Hall roof', '4,000.00'))], '12000 4000!'],
  ['other work by the same firm', [roof('£12,000'), payments(april, row('Pavilion gutters', '400.00'))], '12000 400'],
  ['other work at the same price', [roof('£500'), payments(april, row('Pavilion gutters', '500.00'))], '500 500!'],
  ['another firm', [roof('£500'), payments(april, 'Ashby Builders|Hall roof|£500.00')], '500 500'],
  [
    'a second bill of the same size',
    [roof('£500'), payments(april, row('Hall roof', '500.00')), payments(may, row('Hall roof', '500.00'))],
    '-500 500 500',
  ],
  ['a salary', [april, may, june].map((date) => payments(date, 'Joan Tilley|Salary|£400.00')), '400 400 400'],
  [
    'a rent',
    [
      ['2024-03-12', 'Finance', 'Resolved to spend £50 on the rent for March, payable to Oakley Hall Trust.'],
      payments(april, 'Oakley Hall Trust|Rent|£50.00'),
    ],
    '50 50',
  ],
  ['a ratification', [roof('£12,000'), contract(april, 'Contracts', 'ratify')], '12000 -12000'],
  ['a signing', [roof('£12,000'), contract(april, 'Contracts', 'authorise the Clerk to sign')], '12000 -12000'],
  [
    'a final acceptance',
    [roof('£12,000'), contract('2025-01-14', 'Final acceptance of the roof', 'approve')],
    '12000 -12000',
  ],
  [
    'two contracts at one price',
    [contract(april, 'Hall roof', 'approve and sign'), contract(may, 'Pavilion', 'approve and sign')],
    '12000 12000!',
  ],
  [
    'a contract that is signed every year',
    [contract(april, 'Upkeep', 'approve and sign'), contract('2025-04-08', 'Upkeep', 'approve and sign')],
    '12000 12000',
  ],
  [
    'a ratification and a payment',
    [roof('£12,000'), contract(april, 'Contracts', 'ratify'), payments(may, row('Hall roof', '12,000.00'))],
    '-12000 -12000 12000',
  ],
  [
    'one sum twice in an item',
    [[...roof('£900'), 'It was agreed that the £900 for Severn Roofing will be paid from reserves.']],
    '900 -900',
  ],
  [
    'two purchases in an item',
    [
      [
        april,
        'Furniture',
        'Motion by Lund, seconded by Berg, to buy a bench from Elm Joinery for £90. Motion carried 4-0.',
        'Motion by Lund, seconded by Berg, to buy a planter from Elm Joinery for £90. Motion carried 4-0.',
      ],
    ],
    '90 90',
  ],
  [
    'a bill that is approved under another title',
    [roof('£1,500 plus VAT'), [april, 'Finance', 'Resolved to approve the invoice from Severn Roofing for £1,800.']],
    '-1500 1800',
  ],
  [
    'a sign that nobody signs',
    [roof('£500'), [april, 'Village sign', 'Resolved to accept the quotation of Severn Roofing of £500 to repair it.']],
    '500 500!',
  ],
  [
    'a second grant',
    [grants(april, camp), grants(may, 'Resolved to pay a second grant of £200 to Oakley Scouts for the summer camp.')],
    '200 200!',
  ],
  [
    'two equal grants in an item',
    [grants(april, camp, 'It was also agreed to give £200 to Oakley Scouts for new tents.')],
    '200 200',
  ],
  [
    'an equal grant that is to be signed',
    [grants(april, camp), grants(may, 'Resolved to grant £200 to Oakley Scouts for new tents, and to sign the form.')],
    '200 200',
  ],
  [
    'instalments that differ by a rate of tax',
    [
      roof('£9,000'),
      [april, 'Roof', 'Resolved to approve Pay Request No. 1 to Severn Roofing for £4,000 for the hall roof.'],
      [may, 'Roof', 'Resolved to approve the final payment of £5,000 to Severn Roofing for the hall roof.'],
    ],
    '9000 -4000 -5000',
  ],
  [
    'numbered payments, whatever they are called',
    [
      roof('£9,000'),
      [april, 'Finance', 'Resolved to approve Application for Payment No. 1 from Severn Roofing for £4,000.'],
      [may, 'Finance', 'Resolved to approve Certificate of Payment #2 to Severn Roofing for £3,000.'],
    ],
    '9000 -4000 -3000',
  ],
  [
    'the rest of an award, in any words',
    [
      roof('£9,000'),
      payments(april, row('Hall roof', '4,000.00')),
      [may, 'Finance', 'Resolved to pay Severn Roofing the remaining £5,000.'],
    ],
    '9000 -4000 -5000',
  ],
  [
    'a rare figure under two items of one meeting',
    [
      [
        april,
        'Claims',
        'Resolved to pay the claims of £48,290.14.',
        '!3. Summary',
        'Resolved to pay the claims of £48,290.14.',
      ],
    ],
    '48290.14 -48290.14',
  ],
])('%s', async (_, meetings, expected) => {
  expect(await sumsIn(await Array.fromAsync(meetings, recordOf))).toBe(expected);
});

it.each([
  ['Repair of the harbour bench', 'spend £40 on the repair', 'spend £40 on the repair', '-40 40'],
  ['Schedule of harbour payments', 'approve payments of £40', 'approve payments of £40', '40 40'],
  ['Harbour festival', 'grant £200 to Oakley Scouts', 'grant £200 to Oakley Guides', '200 200'],
])('an equal sum when the case "%s" returns', async (title, first, second, expected) => {
  const records = [
    await recordOf([april, title, `Resolved to ${first}.`]),
    await recordOf([may, title, `Resolved to ${second}.`]),
  ];
  for (const { items } of records) Object.assign(items[1] ?? {}, { caseNumber: '24-1077' });
  expect(await sumsIn(records)).toBe(expected);
});

it('joins a Danish bill whose sentence ends with "kr."', async () => {
  const meetings: Meeting[] = [
    [april, 'Nyt tag', 'Bestyrelsen besluttede at acceptere tilbuddet fra Holm Tag ApS på 80.000 kr. ekskl. moms.'],
    [may, 'Økonomi', 'Bestyrelsen godkendte betaling af faktura fra Holm Tag ApS på 100.000 kr.'],
  ];
  expect(await sumsIn(await Array.fromAsync(meetings, (each) => recordIn('da', each)))).toBe('-80000 100000');
});

const paid = () => Array.fromAsync([roof('£1,500 plus VAT'), payments(april, row('Hall roof', '1,800.00'))], recordOf);

it('never leaves out a sum that a person has counted', async () => {
  const records = await paid();
  const count = (at: number) => Object.assign(records[at]?.items[1]?.decisions[0]?.amounts[0] ?? {}, { spent: true });
  count(0);
  expect(await sumsIn(records)).toBe('1500 -1800');
  count(1);
  expect(await sumsIn(records)).toBe('1500 1800');
});

it('names the decision that covers a sum', async () => {
  await reading(await catalogueOf(...(await paid())), (db) => {
    const query = { body: listSpending(db).years[0]?.bodyId, year: '2024', currency: 'GBP', status: 'left-out' };
    expect(listAmounts(db, amountsQuery.parse(query)).amounts).toMatchObject([
      { value: 1500, coveredBy: { date: april, title: 'Payments' }, sameMoney: { value: 1800 } },
    ]);
  });
});
