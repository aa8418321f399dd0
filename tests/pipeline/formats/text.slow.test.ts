// Text without images, through the real converter and PDF reader.
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { listSources, type Source } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { extractMeetings } from '#pipeline/jobs/workers/extract-pages.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { plainTextPages } from '#pipeline/readers/formats/sandboxed/plain-text.ts';
import ids from './encoding-ids.json' with { type: 'json' };
import { savedFiles } from './encodings.ts';
import { folderWith, image } from './folder.ts';

let readers: Awaited<ReturnType<typeof openReaderPool>>;
beforeAll(async () => {
  readers = await openReaderPool({ size: 1 });
});
afterAll(() => readers.close());

const book = path.join(import.meta.dirname, '../../../fixtures/minute-book');

async function open(source: Source | undefined) {
  if (!source) throw new Error('Nothing was listed.');
  const { original, release } = await openSource(source, { maxBytes: 1e8 });
  const pdf = fs.readFileSync(original.path);
  const document = await readers.read(original.path, new AbortController().signal).finally(release);
  return { id: original.sha256, pdf, document, text: layOut(document).text };
}

async function named(content: string | Uint8Array, name = 'minutes.txt') {
  return open((await listSources([path.join(folderWith({ [name]: content }), name)], null)).sources[0]);
}

const linesOf = (content: string | Buffer) =>
  plainTextPages(Buffer.from(content)).map(({ lines }) => lines.map(({ text }) => text));

async function expectBook({ document }: Awaited<ReturnType<typeof open>>) {
  const records = (await extractMeetings(document)).map(({ record }) => record);
  expect(records.map(({ meeting, items }) => [meeting.date, items.map(({ number }) => number).join('')])).toEqual([
    ['1923-01-09', '1234'],
    ['1923-02-13', '123'],
    ['1923-03-20', '1234'],
  ]);
  expect(records[0]?.items[0]?.decisions).toMatchObject([{ outcome: 'adopted', evidence: [{ page: 1 }] }]);
}

describe('a text file', () => {
  it('gives the facts of a minute book', async () => {
    await expectBook(await named(fs.readFileSync(path.join(book, 'text.txt'), 'utf8').replaceAll('---', '\f')));
  });

  it('gives the id that stores already hold, whatever its name, and keeps its bytes', async () => {
    const text = 'Møde i Łódź\n\n1.\tRegnskab\n';
    const [one, other] = [await named(text), await named(text, 'OTHER.TXT')];
    expect([one.id.slice(0, 12), other.id]).toEqual(['bf7efa77d31f', one.id]);
    expect(one.pdf.includes(text)).toBe(true);
  });

  it.each([
    'æøå ÆØÅ äöüß ÄÖÜ šž ŠŽ àâçéèêëîïôœùûÿ ÀÇÉÈŒŸ áíóúñ ¿Qué? ¡Sí! ãõ ºª',
    '„so“ «så» ”så” l’été § 4 – 5 € ½ (a\\b) <00>',
    'Paweł Dvořák čoahkkin ĳs GROẞ № 6 → Иван 😀 and other ordinary words around them',
  ])('keeps the characters of %s', async (line) => {
    expect((await named(line)).text).toBe(line.replace('ĳ', 'ij'));
  });

  const line = 'Mødet på Ærø: ”ja” – 5 €';
  const windows = Buffer.from('M\xf8det p\xe5 \xc6r\xf8: \x94ja\x94 \x96 5 \x80', 'latin1');
  it.each([
    ['UTF-8 with a byte order mark', `\uFEFF${line}\r\n`],
    ['UTF-16', Buffer.from(`\uFEFF${line}\r\n`, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(`\uFEFF${line}`, 'utf16le').swap16()],
    ['UTF-16 without a mark', Buffer.from(line, 'utf16le')],
    ['big-endian UTF-16 without a mark', Buffer.from(line, 'utf16le').swap16()],
    ['Windows-1252', windows],
    ['two encodings', Buffer.concat([Buffer.from('Mødet'), windows.subarray(5)])],
    ['separate accents', line.normalize('NFD')],
    ['no-break spaces and soft hyphens', line.replaceAll(' ', '\u00A0').replace('det', '\u00ADdet')],
    ['terminal colours and padding', `\x1b[1;31m${line}\x1b[0m\x1a\0\0\0\0`],
  ])('is read from %s', (_, content) => {
    expect(linesOf(content)).toEqual([[line]]);
  });

  it.each(Object.entries(ids))('%s has the id that release 0.17.0 gave it', async (name, id) => {
    expect((await named(savedFiles[name] ?? '', name)).id.slice(0, 12)).toBe(id);
  });

  it('breaks lines at any line end, and pages at form feeds', () => {
    expect(linesOf('a\rb\r\nc\n\td\f\fe\f')).toEqual([['a', 'b', 'c', `${' '.repeat(8)}d`], ['e']]);
  });

  it('keeps lines that the author broke, and wraps paragraphs without losing a character', () => {
    const broken = 'word '.repeat(20).trim();
    expect(linesOf(`${broken}\n${broken}`)).toEqual([[broken, broken]]);
    const paragraph = `${'word '.repeat(1500)}${'x'.repeat(200)}`;
    const pages = linesOf(paragraph);
    expect(pages).toHaveLength(2);
    expect(Math.max(...pages.flat().map(({ length }) => length))).toBe(80);
    expect(pages.flat().join('').replaceAll(' ', '')).toBe(paragraph.replaceAll(' ', ''));
  });

  it.each([
    [' \r\n', /has no text/],
    [Buffer.from(Array.from({ length: 999 }, (_, at) => (at * 37) % 256)), /not text in UTF-8/],
    ['{\\rtf1 Minutes}', /Rich Text Format/],
    ['Протокол заседания', /not in the Latin alphabet/],
    [Buffer.alloc(2 ** 23 + 1, 'a'), /larger than 8 MiB/],
  ])('is rejected with the cause (%#)', async (content, cause) => {
    await expect(named(content)).rejects.toThrow(cause);
  });
});

describe('a transcription without images', () => {
  const altoLine = (x: number, y: number, text: string, style = '') =>
    `<TextLine HPOS="${x}" VPOS="${y}" WIDTH="${20 * text.length}" HEIGHT="40"><String CONTENT="${text}" ${style}/></TextLine>`;
  const alto = (lines: string) =>
    `<alto><Layout><Page WIDTH="2000" HEIGHT="3000"><PrintSpace><TextBlock>${lines}</TextBlock></PrintSpace></Page></Layout></alto>`;

  it('gives the facts of a minute book, joined from its PAGE files', async () => {
    const files = ['0001.xml', '0002.xml', '0003.xml'].map((name) => [
      name,
      fs.readFileSync(path.join(book, 'export/page', name)),
    ]);
    const { sources } = await listSources([folderWith(Object.fromEntries(files))], null, {
      textFiles: true,
      joinPages: true,
    });
    expect(sources).toHaveLength(1);
    await expectBook(await open(sources[0]));
  });

  it('keeps its columns and struck words, and gives the id that stores already hold', async () => {
    const lines = [
      altoLine(100, 100, 'Grus til Vejen'),
      altoLine(100, 150, 'Lys i Skolen'),
      altoLine(100, 200, 'Afslaaet', 'STYLE="strikethrough"'),
      altoLine(900, 104, '40 Kr.'),
      altoLine(900, 148, '75 Kr.'),
    ];
    const { id, document } = await named(alto(lines.join('')), 'page.xml');
    const { blocks, furniture } = layOut(document);
    const rows = Map.groupBy(
      blocks.flatMap((block) => block.lines),
      ({ baseline }) => baseline,
    );
    expect([...rows.values()].map((row) => row.map(({ text }) => text).join(' '))).toEqual([
      'Grus til Vejen 40 Kr.',
      'Lys i Skolen 75 Kr.',
    ]);
    expect(furniture).toMatchObject([{ kind: 'struck', line: { text: 'Afslaaet' } }]);
    expect(id.slice(0, 12)).toBe('446628202fbe');
  });

  it('is read from hOCR', async () => {
    const line = '<span class="ocr_line" title="bbox 10 10 300 40">Mødet hævet.</span>';
    const page = `<html><body><div class="ocr_page" title="bbox 0 0 900 1200">${line}</div></body></html>`;
    expect((await named(page, 'page.hocr')).text).toBe('Mødet hævet.');
  });

  it('names a damaged page of a joined folder', async () => {
    const page = alto(altoLine(1, 1, 'Møde'));
    const folder = folderWith({ '1.alto': page, '2.alto': page.slice(0, 90) });
    const { sources } = await listSources([`${folder}/1.alto`, `${folder}/2.alto`], null, { joinPages: true });
    await expect(open(sources[0])).rejects.toThrow(/^2\.alto: .* The folder was not joined/);
  });

  it.each(['folder', 'ZIP file'])('is taken from a %s only when asked for, like a text file', async (container) => {
    const page = Buffer.from(alto(altoLine(1, 1, 'Møde')));
    const files = {
      'a/notes.txt': Buffer.from('Noter'),
      'b/1.xml': page,
      'c/7.xml': page,
      'c/7.jp2': image('grey.jp2'),
    };
    const given = container === 'folder' ? folderWith(files) : `${folderWith({ 'in.zip': zipSync(files) })}/in.zip`;
    const listed = async (textFiles: boolean) => (await listSources([given], null, { textFiles })).sources;
    const kinds = (sources: readonly Source[]) =>
      sources.map(({ name, kind, problem }) => `${name} ${problem?.code ?? kind}`);
    expect(kinds(await listed(false))).toEqual(['1.xml not_pdf', '7.jp2 scan']);
    const sources = await listed(true);
    expect(kinds(sources)).toEqual(['notes.txt text', '1.xml text', '7.jp2 scan']);
    expect([(await open(sources[0])).text, (await open(sources[1])).text]).toEqual(['Noter', 'Møde']);
  });
});
