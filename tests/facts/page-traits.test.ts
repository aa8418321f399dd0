// Facts that depend on where and how a line is printed: page numbers, indented labels and underlined subheadings.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Lines, pageOf } from '../extractors/layout/placed.ts';
import { documentOf } from '../extractors/typeset.ts';

const bold = (text: string) => ({ text, bold: true });
const pageNumber = { text: '1', x: 295, y: 800, size: 8 };

async function read(lines: Lines) {
  return (await extractPages({ info: emptyInfo(1), pages: [pageOf(lines)] })).record;
}

const danish = (...decision: string[]): Lines => [
  ...[bold('Referat af møde i Teknisk Udvalg'), 'Mødedato: 3. maj 2021', ''],
  ...[bold('Punkt 4: Ny bro over åen'), '', bold('Beslutning'), '', ...decision],
  pageNumber,
];

it('takes the number of a single page for no count', async () => {
  const { items, issues } = await read(
    danish(
      ...['Model 1 blev valgt.', ''],
      ...['For: Anna Holm (A), Bo Ek (A), Ida Lund (F) og Per Dam (B).', ''],
      'Imod: Eva Gram (V), Ulf Friis (V) og Liv Moe (C).',
    ),
  );
  expect(items[0]?.votes.map(({ counts }) => counts)).toMatchObject([{ yes: 4, no: 3 }]);
  expect(issues.map(({ code }) => code)).not.toContain('VOTE_TALLY_MISMATCH');
});

it('leaves the number of a single page out of the last decision', async () => {
  const text = 'Udvalget godkendte projektet. Broen skal stå færdig til foråret.';
  const { items } = await read(danish(text, '', 'Vedtaget med 4 stemmer for og 1 imod.'));
  expect(items[0]?.decisions.map((each) => each.text)).toEqual([expect.stringMatching(/^Udvalget.+\.$/u)]);
});

const english = [bold('Holmby Parish Council'), 'Minutes of the meeting held on 12 October 2022', ''];

it('takes the number of the next item for no count', async () => {
  const motions = [...'abcde'].flatMap((letter) => [
    `(${letter}) Motion by Holm, seconded by Ek, to sell ferry ${letter}.`,
    'AYES: ALL NAYS: NONE',
  ]);
  const head = ['!Minutes of the Board, 12 October 2022', 'Present: Ann Holm, Bo Ek', '1) Report', 'It was read.'];
  const paragraphs = [...head, '2) Actions', ...motions, '3) Adjournment'];
  const { record } = await extractPages(documentOf(paragraphs.flatMap((each) => [each, ''])));
  expect(record.items.flatMap(({ votes }) => votes.map(({ counts }) => counts.no))).toEqual([0, 0, 0, 0, 0]);
});

it('keeps an indented count beside its names', async () => {
  const { items } = await read([
    ...[...english, 'Present: Anna Holm, Bo Ek, Ida Lund', ''],
    ...[bold('1.'), { text: 'Fees at the harbour', x: 156, y: 300 }],
    { text: 'Holm moved, seconded by Ek, to adopt the new fees. The motion', x: 156, y: 318 },
    { text: 'carried by the following vote:', x: 156 },
    ...[
      { text: 'Aye: 2 -', x: 110, y: 348 },
      { text: 'Anna Holm and Bo Ek', x: 176, y: 348 },
    ],
    ...[
      { text: 'Nay: 1 -', x: 110, y: 366 },
      { text: 'Ida Lund', x: 176, y: 366 },
    ],
  ]);
  expect(items[0]?.votes).toMatchObject([{ counts: { yes: 2, no: 1 }, ballots: { length: 3 } }]);
});

it('takes "the meeting" for no body', async () => {
  const { record } = await extractPages(
    documentOf([
      ...['Elmford Allotments', 'Minutes of the meeting held on 12 October 2022', ''],
      ...['Present: Cllr Ann Holt (Chair), Cllr Bob Marsh, Cllr Cy Dunn', ''],
      ...['!1. Apologies', 'There were no apologies for absence.', ''],
      ...['!2. Playground', 'It was RESOLVED that the swings be repaired.'],
    ]),
  );
  expect(record.meeting.body).toBeNull();
});
