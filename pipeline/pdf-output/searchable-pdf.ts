// Writes the searchable PDF of a stored meeting: its original with the words of OCR and bookmarks. See docs/pdf.md.
import { copyFile } from 'node:fs/promises';
import * as z from 'zod';
import { pdfPageOf } from '../../extractors/layout/geometry/logical-pages.ts';
import { layOut } from '../../extractors/layout/lay-out.ts';
import type { Layout } from '../../extractors/layout/model.ts';
import type { LayerFinding } from '../../schemas/pages.ts';
import type { MinutesRecord } from '../../schemas/record.ts';
import { MinutebookError } from '../errors.ts';
import { readMeeting } from '../inputs/meeting-pages.ts';
import type { Store } from '../store/store.ts';
import { bookmarksOf, titleOf } from './bookmarks.ts';
import { textLineOf } from './invisible-text.ts';
import type { LayerPage } from './messages.ts';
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
    language: record.language,
    bookmarks: bookmarksOf(record),
    pages: layerPages(layOut(pages)),
    pageCount: record.file.pageCount,
    isPart: range !== null && record.file.part !== undefined,
  } as const;
  await writer.withOriginal(record.file.sha256, async (path, output) => {
    await writer.send({ ...request, path, output }, z.undefined());
    await copyFile(output, file);
  });
}

function layerPages(layout: Layout): LayerPage[] {
  const linesOn = Map.groupBy(layout.lines, ({ page }) => pdfPageOf(layout, page));
  return layout.pdfPages.map(({ number, width, height, rotation, layerFinding }) => {
    const lines = (lacksText.has(layerFinding) ? (linesOn.get(number) ?? []) : [])
      .map((line) =>
        textLineOf(
          layout,
          line,
          line.words.filter(({ word }) => word.confidence !== undefined),
        ),
      )
      .filter(({ words }) => words.length > 0);
    return { number, width, height, rotation, lines, replacesLayer: layerFinding === 'poor-layer' && lines.length > 0 };
  });
}
