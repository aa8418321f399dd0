// Looks up the images and PDFs of a listing by name. A name in an XML file is only ever compared with these, never opened.
import path from 'node:path';
import querystring from 'node:querystring';
import { folderOf, isImage } from '../page-folders.ts';
import { stemOf } from '../page-order.ts';
import { pathSegments, type Source } from '../source.ts';
import { markupExtension, textFolder } from './detect.ts';

const folded = (text: string): string => text.normalize('NFC').toLowerCase();

/** The same for `1.tif`, `1.xml`, `1.alto.xml`, `1.tif.xml` and `C:\scans\1.JPG`. */
function keyOf(address: string): string {
  const name = (pathSegments(address).at(-1) ?? '').replace(markupExtension, '');
  return folded(stemOf(name.replace(/[._](?:alto|page|hocr)$|\.pdf$/i, '')));
}

export interface FileIndex {
  /** The files in the nearest folder that has any with this name. Images go before PDFs. */
  named(near: Source, address: string): Source[];
  /** All files in the nearest folder that has any. */
  beside(near: Source): Source[];
}

export function indexOf(documents: readonly Source[]): FileIndex {
  const byFolder = Map.groupBy(documents, folderOf);
  const subfolders = Map.groupBy(byFolder.keys(), (folder) => path.dirname(folder));
  const byName = Map.groupBy(documents, (source) => `${folderOf(source)}/${keyOf(source.name)}`);
  const nearest = (near: Source, filesIn: (folder: string) => Source[] | undefined): Source[] => {
    const [own, parent] = [folderOf(near), path.dirname(folderOf(near))];
    const others = textFolder.test(path.basename(own)) ? [parent, ...(subfolders.get(parent) ?? [])] : [];
    const found = [own, ...others].map(filesIn).find(Boolean) ?? [];
    return found.some(isImage) ? found.filter(isImage) : found;
  };
  return {
    named: (near, address) => nearest(near, (folder) => byName.get(`${folder}/${keyOf(address)}`)),
    beside: (near) => nearest(near, (folder) => byFolder.get(folder)),
  };
}

/** Resolves the addresses in a METS file: by their path from its folder, or else by a name that only one file there has. */
export function resolverFor(metsFile: Source, sources: readonly Source[]): (address: string) => Source | undefined {
  const stepsTo = (source: Source): string[] => path.relative(folderOf(metsFile), source.path).split(path.sep);
  const start = path.join(folderOf(metsFile), '_').slice(0, -1);
  const below = sources.filter((source) => path.normalize(source.path).startsWith(start));
  const byPath = new Map(below.map((source) => [folded(stepsTo(source).join('/')), source]));
  const byName = Map.groupBy(below, ({ name }) => folded(name));
  const resolve = (address: string): Source | undefined => {
    const steps = pathSegments(folded(address).replace(/^file:/, ''));
    const same = byName.get(steps.at(-1) ?? '') ?? [];
    return byPath.get(steps.join('/')) ?? (same.length === 1 ? same[0] : undefined);
  };
  return (address) => resolve(address) ?? resolve(querystring.unescape(address));
}
