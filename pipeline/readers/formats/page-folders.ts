// Treats a folder of images as the pages of one document, as `--join-pages` asks.
import path from 'node:path';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { acquireConverter } from './converter.ts';
import { isJpeg2000, kindByName } from './file-kind.ts';
import { localFile } from './local-file.ts';
import { gapsIn, inNaturalOrder, stemOf } from './page-order.ts';
import type { Find, Source } from './source.ts';

/** A folder that was joined, for reports. */
export interface JoinedFolder {
  readonly path: string;
  readonly images: number;
  /** Numbers that the names of its images skip, such as `3` and `7-9`. */
  readonly gaps: readonly string[];
  /** PDFs beside the images. Each is a document of its own. */
  readonly pdfs: number;
}

/** Folders that are examined for the hint. A TIFF file in a ZIP file has to be unpacked to count its pages. */
const maxProbes = 10;

/** An image that could not be listed still belongs to its folder, which must not be joined without it. */
export const isImage = ({ kind, problem, name, pages }: Source): boolean =>
  !pages && (problem ? kindByName(name) : kind) === 'scan';
export const folderOf = (source: Source): string => path.dirname(source.path);
const sourcesIn = (finds: readonly Find[]): Source[] => finds.flatMap((find) => ('source' in find ? find.source : []));

/** Each folder takes the place of its first image. */
export function joinPages(finds: readonly Find[]): Find[] {
  const folders = Map.groupBy(sourcesIn(finds).filter(isImage), folderOf);
  return finds.flatMap((find): Find | Find[] => {
    if ('source' in find && find.source.singles) return { source: { ...find.source, singles: undefined } };
    if (!('source' in find) || !isImage(find.source)) return [find];
    const images = folders.get(folderOf(find.source));
    return images?.[0] === find.source ? joined(find.source, images) : [];
  });
}

function joined(first: Source, images: readonly Source[]): Find[] {
  const pages = pagesAmong(images);
  const copies = new Set(images).difference(new Set(pages));
  return [
    { source: joinedSource(first, pages, images) },
    ...Array.from(copies, ({ path }): Find => ({ skipped: { path, reason: 'same page in another format' } })),
  ];
}

/** Archives keep a JPEG copy beside each master. */
export function bestCopyFirst(one: Source, other: Source): number {
  const isCopy = ({ name }: Source): number =>
    Number(!/\.tiff?$/i.test(name)) + Number(/\.(?:jpe?g|jfif)$/i.test(name));
  return isCopy(one) - isCopy(other);
}

/** In natural order, and each in one format. */
export function pagesAmong(images: readonly Source[]): Source[] {
  const formats = Map.groupBy(inNaturalOrder(images), ({ name }) => stemOf(name));
  return [...formats.values()].flatMap((same) => same.sort(bestCopyFirst).slice(0, 1));
}

/** Releases before 0.6.0 skipped JPEG 2000, and imported the copy beside it. */
export function withoutJpeg2000Copies(finds: readonly Find[]): Find[] {
  const stem = (source: Source): string => stemOf(source.path);
  const others = new Set(
    sourcesIn(finds)
      .filter((one) => isImage(one) && !isJpeg2000(one.name))
      .map(stem),
  );
  return finds.map((find) =>
    'source' in find && isImage(find.source) && isJpeg2000(find.source.name) && others.has(stem(find.source))
      ? { skipped: { path: find.source.path, reason: 'same page in another format' } }
      : find,
  );
}

/** It is named after the folder that holds `file`. `images` includes the copies of the pages. */
export function joinedSource(file: Source, pages: readonly Source[], images: readonly Source[] = pages): Source {
  const name = path.basename(path.resolve(folderOf(file)));
  const relative = file.relative.includes('/') ? path.posix.dirname(file.relative) : name;
  const size = pages.reduce((sum, page) => sum + page.size, 0);
  const others = pagesAmong(images.filter((image) => !isJpeg2000(image.name)));
  const byStem = new Map(others.map((image) => [stemOf(image.name), image]));
  const copies = pages.flatMap((page) => (isJpeg2000(page.name) ? (byStem.get(stemOf(page.name)) ?? []) : page));
  const hasCopies = copies.length === pages.length && copies.some((copy, index) => copy !== pages[index]);
  return { path: folderOf(file), name, relative, size, kind: 'scan', pages, ...(hasCopies && { copies }) };
}

export function joinedFolders(sources: readonly Source[]): JoinedFolder[] {
  const pdfs = Map.groupBy(
    sources.filter(({ kind }) => kind === 'pdf'),
    folderOf,
  );
  return sources.flatMap(({ path: folder, pages, gaps }) =>
    pages
      ? { path: folder, images: pages.length, gaps: gaps ?? gapsOf(pages), pdfs: pdfs.get(folder)?.length ?? 0 }
      : [],
  );
}

export const gapsOf = (pages: readonly Pick<Source, 'path'>[]): string[] =>
  gapsIn(pages.map((page) => path.basename(page.path)));

/** The first folder with several images whose first two have one page each. Null if none is found. */
export async function folderOfPages(sources: readonly Source[]): Promise<Pick<JoinedFolder, 'path' | 'images'> | null> {
  const single = sources.filter(({ kind, pages }) => kind === 'scan' && !pages);
  const folders = [...Map.groupBy(single, folderOf)].filter(([, images]) => images.length > 1);
  for (const [folder, images] of folders.slice(0, maxProbes))
    if ((await Array.fromAsync(images.slice(0, 2), hasOnePage)).every(Boolean))
      return { path: folder, images: images.length };
  return null;
}

/** False for an unreadable image, whose own import says what is wrong. */
async function hasOnePage(image: Source): Promise<boolean> {
  if (stemOf(image.name) !== image.name && !/\.tiff?$/i.test(image.name)) return true;
  const converter = await acquireConverter();
  try {
    const file = await localFile(image, converter, { maxBytes: image.size });
    return await converter.run(file, { kind: 'one-page' }, z.boolean());
  } catch (error) {
    if (error instanceof MinutebookError || errnoOf(error) !== null) return false;
    throw error;
  } finally {
    await converter.release();
  }
}

export const gapsText = (gaps: readonly string[]): string => `the numbering of its images skips ${gaps.join(', ')}`;
