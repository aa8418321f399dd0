import { parse } from 'csv-parse/sync';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { csvLine, csvLineFor, textOfCell } from '#exports/csv/csv.ts';

describe('a cell of CSV', () => {
  it.each([
    ['plain', 'plain'],
    ['a,b', '"a,b"'],
    ['a;=1+1;b', `"a;'=1+1;b"`],
    ['a\t=1+1', `"a\t'=1+1"`],
    ['a\n- b', `"a\n'- b"`],
    ['a; "=1"', `"a;' ""=1"""`],
    ['100,- kr.', '"100,- kr."'],
    ['say "so"', '"say ""so"""'],
    ['two\nlines', '"two\nlines"'],
    ['', '""'],
    [null, ''],
    [-12.5, '-12.5'],
    [0, '0'],
    ['-12.5', "'-12.5"],
    ['=1+1', "'=1+1"],
    ['+1', "'+1"],
    ['@SUM(A1)', "'@SUM(A1)"],
    ['=HYPERLINK("http://example.org","x")', '"\'=HYPERLINK(""http://example.org"",""x"")"'],
    ['\t=1', `"'\t'=1"`],
    ['  =1', "'  =1"],
    ['＝1', "'＝1"],
    ["'=1", "''=1"],
    ["it's", "it's"],
  ])('of %j is written %j', (value, written) => {
    expect(csvLine([value])).toBe(`${written}\r\n`);
  });

  it('is never taken for a formula, and can be read back as it was, whatever the text', async () => {
    const text = fc.oneof(
      fc.string(),
      fc.string({ unit: fc.constantFrom('=', '+', '-', "'", '"', ',', ';', '\n', '\r', ' ', 'a') }),
    );
    await fc.assert(
      fc.property(fc.array(text, { minLength: 1, maxLength: 5 }), (texts) => {
        const [cells = []]: string[][] = parse(csvLine(texts), { relax_quotes: false, record_delimiter: '\r\n' });
        expect(cells.filter((cell) => /^\s*[=+\-@]/u.test(cell))).toEqual([]);
        const pieces = cells.flatMap((cell) => cell.split(/[;\t\r\n]/u));
        expect(pieces.filter((piece) => /^[\s"]*[=+\-@]/u.test(piece))).toEqual([]);
        expect(cells.map(textOfCell)).toEqual(texts);
      }),
    );
  });
});

it('guards the text after a comma in a file with semicolons, but not a price', () => {
  expect(csvLineFor('da')(['a,=1', '1,-2+A1', '100,- kr.'])).toBe(`"a,'=1";"1,'-2+A1";"100,- kr."\r\n`);
});

it.each([
  [['', '*', 'en-GB', 'es-MX', 'qq', 'not a locale'], `-1250.5,3,"a;b","1.5,2",'=1`],
  [['da', 'da-DK', 'de-AT', 'fr', 'nl-BE', 'nb', 'sv', 'fi', 'pt-BR', 'es'], `"-1250,5";3;"a;b";"1.5,2";'=1`],
  [['de-CH', 'fr-CH'], `-1250.5;3;"a;b";"1.5,2";'=1`],
])('writes a line for the spreadsheets of %j', (locales, line) => {
  for (const locale of locales)
    expect(csvLineFor(locale)([-1250.5, 3, 'a;b', '1.5,2', '=1']), locale).toBe(`${line}\r\n`);
});
