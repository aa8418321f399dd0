// The reader alone recovers glyphs from their names and from the font's tables.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { withBrokenFont } from '#fixtures/hostile/broken-font.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { occurrencesIn } from '#pipeline/readers/ocr/glyphs/occurrences.ts';
import type { PageModel } from '#schemas/pages.ts';
import { openReadings, type Readings } from '#tests/fixtures/reading.ts';

let readings: Readings;
beforeAll(async () => {
  readings = await openReadings();
});
afterAll(() => readings.close());

async function pagesOf(bytes: Uint8Array): Promise<PageModel[]> {
  const document = await readings.read(bytes);
  if (typeof document === 'string') throw new Error(document);
  return document.pages;
}

const textOf = (pages: readonly PageModel[]): string =>
  pages.flatMap(({ words }) => words.map(({ text }) => text)).join(' ');

describe('the tables of an embedded font', () => {
  const line = 'Martin left a letter on fitting the office floor';
  const wrong = { ti: 'Ɵ', ft: '\ufffd', tt: null, fi: '\0', tti: ' ', ffi: 'f', fl: '\ue003' };

  it.each(['post', 'GSUB'] as const)('%s gives every ligature', async (clue) => {
    const pages = await pagesOf(withBrokenFont([[line]], { wrong, clue }));
    expect(textOf(pages)).toBe(line);
    expect(occurrencesIn(pages)).toEqual([]);
    expect(pages[0]?.textTrust).toBe(1);
  });

  it('cmap gives the ligatures that Unicode has', async () => {
    expect(textOf(await pagesOf(withBrokenFont([['first floor']], { wrong, clue: 'cmap' })))).toBe('first floor');
  });

  it('without tables, a glyph is marked and its word stays whole', async () => {
    const pages = await pagesOf(withBrokenFont([['Executive letter']], { wrong: { ti: ' ', tt: 't' } }));
    expect(textOf(pages)).toBe('Execu\ufffdve leter');
    expect(pages[0]?.suspectGlyphs).toMatchObject([
      { doubt: 'blank', word: 0, at: 5, length: 1 },
      { doubt: 'twin', word: 1, at: 2, length: 1 },
    ]);
  });

  it('a sound font has nothing to check', async () => {
    const names = 'Michał Dvořák, Győző McKay, McKay and McKay: see GitHub (50 m², pH7) at a.org/x3y/a3b/c3d/e3f';
    expect(occurrencesIn(await pagesOf(withBrokenFont([[line, names]])))).toEqual([]);
  });
});

describe('the names of glyphs', () => {
  /** A Type 3 font without a Unicode map. */
  async function shown(text: string, nameOf: (code: number) => string): Promise<string> {
    const codes = [...new Set([...text].map((letter) => letter.charCodeAt(0)))];
    const font = `<< /Type /Font /Subtype /Type3 /FontMatrix [0.01 0 0 0.01 0 0] /FontBBox [0 -20 80 80]
      /FirstChar 0 /LastChar 255 /Widths [${'50 '.repeat(256)}]
      /Encoding << /Differences [${codes.map((code) => `${code} /${nameOf(code)}`).join(' ')}] >>
      /CharProcs << ${codes.map((code) => `/${nameOf(code)} 7 0 R`).join(' ')} >> >>`;
    const drawing = content(`BT /F2 11 Tf 60 700 Td <${Buffer.from(text, 'latin1').toString('hex')}> Tj ET`);
    const glyph = content('50 0 0 0 40 50 d1 0 0 40 50 re f');
    return textOf(await pagesOf(onePage(drawing, [font, glyph], { resources: '/Font << /F2 6 0 R >>' })));
  }

  it.each([
    ['Stra\xffenp\x1dege', 'Straßenpflege'],
    ['\x13man\xf7uvr\xe9\x14', '«manœuvré»'],
    ["L'Ha\xb8-les-Ros\xe9s", "L'Haÿ-les-Rosés"],
  ])('a bitmap font of TeX is in its T1 encoding: %j', async (codes, text) => {
    expect(await shown(codes, (code) => `a${code}`)).toBe(text);
  });

  const named = (special: string) => (code: number) => (code < 65 || code > 122 ? special : String.fromCharCode(code));

  it.each(['t_i', 't_i.liga', 'uni00740069', 'ti'])('%s is a ligature', async (name) => {
    expect(await shown('Mar\x01n', named(name))).toBe('Martin');
  });

  it('a real ÿ stays', async () => {
    expect(await shown('Lou\xffsiane', named('ydieresis'))).toBe('Louÿsiane');
  });
});
