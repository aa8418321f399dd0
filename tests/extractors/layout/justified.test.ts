import { describe, expect, it } from 'vitest';
import { bodyOf, full, layoutOf, pageOf, prose } from './placed.ts';

describe('a justified line with wide spaces', () => {
  it.each([
    [
      'in an indented paragraph',
      [full('A survey of the piles was ordered from the firm', 90), full('that built the pier.', 90)],
    ],
    [
      'of two words',
      [
        full('A survey of the piles was ordered from the state', 70),
        full('harbour inspectorate', 70),
        { text: 'yesterday.', x: 70 },
      ],
    ],
    [
      'at the start of a paragraph',
      [full('Members asked the', 80), { text: 'Wasserstrassenverwaltungsbehörde.', x: 80 }],
    ],
  ])('is text %s', (_, lines) => {
    expect(bodyOf([...prose, ...lines]).slice(1)).toEqual([lines.map(({ text }) => text).join(' ')]);
  });

  it('is text after a bullet', () => {
    const body = bodyOf([
      ...prose,
      { text: '•', x: 80, y: 320 },
      { ...full('Proposal to rename the', 95), y: 320 },
      { text: 'Hafenentwicklungsgesellschaft.', x: 95 },
    ]);
    expect(body.slice(1)).toEqual(['• Proposal to rename the Hafenentwicklungsgesellschaft.']);
  });

  it('is not a row of an evenly spaced table', () => {
    const rows = [full('Member Party Ballot', 80), full('Nilsen Green Absent', 80), full('Larsen Union Voting', 80)];
    expect(bodyOf([...prose, ...rows]).slice(1)).toEqual(rows.map(({ text }) => text.replaceAll(' ', '\t')));
  });

  it('is not a row with a rule between its cells', () => {
    const page = pageOf([...prose, { ...full('Member Party Ballot', 80), y: 320 }, { text: 'Nilsen', x: 80 }]);
    const ruled = { ...page, rules: [{ x1: 150, y1: 305, x2: 150, y2: 340, width: 1 }] };
    expect(layoutOf(ruled).text).toContain('Member\tParty\tBallot');
  });
});
