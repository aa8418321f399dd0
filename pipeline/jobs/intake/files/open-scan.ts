// Makes the PDF of a scan, a text or a folder of them, unless the store has it from this or an earlier release.
import { hash } from 'node:crypto';
import { resolve } from 'node:path';
import * as z from 'zod';
import type { Converter } from '#pipeline/readers/formats/converter.ts';
import { localFile } from '#pipeline/readers/formats/local-file.ts';
import { type ConversionOptions, conversionOf, hasConversion } from '#pipeline/readers/formats/office/conversion.ts';
import { isConverted } from '#pipeline/readers/formats/office/word-format.ts';
import { folderOf } from '#pipeline/readers/formats/page-folders.ts';
import { NotJoined, pageError, type Source } from '#pipeline/readers/formats/source.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { identify } from '#pipeline/store/originals/original.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { noteConversion, storedPdf, wasConverted } from './conversions.ts';
import { addParts, documentsWith, type Match, placeHash } from './part-index.ts';
import { earlierScans, hidesText, protectLike } from './rescans.ts';

export interface Target extends ConversionOptions {
  readonly maxBytes: number;
  /** The source is opened only to see whether it can be. */
  readonly isProbe?: boolean;
}

export interface Scan extends Original {
  /** It has the pages that `images` are the local files of. */
  readonly source: Source;
  readonly images?: readonly Original[];
  /** The ids of the stored documents that this one replaces. */
  readonly replaces?: readonly string[];
  /** By LibreOffice, unless the store has one. */
  readonly conversion?: string | undefined;
}

export async function openScan(source: Source, converter: Converter, target: Target): Promise<Scan> {
  try {
    return await convert(source, converter, target);
  } catch (error) {
    const isOfImages = error instanceof MinutebookError && ['not_pdf', 'encrypted', 'limit'].includes(error.code);
    if (!isOfImages || !source.singles) throw error;
    const earlier = target.store ? await documentsWith(target.store, [placeHash(source.path)]) : [];
    throw earlier.length > 0 ? error : new NotJoined();
  }
}

async function convert(source: Source, converter: Converter, target: Target): Promise<Scan> {
  const { store } = target;
  if (!store) return pdfOf(await identifyScan(source, converter, target), converter, target);
  const { stored, scan, copy } = await identifyCopies(source, converter, target, store);
  const known = stored && (await storedPdf(scan, store));
  if (known && (!isConverted(source.wordFormat) || (await hasConversion(store, known.sha256))))
    return { source: scan.source, ...(scan.images && { images: scan.images }), ...known };
  const hashesOf = (one: Scan | undefined): string[] => (one?.images ?? (one ? [one] : [])).map(({ sha256 }) => sha256);
  const count = hashesOf(scan).length;
  const { own, related } = placesOf(source);
  const hashes = [scan, copy].flatMap(hashesOf);
  const earlier = stored ? [] : await earlierScans(store, { count, hashes, places: [...own, ...related] });
  if (source.singles && (await isStoredSingly(store, earlier, count))) throw new NotJoined();
  const pdf = await pdfOf(scan, converter, target);
  const redecoded = await noteConversion(scan.sha256, pdf.sha256, store);
  await protectLike(store, pdf.sha256, earlier);
  await addParts(store, pdf.sha256, count, [...(count > 1 ? hashesOf(scan) : []), ...own]);
  const replaced = earlier.filter((one) => one.shared > 0 && (count > 1 || one.count === 1)).map(({ id }) => id);
  return { ...pdf, replaces: redecoded ? [redecoded] : replaced };
}

/** A folder is related to what was at the paths of its pages, and a single file to the folder that it is in. */
function placesOf(source: Source): { own: string[]; related: string[] } {
  const { path, name, pages, kind } = source;
  // An edited text takes over from its predecessor as a PDF does.
  if (kind === 'text' && !pages) return { own: [], related: [] };
  const at = (files: string[]): string[] => files.map(placeHash);
  if (pages) return { own: at([path, ...pages.map(folderOf)]), related: at(pages.map((page) => page.path)) };
  // An uploaded scan has the path of a temporary file.
  return path.endsWith(name) ? { own: at([path]), related: at([folderOf(source)]) } : { own: [], related: [] };
}

async function isStoredSingly(store: Store, earlier: readonly Match[], count: number): Promise<boolean> {
  if (earlier.some((one) => one.count > 1)) return false;
  if (2 * earlier.filter(({ shared }) => shared > 0).length >= count) return true;
  return (await Array.fromAsync(earlier, (one) => hidesText(store, one))).includes(true);
}

/** Of a folder with JPEG 2000 files and copies of them, the pages that the store has. Otherwise the former. */
async function identifyCopies(
  source: Source,
  converter: Converter,
  target: Target,
  store: Store,
): Promise<{ readonly stored: boolean; readonly scan: Scan; readonly copy?: Scan | undefined }> {
  const identified = (own: Source): Promise<Scan | MinutebookError> =>
    identifyScan(own, converter, target).catch((error: unknown) => {
      if (error instanceof MinutebookError) return error;
      throw error;
    });
  const scans: (Scan | MinutebookError)[] = [];
  for (const own of source.copies ? [source, { ...source, pages: source.copies }] : [source]) {
    const scan = await identified(own);
    if (!(scan instanceof Error) && (await wasConverted(scan.sha256, store))) return { stored: true, scan };
    scans.push(scan);
  }
  const [scan, copy] = scans;
  if (scan === undefined || scan instanceof Error) throw scan;
  return { stored: false, scan, copy: copy instanceof Error ? undefined : copy };
}

/** The hash of several images is that of their hashes, so their names do not count. One image is a plain scan. */
async function identifyScan(source: Source, converter: Converter, target: Target): Promise<Scan> {
  const [{ name, pages }, { maxBytes }] = [source, target];
  if (!pages) return { ...(await identify(await localFile(source, converter, target), name, maxBytes)), source };
  const size = pages.reduce((sum, page) => sum + page.size, 0);
  if (size > maxBytes) {
    const problem = `The images of the folder are larger than fileBytes = ${maxBytes.toLocaleString('en')} together.`;
    throw new MinutebookError('limit', problem);
  }
  const images = await Array.fromAsync(pages, async (page) => {
    try {
      if (page.problem) throw new MinutebookError(page.problem.code, page.problem.message);
      return await identify(resolve(await localFile(page, converter, target)), page.name, maxBytes);
    } catch (error) {
      throw error instanceof MinutebookError ? pageError(error, page.name) : error;
    }
  });
  const { path = '', sha256 = '' } = images[0] ?? {};
  if (images.length === 1) return { path, name, sha256, size, source };
  return { path, name, sha256: hash('sha256', images.map((image) => image.sha256).join('\n')), size, source, images };
}

async function pdfOf(scan: Scan, converter: Converter, target: Target): Promise<Scan> {
  const [{ path, name, images, source }, { maxBytes }] = [scan, target];
  const output = converter.temporaryFile();
  const operation = source.kind === 'text' ? ({ kind: 'typeset', name } as const) : ({ kind: 'wrap' } as const);
  await converter.run(path, { ...operation, output, maxBytes, ...(images && { images }) }, z.undefined());
  const pdf = { ...scan, ...(await identify(output, name, maxBytes)) };
  if (!isConverted(source.wordFormat)) return pdf;
  return { ...pdf, conversion: await conversionOf(pdf, converter, target, source.isNote) };
}
