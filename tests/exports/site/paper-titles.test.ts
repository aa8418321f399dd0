// The title under which a paper is published.
import { expect, it } from 'vitest';
import { headingOf, publicNameOf } from '#exports/site/documents/paper-titles.ts';
import { inventedRecord, item } from '#tests/catalogue/invented.ts';

const organization = 'Alder Court Owners';

function paper(header: string[], title: string | null = organization, heading?: string) {
  const record = inventedRecord({
    name: 'paper',
    organization,
    items: heading ? [item(1, heading, { number: null })] : [],
  });
  return {
    record: { ...record, documentKind: 'other' as const, meeting: { ...record.meeting, title } },
    ...{ header, text: [], appendices: [], withheldItems: [], withheldAttachments: 0, name: null },
  };
}

it.each([
  [paper([organization, 'Statutes', 'Adopted by the board']), 'Statutes'],
  [paper([`Statutes of ${organization}`]), `Statutes of ${organization}`],
  [paper([organization, 'Mill Street 17'], organization, 'Auditor’s report'), 'Auditor’s report'],
  [paper(['To:', 'All residents'], 'All residents', 'Extra payments'), 'Extra payments'],
  [paper(['Proposal for a bicycle shed', 'Source\tThe board'], 'The board'), 'Proposal for a bicycle shed'],
  [paper([organization, 'March 18, 2021']), null],
  [paper([organization, 'Dogs must be kept on a lead.']), null],
])('finds the heading of paper %#', (content, heading) => {
  expect(headingOf(content, organization)).toBe(heading);
});

it('keeps only the words of a file name that are public', () => {
  const content = paper([organization, 'These house rules apply to all.']);
  expect(publicNameOf('house_rules-2019.docx', content)).toBe('House rules 2019');
  expect(publicNameOf('rules for Thackeray 0101701234.pdf', content)).toBe('Rules');
  expect(publicNameOf('scan0001.pdf', content)).toBeNull();
});
