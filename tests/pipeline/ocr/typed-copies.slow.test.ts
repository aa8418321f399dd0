// PDFs as Transkribus writes them: a scan over a stretched text layer, then a typed copy of the page.
import { hash } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { pageIssues } from '#extractors/validation/page-checks.ts';
import { content, helvetica, type RawObject, rawPdf } from '#fixtures/hostile/raw-pdf.ts';
import { pageReading, pipeline } from '#pipeline/pipeline.ts';
import { pagePlans } from '#pipeline/public/pdf/page-plans.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { failedPage } from '#pipeline/readers/ocr/ocr-page.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { identity } from '#pipeline/readers/pdf/matrix.ts';
import type { Context } from '#pipeline/stages/stage.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { describeBuild } from '#pipeline/system/config/build.ts';
import { type Configuration, defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { folderWith } from '../formats/folder.ts';
import { linesAt, rendered, wholePage } from './pictured.ts';

let readers: Awaited<ReturnType<typeof openReaderPool>>;
let pool: OcrPool;
beforeAll(async () => {
  [readers, pool] = [await openReaderPool({ size: 1 }), await openOcrPool({ size: 1 })];
});
afterAll(() => Promise.all([readers.close(), pool.close()]));

const lines = [
  'The Vestry met in the school and',
  'agreed to wash the wall of the',
  'pound before the winter came.',
  'Relief was granted to Zebrowski',
  'Nothing else was brought forward.',
];
const stretched = (own: readonly string[]) => `q 250 Tz ${linesAt(700, own)} Q`;
/** In the second line, the writing has a gap where the layer has "to". */
const writing = `${stretched(lines)} 1 g 148 676 38 14 re f 0 g`;
const overName = '0 g 310 636 140 14 re f';

interface Pair {
  readonly image?: string;
  readonly layer?: string;
  readonly over?: string;
  readonly copy?: string;
}

async function exported(pairs: readonly Pair[]) {
  const objects: RawObject[] = [];
  const page = (contents: number, image = '') =>
    `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents ${contents} 0 R /Resources << /Font << /F1 3 0 R >> ${image} >> >>`;
  for (const { image = writing, layer = stretched(lines), over = '', copy = linesAt(780, lines) } of pairs) {
    const { width, height, pixels } = await rendered(image, 100);
    const at = 4 + objects.length;
    const entries = `/Subtype /Image /Width ${width} /Height ${height} /ColorSpace /DeviceGray /BitsPerComponent 8 /Filter /FlateDecode`;
    objects.push(page(at + 2, `/XObject << /Im ${at + 4} 0 R >>`), page(at + 3));
    objects.push(content(`${layer} ${wholePage} ${over}`), content(copy), { entries, data: deflateSync(pixels) });
  }
  const kids = pairs.map((_, index) => `${4 + 5 * index} 0 R ${5 + 5 * index} 0 R`).join(' ');
  const tree = `<< /Type /Pages /Kids [${kids}] /Count ${2 * pairs.length} >>`;
  return rawPdf(['<< /Type /Catalog /Pages 2 0 R >>', tree, helvetica, ...objects]);
}

async function read(pairs: readonly Pair[], ocr: Configuration['ocr'] = 'auto') {
  const pdf = await exported(pairs);
  const original = { path: `${folderWith({ pdf })}/pdf`, name: 'a.pdf', sha256: hash('sha256', pdf), size: pdf.length };
  const configuration = { ...defaultConfiguration, ocr, ocrLanguages: ['eng' as const] };
  const ocrPages: number[] = [];
  const context: Context = {
    store: openMemoryStore(),
    build: describeBuild(pipeline.stages, configuration),
    configuration,
    signal: new AbortController().signal,
    read: (file, signal) => readers.read(file, signal),
    async recognise(request, signal) {
      if (request.inspection) return pool.recognise(request, signal);
      ocrPages.push(request.page);
      return failedPage(request.page, ['eng'], null);
    },
    note: () => undefined,
  };
  const document = (await pageReading.run(original, context, () => undefined)).content;
  const layout = layOut(document);
  const issues = pageIssues(layout, document.info).map(({ code, severity }) => `${severity} ${code}`);
  return { layout, text: layout.text.replace(/\s+/g, ' ').trim(), issues, ocrPages };
}

it('reads every word once, from the scan', async () => {
  const { layout, text, issues, ocrPages } = await read([{}]);
  expect(text).toBe(lines.join(' '));
  expect(layout.text).toContain('school and agreed to wash');
  expect(new Set(layout.lines.map(({ page }) => page))).toEqual(new Set([1]));
  expect([issues, ocrPages]).toEqual([['info TEXT_EXCLUDED'], []]);
});

it('keeps a transcription of a few words instead of running OCR', async () => {
  const short = ['Signed by the Vicar'];
  const { text, ocrPages } = await read([
    { image: stretched(short), layer: stretched(short), copy: linesAt(780, short) },
  ]);
  expect([text, ocrPages]).toEqual([short[0], []]);
});

it.each([
  ['in the image', { image: `${writing} ${overName}` }],
  ['in the image, beside its estimated place', { image: `${writing} 0 g 180 636 110 14 re f` }],
  ['in white', { image: `${writing} ${overName.replace('0 g', '1 g')}` }],
  ['by a box on the page', { over: overName }],
])('drops the line of a name that is covered %s, also from the copy', async (_, pair) => {
  const { text, issues } = await read([pair]);
  expect(text).toBe(lines.toSpliced(3, 1).join(' '));
  expect(issues).toContain('warning HIDDEN_TEXT');
});

it('drops the copy of a scan whose layer was mostly removed', async () => {
  const rest = stretched(lines.slice(0, 2));
  const { layout } = await read([{}, {}, { image: rest, layer: rest }]);
  expect(layout.pdfPages.map(({ words }) => words.length)).toEqual([29, 0, 29, 0, 14, 0]);
});

it('runs no forced OCR on the copy', async () => {
  expect((await read([{}], 'force')).ocrPages.filter((page) => page > 1)).toEqual([]);
});

it('keeps another text that follows a scan', async () => {
  const { text } = await read([{ copy: linesAt(780, ['The accounts of the Overseers were examined.']) }]);
  expect(text).toContain('Overseers');
});

it('leaves out words that are struck through in the copy', async () => {
  const { layout } = await read([{ copy: `${linesAt(780, lines)} 0.6 w 60 703.5 m 99 703.5 l S` }]);
  expect(layout.furniture.map(({ kind, line }) => [kind, line.text])).toEqual([['struck', 'Nothing']]);
});

it('leaves the copy out of the public PDF, and masks a whole line', async () => {
  const { layout } = await read([{}]);
  const meeting = {
    layout,
    open: { lines: new Set(layout.lines), items: new Map(), hasClosed: false },
    masked: layout.text.replace('Zebrowski', '█'.repeat(9)),
    shared: { first: null, last: null },
    hasMasks: false,
    isInVolume: false,
    hasOcr: true,
    unchecked: [],
  };
  const plans = await Array.fromAsync(pagePlans(meeting, async () => () => identity));
  expect(plans.map(({ page }) => page.number)).toEqual([1]);
  const edges = plans[0]?.redactions.masked.flat().map(([x]) => x) ?? [];
  expect([Math.min(...edges) < 60, Math.max(...edges) > 440]).toEqual([true, true]);
});
