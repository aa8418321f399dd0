// A model's amounts are counted once, like those of the tagger.
import { expect, it } from 'vitest';
import { isUnknownAmount } from '#catalogue/rows/unknown-amounts.ts';
import { answerTo, archiveOf, minutes, pointerTo } from './samples.ts';

/** The model takes every sum in `given` for expenditure. The decision is the line that starts with "Resolved". */
async function amountsIn(lines: readonly string[], given = lines) {
  const archive = await archiveOf(minutes(2031, '!4. Finance', ...lines.flatMap((line) => [line, ''])));
  await archive.assist((text) => {
    const at = (words = '') => pointerTo(text, words) ?? words;
    const sums = given.join('\n').match(/£[\d,.]{1,12}\d|\d{1,6}\.\d\d/gu) ?? [];
    const amounts = sums.map((sum) => ({ at: at(sum), kind: 'expenditure' as const }));
    const decision = { text: [at(lines.find((line) => line.startsWith('Resolved')))], outcome: 'adopted' as const };
    const item = { title: at('Finance'), number: null, level: 1 as const, votes: [], attachments: [] };
    const answer = answerTo(text);
    return { ...answer, items: [...answer.items, { ...item, decisions: [{ ...decision, amounts }] }] };
  });
  const decision = (await archive.record()).items.at(-1)?.decisions[0];
  return decision?.amounts.flatMap((amount) => {
    if (isUnknownAmount(amount, decision)) return `${amount.value}?`;
    return amount.kind === 'expenditure' ? amount.value : [];
  });
}

const approval = 'Resolved that the payments be approved.';

it.each([
  [
    ['Mowing £41.00', 'Printing £8.50', 'Total £49.50', approval],
    [41, 8.5],
  ],
  [
    [approval, 'Total £49.50', 'Mowing £41.00', 'Printing £8.50'],
    [41, 8.5],
  ],
  [['Mowing £41.00', 'Printing £8.50', 'Total £52.50', approval], [52.5]],
  [
    ['Mowing £41.00', 'Printing £8.50 £49.50', approval],
    [41, 8.5],
  ],
  [
    ['Mowing 450.00 90.00 540.00', 'Printing 15.00 3.00 18.00', approval],
    [540, 18],
  ],
  [
    ['Scouts £21.00', 'Guides £32.00', 'Choir £53.00', approval],
    [21, 32, 53],
  ],
  [
    ['Mowing £41.00', 'Printing £8.50', 'Resolved to approve payments of £49.50.'],
    [41, 8.5],
  ],
  [
    ['Mowing £41.00', 'Printing £8.50', 'Resolved to approve payments of £60.'],
    ['41?', '8.5?', 60],
  ],
  [['Resolved to buy a gate for £800 net, or £960 with VAT.'], [960]],
  [['Resolved to grant £800 to the band and £960 to the choir.'], [800, 960]],
  [['Resolved to spend £900 on the hall: £650 on the roof and £250 on paint.'], [900]],
])('counts %j as %j', async (lines, counted) => {
  expect(await amountsIn(lines)).toEqual(counted);
});

it('does not count a sum of a decision for which the model gives none', async () => {
  expect(await amountsIn(['Resolved to buy a gate for £800.'], [])).toEqual(['800?']);
});

it.each([
  ['points at it', 'Edith Pryor', 'Edith Pryor'],
  ['finds none', null, undefined],
  ['was not asked for it', undefined, 'Oak Ltd'],
])('has the right payee if the model %s', async (_, named, expected) => {
  const line = 'Resolved to pay £400 to Oak Ltd or its owner Edith Pryor.';
  const archive = await archiveOf(minutes(2031, '!4. Finance', line));
  await archive.assist((text) => {
    const at = (words: string) => pointerTo(text, words) ?? words;
    const amounts = [
      {
        at: at('£400'),
        kind: 'expenditure' as const,
        payee: named === undefined ? undefined : named === null ? [] : [at(named)],
      },
    ];
    const decisions = [{ text: [at(line)], outcome: 'adopted' as const, amounts }];
    const answer = answerTo(text);
    const item = { title: at('Finance'), number: null, level: 1 as const, votes: [], attachments: [], decisions };
    return { ...answer, items: [...answer.items, item] };
  });
  expect((await archive.record()).items.at(-1)?.decisions[0]?.amounts).toMatchObject([{ value: 400 }]);
  expect((await archive.record()).items.at(-1)?.decisions[0]?.amounts[0]?.payee?.name).toBe(expected);
});
