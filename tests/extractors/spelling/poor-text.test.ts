import { expect, it } from 'vitest';
import type { Box, PageModel } from '#schemas/pages.ts';
import { recognised } from '../recognised.ts';
import { documentOf } from '../typeset.ts';
import { checked, clogged, layers, minutes, scans } from './pages.ts';

const arePoor = (pages: readonly PageModel[]): boolean[] => checked(pages).map(({ poorText }) => poorText === true);

it.each(Object.entries(minutes))('worn type is poor in %s, although it is corrected', (_code, lines) => {
  expect(arePoor(scans(clogged(lines), lines))).toEqual([true, false]);
  expect(arePoor(layers(clogged(lines), lines))).toEqual([true, false]);
});

it('a list of names is not poor', () => {
  const names = [
    'Oyelaran Vrabcek',
    'Thandeka Quillfeather',
    'Szymanek Brzezicki',
    'Ngozika Hjortkilde',
    'Ixchel Aukusti',
  ];
  const lines = [...minutes.en.slice(0, 2), ...names];
  expect(arePoor([...recognised(documentOf(lines), { confidence: 0.9 }).pages, ...layers(lines)])).toEqual([
    false,
    false,
  ]);
});

it('Finnish compounds are not poor', () => {
  const lines = [
    'Puheenjohtaja avasi kokouksen ja totesi, että kokous oli laillinen ja päätösvaltainen.',
    'Kunnanhallitus päätti, että koulurakennuksen peruskorjaussuunnitelma ja kustannusarvio hyväksytään.',
    'Ympäristölautakunnan lausunto ja vesihuoltolaitoksen toimintakertomus merkittiin tiedoksi.',
    'Talousarviomuutos ja henkilöstösuunnitelma sekä kiinteistöveroprosentti käsitellään myös valtuustossa.',
  ];
  expect(arePoor(layers(lines))).toEqual([false]);
});

it('lines of unread ink make a page poor, but a signature or a footer does not', () => {
  const line = (y: number, width: number): Box => [50, y, width, 10];
  const pages = [[line(300, 400), line(312, 400)], [line(700, 120)], [line(810, 400), line(822, 400)]].flatMap(
    (unreadInk) => scans(minutes.en).map((page) => ({ ...page, unreadInk })),
  );
  expect(arePoor(pages)).toEqual([true, false, false]);
});

it('a page in an unknown language is judged by the confidence of its words', () => {
  const lines = ['Posiedzenie zarządu otworzył przewodniczący, który powitał wszystkich zebranych członków'];
  const pages = [0.95, 0.3].flatMap((confidence) => recognised(documentOf(lines), { confidence }).pages);
  expect(arePoor(pages)).toEqual([false, true]);
});
