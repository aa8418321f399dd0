// What a model has read reaches the record: topics, the vote of each decision, movers, proxies and sums.
import { expect, it } from 'vitest';
import { repaired } from '#assist/endpoint/repair.ts';
import { type AnsweredItem, type AnsweredVote, type ModelAnswer, modelAnswer } from '#schemas/assist/model.ts';
import { answerTo, archiveOf, minutes, pointerTo } from './samples.ts';

type At = (words: string) => string;
type Decided = AnsweredItem['decisions'][number];

const item = (title: string, decisions: Decided[], votes: AnsweredVote[] = [], level: 1 | 2 = 1): AnsweredItem => ({
  ...{ title, number: null, level, decisions, votes, attachments: [] },
});
const decision = (text: string, more: Partial<Decided> = {}): Decided => ({
  ...{ text: [text], outcome: 'adopted', operative: [], amounts: [], kind: 'business', topic: 'none', votedAt: [] },
  ...more,
});
const vote = (at: string, more: Partial<AnsweredVote> = {}): AnsweredVote => ({
  ...{ at, result: 'pass', counts: null, mover: null, seconder: null, voters: [], majority: 'unstated' },
  ...more,
});
const blockOf = (pointer: string) => pointer.split('|')[0] ?? '';

/** Each line is a paragraph. */
async function recordOf(
  lines: string[],
  added: (at: At) => AnsweredItem[],
  more = (_at: At): Partial<ModelAnswer> => ({}),
) {
  const archive = await archiveOf(minutes(2031, ...lines.flatMap((line) => [line, ''])));
  const result = await archive.assist((text) => {
    const [answer, at] = [answerTo(text), (words: string) => pointerTo(text, words) ?? words];
    return { ...answer, items: [...answer.items, ...added(at)], ...more(at) };
  });
  expect(result).toMatchObject({ status: 'applied', dropped: 0 });
  return archive.record();
}
const itemsOf = async (lines: string[], added: (at: At) => AnsweredItem[]) =>
  (await recordOf(lines, added)).items.slice(3);

it('gives a topic to business only', async () => {
  const [gate] = await itemsOf(['!4. Gate', 'The hearing was closed.', 'A gate is bought.', 'So be it.'], (at) => [
    item(at('Gate'), [
      decision(at('The hearing was closed'), { kind: 'procedure', topic: 'governance' }),
      decision(at('A gate is bought'), { topic: 'recreation' }),
      decision(at('So be it')),
    ]),
  ]);
  expect(gate?.decisions.map(({ topic }) => topic)).toEqual([undefined, 'recreation', undefined]);
});

it('links a vote to the decision that names it, and not to the nearest', async () => {
  const lines = [
    'Plum moved to buy a gate.',
    'Reed moved to amend it to oak.',
    'That fell, 1-2.',
    'The first passed, 2-1.',
  ];
  const [gate] = await itemsOf(['!4. Gate', ...lines], (at) => [
    item(
      at('Gate'),
      [
        decision(at('Plum moved'), { votedAt: [at('The first passed, 2-1')] }),
        decision(at('Reed moved'), { outcome: 'rejected', kind: 'step', votedAt: [blockOf(at('That fell'))] }),
      ],
      [
        vote(at('That fell, 1-2'), { result: 'fail', counts: { yes: 1, no: 2, abstain: null } }),
        vote(at('The first passed, 2-1'), { counts: { yes: 2, no: 1, abstain: null } }),
      ],
    ),
  ]);
  const tallies = gate?.decisions.map(({ votes }) =>
    gate.votes.filter(({ id }) => votes.includes(id)).map(({ counts }) => counts.yes),
  );
  expect(tallies).toEqual([[2], [1]]);
});

it('gives one vote to all decisions and items that it settles', async () => {
  const lines = [
    '!4. Gate',
    '!5. Bench',
    '!6. Lamp',
    'The lamp is mended.',
    'The post is painted.',
    'All four went through, 2-1.',
  ];
  const items = await itemsOf(lines, (at) => {
    const votedAt = [at('All four went through, 2-1')];
    const decided = (words: string) => decision(at(words), { votedAt });
    return [
      item(at('Gate'), [decided('Gate')]),
      item(at('Bench'), [decided('Bench')]),
      item(
        at('Lamp'),
        [decided('The lamp is mended'), decided('The post is painted')],
        votedAt.map((each) => vote(each)),
      ),
    ];
  });
  expect(items.map(({ decisions }) => decisions.map(({ votes }) => votes))).toEqual([
    [[]],
    [[]],
    [['i6.v1'], ['i6.v1']],
  ]);
  expect(items[2]?.votes).toMatchObject([{ appliesTo: ['i4', 'i5'] }]);
});

it.each([
  ['Not a soul was of another mind.', 'unanimous', 'unanimous'],
  ['Most of the hands went up.', 'majority', 'majority'],
  ['Carried 2-1.', 'unanimous', null],
  ['Carried unanimously.', 'unstated', 'unanimous'],
] as const)('reads the majority of %j', async (line, majority, expected) => {
  const [gate] = await itemsOf(['!4. Gate', 'A gate is bought.', line], (at) => [
    item(at('Gate'), [decision(at('A gate is bought'), { votedAt: [at(line)] })], [vote(at(line), { majority })]),
  ]);
  expect(gate?.votes).toMatchObject([{ majority: expected }]);
});

it('keeps a mover without a vote, named where the motion is', async () => {
  const line = 'Plum had seen the hinges. A gate is bought at the urging of Plum.';
  const [gate] = await itemsOf(['!4. Gate', line], (at) => {
    const motion = `${at('A gate is bought')}|`;
    return [
      item(
        at('Gate'),
        [decision(motion, { votedAt: [motion] })],
        [vote(motion, { result: null, mover: `${blockOf(motion)}|Plum` })],
      ),
    ];
  });
  expect(gate?.votes).toMatchObject([{ mover: 'Plum', result: null, counts: { yes: null } }]);
  const [motion] = gate?.decisions[0]?.evidence ?? [];
  expect(gate?.votes[0]?.evidence.every(({ start }) => start >= (motion?.start ?? Number.POSITIVE_INFINITY))).toBe(
    true,
  );
});

it('says who holds a proxy', async () => {
  const { attendance } = await recordOf(
    ['Dora Wren sent her vote along with Boris Plum.'],
    () => [],
    (at) => ({
      attendance: [
        { status: 'present', role: 'member', names: [at('Ada Finch'), at('Boris Plum')] },
        { status: 'excused', role: 'member', names: [at('Dora Wren')] },
      ],
      proxies: [{ giver: at('Dora Wren'), holder: `${blockOf(at('Dora Wren'))}|Boris Plum` }],
    }),
  );
  expect(
    attendance.map(({ name, proxyHolder }) => [name, attendance.find(({ id }) => id === proxyHolder)?.name]),
  ).toEqual([
    ['Ada Finch', undefined],
    ['Boris Plum', undefined],
    ['Dora Wren', 'Boris Plum'],
  ]);
});

const paid = (at: string, ...payee: string[]) => ({ at, kind: 'expenditure' as const, payee });
async function sumsOf(lines: string[], decided: (at: At) => Decided) {
  const [gate] = await itemsOf(['!4. Gate', ...lines], (at) => [item(at('Gate'), [decided(at)])]);
  return gate?.decisions[0]?.amounts.map(({ value, kind, payee }) => [value, kind, payee?.name].join(' ').trim());
}

it.each(['12|1,250 euros', '12-13|1,250 euros'])('keeps a sum that spans two blocks, as in %s', async (form) => {
  const sums = await sumsOf(['We buy a gate for 1,250', 'euros from Oak Ltd.'], (at) => {
    const [first, second] = [blockOf(at('We buy')), blockOf(at('from Oak'))];
    const range = form.includes('-') ? `${first}-${second}` : first;
    return decision(`${first}-${second}`, { amounts: [paid(`${range}|1,250 euros`, at('Oak Ltd'))] });
  });
  expect(sums).toEqual(['1250 expenditure Oak Ltd']);
});

it('takes a sum that recurs from the motion, and equal payments from their own places', async () => {
  const line = 'Last year it was £40. We pay £40 to the Choir and £40 to the Band.';
  const sums = await sumsOf([line], (at) =>
    decision(`${at('We pay')}|`, { amounts: [paid(at('£40'), at('Choir')), paid(at('£40'), at('Band'))] }),
  );
  expect(sums).toEqual(['40 expenditure Choir', '40 expenditure Band']);
});

it.each([
  ['49.50', ['41 expenditure Oak Ltd', '8.5 expenditure Elm Press', '49.5 other']],
  ['52.50', ['41 other Oak Ltd', '8.5 other Elm Press', '52.5 expenditure']],
])('keeps the payees of a list whose total is %s', async (total, expected) => {
  const sums = await sumsOf(['Oak Ltd £41.00', 'Elm Press £8.50', `Total £${total}`, 'Resolved to pay these.'], (at) =>
    decision(at('Resolved to pay these'), {
      amounts: [paid(at('£41.00'), at('Oak Ltd')), paid(at('£8.50'), at('Elm Press')), paid(at(`£${total}`))],
    }),
  );
  expect(sums).toEqual(expected);
});

it('keeps the matter of a postponement', async () => {
  const [gate] = await itemsOf(
    ['!4. Gate', 'A farmer asks for a wider gate at the mill.', 'This was put off.'],
    (at) => [
      item(at('Gate'), [
        decision(at('This was put off'), { outcome: 'postponed', operative: [blockOf(at('A farmer'))] }),
      ]),
    ],
  );
  expect(gate?.decisions[0]?.operative).toMatchObject([{ text: 'A farmer asks for a wider gate at the mill.' }]);
});

it('counts each named voter, also a namesake of a guest and a nickname, but no party', async () => {
  const tallyOf = async (...names: string[]) => {
    const line = `Their hands rose: ${names.join(', ')}.`;
    const { items } = await recordOf(
      ['Guest: Tom Plum', '!4. Gate', 'A gate is bought.', line],
      (at) => [
        item(at('Gate'), [decision(at('A gate is bought'))], [vote(at(line), { voters: [{ option: 'yes', names }] })]),
      ],
      (at) => ({
        attendance: [
          { status: 'present', role: 'member', names: ['Ada Finch', 'Boris Plum', 'Cora Reed'].map(at) },
          { status: 'present', role: 'guest', names: [at('Tom Plum')] },
        ],
      }),
    );
    return items.at(-1)?.votes[0]?.counts.yes;
  };
  expect(await tallyOf('Finch', 'Plum', 'Reed')).toBe(3);
  expect(await tallyOf('Ada', 'Boris', 'Corrie')).toBe(3);
  expect(await tallyOf('Finch', 'Reed', 'Labour')).toBeNull();
});

it('keeps the payee of a sum that the report prints too', async () => {
  const sums = await sumsOf(['Roof £900', 'Wall £75', 'We grant £900 and £75 to the Choir.'], (at) => {
    const motion = blockOf(at('We grant'));
    return decision(motion, { amounts: ['£900', '£75'].map((sum) => paid(`${motion}|${sum}`, at('Choir'))) });
  });
  expect(sums?.filter((sum) => sum.includes('expenditure'))).toEqual(['900 expenditure Choir', '75 expenditure Choir']);
});

it('gives a decision to each of two items that share one sentence', async () => {
  const items = await itemsOf(['!4. Gate', '!5. Bench', 'Both were approved, 2-1.'], (at) => {
    const joint = at('Both were approved, 2-1');
    const decided = [decision(joint, { votedAt: [joint] })];
    return [item(at('Gate'), decided), item(at('Bench'), decided, [vote(joint)])];
  });
  expect(items.map(({ decisions }) => decisions.map(({ text }) => text))).toEqual([
    ['Gate'],
    ['Both were approved, 2-1.'],
  ]);
  expect(items[1]?.votes).toMatchObject([{ appliesTo: ['i4'] }]);
});

it("gives no decision the vote that another item's decision names", async () => {
  const [gate] = await itemsOf(
    ['!4. Gate', 'The report was received.', 'The bench passed, 2-1.', '!5. Bench'],
    (at) => [
      item(at('Gate'), [decision(at('The report was received'))], [vote(at('The bench passed, 2-1'))]),
      item(at('Bench'), [decision(at('Bench'), { votedAt: [at('The bench passed, 2-1')] })]),
    ],
  );
  expect(gate).toMatchObject({ decisions: [{ votes: [] }], votes: [{ appliesTo: ['i5'] }] });
});

it('drops a pointer at a masked name', async () => {
  const archive = await archiveOf(minutes());
  const result = await archive.assist((text) => ({
    ...answerTo(text),
    attachments: [`${blockOf(pointerTo(text, 'stile') ?? '')}|████`],
  }));
  expect([result.dropped, (await archive.record()).attachments]).toEqual([1, []]);
});

it('takes closing words from an earlier block of the range', async () => {
  const [gate] = await itemsOf(['!4. Gate', 'We buy a gate of oak. It is dear.', 'Nothing more.'], (at) => [
    item(at('Gate'), [decision(`${blockOf(at('We buy'))}-${blockOf(at('Nothing more'))}|We buy|of oak`)]),
  ]);
  expect(gate?.decisions).toMatchObject([{ text: 'We buy a gate of oak.' }]);
});

it('takes null for no topic and no majority, where a server does not enforce the schema', () => {
  const items = ['1', '2', '3', '4'].map((at) => ({
    ...item(at, []),
    decisions: [{ ...decision(at), topic: null }],
    votes: [{ ...vote(at), majority: null }],
  }));
  const answer = modelAnswer.parse(repaired({ ...answerTo(''), items }, modelAnswer));
  expect(answer.items.map(({ decisions, votes }) => [decisions.length, votes.length])).toEqual(Array(4).fill([1, 1]));
});
