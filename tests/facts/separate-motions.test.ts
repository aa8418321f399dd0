// Motions that follow each other in one item stay apart, however alike their words are.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from './item-minutes.ts';

it('keeps the same words apart that two members have seconded', async () => {
  const motion = (gift: string, seconder: string) =>
    `The committee recommended a gift to ${gift}. It was proposed by Cllr Ek and\nseconded by Cllr ${seconder} that the Council accepts this recommendation.`;
  const text = [motion('the brass band', 'Holm'), '', motion('the rowing club', 'Lund')].join('\n');
  const { record } = await extractPages(itemMinutes('en', text));
  expect(record.items[1]?.decisions.map(({ text }) => /Holm|Lund/u.exec(text)?.[0])).toEqual(['Holm', 'Lund']);
});
