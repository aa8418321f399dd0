// A profile moves the edges of decisions to where its examples have them.
import { expect, it } from 'vitest';
import { textKey } from '#extractors/annotations/quotes.ts';
import { waivedIn } from '#extractors/annotators/profile/residual/targets.ts';
import { exampleOf } from '#learning/profile/example.ts';
import { train } from '#learning/profile/train.ts';
import { extractPages, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import { type Profile, profile as profileSchema } from '#schemas/learning/profile.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { documentOf } from '../extractors/typeset.ts';
import { conventions, minutesWith } from './conventions.ts';

async function learn(convention: string[]) {
  const examples = await Array.fromAsync([0, 1], async (meeting) => {
    const { gold, pages } = minutesWith(convention, meeting);
    return exampleOf(gold, await extractRuleFacts(documentOf(...pages)));
  });
  return train(examples)({ formatVersion: '1.0.0', name: 'marsh' });
}

const read = async (convention: string[], ...profiles: Profile[]) =>
  (await extractPages(documentOf(...minutesWith(convention, 2).pages), undefined, undefined, { profiles })).record;
const textsOf = ({ items = [] }: GoldRecord | MinutesRecord) =>
  items.map(({ decisions = [] }) => decisions.map(({ text }) => textKey(text)));

it.each(Object.entries(conventions))('learns %s', async (_, convention) => {
  expect(textsOf(await read(convention, await learn(convention)))).toEqual(textsOf(minutesWith(convention, 2).gold));
});

it('keeps the constraints that the examples agree with', async () => {
  expect(waivedIn(await learn(['!Decision', '[The council approved the WORK.', 'It is done in MONTH.]']))).toEqual([]);
});

it('keeps all constraints for a profile that names none', async () => {
  const convention = conventions['a notice under the label'];
  const profile = await learn(convention);
  expect(waivedIn(profile)).toEqual(['rulesGiveEdges']);
  delete profile.learned?.models.constraints;
  expect(textsOf(await read(convention, profile))).toEqual(textsOf(await read(convention)));
});

it('loads a stored profile that waives a constraint which no longer exists, and keeps its other waivers', async () => {
  const convention = conventions['a notice under the label'];
  const stored = JSON.parse(JSON.stringify(await learn(convention)));
  const deleted = ['formHasVerdict', 'tabIsNoNumber', 'leadInIsNoItem', 'rowSharesStatus'];
  for (const name of deleted) stored.learned.models.constraints.weights[name] = [1];
  const profile = profileSchema.parse(stored);
  expect(waivedIn(profile)).toEqual(['rulesGiveEdges', ...deleted]);
  expect(textsOf(await read(convention, profile))).toEqual(textsOf(minutesWith(convention, 2).gold));
});

it('still reads a lost motion as rejected', async () => {
  const convention = conventions['a motion with its movers'];
  const { items } = await read(convention.with(-1, 'The motion was lost.]'), await learn(convention));
  expect(items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome))).toEqual(Array(3).fill('rejected'));
});
