// Writes the searchable PDF of a stored meeting: its original with the words of OCR or its transcription, and bookmarks. See docs/exports.md#searchable-pdfs.
import { copyFile } from 'node:fs/promises';
import * as z from 'zod';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { LayerFinding, PageModel } from '#schemas/pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { readMeeting } from '../meeting-pages.ts';
import { bookmarksOf, subjectOf, titleOf } from './bookmarks.ts';
import { type Skew, textLineOf } from './invisible-text.ts';
import type { LayerPage } from './messages.ts';
import { skewOf } from './skew.ts';
import { maxAmendedBytes, type PdfWriter } from './writer.ts';

/** On other pages the file has text where OCR has words, as after `--ocr force`, and a layer would double it. */
const lacksText: ReadonlySet<LayerFinding | undefined> = new Set([
  'blank',
  'no-text',
  'little-text',
  'text-picture',
  'outlines',
  'poor-layer',
] as const);

/** Rejects with a MinutebookError. */
export async function writeSearchablePdf(
  store: Store,
  writer: PdfWriter,
  record: MinutesRecord,
  file: string,
): Promise<void> {
  if (record.file.encrypted) throw new MinutebookError('encrypted', 'The PDF is encrypted.');
  if (record.file.size > maxAmendedBytes)
    throw new MinutebookError('limit', `The PDF is larger than ${maxAmendedBytes / 2 ** 20} MB.`);
  const { pages, range } = await readMeeting(store, record.id);
  const request = {
    kind: 'searchable',
    title: titleOf(record),
    subject: subjectOf(record),
    language: record.language,
    bookmarks: bookmarksOf(record),
    pageCount: record.file.pageCount,
    isPart: range !== null && record.file.part !== undefined,
  } as const;
  await writer.withOriginal(record.file.sha256, async (path, output) => {
    const layers = await layerPages(layOut(pages), (page) => skewOf(writer, path, page));
    await writer.send({ ...request, pages: layers, path, output }, z.undefined());
    await copyFile(output, file);
  });
}

function layerPages(layout: Layout, measure: (page: PageModel) => Promise<Skew>): Promise<LayerPage[]> {
  const linesOn = Map.groupBy(layout.lines, ({ page }) => pdfPageOf(layout, page));
  return Array.fromAsync(layout.pdfPages, async (page): Promise<LayerPage> => {
    const { number, width, height, rotation, layerFinding } = page;
    const shape = { number, width, height, rotation, ...(page.handwritten && { keepsOwnRotation: true }) };
    if (!lacksText.has(layerFinding) && !(page.transcription && layerFinding === 'hidden-layer'))
      return { ...shape, lines: [], replacesLayer: false };
    const skew = await measure(page);
    const lines = (linesOn.get(number) ?? [])
      .map((line) =>
        textLineOf(
          layout,
          line,
          line.words.filter(({ word }) => word.confidence !== undefined || word.region !== undefined),
          skew,
        ),
      )
      .filter(({ words }) => words.length > 0);
    return {
      ...shape,
      lines,
      replacesLayer: (layerFinding === 'poor-layer' || page.hadLayer === true) && lines.length > 0,
    };
  });
}
