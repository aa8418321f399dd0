import { describe, expect, it } from 'vitest';
import { withEnclosureLines } from '../../../extractors/segment/sections/enclosure-lines.ts';
import { attachmentsOf } from '../../../extractors/sources/rules/attachments/attachments.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

function ofFirstItem(...lines: readonly string[]) {
  const segmented = withEnclosureLines(
    segmentedText([
      '!Minutes',
      '',
      '!1. Budget',
      ...englishText,
      '',
      ...lines,
      '',
      '!2. Any other business',
      ...englishText,
    ]),
  );
  const item = segmented.items[0];
  const found = attachmentsOf(segmented).items.get('i1') ?? [];
  return {
    names: found.map(({ name, reference }) => (reference === null ? name : `${name} | ${reference}`)),
    decisions: (item?.sections ?? [])
      .filter(({ role }) => role === 'decision')
      .map(({ body }) => segmented.layout.text.slice(body.start, body.end)),
  };
}

describe('papers listed without a heading', () => {
  it('are files printed with their size, wherever they stand', () => {
    const { names, decisions } = ofFirstItem(
      '!Decision',
      'The budget was approved.',
      '',
      'Draft budget 2024.docx (41 KB)',
      '',
      'Accounts.pdf (1,044 KB)',
    );
    expect(names).toEqual(['Draft budget 2024.docx', 'Accounts.pdf']);
    expect(decisions).toEqual(['The budget was approved.']);
  });

  it('may have the word with its number in one cell and the name in the next', () => {
    const cells = (number: string, name: string) => `${number.padEnd(30)}${name}`;
    const { names } = ofFirstItem(
      cells('Appendix 1', 'Inspection report'),
      cells('Appendix 2', 'Map (closed, Act 7 § 24)'),
    );
    expect(names).toEqual(['Inspection report', 'Map']);
  });

  it('end the decision above them', () => {
    expect(ofFirstItem('!Decision', 'Approved.', '', 'Appendix 1: Inspection report', '', 'Appendix 2: Map')).toEqual({
      names: ['Inspection report', 'Map'],
      decisions: ['Approved.'],
    });
  });

  it.each([
    [
      ['Approved.', 'Appendix 2.1: Letter from the school', 'Appendix 2.2: Map'],
      ['Letter from the school', 'Map'],
    ],
    [['Approved.', '', 'Appendix A, Accounts up to May'], ['Accounts up to May']],
    [['Approved.', '', 'APPENDIX 14 Accounts up to August'], ['Accounts up to August']],
    [['Approved.', '', 'Appendix B1: Rules of the Oakfield club'], ['Rules of the Oakfield club']],
  ])('are told by numbers of any form: %j', (lines, names) => {
    expect(ofFirstItem('!Decision', ...lines).names).toEqual(names);
  });

  it('are none where a sentence only points at one', () => {
    expect(ofFirstItem('!Decision', 'The plan in appendix 1 was approved.').names).not.toContain('appendix 1');
  });
});

describe('a list on the line of its label', () => {
  it('is parted at semicolons', () => {
    expect(ofFirstItem('Attachments: Inspection report; Map of the lane').names).toEqual([
      'Inspection report',
      'Map of the lane',
    ]);
  });
});

describe('a list behind the last item', () => {
  const items = [
    '!Minutes',
    '',
    '!1. Budget',
    ...englishText,
    '',
    '!2. New lease',
    ...englishText,
    'See appendix 2.',
    '',
  ];

  it('is no list of the item where it names the others, too', () => {
    const segmented = segmentedText([
      ...items,
      '!3. Any other business',
      ...englishText,
      '',
      '!Attachments',
      '1. Budget',
      '',
      'Draft.pdf',
      '',
      '2. New lease',
      '',
      'Lease.pdf',
    ]);
    expect(attachmentsOf(segmented).items.get('i3')).toBeUndefined();
  });

  it('gives its papers to the items that name their number', () => {
    const segmented = segmentedText([
      ...items,
      'The meeting was closed at 9.05 pm.',
      '',
      '!Appendices',
      '1. List of votes',
      '',
      '2. Draft of the lease',
    ]);
    const facts = attachmentsOf(segmented);
    expect(facts.items.get('i2')?.map(({ name }) => name)).toEqual(['Draft of the lease']);
    expect(facts.document.map(({ name }) => name)).toEqual(['List of votes']);
  });
});

describe('a paper that a sentence calls attached', () => {
  it.each([
    ['Motion passed 6 to 0. Findings of Fact attached.', 'Findings of Fact'],

    ['The by-law is attached as appendix A.', 'appendix A'],
  ])('%s', (sentence, name) => {
    expect(ofFirstItem(sentence).names).toEqual([name]);
  });
});

describe('a label inside the block of a heading', () => {
  it('ends the title', () => {
    const segmented = segmentedText([
      '!Minutes',
      '',
      '!1. Budget',
      ...englishText,
      '',
      '!2. STATUS OF THE LANDFILL REVIEW',
      '!Attachments: Review.pdf',
      ...englishText,
    ]);
    expect(segmented.items.map(({ title }) => segmented.layout.text.slice(title.start, title.end))).toEqual([
      'Budget',
      'STATUS OF THE LANDFILL REVIEW',
    ]);
  });
});

describe('a number in brackets behind a name', () => {
  it('is the reference, a year is not', () => {
    expect(ofFirstItem('!Attachments', 'Survey (647708)', '', 'Accounts (2019)').names).toEqual([
      'Survey | 647708',
      'Accounts (2019)',
    ]);
  });
});

it('a dash beside the label says that there are none, whatever stands below', () => {
  expect(ofFirstItem('!Attachments: -', '', 'The board proposes to buy a boat').names).toEqual([]);
});
