import { expect, it } from 'vitest';
import { type Grant, repeatedGrants } from '../../catalogue/links/amounts.ts';

const grantOn = (day: number, title: string): Grant => ({
  ...{ id: `a${day}`, decision: `d${day}`, sum: '40 GBP', offset: 100, wording: 'Approved.' },
  ...{ isOperative: false, isApart: true, isVoted: false, isInTitle: false },
  ...{ value: 40, verbatim: '£40', currency: 'GBP', payee: null, payeeId: null, period: null, isSpent: false },
  item: {
    ...{ id: `i${day}`, parent: null, title, language: 'en', scope: 's', meeting: `m${day}`, day },
    ...{ bodyId: 'b', caseId: 'c', hasCaseNumber: false, isIneffective: false },
    ...{ hasPassed: true, reading: 0, next: null },
  },
});

it.each([
  ['Repair of the harbour bench', ['a1']],
  ['Schedule of harbour payments', []],
])('of an equal sum under "%s" in two months, leaves out %j', (title, repeated) => {
  expect([...repeatedGrants([grantOn(1, title), grantOn(29, title)], []).keys()]).toEqual(repeated);
});
