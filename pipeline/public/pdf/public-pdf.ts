// Builds the public PDF of a meeting from images of its pages and the text of its public view. See docs/publishing.md#public-pdfs.
import { hash } from 'node:crypto';
import { closeSync, openSync } from 'node:fs';
import { copyFile, readFile } from 'node:fs/promises';
import { layOut } from '#extractors/layout/lay-out.ts';
import { uncheckedPages } from '#extractors/privacy/closures/unchecked.ts';
import type { Bounds } from '#pipeline/readers/pdf/matrix.ts';
import { optionsOfVersion } from '#pipeline/stages/edits/stored-options.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { publicDocumentOf } from '../document.ts';
import { hasOwnMasks } from '../markers.ts';
import { readMeeting } from '../meeting-pages.ts';
import { bookmarksOf, subjectOf, titleOf } from '../pdf-writer/bookmarks.ts';
import { addPageImage } from '../pdf-writer/image-object.ts';
import { encodedImage } from '../pdf-writer/messages.ts';
import { skewOf } from '../pdf-writer/skew.ts';
import { openPdfWriter, type PdfWriterOptions } from '../pdf-writer/writer.ts';
import type { ProtectedStore } from '../protected-store.ts';
import { textLayerOf } from '../text-layer.ts';
import { readPublicView, sourceOf } from '../view.ts';
import { omissionLabel } from './labels.ts';
import { type PublicMeeting, pagePlans } from './page-plans.ts';

/** Raise it whenever the same record may give another PDF. */
export const publicPdfVersion = '8';

export interface PublicPdf {
  readonly bytes: Uint8Array;
  /** The original's number of each page. */
  readonly pages: number[];
}

/** `record` is the full record. Both methods reject with a MinutebookError or the abort reason. */
export interface PublicPdfs {
  build(record: MinutesRecord, version: string): Promise<PublicPdf>;
  /** Writes the PDF to a file without holding it in memory. */
  write(record: MinutesRecord, version: string, file: string): Promise<void>;
  close(): Promise<void>;
}

/** `isPreview` is as for `readPublicView`. */
export async function openPublicPdfs(
  store: ProtectedStore,
  { isPreview, ...options }: PdfWriterOptions & { readonly isPreview?: boolean } = {},
): Promise<PublicPdfs> {
  const writer = await openPdfWriter(store, options);
  async function rebuild<Value>(
    record: MinutesRecord,
    version: string,
    use: (file: string, pages: number[]) => Promise<Value>,
  ): Promise<Value> {
    const { startPdfA } = await import('../pdf-writer/pdfa.ts');
    const { meeting, shown } = await readPublicMeeting(store, record, version, isPreview);
    const label = omissionLabel(shown.language);
    return writer.withOriginal(record.file.sha256, async (path, output) => {
      const pages: number[] = [];
      const descriptor = openSync(output, 'w');
      try {
        const pdf = startPdfA(descriptor);
        for await (const { page, redactions, lines } of pagePlans(meeting, (model) => skewOf(writer, path, model))) {
          const image = await writer.send({ kind: 'render', path, page, redactions, label }, encodedImage);
          const bounds: Bounds = [0, 0, page.width, page.height];
          pdf.addPage({ number: page.number, bounds, rotation: 0, lines, ...addPageImage(pdf.objects, image, bounds) });
          pages.push(page.number);
        }
        if (pages.length === 0) throw new MinutebookError('malformed', 'The meeting has no page that can be shown.');
        pdf.finish({
          title: titleOf(shown),
          subject: subjectOf(shown),
          language: shown.language,
          bookmarks: bookmarksOf(shown),
        });
      } finally {
        closeSync(descriptor);
      }
      return use(output, pages);
    });
  }
  return {
    build: (record, version) =>
      rebuild(record, version, async (file, pages) => ({ bytes: await readFile(file), pages })),
    write: (record, version, target) => rebuild(record, version, (file) => copyFile(file, target)),
    close: writer.close,
  };
}

export async function readPublicMeeting(
  store: ProtectedStore,
  record: MinutesRecord,
  version: string,
  isPreview = false,
): Promise<{ meeting: PublicMeeting; shown: MinutesRecord }> {
  const { pages, range } = await readMeeting(store, record.id);
  const layout = layOut(pages);
  const isSameText = hash('sha256', layout.text) === record.extraction.textSha256;
  const view = isSameText ? await readPublicView(store, record, version, { text: layout.text, isPreview }) : null;
  if (view === null || view.outdated)
    throw new MinutebookError(
      'conflict',
      'The pages are now read differently than when the record was made. Run minutebook reextract --apply.',
    );
  const document = publicDocumentOf(record, view, layout.text);
  if (document === null) throw new MinutebookError('bad_args', 'The whole document is withheld from the public.');
  const areas = textLayerOf(layout, range).index.pages;
  const meeting = {
    ...document.onPages(layout),
    shared: {
      first: areas.find(({ before }) => before.length > 0)?.number ?? null,
      last: areas.find(({ after }) => after.length > 0)?.number ?? null,
    },
    hasMasks: hasOwnMasks(record),
    maskedAreas: record.review?.maskedAreas,
    isInVolume: range !== null,
    hasOcr: (await optionsOfVersion(store, version)).ocr !== 'never',
    unchecked: uncheckedPages(sourceOf(view, record)),
  };
  return { meeting, shown: document.record };
}
