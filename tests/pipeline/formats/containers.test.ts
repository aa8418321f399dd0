import fs from 'node:fs';
import path from 'node:path';
import { type Zippable, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { folderWith, image } from './folder.ts';

const pdf = (text: string) => Buffer.from(`%PDF-${text}`);
const zip = (files: Zippable) => Buffer.from(zipSync(files, { level: 0 }));
const replaced = (bytes: Buffer, from: string, to: string) =>
  Buffer.from(bytes.toString('latin1').replaceAll(from, to), 'latin1');

/** The start of each source, its error, or why it was skipped. */
async function contents(given: string, maxBytes = 1e6) {
  const { sources, skipped } = await listSources([given], null);
  const found: Record<string, string> = Object.fromEntries(
    skipped.map((one) => [path.relative(given, one.path), one.reason]),
  );
  for (const source of sources)
    found[source.relative] = await openSource(source, { maxBytes }).then(
      async ({ original, release }) => {
        const start = fs.readFileSync(original.path, 'latin1').slice(5, 8);
        await release();
        expect(fs.existsSync(original.path)).toBe(original.path === source.path);
        return start;
      },
      (error) => `${error.code}: ${error.message}`,
    );
  return found;
}

const inZip = (bytes: Buffer, maxBytes?: number) => contents(`${folderWith({ 'a.zip': bytes })}/a.zip`, maxBytes);

it('detects PDFs and scans without an extension, and skips office documents', async () => {
  const files = { 'Referat 3.4.2019': pdf('a'), scan: image('lzw-rgb.tif'), 'x.docx': zip({ 'a.pdf': pdf('b') }) };
  const expected = { 'Referat 3.4.2019': 'a', scan: '1.7', 'x.docx': 'not a PDF by its name' };
  expect(await contents(folderWith(files))).toEqual(expected);
  expect(await inZip(zip(files))).toEqual(expected);
});

it.runIf(process.platform === 'linux')('opens names that are not UTF-8, also as arguments', async () => {
  const folder = folderWith({});
  const at = (name: string) => Buffer.from(`${folder}/${name}`, 'latin1');
  fs.mkdirSync(at('byråd'));
  fs.writeFileSync(at('byråd/møde.pdf'), pdf('a'));
  fs.writeFileSync(at('byråd/\xe6ldre.zip'), zip({ 'b.pdf': pdf('b') }));
  expect(await contents(folder)).toEqual({ 'byråd/møde.pdf': 'a', 'byråd/ældre.zip/b.pdf': 'b' });
  expect(await contents(at('byråd/møde.pdf').toString())).toEqual({ 'møde.pdf': 'a' });
});

it('reads the names that Windows and macOS write, and keeps them inside the folder', async () => {
  const files = zip({ WINDOWS: pdf('a'), APPLE: pdf('b'), '__MACOSX/._x.pdf': pdf(''), '/../../c.pdf': pdf('c') });
  expect(await inZip(replaced(replaced(files, 'WINDOWS', '\x9dk\\m\x9bde'), 'APPLE', 'ra\xcc\x8ad'))).toEqual({
    'Øk/møde': 'a',
    råd: 'b',
    '__MACOSX/._x.pdf': 'hidden',
    'c.pdf': 'c',
  });
});

it('reads three levels of ZIP files', async () => {
  const third = zip({ 'c.pdf': pdf('c'), '4.zip': zip({ 'd.pdf': pdf('d') }) });
  expect(await inZip(zip({ '2.zip': zip({ '3.zip': third }), 'z.zip': zip({ 'e.pdf': pdf('e') }) }))).toEqual({
    '2.zip/3.zip/c.pdf': 'c',
    '2.zip/3.zip/4.zip': expect.stringMatching(/^limit.*nested/),
    'z.zip/e.pdf': 'e',
  });
});

it('fails only the entry that is damaged or too large', async () => {
  const files = zip({ 'a.pdf': pdf('good'), 'b.pdf': pdf('b'.repeat(99)), 'c.pdf': pdf('c') });
  expect(await inZip(replaced(files, 'good', 'gold'), 50)).toEqual({
    'a.pdf': expect.stringMatching(/^not_pdf.*checksum/),
    'b.pdf': expect.stringMatching(/^limit/),
    'c.pdf': 'c',
  });
});

it.each([
  ['a bomb', 24, 2 ** 30, /^limit.*100 times/],
  ['an entry larger than declared', 24, 10, /^not_pdf.*too many bytes/],
  ['a password', 8, 0x80001, /^encrypted/],
  ['Deflate64', 8, 0x90000, /method 9/],
  ['a symbolic link', 38, 0xa1ff0000, /^not a file/],
])('reports %s', async (_, offset, value, message) => {
  const bytes = Buffer.from(zipSync({ 'a.pdf': pdf('a'.repeat(999)) }));
  bytes.writeUInt32LE(value, bytes.indexOf('PK\x01\x02') + offset);
  expect(Object.values(await inZip(bytes))[0]).toMatch(message);
});

it.each([zip({}), zip({ 'a.pdf': pdf('a') }).subarray(3, 60)])(
  'fails a named ZIP file without documents',
  async (bytes) => {
    expect(await inZip(bytes)).toEqual({ 'a.zip': expect.stringMatching(/^not_pdf/) });
  },
);
