// What the reader makes of ActualText, of spaces that map to a character, and of uneven kerning.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { withBrokenFont } from '#fixtures/hostile/broken-font.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import type { Word } from '#schemas/pages.ts';
import { openReadings, type Readings } from '#tests/fixtures/reading.ts';

let readings: Readings;
beforeAll(async () => {
  readings = await openReadings();
});
afterAll(() => readings.close());

async function wordsOf(bytes: Uint8Array): Promise<Word[]> {
  const document = await readings.read(bytes);
  if (typeof document === 'string') throw new Error(document);
  return document.pages.flatMap(({ words }) => words);
}

const textOf = async (bytes: Uint8Array) => (await wordsOf(bytes)).map(({ text }) => text).join(' ');

/** In the font F2, `L` and `X` map to private-use characters. */
function drawn(operators: string, after = ''): Uint8Array {
  const font = '<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /ToUnicode 7 0 R >>';
  const map = content(
    'begincmap 1 begincodespacerange <00> <ff> endcodespacerange 2 beginbfchar <4c> <e001> <58> <e002> endbfchar endcmap',
  );
  return onePage(content(`BT /F1 10 Tf 50 700 Td ${operators} ET ${after}`), [font, map], {
    resources: '/Font << /F1 4 0 R /F2 6 0 R >> /Properties << /Named << /ActualText (fi) >> >>',
  });
}
const span = (actual: string, shown: string, font = 'F2') =>
  `/${font} 10 Tf /Span << /ActualText (${actual}) >> BDC (${shown}) Tj EMC /F1 10 Tf`;

describe('ActualText', () => {
  it.each([
    [`${span('f', 'L')} (indes) Tj`, 'findes'],
    [`${span('\\305', 'AL')} (ret) Tj`, 'Året'],
    [`(19) Tj ${span(':', 'L')} (30) Tj`, '19:30'],
    [`${span('fi', 'L', 'F1')} (nal) Tj`, 'final'],
    ['/F2 10 Tf /Span /Named BDC (L) Tj EMC /F1 10 Tf (nal) Tj', 'final'],
  ])('gives the letters of a doubtful glyph: %s', async (operators, text) => {
    expect(await textOf(drawn(operators))).toBe(text);
  });

  it.each([
    ['sound letters', span('Ann', 'XXX', 'F1'), 'XXX'],
    ['a long span', span('Annabel', 'XXXXXXX'), '\ue002'.repeat(7)],
    [
      'one glyph that stands for several letters',
      [...'Ida'].map((each) => span(each, 'X')).join(' '),
      '\ue002'.repeat(3),
    ],
    ['no glyph', `(Mrs) Tj ${span('Ann', '')}`, 'Mrs'],
  ])('does not bring back a name behind %s', async (_, operators, text) => {
    expect(await textOf(drawn(operators))).toBe(text);
  });

  it('leaves invisible and covered words hidden', async () => {
    const word = `${span('fi', 'L')} (red) Tj`;
    expect(await wordsOf(drawn(`3 Tr ${word}`))).toMatchObject([{ hidden: 'invisible' }]);
    expect(await wordsOf(drawn(word, '45 690 60 24 re f'))).toMatchObject([{ hidden: 'covered' }]);
  });
});

describe('the Unicode map', () => {
  const line = 'Martin left the office!';

  it.each(['!', '%', '\ufffd', null])('cannot turn a space into %j', async (said) => {
    expect(await textOf(withBrokenFont([[line]], { wrong: { ' ': said }, simple: true }))).toBe(line);
  });

  it("may have Ghostscript's shifted ligatures", async () => {
    const wrong = { ti: '\u7400\u6900', ft: '\u6600\u7400', ffi: '\u6600\ucf00' };
    expect(await textOf(withBrokenFont([[line]], { wrong }))).toBe(line);
  });
});

describe('a gap of an eighth of an em', () => {
  it('is kerning in a font whose spaces are typed', async () => {
    expect(await textOf(drawn('[(The plan fo) -130 (r the quay wall)] TJ'))).toBe('The plan for the quay wall');
  });

  it('is a space where none is typed', async () => {
    expect(await textOf(drawn('[(The) -130 (plan) -250 (for)] TJ'))).toBe('The plan for');
  });
});
