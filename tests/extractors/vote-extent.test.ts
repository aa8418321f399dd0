import { expect, it } from 'vitest';
import type { Vote, VoteContext } from '#extractors/resolve/votes/context.ts';
import { oneVotePerMotion } from '#extractors/resolve/votes/extent.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { itemMinutes } from '../facts/item-minutes.ts';

it.each([
  ['Nej til en ny legeplads: 20\nJa til en ny legeplads: 10', 'Forslaget blev dermed nedstemt.', 1],
  ['Der blev stemt ved håndsoprækning.', 'Forslaget blev nedstemt.', 2],
  ['Ændringsforslaget blev forkastet.', 'Forslaget blev nedstemt.', 2],
])('joins "%s" and "%s" only if the first is a tally without a result', async (first, second, count) => {
  const rules = await extractRuleFacts(itemMinutes('da', `${first}\n${second}`));
  const proposed = [first, second].map((text): Vote => {
    const start = rules.segmented.layout.text.indexOf(text);
    expect(start).toBeGreaterThan(0);
    return { start, end: start + text.length, role: 'vote', source: 'tagger', confidence: 0.8, result: 'fail' };
  });
  const context = { rules, headings: [], attendees: [] } as unknown as VoteContext;
  expect(oneVotePerMotion(proposed, context)).toHaveLength(count);
});
