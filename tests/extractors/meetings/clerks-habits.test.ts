import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { rowAt } from '#extractors/meetings/position.ts';
import { rowTextOf } from '#extractors/meetings/rows.ts';
import { documentOf } from '../typeset.ts';

const months = ['Februar', 'Marts', 'April', 'Maj', 'Juni'];
const opening = (month: string) => `Sogneraadsmøde den 12. ${month} 1931`;
const business = [
  ...['', 'Andragende fra Smeden om Tilskud til en', 'ny Esse. Det blev vedtaget at give 20 Kr.', ''],
  ...['Amtet meddeler, at der ikke er Penge til', 'Vejen, og at Sagen er udsat til efter Høst.', ''],
];
const signatures = ['Peder Vang', 'Mads Krogh', 'Ole Thomsen Lund', 'Karl Emil Dam', 'Jens Bak', ''];
const audit = (day: string) => [
  `Den ${day} 1931 er Kassebeholdningen optalt`,
  ...['og fundet i Overensstemmelse med Bøgerne, hvilket', 'herved bevidnes.', '', 'H. Ravn Chr. Toft', ''],
];

function startsOf(lines: string[], length = 43) {
  const pages = Array.from({ length: Math.ceil(lines.length / length) }, (_, i) =>
    lines.slice(length * i, length * (i + 1)),
  );
  const layout = layOut(documentOf(...pages));
  return findBoundaries(layout).map((at) => rowTextOf(layout).rows[rowAt(layout, at)]?.printed);
}

describe.each<[string, (month: string) => string[]]>([
  ['no signatures', () => []],
  ['an approval just above the next date', () => ['Oplæst og godkendt.', 'Peder Vang', '']],
  ['a lone surname and an office', (month) => [`Vrangstrup, den 12. ${month} 1931`, 'Vang', 'Formand', '']],
  ['the heading on each page', (month) => ['Til Efterretning', '', opening(month), ...business, ...signatures]],
  ['signed pages', (month) => [...signatures, `${opening(month)} fortsat`, ...business, ...signatures]],
  ['notes of the auditors', (month) => [...signatures, ...audit(`15. ${month}`), ...audit(`22. ${month}`)]],
])('a year with %s', (_, endOf) => {
  const year = months.flatMap((month) => [opening(month), ...business, ...endOf(month)]);

  it.each([37, 43])('is split at its openings on pages of %i lines', (length) => {
    expect(startsOf(year, length)).toEqual(months.slice(1).map(opening));
  });

  it('may start within a meeting', () => {
    expect(startsOf([...business, ...business, ...signatures, ...year])).toEqual(months.map(opening));
  });
});

it('does not take the signatures at the start of a year for a letterhead', () => {
  const year = months.flatMap((month) => [opening(month), ...business, ...signatures]);
  expect(startsOf([...signatures, ...year]).slice(-4)).toEqual(months.slice(1).map(opening));
});
