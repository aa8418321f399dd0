// The invented records that the tests of `minutebook mcp` read.
import type { MinutesRecord } from '#schemas/record.ts';
import { ballot, decision, inventedRecord, item, on, person, section, vote } from '../catalogue/invented.ts';

export const granted = 'Der bevilges 250.000 kr.';
export const tally = 'For stemte 2. Imod stemte Bo Lind.';
export const printed = `${granted} ${tally} Sagen er slut.`;
export const carried = 'Vedtaget med 4 stemmer mod 1';
export const long = 'Én "lang" 😀 tekst\\. '.repeat(2_000);

export const council = inventedRecord({
  name: 'council',
  attendance: [person(1, 'Anna Holm'), person(2, 'Bo Lind', { party: 'V' })],
  items: [
    item(1, 'Ny cykelsti', {
      caseNumber: '24/101',
      sections: [section(printed, { evidence: on(3, 100, 100 + printed.length) })],
      decisions: [
        decision(1, granted, {
          outcome: 'adopted',
          votes: ['i1.v1'],
          amounts: [{ value: 250_000, currency: 'DKK', verbatim: '250.000 kr.', kind: 'expenditure' }],
        }),
      ],
      votes: [
        vote(1, [ballot('Bo Lind', 'p2', 'no')], {
          counts: { yes: 2, no: 1, abstain: null, absent: null },
          evidence: [...on(3, 125, 138), ...on(3, 139, 159)],
        }),
      ],
    }),
    item(2, 'Ansøgning', {
      sections: [section('Ansøger har cpr-nr. 070761-4285.'), section('', { heading: carried, evidence: [] })],
      votes: [vote(2, [], { resultVerbatim: 'Vedtaget', evidence: on(3, 800, 828) })],
    }),
    item(3, 'Kanariefugl', { public: false, caseNumber: '24/999', evidence: on(4, 900, 911) }),
  ],
  more: { review: { status: 'reviewed', unanchored: [], openedItems: [], closedText: [], closedNames: [] } },
});
const disputes: MinutesRecord['disputes'] = [
  { id: 'q1', role: 'heading', fact: 'i2', fields: [], decided: false, evidence: [] },
];
export const large = inventedRecord({
  name: 'large',
  date: '2023-01-09',
  items: Array.from({ length: 90 }, (_, i) => item(i + 1, `Vejarbejde ${i}`, { sections: i ? [] : [section(long)] })),
  more: { disputes },
});
export const restricted = inventedRecord({
  name: 'kanariefugl',
  date: '2022-01-10',
  attendance: [person(1, 'Ida Kanariefugl')],
  more: { supplied: { restricted: true } },
});
