// Which lines of a contents list a public PDF shows when an item is closed.
import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { contentsLines } from '#extractors/privacy/publication/contents-lines.ts';
import { inventedRecord, item } from '../catalogue/invented.ts';
import { column, placedDocument } from '../extractors/placed-text.ts';

/** Each row is a list of cells. Returns the words that stay hidden. */
function hidden(language: string, rows: string[][], open: string[], closed: string[]): string {
  const lefts = [50, 130, 520];
  const texts = rows.flatMap((cells, row) =>
    cells.flatMap((cell, at) => (cell ? column([cell], lefts[at] ?? 0, 200 + 18 * row) : [])),
  );
  const layout = layOut(placedDocument({ texts }));
  const itemsOf = (titles: string[]) => titles.map((title, at) => item(at + 1, title, { number: String(at + 1) }));
  const record = inventedRecord({ name: 'a', language, items: itemsOf(open) });
  const shown = contentsLines(layout, record, itemsOf(closed));
  return layout.lines.flatMap((line) => (shown.includes(line) ? [] : line.text)).join(' ');
}

it.each([
  ['da', 'Indholdsfortegnelse', 'Punkt', 'Side'],
  ['de', 'Inhaltsverzeichnis', 'TOP', 'Seite'],
  ['en', 'Table of contents', 'Item', 'Page'],
  ['es', 'Índice', 'Punto', 'Página'],
  ['fi', 'Sisällysluettelo', '§', 'Sivu'],
  ['fr', 'Table des matières', 'Point', 'Page'],
  ['nl', 'Inhoudsopgave', 'Agendapunt', 'Pagina'],
  ['no', 'Innholdsfortegnelse', 'Sak', 'Side'],
  ['pt', 'Sumário', 'Ponto', 'Página'],
  ['sv', 'Innehållsförteckning', '§', 'Sida'],
])('in %s, shows the heading and the open entries with their numbers and pages', (language, heading, label, page) => {
  const rows = [
    [heading, '', page],
    [`${label} 1`, 'Alfa bravo ..........', '2'],
    [`${label} 2`, 'Charlie delta ..........', '3'],
    [`${label} 3`, 'Quorvax ..........', '4'],
  ];
  expect(hidden(language, rows, ['Alfa bravo', 'Charlie delta'], ['Quorvax'])).toBe(`${label} 3 Quorvax .......... 4`);
});

const long = 'Repair of the northern wall of the churchyard and its gate';

it.each([
  ['wraps', ['Repair of the northern wall', 'of the churchyard and its gate ..... 2'], [long], [], ''],
  ['is cut off', ['Repair of the northern wall of the chur… 2'], [long], [], ''],
  ['is cut off too early to tell', ['Repair of the… 2'], [long], [], 'Repair of the… 2'],
  ['is the beginning of an open one', ['Repair of the northern wall of the church'], [long], [], /church/],
  ['may be cut from a closed one', ['Repair of the northern wall of the… 2'], [long], [`${long} again`], /Repair/],
  ['goes on with other words', ['Repair of the northern wall', 'at Quorvax House'], [long], [], /Repair.*Quorvax/],
  [
    'differs in a number',
    ['Sale of plot 12', 'Sale of plot 14'],
    ['Sale of plot 12'],
    ['Sale of plot 14'],
    /^Sale of plot 14$/,
  ],
  ['is masked', ['Letter from Alma Quill'], ['Letter from ██████████'], [], /Quill/],
])('judges a title that %s', (_, lines, open, closed, expected) => {
  const text = hidden(
    'en',
    lines.map((line) => [line]),
    open,
    closed,
  );
  expect(text).toEqual(typeof expected === 'string' ? expected : expect.stringMatching(expected));
});

it('hides a sum beside an open title', () => {
  expect(hidden('en', [['', 'Sale of the depot', '450,000']], ['Sale of the depot'], [])).toBe('450,000');
});
