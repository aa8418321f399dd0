// Writes a folder for each meeting, as Transkribus does: `0001.jpg` and `page/0001.xml`.
import { rm, writeFile } from 'node:fs/promises';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { omissionLabel } from '#pipeline/public/pdf/labels.ts';
import { pagePlans } from '#pipeline/public/pdf/page-plans.ts';
import { readPublicMeeting } from '#pipeline/public/pdf/public-pdf.ts';
import type { Skew } from '#pipeline/public/pdf-writer/invisible-text.ts';
import { encodedImage, type Redactions } from '#pipeline/public/pdf-writer/messages.ts';
import { skewOf } from '#pipeline/public/pdf-writer/skew.ts';
import { openPdfWriter } from '#pipeline/public/pdf-writer/writer.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { ExportSettings, ExportWriter, Shown } from '../format.ts';
import { exportLimits } from '../limits.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { listingProblems } from '../output/problems.ts';
import { pageDocument } from './document.ts';
import { laidOutRegions, type Region, transcribedRegions } from './regions.ts';

type Measure = (page: PageModel) => Promise<Skew>;
type Pages = AsyncIterable<{ model: PageModel; regions: Region[]; redactions: Redactions }>;

export async function openPageFiles(
  folder: OutFolder,
  settings: ExportSettings,
  store: Store,
  signal: AbortSignal,
): Promise<ExportWriter> {
  const writer = await openPdfWriter(store, { signal });
  const { publicStore } = settings;
  const pagesOf = publicStore ? publicPages.bind(null, publicStore) : wholePages.bind(null, store);
  async function write(shown: Shown, path: string): Promise<null> {
    const { id, language } = shown.record;
    const [own, label] = [`${id.slice(0, exportLimits.shardDigits)}/${id}`, omissionLabel(language)];
    try {
      for await (const { model, regions, redactions } of pagesOf(shown, (one) => skewOf(writer, path, one))) {
        const { number, width, height, rotation } = model;
        const page = { number, width, height, rotation, dpi: publicStore ? 0 : scanDpi(model) };
        const stem = String(number).padStart(4, '0');
        const image = await writer.send({ kind: 'render', path, page, redactions, label, asJpeg: true }, encodedImage);
        await writeFile(await folder.filePath(`${own}/${stem}.jpg`), image.data, 'base64');
        await folder.put(`${own}/page/${stem}.xml`, pageDocument(model, regions, { ...image, name: `${stem}.jpg` }));
      }
      return null;
    } catch (error) {
      await rm(await folder.filePath(own), { recursive: true, force: true });
      throw error;
    }
  }
  return listingProblems(folder, settings, {
    name: 'PAGE XML',
    write: (shown) => writer.withOriginal(shown.record.file.sha256, (path) => write(shown, path)),
    close: writer.close,
  });
}

/** At which the page has as many pixels as its largest image. */
function scanDpi({ images, width, height }: PageModel): number {
  const pixels = images.reduce((max, image) => Math.max(max, image.pixelWidth * image.pixelHeight), 0);
  return 72 * Math.sqrt(pixels / (width * height));
}

async function* wholePages(store: Store, { record }: Shown, measure: Measure): Pages {
  const layout = layOut((await readMeeting(store, record.id)).pages);
  const linesOn = Map.groupBy(layout.lines, ({ page }) => pdfPageOf(layout, page));
  for (const model of layout.pdfPages.filter(({ failed, layerFinding }) => !failed && layerFinding !== 'typed-copy')) {
    const regions = model.transcription
      ? transcribedRegions(model)
      : laidOutRegions(layout, linesOn.get(model.number) ?? [], await measure(model));
    yield { model, regions, redactions: { windows: null, bands: [], erased: [], closed: [], masked: [] } };
  }
}

/** The images and the text of the public PDF. */
async function* publicPages(store: ProtectedStore, shown: Shown, measure: Measure): Pages {
  const { meeting } = await readPublicMeeting(store, shown.stored, shown.version);
  const { layout, masked } = meeting;
  for await (const { page, redactions, text } of pagePlans(meeting, measure)) {
    const model = layout.pdfPages.find(({ number }) => number === page.number);
    if (model) yield { model, redactions, regions: text ? laidOutRegions(layout, text.lines, text.skew, masked) : [] };
  }
}
