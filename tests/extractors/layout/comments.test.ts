import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { column, type PlacedPage, placedDocument } from '../placed-text.ts';

const minutes = [
  '!Minutes of the Hall Committee',
  'Held on 9 March 2021',
  'Present: Anna Holm, Bruno Berger, Clara Lund',
  '',
  '!1. Grant for the roof',
  'The club has asked for a grant and the clerk has the figures.',
  '',
  'RESOLVED that the application be refused.',
  '',
  '!2. Report of the clerk',
  'RESOLVED that the report be noted.',
];
const text = column(minutes, 50, 100);
/** The baseline of the first decision. */
const beside = 198;

function bodyOf(page: PlacedPage): string {
  const layout = layOut(placedDocument(page));
  return layout.text.slice(0, layout.bodyEnd);
}

const plain = bodyOf({ texts: text });

it.each([
  ['Commented [AH1]: Was it not', 'approved with £400?'],
  ['Kommentiert [BB2R1]: Doch,', 'einstimmig beschlossen.'],
  ['Met opmerkingen [CL12]: Klopt dit?'],
  ['Commenté [3] : À vérifier.'],
  ['Kommentoinut [Åsa Öhman4]: Tarkista.'],
  ['Deleted: approved', '', 'Formatted: Font: Bold'],
  ['hat gelöscht: genehmigt'],
])('leaves out the balloon "%s"', (...lines) => {
  expect(bodyOf({ texts: [...text, ...column(lines, 420, beside, 7)] })).toBe(plain);
});

it('leaves out balloons in the left margin', () => {
  const balloon = column(['Comment [AH1]: Was it', 'not approved?'], 20, beside, 7);
  expect(bodyOf({ texts: [...column(minutes, 190, 100), ...balloon] })).toBe(plain);
});

it('leaves out a balloon that continues from the page before, and keeps a header above the margin', () => {
  const balloons = column(['and the rest of it.', '', 'Commented [AH2]: Agreed.'], 420, 100, 7);
  const header = { text: 'Elmford Parish Council and Hall Trust', x: 330, y: 60 };
  expect(bodyOf({ texts: [header, ...text, ...balloons] })).toBe(`${header.text}\n${plain}`);
});

const box: PlacedPage = {
  texts: [...text, ...column(['Was it not approved?', 'Anna Holm, 10/03/2021'], 434, beside + 4, 7)],
  areas: [{ box: [430, beside - 6, 120, 30], fill: '#ffffc0' }],
};

it('leaves out a box without a label that a line ties to a word', () => {
  expect(bodyOf({ ...box, rules: [{ x1: 250, x2: 425, y1: beside + 2, y2: beside + 2, width: 0.4 }] })).toBe(plain);
});

it('keeps a shaded cell beside the border of its row', () => {
  const rules = [{ x1: 46, x2: 430, y1: beside + 3, y2: beside + 3, width: 0.4 }];
  expect(bodyOf({ ...box, rules })).toContain('Was it not approved?');
});

it('keeps such labels in the text itself', () => {
  const lines = ['Deleted: the second clause.', 'See the note [A1]: it is short.'];
  const body = bodyOf({ texts: [...text, ...column(lines, 50, 260, 8), { text: 'Deleted: all', x: 420, y: beside }] });
  for (const line of [...lines, 'Deleted: all']) expect(body).toContain(line);
});

it('reads no fact from a balloon, and loses no word', async () => {
  const balloon = column(['Commented [AH1]: RESOLVED', 'that £400 be granted.'], 420, beside, 7);
  const { record } = await extractPages(placedDocument({ texts: [...text, ...balloon] }));
  expect(record.items[0]?.decisions).toMatchObject([{ outcome: 'rejected', amounts: [] }]);
  expect(JSON.stringify(record.items)).not.toContain('400 be');
  expect(record.issues.map(({ code }) => code)).not.toContain('TEXT_LOST');
});
