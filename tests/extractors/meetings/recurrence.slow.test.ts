import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { rowAt, startOfFile } from '#extractors/meetings/position.ts';
import { rowTextOf } from '#extractors/meetings/rows.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { extractMeetings, extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';
import { closing, header, items, meeting } from './samples.ts';

const days = [3, 10, 17, 24, 28];
const subjects =
  (...names: string[]) =>
  (i: number) =>
    names[i % names.length];

const german = subjects('den Steg', 'das Spritzenhaus', 'die Waage');
const dutch = subjects('Bergen', 'Riga', 'Lissabon');
const spanish = subjects('la fuente', 'el molino', 'las pesas');
const danish = subjects('Smeden', 'Lærerinden', 'Jordemoderen');

/** The lines of each kind of book's nth meeting. */
const books: Record<string, (i: number) => string[]> = {
  'one paragraph a meeting, misread': (i) => [
    `${['Niederschrift', 'Niedersehrift', 'Nlederschrift'][i % 3]} der ${i + 1}. Tagung des Wegeausschusses vom ${days[i]}. Mai 1921. Beginn`,
    'um 4 Uhr. Anwesend: Karl Reiter als Obmann, Franz Moser und Alois Wimmer. Der Obmann',
    `berichtet über ${german(i)} und über die Kosten, die der Gemeinde daraus entstehen. Nach`,
    'kurzer Wechselrede wird der Antrag angenommen und die Sitzung geschlossen.',
    '',
  ],
  'Latin weekdays and no closing': (i) => [
    `${['Lunae', 'Martis', 'Mercurii', 'Jovis', 'Veneris'][i]} den ${6 + i} Juny`,
    '1768.',
    'PRAESENTIBUS,',
    'De Heeren van Randwyck, Pagniet, de Beaufort.',
    `Is geleesen een Brief van den Agent te ${dutch(i)},`,
    'waar op is goedgevonden en verstaan, dat het',
    'verzoek van de Regenten niet word toegestaan.',
    '',
  ],
  'signatures below their offices': (i) => [
    `Séance du ${days[i]} Juin 1908`,
    'Présents : MM. Rochat, Piguet, Golay',
    `Le fermier demande pour la ${i + 2}e fois que la porte de`,
    'la remise soit refaite. Il est décidé de la faire réparer.',
    'Séance levée à 5 heures',
    ...['Le Président', 'L. Rochat', 'Le Secrétaire', 'E. Meylan'],
  ],
  'a heading above a long formula': (i) => [
    ['ACTA DEL CABILDO ABIERTO.', `ACTA DEL DIA ${days[i]}.`][i % 2] ?? '',
    '',
    'En la muy Ilustre y siempre Fiel Villa de San Roque de la Frontera, Partido de',
    `Los Alamos, á ${days[i]} de Agosto de 1794: se juntaron en la Sala los Señores del`,
    `Cabildo, y visto un escrito sobre ${spanish(i)}, acordaron que se pase al Síndico`,
    'para que informe, y lo firmaron con el presente Escribano.',
    '',
    'Ramon Ledesma--Justo Barreda--Ante mí, Cleto Ponce, Escribano de Cabildo.',
    '',
  ],
  'dates only by the signatures': (i) => [
    `${i % 2 ? 'Vrangstrup ' : ''}Sogneraad afholdt i Dag Møde hvor følgende`,
    'behandledes.',
    `Et Andragende fra ${danish(i)} om Tilskud blev`,
    'bevilget, og det vedtoges at lade Vejen gruse.',
    `Vrangstrup Sogneraad d. ${days[i]}/4 1931`,
    ...['Peder Vang', 'Mads Krogh Ole Lund', ''],
  ],
};

function paginated(lines: readonly string[], pageLength: () => number) {
  const [rest, pages] = [[...lines], [] as string[][]];
  while (rest.length > 0) pages.push(rest.splice(0, pageLength()));
  return documentOf(...pages);
}

const recordsOf = async (lines: string[]) =>
  (await extractMeetings(paginated(lines, () => 45))).map(({ record }) => record);
const bookOf = (name: string) => days.flatMap((_, i) => books[name]?.(i) ?? []);

describe.each(Object.entries(books))('a book with %s', (name, entryOf) => {
  it('has the same meetings however it is paginated', () => {
    const random = chanceOf(47).fork(name);
    const expected = days.slice(1).map((_, i) => entryOf(i + 1)[0]);
    for (let run = 0; run < 12; run++) {
      const longest = random.int(14, 60);
      const layout = layOut(paginated(bookOf(name), () => random.int(longest - 4, longest)));
      const starts = findBoundaries(layout).map((at) => rowTextOf(layout).rows[rowAt(layout, at)]?.printed);
      expect(starts, `pages of ${longest} lines`).toEqual(expected);
    }
  });

  it('gives each meeting a dated record of minutes, without a warning or a false organisation', async () => {
    const records = await recordsOf(bookOf(name));
    expect(records.map(({ meeting }) => Number(meeting.date?.slice(8)))).toEqual(
      /Latin/.test(name) ? [6, 7, 8, 9, 10] : days,
    );
    const codes = records.flatMap(({ issues }) => issues.map(({ code }) => code));
    expect(codes.filter((code) => code === 'NOT_MINUTES' || code === 'SEVERAL_MEETINGS')).toEqual([]);
    expect(records.map(({ meeting }) => meeting.organization).join()).not.toMatch(/Lunae|Martis|Jovis|Meylan/);
  });
});

it('leaves the last line of a signature with its meeting, although the letterhead has the same words', () => {
  const pages = days.map((day) => [
    'Eastby Boat Club',
    '!MINUTES OF THE MEETING',
    `The meeting of the Eastby Boat Club was held on May ${day}, 1983.`,
    ...items,
    'Respectfully submitted,',
    'Ann Reed, Secretary',
  ]);
  const [first = [], second = [], third = [], ...later] = pages;
  const volume = documentOf(first, [...second, 'Eastby Boat Club'], third.slice(1), ...later);
  expect(findBoundaries(layOut(volume))).toEqual([2, 3, 4, 5].map((page) => ({ ...startOfFile, page })));
});

it('takes one old meeting without a title or a date for minutes', async () => {
  const lines = [
    'Sogneraadet afholdt i Dag Møde hvor følgende',
    'behandledes.',
    '',
    'Skattelisten forelaa til Underskrift.',
  ];
  expect((await extractPages(documentOf(lines))).record.documentKind).toBe('minutes');
});

describe('a printed edition', () => {
  const acts = books['a heading above a long formula'] ?? (() => []);
  const preface = [
    ...['Biblioteca Digital Ejemplo', 'Release Date: March 2, 2011', '', 'ADVERTENCIA', ''],
    'Estos papeles estuvieron muchos años olvidados en un arca del convento.',
    'Los damos hoy a la imprenta con la ortografía que tienen en el original.',
    'El lector hallará en ellos la vida de un pueblo de la frontera.',
    '',
  ];
  const licence = [
    '*** END OF THIS EBOOK ***',
    '',
    '1. Licence',
    'It was agreed that the Biblioteca be held harmless.',
  ];

  it('has no meeting and no facts in its preface and licence', async () => {
    const records = await recordsOf([...preface, ...days.flatMap((_, i) => acts(i)), ...licence]);
    expect(records.map(({ meeting }) => meeting.date)).toEqual(
      days.map((day) => `1794-08-${`${day}`.padStart(2, '0')}`),
    );
    expect(JSON.stringify(records.map(({ meeting, items }) => [meeting, items]))).not.toMatch(/Biblioteca|convento/);
  });

  it('has a record for each of two meetings on one day', async () => {
    const records = await recordsOf([0, 1, 1, 2, 3].flatMap(acts));
    expect(records.map(({ meeting }) => meeting.date?.slice(8))).toEqual(['03', '10', '10', '17', '24']);
  });
});

describe('a record that holds another dated opening', () => {
  const isWarned = async (document: Parameters<typeof extractPages>[0]) =>
    (await extractPages(document)).record.issues.some(({ code }) => code === 'SEVERAL_MEETINGS');

  it.each(Object.keys(books))('is warned of as part of a book with %s', async (name) => {
    const volume = paginated(bookOf(name), () => 45);
    const to = findBoundaries(layOut(volume))[1] ?? null;
    expect(await isWarned(sliceDocument(volume, { from: startOfFile, to }))).toBe(true);
  });

  it('is warned of if the other minutes are enclosed', async () => {
    const volume = documentOf(meeting('4 May 1987'), ['!Appendix A', '', ...meeting('6 April 1987')]);
    expect(findBoundaries(layOut(volume))).toEqual([]);
    expect(await isWarned(volume)).toBe(true);
  });
});

describe('a modern meeting', () => {
  const dated = (line: (day: number) => string[]) => days.flatMap((day) => [...line(day), '']);
  const report = [
    'The members had been to see the site and had found it to be in good order.',
    'The report was noted.',
  ];

  it.each([
    [
      'reports of earlier meetings',
      dated((day) => [`!Meeting of the Parks Committee on ${day} April 1987`, ...report]),
    ],
    [
      'the history of a case',
      dated((day) => [`Decision of the Finance Committee, ${day} April 1987`, ...report, 'Ann Reed', 'Tom Hale']),
    ],
    ['a calendar', dated((day) => [`Council Meeting, ${day} June 1987`])],
    ['dated letters', dated((day) => [`${day} June 1987`, ...report])],
  ])('is not split at %s', (_, lines) => {
    const document = paginated([...header('4 May 1987'), ...items, ...lines, ...closing], () => 45);
    expect(findBoundaries(layOut(document))).toEqual([]);
  });
});
