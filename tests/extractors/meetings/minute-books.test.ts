import { describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { extractMeetings, extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { documentOf } from '../typeset.ts';

const signatures = ['', 'Peder Vang', 'Mads Krogh', 'Ole Thomsen Lund', '', ''];
const business = [
  '1. Andragende fra Smeden om Tilskud til en',
  'ny Esse. Det blev vedtaget at give 20 Kr.',
  '',
  '2. Skrivelse fra Amtet af 2. Januar 1911 om',
  'Vejen til Stranden. Sagen blev udsat.',
];
const entry = (opening: string, ...closing: string[]) => [
  ...opening.split('\n'),
  '',
  ...business,
  ...closing,
  ...signatures,
];

/** Meetings run on over the pages. */
function bookOf(entries: string[][]): ReadDocument {
  const lines = entries.flat();
  return documentOf(
    ...Array.from({ length: Math.ceil(lines.length / 38) }, (_, i) => lines.slice(38 * i, 38 * i + 38)),
  );
}

const recordsOf = async (book: ReadDocument) => (await extractMeetings(book)).map(({ record }) => record);
const days = ['3. Marts', '7. April', '5. Maj', '9. Juni', '4. August'];
const dates = ['1912-03-03', '1912-04-07', '1912-05-05', '1912-06-09', '1912-08-04'];
const opening = (day: string) => `Aar 1912 den ${day} holdt Vrangstrup Sogne-\nraad Møde i Fattighuset. Alle var mødt.`;

describe('an old minute book', () => {
  it.each<[string, (day: string, i: number) => string[]]>([
    ['opening sentences', (day) => entry(opening(day))],
    [
      'dates only by the signatures',
      (day) =>
        entry('Sogneraadet var i Dag samlet til Møde og\nforhandlede som følger.', '', `Vrangstrup den ${day} 1912`),
    ],
    [
      'closing lines that name the next meeting',
      (day, i) => entry(opening(day), '', `Næste Møde holdes i Skolen den ${days[i + 1] ?? '1. Oktober'} 1912.`),
    ],
  ])('with %s gives one dated record per meeting', async (_, entryOf) => {
    const records = await recordsOf(bookOf(days.map(entryOf)));
    expect(records.map(({ meeting }) => meeting.date)).toEqual(dates);
    expect(records.filter(({ meeting }) => meeting.yearInferred)).toEqual([]);
  });

  it('takes missing years from the neighbours, and marks them', async () => {
    const printed = ['4. November 1912', '9. December', '13. Januar', '3. Februar 1913', '3. Marts'];
    const records = await recordsOf(
      bookOf(printed.map((day) => entry(`Mandag den ${day} holdt Sogneraadet\nMøde i Fattighuset.`))),
    );
    expect(records.map(({ meeting }) => [meeting.date, meeting.yearInferred])).toEqual([
      ['1912-11-04', undefined],
      ['1912-12-09', true],
      ['1913-01-13', true],
      ['1913-02-03', undefined],
      ['1913-03-03', true],
    ]);
    expect(records[1]?.meeting.evidence.date).toMatchObject([{ page: 1 }]);
  });

  it('reads a scan and its typed copy once', async () => {
    const { info, pages } = bookOf(days.map((day) => entry(opening(day))));
    const doubled = pages.flatMap((page) => [
      { ...page, images: [{ box: [0, 0, page.width, page.height], pixelWidth: 2000, pixelHeight: 3000 }] },
      page,
    ]) as typeof pages;
    const numbered = doubled.map((page, i) => ({ ...page, number: i + 1 }));
    const records = await recordsOf({ info: { ...info, pageCount: numbered.length }, pages: numbered });
    expect(records.map(({ meeting }) => meeting.date)).toEqual(dates);
    expect(records.flatMap(({ items }) => items.filter(({ pageStart }) => pageStart % 2 === 0))).toEqual([]);
  });

  it('says that it holds several meetings if it is not split', async () => {
    const { record } = await extractPages(bookOf(days.map((day) => entry(opening(day)))));
    expect(record.issues.find(({ code }) => code === 'SEVERAL_MEETINGS')?.evidence).toHaveLength(4);
  });

  it.each([
    [
      'en',
      'At a Vestry held in the church on {} the\nratepayers met as follows.',
      'It was agreed that the wall of the pound be',
      'mended and the cost laid on the rate.',
    ],
    [
      'de',
      'Verhandelt zu Oberau am {}. Der Gemeinderath\nhielt heute eine Sitzung ab.',
      'Es wurde beschlossen, den Weg zu der Mühle',
      'auf Kosten der Gemeinde zu bessern.',
    ],
    [
      'sv',
      'Protokoll hållet vid kommunalstämma i Ekeby\nden {}.',
      'Stämman beslöt att vägen till kvarnen skulle',
      'lagas och att det inte fick dröja.',
    ],
    [
      'no',
      'Den {} holdtes møte i herredsstyret\npå Lunde skole.',
      'Det ble vedtatt å sette veien i stand, og',
      'noe av det skal tas opp etter jul.',
    ],
    [
      'fi',
      'Pöytäkirja, joka pidettiin kuntakokouksessa\n{}.',
      'Päätettiin, että tie korjataan ja että se',
      'ei ole kunnalle kallis.',
    ],
    [
      'nl',
      'Vergadering van den Raad, gehouden op\n{} ten raadhuize.',
      'Het voorstel van de voorzitter wordt voor',
      'een jaar met algemene stemmen aangenomen.',
    ],
    [
      'fr',
      "Le {}, le conseil municipal\ns'est réuni en séance à la mairie.",
      'Le conseil approuve les comptes et vote une',
      'somme pour le chemin du moulin.',
    ],
    [
      'es',
      'En la villa de Robledo, a {}, se reunió\nel Ayuntamiento en sesión ordinaria.',
      'Se acordó aprobar las cuentas y los gastos',
      'del año con el informe de la comisión.',
    ],
    [
      'pt',
      'Aos {} reuniu a Junta\nem sessão ordinária.',
      'Foi deliberado que a obra da fonte não seja',
      'paga em uma só vez ao empreiteiro.',
    ],
  ])('is split in %s', (code, sentence, ...text) => {
    const format = new Intl.DateTimeFormat(code, { dateStyle: 'long', timeZone: 'UTC' });
    const entries = [2, 3, 4, 5, 7].map((month) => [
      ...sentence.replace('{}', format.format(Date.UTC(1912, month, 3 + month))).split('\n'),
      ...['', ...text, '', ...text, ...signatures],
    ]);
    expect(findBoundaries(layOut(bookOf(entries)))).toHaveLength(4);
  });
});
