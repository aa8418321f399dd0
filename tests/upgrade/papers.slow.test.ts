// The frozen store 0.13.0-papers (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { withAnswers } from '../answers.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the links of papers and the withheld attachment, also in a new extraction', async () => {
  const open = () => cliFor(withAnswers(copyFrozen('0.13.0-papers')));
  let { json } = open();
  const expectEffects = async () => {
    expect(await json('papers')).toMatchObject({
      links: [
        { paperName: 'scan.txt', itemNumber: '1', attachmentName: expect.stringContaining('Survey') },
        { paperName: 'Rent arrears.txt', itemNumber: '2' },
      ],
      unlinked: [{ name: 'Survey of the pier.txt' }],
    });
    expect(JSON.stringify(await json('search', 'owes OR piles', '--public'))).toMatch(/^(?!.*Yarrow).*rotten/);
  };
  await expectEffects();
  // Public output has read that copy again.
  const untouched = open();
  json = untouched.json;
  await untouched.upgrade('0.13.0-papers');
  await expectEffects();
});
