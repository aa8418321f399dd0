// Three invented municipalities. Each has a "Byrådet", and the name of one is part of another's.
import type { Decision, MinutesRecord } from '#schemas/record.ts';
import { decided, meeting } from '../exports/site/publishing.ts';
import { attachment, decision, on, person, section } from './invented.ts';

export const [elm, northElm, oak] = ['Elmby Kommune', 'Nørre Elmby Kommune', 'Egeskov Kommune'] as const;
const members = {
  [elm]: ['Anna Holm', 'Bo Lind', 'Carl Dam'],
  [northElm]: ['Dorte Holm', 'Erik Vang', 'Frida Bro'],
  [oak]: ['Gorm Skov', 'Hanne Krog', 'Ib Toft'],
};

function held(organization: keyof typeof members, date: string, title: string, outcome: Decision['outcome'], sum = 0) {
  const amounts = sum
    ? [{ value: sum, currency: 'DKK', verbatim: `${sum} kr.`, kind: 'expenditure' as const, evidence: on(1) }]
    : [];
  const text = sum ? `Byrådet bevilgede ${sum} kr. til ${title}.` : `Byrådet behandlede ${title}.`;
  const attachments =
    title === 'Budget' ? [attachment('i1.a1', 'Budgetoversigt 2025', { fileName: 'Budgetoversigt 2025.pdf' })] : [];
  return meeting(`${organization} ${date}`, {
    ...{ organization, date },
    attendance: members[organization].map((name, at) => person(at + 1, name, { role: 'member', status: 'present' })),
    items: [
      decided(1, title, {
        attachments,
        sections: [section(text)],
        decisions: [decision(1, text, { outcome, amounts })],
      }),
    ],
  });
}

const paper = (name: string, organization: string | null, title: string): MinutesRecord =>
  meeting(name, {
    ...{ organization, body: null, date: null, attendance: [] },
    items: [decided(1, title, { decisions: [] })],
    more: { documentKind: 'other' },
  });

/** It is an attachment of Elmby's minutes, and prints the name of a firm. */
export const budget = paper('Budgetoversigt 2025', 'Revisionsfirmaet Tal', 'Anlægsramme');

export const region: readonly MinutesRecord[] = [
  held(elm, '2023-02-06', 'Solceller på hallen', 'postponed'),
  held(elm, '2024-03-04', 'Solceller på skolen', 'adopted-amended', 50_000),
  held(elm, '2024-10-07', 'Budget', 'adopted'),
  held(northElm, '2024-04-08', 'Solceller ved åen', 'rejected'),
  held(northElm, '2024-05-06', 'Ny legeplads', 'adopted', 7_000),
  held(oak, '2019-01-07', 'Cykelsti', 'postponed'),
  held(oak, '2019-02-04', 'Bibliotek', 'adopted'),
  budget,
];
