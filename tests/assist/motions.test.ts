// The extent of a motion, and the entries of a consent agenda, in scripted answers.
import { expect, it } from 'vitest';
import type { AnsweredItem, AnsweredVote } from '#schemas/assist/model.ts';
import { answerTo, archiveOf, minutes, pointerTo } from './samples.ts';

type At = (words: string) => string;

const item = (title: string, level: 1 | 2, facts: Partial<AnsweredItem>): AnsweredItem => ({
  ...{ title, number: null, level, decisions: [], votes: [], attachments: [] },
  ...facts,
});
const carried = (at: string): AnsweredVote => ({
  ...{ at, result: 'pass', counts: null },
  ...{ mover: null, seconder: null, voters: [] },
});

/** The items that the answer adds to those of the usual minutes. */
async function itemsOf(lines: string[], added: (at: At) => AnsweredItem[]) {
  const archive = await archiveOf(minutes(2031, ...lines));
  const result = await archive.assist((text) => {
    const answer = answerTo(text);
    return { ...answer, items: [...answer.items, ...added((words) => pointerTo(text, words) ?? words)] };
  });
  expect(result).toMatchObject({ status: 'applied', dropped: 0 });
  return (await archive.record()).items.slice(3);
}

const decided = async (lines: string[], ...cuts: string[][]) => {
  const [gate] = await itemsOf(['!4. Gate', ...lines], (at) => [
    item(at('Gate'), 1, {
      decisions: cuts.map((cut) => ({ text: cut.map(at), outcome: 'adopted' })),
      votes: lines.some((line) => line.includes('Motion carried')) ? [carried(at('Motion carried'))] : [],
    }),
  ]);
  return gate?.decisions.map(({ text, votes }) => [text.replace(/\.$/u, ''), ...votes]);
};

it.each([
  [['to buy a new gate']],
  [['Plum moved to buy a new gate']],
  [['Plum moved to buy a new gate. Reed seconded. Motion carried.']],
  [['to buy a new gate', 'Motion carried']],
])('gives a reported motion its sentence, and its vote, when the answer takes %j', async (cut) => {
  expect(await decided(['It is rotten. Plum moved to buy a new gate. Reed seconded. Motion carried.'], cut)).toEqual([
    ['Plum moved to buy a new gate', 'i4.v1'],
  ]);
});

it.each([
  ['Plum moved to buy a gate, which passed 3-0.', ['to buy a gate, which passed']],
  ['The council agreed by 2 to 1 to buy a gate.', ['The council agreed', 'to buy a gate']],
])('cuts no tally out of "%s"', async (line, cut) => {
  expect(await decided([line], cut)).toEqual([[line.slice(0, -1)]]);
});

it('leaves out the lead-in of a quoted motion', async () => {
  const line = 'Moved by Plum, seconded by Reed: That a new gate be bought.';
  expect(await decided([line], ['That a new gate be bought'])).toEqual([['That a new gate be bought']]);
});

it('keeps two motions of one sentence apart', async () => {
  const cuts = ['to buy a gate', 'to sell the mower'];
  const line = 'Plum moved to buy a gate, and Reed moved to sell the mower.';
  expect(await decided([line], ...cuts.map((cut) => [cut]))).toEqual(cuts.map((cut) => [cut]));
});

it('reads the movers beside a decision that has no tally', async () => {
  const [gate] = await itemsOf(['!4. Gate', 'A new gate was approved. Prop: Plum 2nd: Reed'], (at) => [
    item(at('Gate'), 1, { decisions: [{ text: [at('A new gate was approved.')], outcome: 'adopted' }] }),
  ]);
  expect(gate?.votes).toMatchObject([{ mover: 'Plum', seconder: 'Reed', result: null }]);
});

const entries = ['Hire of a skip for £300', 'Permit for the spring fair'];
const motion = 'Plum moved to approve the consent agenda';
const consent = ['!4. Consent agenda', `a) ${entries[0]}`, `b) ${entries[1]}`, `${motion}. Motion carried.`];

it.each(['its own words', 'the motion'])('shares the outcome with a consent entry that points at %s', async (form) => {
  const items = await itemsOf(consent, (at) => {
    const amounts = [{ at: at('£300'), kind: 'expenditure' as const }];
    const decision = (words: string, isPaid: boolean) => [
      { text: [at(words)], outcome: 'adopted' as const, amounts: isPaid ? amounts : [] },
    ];
    const votes = [carried(at('Motion carried'))];
    const isOwn = form === 'its own words';
    return [
      item(at('Consent agenda'), 1, isOwn ? { decisions: decision(motion, true), votes } : {}),
      ...entries.map((entry, i) =>
        item(at(entry), 2, { decisions: decision(isOwn ? entry : motion, i === 0), votes: isOwn ? [] : votes }),
      ),
    ];
  });
  expect(items).toMatchObject([
    {
      decisions: [{ text: expect.stringContaining(motion), votes: ['i4.v1'], amounts: [] }],
      votes: [{ appliesTo: ['i5', 'i6'] }],
    },
    { parent: 'i4', decisions: [{ text: entries[0], outcome: 'adopted', amounts: [{ value: 300 }] }], votes: [] },
    { parent: 'i4', decisions: [{ text: entries[1], outcome: 'adopted', amounts: [] }], votes: [] },
  ]);
});

it('finds no voter inside the double name of another', async () => {
  const names = ['Ek', 'Lund', 'Ek-Holm'];
  const [gate] = await itemsOf(['!4. Gate', 'Carried by Ek, Lund and Ek-Holm.'], (at) => [
    item(at('Gate'), 1, {
      votes: [{ ...carried(at('Carried by Ek, Lund and Ek-Holm')), voters: [{ option: 'yes', names }] }],
    }),
  ]);
  expect(gate?.votes[0]?.ballots.map(({ name }) => name)).toEqual(names);
});
