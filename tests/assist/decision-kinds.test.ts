// A model gives the kind of a decision. An answer without one leaves it to the word lists.
import { expect, it } from 'vitest';
import { answerTo, archiveOf, minutes } from './samples.ts';

it.each([
  [undefined, ['procedure', 'business']],
  ['step', ['step', 'step']],
] as const)('with the kind %s in the answer, the decisions are %j', async (kind, expected) => {
  const archive = await archiveOf(minutes());
  await archive.assist((text) => {
    const answer = answerTo(text);
    for (const decision of answer.items.flatMap(({ decisions }) => decisions)) if (kind) decision.kind = kind;
    return answer;
  });
  const { items } = await archive.record();
  expect(items.flatMap(({ decisions }) => decisions.map((decision) => decision.kind))).toEqual(expected);
});
