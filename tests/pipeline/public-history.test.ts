import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

it('withholds an entry of the history that names a closed attachment', async () => {
  const line = 'Appendix 1: Eviction (confidential)';
  const { record } = await extractPages(itemMinutes('en', `RESOLVED to sell the ferry.\nAttachments\n${line}`));
  const items = record.items.map((item) => ({
    ...item,
    history: item.attachments.map(({ evidence }) => ({
      body: null,
      date: null,
      itemNumber: null,
      text: line,
      evidence,
    })),
  }));
  expect(items.flatMap(({ history }) => history)).toHaveLength(1);
  expect(publicView({ ...record, items }).record?.items.flatMap(({ history }) => history)).toEqual([]);
});
