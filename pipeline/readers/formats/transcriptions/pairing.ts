// Gives the images and PDFs of a listing their transcriptions, and joins each transcribed folder into one document.
import { bestCopyFirst, folderOf, isImage, joinedSource, pagesAmong } from '../page-folders.ts';
import { inNaturalOrder, stemOf } from '../page-order.ts';
import type { Find, Source, TranscriptionLink } from '../source.ts';
import { type FileIndex, indexOf, resolverFor } from './file-index.ts';
import { type Outline, type Outlines, outlinesOf } from './outlines.ts';

interface Match {
  /** Copies of one image, or a PDF. */
  readonly targets: readonly Source[];
  readonly link: TranscriptionLink;
}

/** What a METS file lists for each page. */
interface Volume {
  readonly file: Source;
  readonly pages: readonly (readonly Source[])[];
}

/** PAGE is what the transcription tools store, and the others are derived from it. */
const formatOrder: readonly Outline['format'][] = ['page', 'alto', 'hocr'];

const noImage =
  'The transcription belongs to no image or PDF. Give it the name of its image, and put it beside that or in page/ or alto/. If it has no image, add --text-files.';

/**
 * A transcription that is unreadable or has no image becomes a source with a `problem`. If it is named after a PDF, which is
 * complete without it, it is skipped with a warning instead, unless `strict` is set.
 */
export async function withTranscriptions(
  finds: readonly Find[],
  { join = true, strict = false } = {},
): Promise<Find[]> {
  const files = finds.flatMap((find) => ('markup' in find && find.markup) || []);
  if (files.length === 0) return [...finds];
  const documents = finds
    .flatMap((find) => ('source' in find ? find.source : []))
    .filter((source) => !source.pages && !source.transcriptions && (isImage(source) || source.kind === 'pdf'));
  const outlines = await outlinesOf(files);
  const volumes = volumesOf(outlines, [...documents, ...files]);
  const index = indexOf(documents);
  const matches = matchesOf(outlines.transcriptions, index, volumes);
  const links = chosenLinks(matches);
  const used = new Set([...links.values()].flatMap((own) => own.map(({ file }) => file)));
  const replaced = new Map<Source, Find[]>();
  // These would have had no effect: an empty file that is named after no page, and a METS file without transcriptions.
  const isUnrelated = (file: Source): boolean =>
    file.size === 0 ? index.named(file, file.name).length === 0 : /mets/i.test(file.name) && matches.size === 0;
  const refused = (file: Source, problem: Source['problem']): Find => {
    const namesakes = index.named(file, file.name);
    return problem && !strict && namesakes.length > 0 && !namesakes.some(isImage)
      ? { skipped: { path: file.path, reason: 'not a PDF by its name', warning: problem.message } }
      : { source: { ...file, problem } };
  };
  for (const [file, problem] of outlines.unreadable)
    if (!isUnrelated(file)) replaced.set(file, [refused(file, problem)]);
  for (const [{ file, pages }, found] of matches) {
    if (used.has(file)) replaced.set(file, []);
    else if (found.length > 0) replaced.set(file, [copy(file)]);
    else if (pages.length === 0)
      replaced.set(file, [
        refused(file, { code: 'not_pdf', message: 'The transcription has no pages. Export it again.' }),
      ]);
    else {
      const transcriptions = pages.map((_, index) => ({ file, index, page: index + 1, pageCount: pages.length }));
      const source = { ...file, problem: { code: 'not_pdf', message: noImage } } as const;
      replaced.set(file, [{ source, text: { ...file, transcriptions } }]);
    }
  }
  const linked = (source: Source): Source => ({
    ...source,
    ...(links.has(source) && { transcriptions: links.get(source) }),
  });
  for (const source of links.keys()) replaced.set(source, [{ source: linked(source) }]);
  // A damaged file counts, so that the folder is the same document after its repair.
  const intended = new Set([...outlines.unreadable.keys()].flatMap((file) => index.named(file, file.name)));
  const isPage = (image: Source): boolean => links.get(image)?.[0]?.pageCount === 1 || intended.has(image);
  for (const { images, pages, beside, gaps } of join ? foldersToJoin(documents, volumes, isPage) : []) {
    const kept = new Set(pages);
    for (const image of images) replaced.set(image, kept.has(image) ? [] : [copy(image)]);
    const whole = joinedSource(beside, pages.map(linked), images.map(linked));
    const folder = { path: whole.path, relative: whole.relative };
    const singles = (whole.copies ?? whole.pages)?.map((page) => ({ ...page, folder }));
    const source = { ...whole, singles, ...(gaps && { gaps }) };
    replaced.set(gaps ? beside : (pages[0] ?? beside), [{ source }]);
  }
  return finds.flatMap((find) => {
    const source = 'source' in find ? find.source : find.markup;
    return (source && replaced.get(source)) ?? ('source' in find || find.text ? find : { skipped: find.skipped });
  });
}

const copy = ({ path }: Source): Find => ({ skipped: { path, reason: 'same page in another format' } });

function volumesOf({ orders }: Outlines, sources: readonly Source[]): Volume[] {
  return orders.map(({ file, pages }) => {
    const resolve = resolverFor(file, sources);
    return {
      file,
      pages: pages.map((addresses) => [...new Set(addresses.flatMap((address) => resolve(address) ?? []))]),
    };
  });
}

function matchesOf(outlines: readonly Outline[], index: FileIndex, volumes: readonly Volume[]): Map<Outline, Match[]> {
  const listed = new Map(
    volumes.flatMap(({ pages }) => pages.flatMap((page) => page.map((file) => [file, page] as const))),
  );
  const matches = new Map(
    outlines.map((outline) => {
      const images = outline.pages.length === 1 ? listed.get(outline.file)?.filter(isImage) : [];
      return [outline, images?.length ? asWhole([outline], images) : byName(outline, index)];
    }),
  );
  // The files of one folder may be the pages of the only PDF.
  for (const group of Map.groupBy(outlines, ({ file, format }) => `${format} ${folderOf(file)}`).values()) {
    const [pdf, other] = group[0] ? index.beside(group[0].file) : [];
    if (pdf?.kind !== 'pdf' || other || group.some((outline) => matches.get(outline)?.length)) continue;
    const ordered = inNaturalOrder(group.map((outline) => ({ ...outline, name: outline.file.name })));
    const byFile = Map.groupBy(asWhole(ordered, [pdf]), ({ link }) => link.file);
    for (const outline of group) matches.set(outline, byFile.get(outline.file) ?? []);
  }
  return matches;
}

/** The pages of the transcriptions, one after another, are all pages of the target. */
function asWhole(outlines: readonly Outline[], targets: readonly Source[]): Match[] {
  const pages = outlines.flatMap(({ file, pages: own }) => own.map((_, index) => ({ file, index })));
  return pages.map((page, at) => ({ targets, link: { ...page, page: at + 1, pageCount: pages.length } }));
}

/** By the name of the file, or else by the image that each page names, or else by the order of the images. */
function byName(outline: Outline, index: FileIndex): Match[] {
  const { file, pages } = outline;
  const namesakes = index.named(file, file.name);
  const named = pages.map(({ image }) => (image ? index.named(file, image) : []));
  const isSpread = new Set(named.flatMap((targets) => targets[0] ?? [])).size > 1;
  const whole = namesakes.length > 0 ? namesakes : named.every((targets) => targets.length > 0) ? named[0] : undefined;
  if (whole && !isSpread) return asWhole([outline], whole);
  const images = pages.length > 1 ? pagesAmong(index.beside(file).filter(isImage)) : [];
  const isInOrder = named.flat().length === 0 && images.length === pages.length;
  return (isInOrder ? images.map((image) => [image]) : named).flatMap((targets, at) =>
    targets.length > 0 ? { targets, link: { file, index: at, page: 1, pageCount: 1 } } : [],
  );
}

/** One transcription for each page: one with text, in the preferred format. */
function chosenLinks(matches: ReadonlyMap<Outline, readonly Match[]>): Map<Source, TranscriptionLink[]> {
  const ranked = [...matches].flatMap(([{ format, pages }, found]) =>
    found.map((match) => ({
      ...match,
      rank: formatOrder.indexOf(format) - (pages[match.link.index]?.hasText ? formatOrder.length : 0),
    })),
  );
  const chosen = new Map<Source, Map<number, TranscriptionLink>>();
  for (const { targets, link } of ranked.sort((one, other) => one.rank - other.rank))
    for (const target of targets) {
      const own = chosen.get(target) ?? new Map();
      if (!own.has(link.page)) chosen.set(target, own.set(link.page, link));
    }
  return new Map(
    [...chosen].map(([target, own]) => [target, [...own.values()].sort((one, other) => one.page - other.page)]),
  );
}

interface Folder {
  /** With the copies of the pages. */
  readonly images: readonly Source[];
  readonly pages: readonly Source[];
  /** A file in the folder. */
  readonly beside: Source;
  /** Only for a METS file. */
  readonly gaps?: readonly string[];
}

/** What OCR workflows and viewers call the images that they make from a scan. */
const derivedName =
  /(?<![a-z])(?:bin(?:ari[sz]ed)?|crop(?:ped)?|de(?:skew|warp|noise)(?:e?d)?|seg|thumb(?:nail)?s?|previews?)(?![a-z])/i;
const isDerived = ({ relative }: Source): number => Number(derivedName.test(relative.split('/').slice(-2).join('/')));

/** Images that a METS file does not list follow those that it does, so that no page is lost. */
function foldersToJoin(
  documents: readonly Source[],
  volumes: readonly Volume[],
  isPage: (image: Source) => boolean,
): Folder[] {
  const folders = Map.groupBy(documents.filter(isImage), folderOf);
  const listed = volumes.flatMap(({ file, pages: all }): Folder[] => {
    const copies = all.map((page) =>
      page
        .filter((one) => isImage(one) && folders.has(folderOf(one)))
        .sort((one, other) => isDerived(one) - isDerived(other) || bestCopyFirst(one, other) || other.size - one.size),
    );
    if (!copies.flat().some(isPage)) return [];
    const pages = [...new Set(copies.flatMap((page) => page[0] ?? []))];
    const own = [...new Set(pages.map(folderOf))];
    const images = new Set([...copies.flat(), ...own.flatMap((folder) => folders.get(folder) ?? [])]);
    for (const folder of new Set([...images].map(folderOf))) {
      const rest = folders.get(folder)?.filter((image) => !images.has(image)) ?? [];
      if (rest.length > 0) folders.set(folder, rest);
      else folders.delete(folder);
    }
    const [inMets, names] = [new Set(copies.flat()), new Set(pages.map(({ name }) => stemOf(name)))];
    const unlisted = pagesAmong([...images].filter((image) => !inMets.has(image) && !names.has(stemOf(image.name))));
    const gaps = copies.flatMap((page, index) => (page.length === 0 ? String(index + 1) : []));
    return [{ images: [...images], pages: [...pages, ...unlisted], beside: file, gaps }];
  });
  const others = [...folders.values()].flatMap((images): Folder[] => {
    const pages = pagesAmong(images);
    return pages[0] && pages.length > 1 && images.some(isPage) ? [{ images, pages, beside: pages[0] }] : [];
  });
  return [...listed, ...others];
}
