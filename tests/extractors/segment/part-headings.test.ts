import { describe, expect, it } from 'vitest';
import { layOut } from '../../../extractors/layout/lay-out.ts';
import { segment } from '../../../extractors/segment/segment.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { documentOf } from '../typeset.ts';

const prose = 'The council was told of the work on the harbour and of the costs of it.';

const itemsOf = (lines: readonly string[]) => {
  const { items, layout } = segment(layOut(documentOf([...opening, ...lines])));
  return items.map((item) => `${item.level} ${item.number ?? '-'} ${sliceOf(layout.text, item.title)}`);
};

const opening = [
  'The board met in the town hall, all its members being present, and was opened by the chair of it.',
  prose,
  '',
];

const item = (heading: string) => [heading, prose, ''];

describe('plain headings right above numbers that run through', () => {
  it('are items, and the numbered ones below them sub-items', () => {
    expect(
      itemsOf([
        'GENERAL BUSINESS',
        '',
        ...item('!2024-041 – Minutes of the last meeting'),
        ...item('!2024-042 – Election of a deputy'),
        'HARBOURS AND ROADS',
        '',
        ...item('!2024-043 – The mole'),
        'SCHOOLS AND CULTURE',
        '',
        ...item('!2024-044 – The library'),
        ...item('!2024-045 – The theatre'),
      ]),
    ).toEqual([
      '1 - GENERAL BUSINESS',
      '2 2024-041 Minutes of the last meeting',
      '2 2024-042 Election of a deputy',
      '1 - HARBOURS AND ROADS',
      '2 2024-043 The mole',
      '1 - SCHOOLS AND CULTURE',
      '2 2024-044 The library',
      '2 2024-045 The theatre',
    ]);
  });

  it('may be but two, the last of them a known title above text', () => {
    expect(
      itemsOf([
        ...item('!1. Minutes of the last meeting'),
        'MATTERS FOR DECISION',
        '',
        ...item('!2. The mole'),
        ...item('!3. The library'),
        ...item('OTHER BUSINESS'),
      ]),
    ).toEqual([
      '1 1 Minutes of the last meeting',
      '1 - MATTERS FOR DECISION',
      '2 2 The mole',
      '2 3 The library',
      '1 - OTHER BUSINESS',
    ]);
  });

  it('are none where most lines of their look stand above text', () => {
    const numbers = itemsOf([
      ...item('!1. Minutes of the last meeting'),
      ...item('WHAT WAS SAID OF IT'),
      ...item('!2. The mole'),
      ...item('WHAT WAS SAID OF THAT'),
      ...item('!3. The library'),
    ]).filter((line) => /\d\.? (?:Minutes|The)/u.test(line));
    expect(numbers).toEqual(['1 1 Minutes of the last meeting', '1 2 The mole', '1 3 The library']);
  });

  it('stand above the numbers of files in brackets, however long their titles', () => {
    const file = (number: string, title: string) =>
      item(`(${number}) ${title} for the coming year, as the clerk advised.`);
    const files = itemsOf([
      ...item('ROLL CALL'),
      ...item('CONSENT CALENDAR'),
      ...file('22-365', 'Painting of the town hall'),
      ...file('*22-366', 'Repairs of the mole and of the pier'),
      ...file('22-367', 'Hearing on the fees of the harbour'),
      ...file('22-367A', 'Approving the fees of the harbour'),
      ...item('REGULAR AGENDA ITEMS'),
      ...file('22-368', 'Lease of the mole to the sailing club'),
      ...item('COUNCIL COMMUNICATIONS'),
      ...file('22-369', 'Grant to the rowing club'),
    ]).map((line) => line.slice(0, 12));
    expect(files).toEqual([
      '1 - ROLL CAL',
      '1 - CONSENT ',
      '2 22-365 Pai',
      '2 22-366 Rep',
      '2 22-367 Hea',
      '2 22-367A Ap',
      '1 - REGULAR ',
      '2 22-368 Lea',
      '1 - COUNCIL ',
      '2 22-369 Gra',
    ]);
  });
});
