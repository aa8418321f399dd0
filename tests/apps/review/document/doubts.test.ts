import { expect, it } from 'vitest';
import { doubtCount, doubtsFrom, doubtsOf, withoutOptional } from '#apps/review/document/facts/doubts.ts';
import { type Fact, factsOf } from '#apps/review/document/facts/facts.ts';
import { adviceAgainst } from '#learning/profile/report-text.ts';
import { attachment, decision, inventedRecord, item, on, person, vote } from '#tests/catalogue/invented.ts';

const low = { confidence: 0.5 };
const facts = factsOf(
  inventedRecord({
    name: 'a',
    attendance: [person(1, 'Anna Holm', low), person(2, 'Bo Vang')],
    items: [
      item(1, 'Roof', {
        attachments: [attachment('a1', 'Quote', low), attachment('a2', 'Photo'), attachment('a3', 'Plan', low)],
      }),
      item(2, 'Wall', { decisions: [decision(2, 'Approved.', low)], attachments: [attachment('a4', 'Map', low)] }),
      item(3, 'Gate', low),
    ],
    more: { issues: [{ code: 'HIDDEN_TEXT', severity: 'warning', path: '/items/2', message: 'Hidden', evidence: [] }] },
  }),
);
const doubts = doubtsOf(facts);
const named = (lists: Iterable<readonly Fact[]>) => Array.from(lists, (list) => list.map(({ text }) => text).join('+'));
const fact = (text: string) => facts.find((one) => one.text === text);

it('ranks doubts by consequence, with one for the attachments of each item', () => {
  expect(named(new Set(doubts.values()))).toEqual(['Hidden', 'Approved.', 'Gate', 'Anna Holm', 'Quote+Plan', 'Map']);
  expect(doubtCount(doubts)).toBe(6);
});

it('lists by default the warnings of privacy and lost text, and the kinds that are mostly errors', () => {
  expect(named(new Set(withoutOptional(doubts).values()))).toEqual(['Hidden']);
  const codes = ['PERSONAL_NUMBER', 'TEXT_LOST', 'NO_DATE', 'VOTER_TWICE', 'SEVERAL_MEETINGS', 'NO_ITEMS'] as const;
  const issues = codes.map((code) => ({ code, severity: 'warning' as const, path: '', message: code, evidence: [] }));
  const all = doubtsOf(factsOf(inventedRecord({ name: 'd', more: { issues } })));
  expect(doubtCount(all)).toBe(6);
  expect(named(new Set(withoutOptional(all).values())).sort()).toEqual(codes.slice(0, 4).sort());
});

it('goes on in that order from any fact', () => {
  expect(named(doubtsFrom(facts, doubts, fact('Bo Vang'), 1))).toEqual(['Quote+Plan', 'Map']);
  expect(named(doubtsFrom(facts, doubts, fact('Gate'), -1))).toEqual(['Approved.', 'Hidden']);
});

it('shows a recurring doubt once, and what may be false before what may be missing', () => {
  const texts = ['Permit 12 granted.', 'Noted.', 'Permit 13 granted'];
  const issues = (['OUTCOME_UNKNOWN', 'PERSONAL_NUMBER'] as const).flatMap((code) =>
    [0, 2].map((i) => ({ code, severity: 'warning' as const, path: `/items/${i}`, message: code, evidence: [] })),
  );
  const all = factsOf(
    inventedRecord({
      name: 'b',
      attendance: [person(1, 'Anna', low), person(2, 'Bo', { ...low, status: 'excused' }), person(3, 'Ida', low)],
      items: texts.map((text, i) => item(i + 1, 'Permit', { decisions: [decision(i + 1, text, low)] })),
      more: { issues },
    }),
  );
  const found = doubtsOf(all);
  const last = ['Anna+Ida', 'Bo', 'OUTCOME_UNKNOWN+OUTCOME_UNKNOWN'];
  const permits = 'Permit 12 granted.+Permit 13 granted';
  expect(named(new Set(found.values()))).toEqual(['PERSONAL_NUMBER', 'PERSONAL_NUMBER', permits, 'Noted.', ...last]);
  expect(
    named(
      doubtsFrom(
        all,
        found,
        all.find(({ text }) => text === 'Noted.'),
        1,
      ),
    ),
  ).toEqual(last);
});

it.each([
  ['Approved.', 0.55, 'text-layer', 0],
  ['Approved.', 0.55, 'ocr', 1],
  ['Anna Holm', 0.75, 'text-layer', 1],
])('given the tagger’s “%s” at %d from %s, has %i doubts', (text, confidence, source, count) => {
  const evidence = [{ page: 1, box: [0, 0, 9, 9], start: 0, end: 9, source, rule: 'tagger' }];
  expect(doubtsOf([{ ...fact(text), confidence, evidence } as never]).size).toBe(count);
});

it.each([
  [{ rules: 0.91, profile: 0.9 }, true],
  [{ rules: 0.9, profile: 0.9 }, false],
  [{ rules: 0.5, profile: 0 }, true],
  [{ rules: 0.5, profile: null }, false],
  [null, false],
])('with the score %j, advises against a profile: %s', (score, isAdvised) => {
  expect(adviceAgainst(score) !== null).toBe(isAdvised);
});

it('lists contradictions first, then the likeliest false decisions, and no doubt about extent alone', () => {
  const tagged = (id: string, text: string, confidence: number, votes: string[] = []) =>
    decision(1, text, {
      id,
      outcome: 'adopted',
      confidence,
      votes,
      evidence: on(2).map((at) => ({ ...at, rule: 'tagger-decision' })),
    });
  const weak = 'The wall will be painted in the spring.';
  const talk = 'Members agreed that the old roof looks poor.';
  const record = inventedRecord({
    name: 'c',
    items: [
      item(1, 'Wall', { decisions: [tagged('i1.d1', weak, 0.4)] }),
      item(2, 'Roof', {
        decisions: [
          tagged('i2.d1', talk, 0.95),
          tagged('i2.d2', 'Moved to have the roof repaired this year.', 0.2, ['i2.v1']),
        ],
        votes: [vote(2, [])],
      }),
    ],
    more: {
      issues: [
        { code: 'VOTE_TALLY_MISMATCH', severity: 'warning', path: '/items/1/votes/0', message: 'Count', evidence: [] },
      ],
    },
  });
  expect(named(new Set(doubtsOf(factsOf(record)).values()))).toEqual(['Count', talk, weak]);
});
