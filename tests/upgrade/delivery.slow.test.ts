// The frozen store 0.14.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withAnswers } from '../answers.ts';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';

it('keeps the answers about a delivery, and what its papers and Word files hide', async () => {
  const open = () => cliFor(withAnswers(copyFrozen('0.14.0')), { MINUTEBOOK_LIBREOFFICE: 'none' });
  let { json } = open();
  const expectEffects = async () => {
    expect(await json('corrections', 'prompts')).toMatchObject({
      prompts: [{ words: ['01632 960123'], places: 3, dismissed: true }],
    });
    expect(await json('spending')).toMatchObject({
      years: [
        { organization: 'Elm Park Charity', body: 'Trustees', total: 4200, confirmedTotal: 4200 },
        { organization: 'Elm Park Harbour Board', total: 5800 },
        { organization: 'Wrenfield Parish Council', total: 1450 },
      ],
    });
    const { links } = await json('papers', 'list', 'april.txt');
    expect(links).toMatchObject([{ paperName: 'Survey of the pier.txt', itemNumber: '1' }]);
    const feed = newFolder();
    await json('export', '--to', 'ndjson', '--passages', '--public', '--out', feed);
    const passages = fs.readFileSync(path.join(feed, 'passages.ndjson'), 'utf8');
    for (const shown of ['To consider the estimates', 'piles are rotten', 'Two boatyards', 'newsletter'])
      expect(passages).toContain(shown);
    expect(passages).not.toMatch(/Yarrow|Quillfeather|lease be extended/);
  };
  await expectEffects();
  // Public output has read that copy again.
  const untouched = open();
  json = untouched.json;
  await untouched.upgrade('0.14.0');
  await expectEffects();
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
