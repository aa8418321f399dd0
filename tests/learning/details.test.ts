// What a profile learns about movers, ballots and amounts.
import { expect, it } from 'vitest';
import { exampleOf } from '#learning/profile/example.ts';
import { learnProfile } from '#learning/profile/learn.ts';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';

const start: Profile = { formatVersion: '1.0.0', name: 'harbour' };
const members = ['Quill', 'Marlow', 'Tennant', 'Oakes'];
const things = ['pier', 'crane', 'beacon', 'ferry'];
const moverOf = (year: number, index: number) => members[(year + index) % members.length] ?? '';

/** The parsers do not know this wording for a mover, who is also named in the roll call. */
const minutes = (year: number) =>
  documentOf(
    [
      '!Saltmere Harbour Board',
      `Minutes of the meeting held on 4 March ${year}`,
      `Present: ${members.join(', ')}`,
      ...things.flatMap((thing, i) => [
        `!${i + 1}. The ${thing}`,
        `At the instance of ${moverOf(year, i)}, it was resolved to paint the ${thing} for £${year + i}.`,
        `Ayes: ${members.join(', ')}. Nays: None. Motion carried.`,
      ]),
    ].flatMap((line) => [line, '']),
  );

async function example(year: number, change = (record: MinutesRecord) => record) {
  const record = change(structuredClone((await extractPages(minutes(year))).record));
  return { ...(await exampleOf(goldOf(record), await extractRuleFacts(minutes(year)))), record };
}

const withMovers = (year: number) => (record: MinutesRecord) => {
  for (const [i, { votes }] of record.items.entries()) for (const vote of votes) vote.mover = moverOf(year, i);
  return record;
};

it('learns the mover from the motion, and not from the roll call', async () => {
  const examples = [await example(2001, withMovers(2001)), await example(2002, withMovers(2002))];
  const { profile } = learnProfile(examples, start);
  const { record } = await extractPages(minutes(2003), undefined, undefined, { profiles: [profile], force: true });
  expect(record.items.map(({ votes }) => votes[0]?.mover)).toEqual(things.map((_, i) => moverOf(2003, i)));
});

it.each([
  ['movers', ({ votes }) => votes.map((vote) => Object.assign(vote, { mover: 'Nobody' }))],
  ['ballots', ({ votes }) => votes.map((vote) => vote.ballots.pop())],
  ['amounts', ({ decisions }) => decisions.map((decision) => decision.amounts.pop())],
] as [string, (item: MinutesRecord['items'][number]) => unknown][])('counts %s in the agreement', async (_, spoil) => {
  const spoiled = await example(2001, (record) => {
    for (const item of record.items) spoil(item);
    return record;
  });
  expect(learnProfile([await example(2001)], start).agreement.rules).toBe(1);
  expect(learnProfile([spoiled], start).agreement.rules).toBeLessThan(1);
});
