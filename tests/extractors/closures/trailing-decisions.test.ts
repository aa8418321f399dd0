import { expect, it } from 'vitest';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { asItems, typesetIn } from '#tests/facts/minutes-frames.ts';

it('withholds a decision below the signatures if it follows a closed item', async () => {
  const ending = 'The meeting closed at 9 pm.\n\nSigned\n\nRESOLVED that the clerk be paid.';
  const { record } = await extractPages(
    typesetIn('en', asItems(`{items}\n\n!3. Staff pay (confidential)\n\n${ending}`)),
  );
  const withheld = withheldItems(record, record.closures ?? []);
  const holders = record.items.filter((item) => JSON.stringify(item).includes('the clerk be paid'));
  expect(holders.length).toBeGreaterThan(0);
  expect(holders.filter(({ id }) => !withheld.has(id))).toEqual([]);
});
