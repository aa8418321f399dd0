import fs from 'node:fs';
import path from 'node:path';
import { PDFDocument, StandardFonts, setTextRenderingMode, TextRenderingMode } from '@cantoo/pdf-lib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { scanOf } from '#fixtures/degraded/scan.ts';
import { ownerPassword } from '#fixtures/hostile/locked.ts';
import { content } from '#fixtures/hostile/raw-pdf.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type Ended, hashesBelow, minutebook } from '#tests/apps/command.ts';
import { turnedHandwriting } from '#tests/pipeline/ocr/old-pages.ts';
import { meetingsIn } from '#tests/pipeline/volumes/samples.ts';
import { pdfaViolations } from '#tests/servers/verapdf.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { header, lastItem, minutesPdf, openItems, volume } from './documents.ts';
import { boundsOfWord, fileOf, imported, ocrText, outlineOf, pdftotext, rawText } from './reading.ts';

const rows = [...header('4 March 2024'), ...openItems('lychgate')];
const printed = minutesPdf([rows]);
const subItems = [
  '# 3. Planning',
  '# 3.1 Barn at Mill Lane',
  'No objection.',
  '# 3.2 Garage at Elm Row',
  'No objection.',
];
const images = path.join(import.meta.dirname, '../../../fixtures/images');
const out = path.join(emptyFolder(), 'out');

let store: Store;
let files: Record<string, Uint8Array>;
let ended: Ended;
let meetings: Awaited<ReturnType<typeof meetingsIn>>;
let originals: ReturnType<typeof hashesBelow>;

const pdfOf = (name: string, index = 0): string =>
  fileOf(out, meetings.filter(({ file }) => file.name === name)[index]?.id ?? name);

async function withLayer(scan: Uint8Array, lines: readonly string[]): Promise<Uint8Array> {
  const document = await PDFDocument.load(scan, { updateMetadata: false });
  const [page, font] = [document.getPage(0), await document.embedFont(StandardFonts.Helvetica)];
  page.pushOperators(setTextRenderingMode(TextRenderingMode.Invisible));
  let y = 780;
  for (const line of lines) {
    y -= line.startsWith('# ') ? 28 : 15;
    page.drawText(line.replaceAll(/# |\\/gu, ''), { x: 60, y, size: 11, font });
  }
  return document.save();
}

/** A text page, and a scan with a crop box. */
async function mixed(): Promise<Uint8Array> {
  const document = await PDFDocument.load(printed, { updateMetadata: false });
  const scan = await scanOf(minutesPdf([[...subItems, ...lastItem]]), { resolution: 200 }, 1);
  for (const page of await document.copyPages(await PDFDocument.load(scan.pdf), [0]))
    document.addPage(page).setCropBox(20, 30, 560, 790);
  return document.save();
}

beforeAll(async () => {
  const scan = await scanOf(printed, { resolution: 200 }, 1);
  files = {
    'scan.pdf': scan.pdf,
    'sideways.pdf': (await scanOf(printed, { resolution: 200, turn: 270 }, 1)).pdf,
    'handwriting.pdf': await turnedHandwriting(),
    'skewed.pdf': (await scanOf(printed, { resolution: 200, skew: 3 }, 1)).pdf,
    'photo.jpg': scan.pages[0]?.jpeg ?? new Uint8Array(),
    'cmyk.tif': fs.readFileSync(path.join(images, 'jpeg-cmyk.tif')),
    'fax.tif': fs.readFileSync(path.join(images, 'g4-two-pages.tif')),
    'image.png': fs.readFileSync(path.join(images, 'transparent.png')),
    'mixed.pdf': await mixed(),
    'good-layer.pdf': await withLayer(scan.pdf, rows),
    'poor-layer.pdf': await withLayer(
      scan.pdf,
      rows.map((row) => row.replaceAll(/[aeiou]/giu, 'xq~')),
    ),
    'digital.pdf': minutesPdf([rows, subItems], {
      catalog: '/Outlines 5 0 R /Metadata 7 0 R',
      objects: [
        '<< /Type /Outlines /First 6 0 R /Last 6 0 R /Count 1 >>',
        '<< /Title (Cover) /Parent 5 0 R /Dest [8 0 R /Fit] >>',
        content(
          '<x xmlns:pdfaid="urn:x" pdfaid:part="1"><pdfaid:conformance>B</pdfaid:conformance><dc:rights>Ours</dc:rights>',
        ),
      ],
    }),
    'volume.pdf': minutesPdf(volume),
    'encrypted.pdf': await ownerPassword(),
    'signed.pdf': minutesPdf([rows], { objects: ['<< /Type /Sig /ByteRange [0 1 2 3] /Contents <00> >>'] }),
    'broken.pdf': minutesPdf([rows], { objects: ['<< /Key ] ) >>'] }),
  };
  store = await imported(files);
  meetings = await meetingsIn(store);
  originals = hashesBelow(path.join(store.place, 'originals'));
  ended = await minutebook(['export', '--store', store.place, '--to', 'pdf', '--all', '--out', out]);
});
afterAll(removeFolders);

describe('export --to pdf', () => {
  it.each(['scan.pdf', 'sideways.pdf', 'photo.jpg', 'poor-layer.pdf'])(
    "puts the words of %s where they're printed",
    (name) => {
      const source = path.join(emptyFolder(), 'printed.pdf');
      fs.writeFileSync(source, printed);
      expect(pdftotext(pdfOf(name))).toContain('It was RESOLVED that the cheapest quotation be accepted.');
      for (const word of ['Hollowbrook', 'cheapest']) {
        const found = boundsOfWord(pdfOf(name), word);
        const offsets = boundsOfWord(source, word).map((edge, at) => Math.abs(edge - (found[at] ?? Infinity)));
        expect(offsets.filter((points) => points < 3)).toHaveLength(4);
      }
    },
  );

  it('leaves handwriting as it was scanned, although OCR has turned it', async () => {
    const [page] = meetings.find(({ file }) => file.name === 'handwriting.pdf')?.extraction.pages ?? [];
    const exported = await PDFDocument.load(fs.readFileSync(pdfOf('handwriting.pdf')));
    expect([(page?.rotation ?? 0) % 180, exported.getPage(0).getRotation().angle]).toEqual([90, 0]);
  });

  it('follows the skew of a scan', () => {
    const [cos, sin] = [Math.cos(Math.PI / 60), Math.sin(Math.PI / 60)];
    for (const word of ['Hollowbrook', 'Fennimore', 'cheapest']) {
      const [x0 = 0, y0 = 0, x1 = 0, y1 = 0] = boundsOfWord(pdfOf('scan.pdf'), word);
      const [x, y] = [(x0 + x1 - 595) / 2, (y0 + y1 - 842) / 2];
      const [left = 0, top = 0, right = 0, bottom = 0] = boundsOfWord(pdfOf('skewed.pdf'), word);
      expect(Math.abs((left + right - 595) / 2 - (cos * x - sin * y))).toBeLessThan(1);
      // Lines are levelled, so the word only has to cover the middle of its print.
      expect(Math.abs((top + bottom - 842) / 2 - (sin * x + cos * y))).toBeLessThan((bottom - top) / 2);
    }
  });

  it('makes PDF/A-2b of images, without recompressing them', () => {
    const names = ['scan.pdf', 'sideways.pdf', 'photo.jpg', 'cmyk.tif', 'fax.tif', 'image.png', 'poor-layer.pdf'];
    expect(pdfaViolations(names.map((name) => pdfOf(name)))).toEqual([]);
    expect(fs.readFileSync(pdfOf('scan.pdf')).includes(Buffer.from(files['photo.jpg'] ?? 'missing'))).toBe(true);
  });

  it('keeps a good text layer and replaces a poor one, so that no word is there twice', () => {
    for (const name of ['good-layer.pdf', 'poor-layer.pdf', 'mixed.pdf'])
      expect(pdftotext(pdfOf(name), '-raw').match(/cheapest/gu)).toHaveLength(1);
    expect(pdftotext(pdfOf('poor-layer.pdf'))).not.toContain('xq~');
    expect(ocrText(pdfOf('poor-layer.pdf'))).toContain('cheapest quotation');
  });

  it('adds a layer to the scanned page of a mixed file, and keeps the fonts of the other', async () => {
    expect(pdftotext(pdfOf('mixed.pdf'), '-f', '2')).toContain('tulips be planted');
    expect(boundsOfWord(pdfOf('mixed.pdf'), 'Flowers')[0]).toBeCloseTo(74.5, -0.7);
    expect(await rawText(pdfOf('mixed.pdf'))).toContain('Helvetica-Bold');
  });

  it('nests bookmarks, and keeps those of the original', async () => {
    expect(await outlineOf(pdfOf('digital.pdf'))).toEqual([
      '1 Minutes of the previous meeting @1',
      '2 Repair of the lychgate @1',
      '3 Planning @2',
      '  3.1 Barn at Mill Lane @2',
      '  3.2 Garage at Elm Row @2',
      'Original bookmarks',
      '  Cover @1',
    ]);
  });

  it('claims PDF/A for no amended file', async () => {
    for (const name of ['digital.pdf', 'mixed.pdf', 'good-layer.pdf'])
      expect(await rawText(pdfOf(name))).not.toContain('pdfaid');
    expect(await rawText(pdfOf('digital.pdf'))).toContain('<dc:rights>Ours');
  });

  it('gives each meeting of a volume its pages', async () => {
    expect(pdftotext(pdfOf('volume.pdf', 0))).toContain('bandstand');
    expect(await rawText(pdfOf('volume.pdf', 1))).not.toContain('bandstand');
    expect(await outlineOf(pdfOf('volume.pdf', 1))).toContain('2 Repair of the sundial @1');
  });

  it.each([
    ['encrypted.pdf', 'is encrypted'],
    ['signed.pdf', 'digital signature'],
    ['broken.pdf', 'damaged'],
  ])('copies %s unchanged, and says why', (name, reason) => {
    expect(fs.readFileSync(pdfOf(name)).equals(files[name] ?? new Uint8Array())).toBe(true);
    expect(ended.stderr.split('\n').find((line) => line.startsWith(name))).toContain(reason);
    expect(fs.readFileSync(path.join(out, 'problems.ndjson'), 'utf8')).toContain(reason);
  });

  it('goes on after those, and changes no original', () => {
    expect(ended.code).toBe(0);
    expect(ended.stdout).toContain('3 PDFs copied unchanged');
    expect(Object.keys(originals).length).toBeGreaterThanOrEqual(Object.keys(files).length);
    expect(hashesBelow(path.join(store.place, 'originals'))).toEqual(originals);
  });
});
