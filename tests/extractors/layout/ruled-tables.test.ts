// Tables with printed lines between their rows, whose cells hold prose.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Box } from '#schemas/pages.ts';
import { documentOf } from '../typeset.ts';

const row = (a: string, b: string, c: string) => `${a.padEnd(22)}${b.padEnd(30)}${c}`.trimEnd();
const item = (n: number) => [
  row(`${n}. Harbour ${n}`, 'The quay is old and it', 'The board agreed to have'),
  row('', 'leaks at the corner by the', 'it mended before the end'),
  row('', 'crane, as was seen.', 'of the summer.'),
];

it('are read row by row', () => {
  const lines = [`!${row('ITEM', 'CONTENT', 'DECISION')}`, ...[1, 2, 3, 4, 5].flatMap(item)];
  const document = documentOf(lines);
  const rules = [0, 1, 2, 3, 4, 5].map((n) => {
    const y = 63 + n * 36;
    return { x1: 45, y1: y, x2: 540, y2: y, width: 0.5 };
  });
  const { text } = layOut({ ...document, pages: document.pages.map((page) => ({ ...page, rules })) });
  expect(text.indexOf('2. Harbour 2')).toBeGreaterThan(text.indexOf('The board agreed'));
});

it('are read row by row if each cell is drawn as a rectangle', () => {
  const grants = ['Rowing club', 'Chess club', 'Brass band'].flatMap((club) => [
    row(club, 'A new store for the kit,', 'Granted, but only'),
    row('', 'which is kept outdoors.', 'for this year.'),
  ]);
  const document = documentOf([`!${row('Applicant', 'Purpose', 'Decision')}`, ...grants]);
  const areas = [0, 1, 2].flatMap((n) =>
    [45, 177, 357].map((x, c) => ({ box: [x, 63 + n * 24, c === 0 ? 132 : 180, 24] as Box, fill: null })),
  );
  const { text } = layOut({ ...document, pages: document.pages.map((page) => ({ ...page, areas })) });
  expect(text).toMatch(/Rowing club\tA new store.+\tGranted/u);
});
