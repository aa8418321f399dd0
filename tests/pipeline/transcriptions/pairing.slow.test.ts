// Which transcription belongs to which page, and which images become one document.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, describe, expect, it } from 'vitest';
import { alto, type Files, hocr, pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import { type ListingOptions, listSources, type Source, sourcesOfFile } from '#pipeline/jobs/intake/files/listing.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-pairing-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

const text = {
  lines: [{ box: [9, 9, 9, 9], baseline: 16, words: [{ text: 'a', box: [9, 9, 9, 9] }] }],
} satisfies Parameters<typeof alto>[0];
const [page, image, pdf] = [pageXml(text, 'other.jpg'), 'image', '%PDF-1.4'];

function described({ name, pages, transcriptions = [], problem, gaps = [] }: Source): string {
  if (problem) return `${name}: ${problem.message}`;
  if (pages) return `${name}[${pages.map(described).join(' ')}]${gaps.join()}`;
  return [name, ...transcriptions.map(({ file, index }) => `${file.relative}#${index}`)].join('<');
}

async function listed(files: Files, named = ['.'], options: ListingOptions = {}) {
  const folder = writeFiles(path.join(fs.mkdtempSync(path.join(scratch, 'f-')), 'book'), files);
  const { sources, skipped } = await listSources(
    named.map((name) => path.join(folder, name)),
    null,
    options,
  );
  return [...sources.map(described), ...skipped.map((one) => `${path.basename(one.path)} skipped`)];
}

const mets = (pages: string[][]) =>
  `<mets><fileSec>${pages
    .flat()
    .map((href) => `<file ID="${href}"><FLocat href="${href}"/></file>`)
    .join('')}</fileSec>
  <structMap><div>${pages.map((own) => `<div>${own.map((id) => `<fptr FILEID="${id}"/>`).join('')}</div>`).join('')}</div></structMap></mets>`;

it('joins a folder in natural order, prefers PAGE with text, and keeps pages without a transcription', async () => {
  const files = { '10.jpg': image, '2.jpg': image, '3.jpg': image, 'metadata.xml': '<doc/>' };
  const texts = {
    'page/10.xml': page,
    'alto/10.xml': alto(text),
    'page/2.xml': pageXml({ lines: [] }, ''),
    'alto/2.xml': alto(text),
  };
  expect(await listed({ ...files, ...texts })).toEqual([
    'book[2.jpg<alto/2.xml#0 3.jpg 10.jpg<page/10.xml#0]',
    '10.xml skipped',
    'metadata.xml skipped',
    '2.xml skipped',
  ]);
});

it('follows a METS file, names its missing pages, and adds the images that it omits', async () => {
  const order = mets([
    ['img/b%20b.jpg', 'text/x.xml'],
    ['img/gone.jpg'],
    ['file://img/a.jpg', 'https://example.org/y.xml'],
  ]);
  const files = {
    'mets.xml': order,
    'img/a.jpg': image,
    'img/b b.jpg': image,
    'img/c.jpg': image,
    'text/x.xml': page,
    'text/y.xml': page,
  };
  expect(await listed(files)).toEqual(['book[b b.jpg<text/x.xml#0 a.jpg<text/y.xml#0 c.jpg]2']);
});

it.each<[string, Files, string[]]>([
  [
    'a sibling folder',
    { 'tif/1.tif': image, 'tif/2.tif': image, 'ALTO/1.alto.xml': alto(text) },
    ['tif[1.tif<ALTO/1.alto.xml#0 2.tif]'],
  ],
  ['the image that it names', { 'Other.JPG': image, 'text.xml': page }, ['Other.JPG<text.xml#0']],
  [
    'one file for all images',
    { '1.png': image, '2.png': image, 'all.hocr': hocr([text, text]) },
    ['book[1.png<all.hocr#0 2.png<all.hocr#1]'],
  ],
  [
    'the pages of the only PDF',
    { 'a.pdf': pdf, 'alto/10.xml': alto(text), 'alto/9.xml': alto(text) },
    ['a.pdf<alto/9.xml#0<alto/10.xml#0'],
  ],
  [
    'PDFs, which stay apart',
    { 'a.pdf': pdf, 'a.html': hocr([text, text]), 'b.pdf': pdf, 'b.xml': '<doc>' },
    ['a.pdf<a.html#0<a.html#1', 'b.pdf', 'b.xml skipped'],
  ],
  [
    'TIFF files of several pages, which stay apart',
    { 'a.tif': image, 'a.hocr': hocr([text, text]), 'b.tif': image },
    ['a.tif<a.hocr#0<a.hocr#1', 'b.tif'],
  ],
])('matches %s', async (_, files, expected) => {
  expect(await listed(files)).toEqual(expected);
});

it('reads an export in a ZIP file, and keeps two exports apart', async () => {
  const own = { '1.jpg': Buffer.from(image), '2.jpg': Buffer.from(image), page: { '1.xml': Buffer.from(page) } };
  expect(await listed({ 'all.zip': zipSync({ a: own, b: own }) }, ['all.zip'])).toEqual([
    'a[1.jpg<a/page/1.xml#0 2.jpg]',
    'b[1.jpg<b/page/1.xml#0 2.jpg]',
  ]);
});

it('finds the transcription of a file that is named directly, once', async () => {
  const files = { 'a.pdf': pdf, 'a.hocr': hocr([text]) };
  expect(await listed(files, ['a.hocr', 'a.pdf'])).toEqual(['a.pdf<a.hocr#0', 'a.hocr skipped']);
});

it('reports a damaged, oversized or stray transcription, and still joins the folder', async () => {
  const texts = {
    'page/1.xml': page.replace('</TextLine>', ''),
    'page/2.xml': ' '.repeat(33 * 2 ** 20),
    'page/3.xml': page,
  };
  expect(await listed({ '1.jpg': image, '2.jpg': image, ...texts })).toEqual([
    'book[1.jpg 2.jpg]',
    expect.stringMatching(/^1\.xml: .*not well-formed XML \(line 5/),
    expect.stringMatching(/^2\.xml: .*larger than 32 MB/),
    expect.stringMatching(/^3\.xml: .*belongs to no image/),
  ]);
});

it('reads one named PDF although its transcription is damaged', async () => {
  const files = { 'a.pdf': pdf, 'a.xml': page.replace('</TextLine>', '') };
  const file = path.join(writeFiles(fs.mkdtempSync(path.join(scratch, 'f-')), files), 'a.pdf');
  for (const given of [file, path.dirname(file)])
    expect(await listSources([given], null)).toMatchObject({
      sources: [{ name: 'a.pdf' }],
      skipped: [{ warning: expect.stringContaining('not well-formed') }],
    });
  expect((await sourcesOfFile(file)).map(described)).toEqual(['a.pdf']);
});

it('skips other XML and HTML that only has the place or a word of a transcription', async () => {
  const others = { '1.html': '<html><a href="/ocr-system">Scans</a></html>', 'page/2.xml': '<rss/>' };
  expect(await listed({ '1.jpg': image, '2.jpg': image, ...others, '3.alto': '<rss/>' })).toEqual([
    '1.jpg',
    '2.jpg',
    expect.stringMatching(/^3\.alto: .*not ALTO/),
    '1.html skipped',
    '2.xml skipped',
  ]);
});

it.each<[string, string]>([
  ['page/feed.xml', '<rss><title>Q&A</title></rss>'],
  ['page/1.xml', '<?xml version="1.0"?><sitemap><url>'],
  ['alto/notes.xml', ''],
  ['page/large.xml', `<rss>${' '.repeat(33 * 2 ** 20)}</rss>`],
  ['index.html', '<!doctype html><meta charset=utf-8><link href="ocr-page.css"><p>Minutes'],
  ['help.html', `<html><p>The class ocr_page${'<li>'.repeat(300)}`],
  ['harvest.xml', '<OAI-PMH><mets>&nbsp'],
  ['mets.xml', '<mets><title>Q&A</title></mets>'],
])('skips the unrelated and malformed %s, also in a ZIP file', async (name, content) => {
  const files = { '1.pdf': Buffer.from(pdf), [name]: Buffer.from(content) };
  const expected = ['1.pdf', `${path.basename(name)} skipped`];
  expect(await listed(files)).toEqual(expected);
  expect(await listed({ 'a.zip': zipSync(files, { level: 1 }) }, ['a.zip'])).toEqual(expected);
});

describe('a METS file', () => {
  const files = (...names: string[]): Files =>
    Object.fromEntries(names.map((name) => [name, name.endsWith('.xml') ? page : image]));
  const division = (attributes: string, ...ids: string[]) =>
    `<div ${attributes}>${ids.map((id) => (id.startsWith('<') ? id : `<fptr FILEID="${id}"/>`)).join('')}</div>`;
  const withMap = (own: Files, map: string, locations = (href: string) => [href]): Files => {
    const entries = Object.keys(own).map(
      (id) =>
        `<file ID="${id}">${locations(id)
          .map((href) => `<FLocat href="${href}"/>`)
          .join('')}</file>`,
    );
    return { ...own, 'mets.xml': `<mets><fileSec>${entries.join('')}</fileSec><structMap>${map}</structMap></mets>` };
  };
  const three = files('a.jpg', 'b.jpg', 'c.jpg', 't/x.xml');
  const at = (order: number, ...ids: string[]) => division(`TYPE="page" ORDER="${order}"`, ...ids);

  it.each([
    [division('ORDER="2"', at(1, 'a.jpg')), division('ORDER="1"', at(2, 'b.jpg'), at(1, 'c.jpg', 't/x.xml'))],
    [division('', at(3, 'a.jpg'), at(1, 'c.jpg', 't/x.xml')), division('', at(2, 'b.jpg'))],
    [division('TYPE="double page"', at(1, 'c.jpg', 't/x.xml'), at(2, 'b.jpg')), division('', at(1, 'a.jpg'))],
  ])('counts ORDER among siblings or through the volume: %#', async (...parts) => {
    expect(await listed(withMap(three, division('', ...parts)))).toEqual(['book[c.jpg<t/x.xml#0 b.jpg a.jpg]']);
  });

  it.each([
    ['TYPE="item"', ['b.jpg', 'a.jpg', 't/x.xml', 't/y.xml'], 'book[b.jpg<t/x.xml#0 a.jpg<t/y.xml#0]'],
    ['TYPE="page"', ['a.jpg', 't/x.xml', 'b.jpg', 't/y.xml'], 'book[a.jpg<t/x.xml#0 b.jpg<t/y.xml#0]'],
    ['', ['b.jpg', 'a.jpg', 't/a.xml', 't/b.xml'], 'book[b.jpg<t/b.xml#0 a.jpg<t/a.xml#0]'],
    ['', ['a.jpg', 'b.jpg', 'c.jpg', 't/b.xml'], 'book[a.jpg b.jpg<t/b.xml#0 c.jpg]'],
  ])('may have several pages in a division: %#', async (type, names, expected) => {
    expect(await listed(withMap(files(...names), division(type, ...names)))).toEqual([expected]);
  });

  it('may name a file at several locations', async () => {
    const map = division('', at(1, 'c.jpg', 't/x.xml'), at(2, 'b.jpg'), at(3, 'a.jpg'));
    const locations = (href: string) => ['https://example.org/full/default.jpg', href, `https://example.org/${href}`];
    expect(await listed(withMap(three, map, locations))).toEqual(['book[c.jpg<t/x.xml#0 b.jpg a.jpg]']);
  });

  it('lists derived images, which are neither pages nor documents', async () => {
    const own = (n: number) => [
      `OCR-D-BIN/${n}.IMG-BIN.tif`,
      `img/${n}.jpg`,
      `lines/${n}_1.jpg`,
      `lines/${n}_2.jpg`,
      `t/x${n}.xml`,
    ];
    const all = { ...files(...own(1), ...own(2)), 'img/1.jpg': image + image, 'img/2.jpg': image + image };
    const found = await listed(withMap(all, division('', at(1, ...own(1)), at(2, ...own(2)))));
    expect(found.filter((one) => !one.endsWith('skipped'))).toEqual(['book[1.jpg<t/x1.xml#0 2.jpg<t/x2.xml#0]']);
  });
});

describe('too many pages', () => {
  const altoOf = (pages: number) => `<alto><Layout>${'<Page/>'.repeat(pages)}</Layout></alto>`;

  it.each([
    ['1.xml', altoOf(1_000_000), '10,000 pages'],
    ['1.xml', `<PcGts>${'<Page/>'.repeat(10_001)}</PcGts>`, '10,000 pages'],
    ['1.xhtml', `<html>${'<p class="ocr_page"></p>'.repeat(10_001)}</html>`, '10,000 pages'],
    ['1.xml', `<mets><structMap>${'<div/>'.repeat(10_001)}</structMap></mets>`, '10,000 pages'],
    ['1.xml', `<alto>${'<a/>'.repeat(1_000_000)}</alto>`, '1,000,000 elements'],
  ])('fail the file, and not its image: %#', async (name, content, limit) => {
    expect(await listed({ '1.jpg': image, [name]: content })).toEqual(['1.jpg', expect.stringContaining(limit)]);
  });

  it('are counted over all files of a ZIP file', async () => {
    const names = Array.from({ length: 22 }, (_, index) => `${index}.xml`);
    const files = Object.fromEntries(names.map((name) => [name, Buffer.from(altoOf(10_000))]));
    const found = await listed({
      'a.zip': zipSync({ ...files, 'a.pdf': Buffer.from(pdf), 'b.pdf': Buffer.from(pdf) }),
    });
    expect(found.filter((one) => one.includes('more than 200,000 pages'))).toHaveLength(2);
  });
});

it('ignores transcriptions when asked to', async () => {
  const files = { '1.jpg': image, '2.jpg': image, '1.xml': page };
  expect(await listed(files, ['.'], { transcriptions: false })).toEqual(['1.jpg', '2.jpg', '1.xml skipped']);
  expect(await listed(files, ['.'], { joinPages: true })).toEqual(['book[1.jpg<1.xml#0 2.jpg]']);
});
