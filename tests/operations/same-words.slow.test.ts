// A file is its words: what is no version at all, and what a removal keeps out.
import fs from 'node:fs';
import path from 'node:path';
import { PDFDocument, PDFName, type PDFPage, PDFString, rgb, StandardFonts } from '@cantoo/pdf-lib';
import { unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { everyText } from '../exports/site/publishing.ts';
import { docx, paragraph, run as wordRun } from '../pipeline/formats/documents.ts';
import { startCouncilSite } from '../servers/council-site.ts';
import { minutes, openOffice, order, pdfOf, put, run } from './revisions.ts';

/** As another program saves it. */
async function resaved(bytes: Uint8Array, title = 'Saved again', change?: (page: PDFPage) => unknown) {
  const document = await PDFDocument.load(bytes, { updateMetadata: false });
  document.setTitle(title);
  await change?.(document.getPage(0));
  return document.save({ useObjectStreams: false });
}

const box = { x: 58, y: 719, width: 59, height: 13, color: rgb(0, 0, 0) };
const mark = (page: PDFPage) => {
  const { context } = page.doc;
  page.node.addAnnot(context.register(context.obj({ Type: 'Annot', Subtype: 'Redact', Rect: [58, 719, 117, 732] })));
};
const bookmark = ({ doc: { context, catalog } }: PDFPage) => {
  const first = context.register(context.obj({ Title: PDFString.of('Complaint of Mr Zorblatt') }));
  catalog.set(PDFName.of('Outlines'), context.obj({ First: first, Last: first }));
};
const hiddenText = async (page: PDFPage) =>
  page.drawText('Mr Zorblatt', { x: 60, y: 100, opacity: 0, font: await page.doc.embedFont(StandardFonts.Helvetica) });

it.each<[string, number, ((page: PDFPage) => unknown)?]>([
  ['other properties', 1],
  ['a box over a name', 2, (page) => page.drawRectangle(box)],
  ['a mark for redaction', 2, mark],
  ['hidden text', 2, hiddenText],
  ['a bookmark', 2, bookmark],
])('makes of a file with %s %i versions', async (name, count, change) => {
  await using office = await openOffice();
  const { bytes, id } = await pdfOf();
  put(office, 'a.pdf', bytes);
  await office.import();
  put(office, 'a.pdf', await resaved(bytes, 'Saved again', change));
  expect(await office.import()).toMatchObject({ known: 2 - count });
  expect(await order(office, id)).toHaveLength(count);
  if (name.includes('box')) expect(await office.published()).toMatch(/^(?!.*Quill).*drains/s);
});

it('takes a Word file that is only saved again for the stored one, unless its hidden text differs', async () => {
  await using office = await openOffice();
  const save = (saved: string, hidden = '') => {
    const body = [...minutes().map((line) => wordRun(line)), wordRun(hidden, '<w:vanish/>')];
    const parts = unzipSync(docx(body.map((each) => paragraph(each)).join('')));
    put(office, 'a.docx', zipSync({ ...parts, 'docProps/core.xml': Buffer.from(`<modified>${saved}</modified>`) }));
    return office.import();
  };
  await save('2024-12-11');
  expect(await save('2024-12-12')).toMatchObject({ known: 1 });
  expect(await save('2024-12-13', 'Mr Zorblatt')).toMatchObject({ known: 0, replacements: [{ name: 'a.docx' }] });
});

it('never takes pages for equal whose images cannot be decoded', async () => {
  await using office = await openOffice();
  const { bytes } = await pdfOf();
  for (const content of ['one', 'two']) {
    const damaged = (page: PDFPage) => {
      const { context } = page.doc;
      const size = { Width: 9, Height: 9, BitsPerComponent: 8, ColorSpace: 'DeviceGray' };
      const image = context.stream(content, { Type: 'XObject', Subtype: 'Image', Filter: 'DCTDecode', ...size });
      page.node.setXObject(PDFName.of('Scan'), context.register(image));
      page.node.addContentStream(context.register(context.stream('q 99 0 0 99 60 60 cm /Scan Do Q')));
    };
    put(office, 'a.pdf', await resaved(bytes, 'A', damaged));
    expect(await office.import()).toMatchObject({ known: 0 });
  }
});

it('gives a file that a site makes anew at another address that address', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const { bytes } = await pdfOf();
  const again = () => office.archive.import(site.url, { jobs: 1, ocr: 'never', alreadyPublic: true });
  site.put('2024/40.pdf', await resaved(bytes, 'One'));
  const [first] = (await again()).documents;
  site.unlink('2024/40.pdf');
  const sourceUrl = site.put('2024/41.pdf', await resaved(bytes, 'Two'));
  const report = await again();
  expect([report.known, report.gone]).toEqual([1, undefined]);
  expect(await office.archive.get(first?.id ?? '')).toMatchObject({ supplied: { sourceUrl } });
});

it('keeps removed minutes out if they are saved again or revised, but not the next meeting', async () => {
  await using office = await openOffice();
  const { bytes, id } = await pdfOf();
  put(office, 'a.pdf', bytes);
  await office.import();
  await office.archive.remove(id);
  const settle = () => {
    for (const name of fs.readdirSync(office.folder)) fs.utimesSync(path.join(office.folder, name), 1e9, 1e9);
  };
  put(office, 'a.pdf', await resaved(bytes));
  await office.save('b.pdf', { remark: 'Birds nest there.' });
  await office.save('next.pdf', { day: '14 January 2025', subject: 'pond', resident: 'Ivo Marsh' });
  settle();
  const { sources } = JSON.parse((await run(office, 'update', '--json')).stdout);
  expect(sources).toMatchObject([
    { count: 1, problems: [{ code: 'removed_before', path: expect.stringContaining('b.pdf') }] },
  ]);
  expect(await office.dates()).toEqual(['2025-01-14']);
  expect(everyText(office.store)).not.toMatch(/Quill|rafters/);
  const asked = await office.save('c.pdf', { remark: 'Nothing nests there.' });
  const { returned } = await office.archive.import(path.join(office.folder, 'c.pdf'), { alreadyPublic: true });
  expect(returned).toMatchObject([{ id: asked }]);
  expect(await office.published()).toMatch(/^(?!.*Quill).*ducks/s);
  await office.archive.correct(asked, [{ op: 'undo', number: returned?.[0]?.correction }]);
  expect(await office.published()).toContain('Nothing nests');
});
