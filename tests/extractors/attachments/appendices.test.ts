import { describe, expect, it } from 'vitest';
import { attachmentsOf } from '../../../extractors/sources/rules/attachments/attachments.ts';
import { englishText, segmentedText } from '../segmented-text.ts';

const minutes = [
  '!Minutes of the Harbour Commission',
  '',
  '!1. Budget',
  ...englishText,
  'The Commission adopted the budget at Annex I.',
  '',
  '!2. Emblem',
  ...englishText,
  'The Commission adopted the emblem at Annex II.',
];

describe('pages behind the minutes that open with the word for an attachment and its number', () => {
  const segmented = segmentedText(
    minutes,
    ['Annex I', '', '!BUDGET FOR 2005', '', ...englishText, '', '!3. Fees', ...englishText],
    ['Annex II', '', '!THE EMBLEM OF THE HARBOUR', '', ...englishText],
  );

  it('hold no items', () => {
    expect(segmented.items.map(({ number }) => number)).toEqual(['1', '2']);
  });

  it('are attachments of the items that name them, as they are named there', () => {
    const { items, document } = attachmentsOf(segmented);
    expect([...items].map(([id, found]) => [id, found.map(({ name }) => name)])).toEqual([
      ['i1', ['Annex I']],
      ['i2', ['Annex II']],
    ]);
    expect(document).toEqual([]);
  });
});

it('an appended paper that no item names has its title', () => {
  const { document } = attachmentsOf(segmentedText(minutes, ['Annex III', '', '!MAP OF THE HARBOUR']));
  expect(document.map(({ name }) => name)).toEqual(['MAP OF THE HARBOUR']);
});

it('the annex of another paper is none of these', () => {
  const segmented = segmentedText(
    [
      ...['!1. Fees', ...englishText, 'The Commission noted the fees contained in Annex I of HARB/12.', ''],
      ...['!2. Budget', ...englishText, 'The Commission adopted the budget at Annex I.'],
    ],
    ['Annex I', '', '!BUDGET FOR 2005'],
  );
  expect([...attachmentsOf(segmented).items.keys()]).toEqual(['i2']);
});

describe('a title that names a paper by its number', () => {
  const segmented = segmentedText([
    ...['!Budget', '', ...englishText, '', '!Close', '', ...englishText, 'The meeting closed at 9 pm.', ''],
    ...['!Appendix A – Slides of the treasurer', '', '(members only)'],
  ]);

  it('heads no item, and is an attachment of the document behind the end of the meeting', () => {
    expect(segmented.items).toHaveLength(2);
    expect(attachmentsOf(segmented).document).toMatchObject([{ number: 'A', name: 'Slides of the treasurer' }]);
  });
});

it('a page on which the meeting goes on is no appended paper', () => {
  const segmented = segmentedText(minutes, [
    'Annex I',
    '',
    '!3. Any other business',
    ...englishText,
    '',
    'The meeting closed at 9 pm.',
  ]);
  expect(segmented.items.map(({ number }) => number)).toEqual(['1', '2', '3']);
});

describe('a page behind the one on which the meeting closed', () => {
  const heads = ['Harbour', 'School', 'Roads', 'Close'];
  const held = heads.flatMap((head, i) => [`!${i + 1}. ${head}`, ...englishText, '']);
  const closed = [...held, 'The meeting closed at 9 pm.'];
  const numbersOf = (...page: readonly string[]) =>
    segmentedText(closed, page).items.map(({ number }) => Number(number));

  it('holds no items where it has a title and numbers of its own', () => {
    const notes = [
      '!Notes of the Harbour Committee',
      '',
      '!1. The mole',
      ...englishText,
      '',
      '!2. The lights',
      ...englishText,
    ];
    expect(numbersOf(...notes)).toEqual([1, 2, 3, 4]);
  });

  it('goes on with the items where their numbers do', () => {
    const confidential = ['!Confidential matters', '', '!5. The lease', ...englishText];
    expect(numbersOf(...confidential)).toContain(5);
  });
});
