// The scorers of whole archives, on rows and keys that are written out.
import { describe, expect, it } from 'vitest';
import { checkBusiness } from '#evaluation/archives/business.ts';
import type { FileKey, KeyedDecision } from '#evaluation/archives/key.ts';
import { checkRegister, type RegisterRow } from '#evaluation/archives/register.ts';
import { type Finding, type Measure, markedShare, scoreOf } from '#evaluation/archives/scores.ts';

const pier: KeyedDecision = { words: 'repair the old pier', outcome: 'adopted', kind: 'business' };
const row = (changes: Partial<RegisterRow> = {}): RegisterRow => ({
  ...{ title: 'Harbour', text: 'Resolved to repair the OLD PIÉR.', operative: null, outcome: 'adopted', page: 1 },
  ...{ item: 'i1', uncertain: false, divided: false, votes: [], sums: [] },
  ...changes,
});
const votes = (yes: number, no: number | null) => [{ yes, no, deciding: true, consent: false }];
const verdicts = (findings: Finding[], measure: Measure) =>
  findings.filter((each) => each.measure === measure).map(({ verdict }) => verdict);

describe('decisions, items and spending', () => {
  const check = (key: Omit<FileKey, 'file'>, read: Partial<Parameters<typeof checkBusiness>[1]>) =>
    checkBusiness({ file: 'may.pdf', ...key }, { decisions: [], items: [], attachments: [], amounts: [], ...read });

  it.each<[string, RegisterRow[], string[]]>([
    ['ignore case, diacritics and further words', [row()], ['right']],
    ['may take words from the title', [row({ title: 'The old pier', text: 'Agreed.' })], ['right']],
    ['need three quarters of the words', [row({ text: 'Repair the roof.' })], ['missed', 'false']],
    ['accept a narrower outcome', [row({ outcome: 'adopted-amended' })], ['right']],
    ['count another outcome as wrong', [row({ outcome: 'rejected' })], ['wrong']],
    ['count an unknown outcome only as missed', [row({ outcome: 'unknown' })], ['missed']],
    ['count a second row as false', [row({ outcome: 'rejected' }), row()], ['right', 'false']],
    ['allow taking note', [row(), row({ text: 'Noted.', outcome: 'noted' })], ['right']],
    ['allow an optional decision', [row(), row({ text: 'The report is accepted.' })], ['right']],
  ])('%s', (_, decisions, expected) => {
    const findings = check({ decisions: [pier], optional: ['report accepted'] }, { decisions });
    expect(verdicts(findings, 'decisions')).toEqual(expected);
  });

  it('count a wrong outcome as both false and missed', () => {
    const roof: KeyedDecision = { words: 'repair the roof', outcome: 'rejected' };
    const findings = check({ decisions: [pier, roof] }, { decisions: [row(), row({ text: 'Repair the roof.' })] });
    expect(scoreOf(findings, 'decisions')).toBe(50);
  });

  it('pair a title with the shortest that has its words', () => {
    const items = ['Harbour dues and other fees', 'Harbour dues'].map((text) => ({ text, page: 1 }));
    const findings = check({ items: ['harbour dues', 'Budget'] }, { items });
    expect(findings.map(({ verdict, detail }) => `${verdict} ${detail}`)).toEqual([
      'right harbour dues',
      'missed Budget',
      'false Harbour dues and other fees',
    ]);
    expect(scoreOf(findings, 'items')).toBeNull();
  });

  it.each([
    [995, 0, 'right'],
    [1_300, 0, 'false'],
    [900, 1, 'half'],
    [900, 0, 'missed'],
  ])('judge a total of %i with %i unknown amounts as %s', (value, unknown, verdict) => {
    const amounts = [
      { value, counted: 1, unknown: 0 },
      { value: 70, counted: 0, unknown },
    ];
    expect(verdicts(check({ spent: [1_000, 1_200] }, { amounts }), 'spending')).toEqual([verdict]);
  });
});

describe('the list of decisions', () => {
  const check = (key: Omit<FileKey, 'file'>, ...rows: RegisterRow[]) =>
    checkRegister({ file: 'may.pdf', ...key }, rows);

  it.each([
    ['business', undefined, ['right'], ['right']],
    ['business', 'procedure', ['missed'], ['missed']],
    ['procedure', 'business', ['false'], ['missed']],
    ['procedure', 'procedure', [], ['right']],
  ] as const)('scores %s that is listed as %s', (kind, listed, business, kinds) => {
    const findings = check({ decisions: [{ ...pier, kind }] }, row(listed && { kind: listed }));
    expect([verdicts(findings, 'business'), verdicts(findings, 'kinds')]).toEqual([business, kinds]);
  });

  it.each([
    [votes(5, null), 'right'],
    [votes(4, 1), 'false'],
    [[], 'missed'],
  ])('compares the deciding vote %j with a tally of 5-0', (votes, verdict) => {
    expect(verdicts(check({ decisions: [{ ...pier, tally: [5, 0] }] }, row({ votes })), 'tallies')).toEqual([verdict]);
  });

  it.each([
    ['QUILL, Inc.', true, ['right'], ['right']],
    [null, true, ['right'], ['missed']],
    ['Marsh Ltd', true, ['right'], ['missed', 'false']],
    ['Quill Ltd', false, ['missed'], ['missed']],
  ])('scores a sum to %s (counted: %s)', (payee, counted, paid, payees) => {
    const decisions = [{ ...pier, paid: [{ payee: 'Quill Ltd', sum: 800 }] }];
    const findings = check({ decisions }, row({ sums: [{ value: 800, counted, payee }] }));
    expect([verdicts(findings, 'paid'), verdicts(findings, 'payees')]).toEqual([paid, payees]);
  });

  it('leaves out the payees of a long list', () => {
    const sums = [{ value: 800, counted: true, payee: 'Quill Ltd' }];
    expect(verdicts(check({ decisions: [{ ...pier, paid: 'list' }] }, row({ sums })), 'payees')).toEqual([]);
  });

  it.each<[string, Partial<RegisterRow>, string[]]>([
    ['its tally', { divided: true, votes: votes(4, 3) }, ['right']],
    ['no tally', { divided: true }, ['missed']],
    ['another tally', { divided: true, votes: votes(6, 1) }, ['missed', 'false']],
    ['another outcome', { outcome: 'rejected', votes: votes(4, 3) }, ['missed', 'false']],
  ])('scores a divided vote that is listed with %s', (_, changes, expected) => {
    expect(verdicts(check({ contested: [{ ...pier, tally: [4, 3] }] }, row(changes)), 'contested')).toEqual(expected);
  });

  it('counts the wrong rows among the marked and the others', () => {
    const others = [row({ text: 'Sell the boat.', uncertain: true }), row({ text: 'Hm.', outcome: 'unknown' })];
    const findings = check({ decisions: [pier] }, row(), ...others);
    expect([scoreOf(findings, 'marked'), scoreOf(findings, 'unmarked'), markedShare(findings)]).toEqual([100, 0, 50]);
  });
});
