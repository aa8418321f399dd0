// Recognises minutebook's own websites and exports, whose PDFs and pages are no new minutes.
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import type { Skipped } from './source.ts';

/** The hidden folder of a website is often left out of a copy, so these visible files identify it. */
const siteFiles = ['assets/site.css', 'assets/query.js', 'search.html', 'downloads.html'];
const exportFile = 'export.json';

export const skippedOutput = (place: string): Skipped => ({
  path: place,
  reason: 'seen already',
  warning: 'It is a website or an export that minutebook has written.',
});

/** A deposit package holds the originals, and PAGE files may have been corrected. Both are read if `isNamed`. */
export async function isOwnFolder(folder: string, names: readonly string[], isNamed: boolean): Promise<boolean> {
  if (names.includes('assets') && siteFiles.every((file) => existsSync(path.join(folder, file)))) return true;
  if (!names.includes(exportFile)) return false;
  const summary = await readFile(path.join(folder, exportFile), 'utf8')
    .then(JSON.parse)
    .catch(() => null);
  const isExport = ['format', 'public', 'cursor', 'documents'].every((field) => field in Object(summary));
  return isExport && !(isNamed && ['bagit', 'page'].includes(summary.format));
}

/** The folders among the paths of a ZIP file, each with its final slash. The top is the empty string. */
export function ownFoldersIn(paths: readonly string[]): string[] {
  const all = new Set(paths);
  return paths.flatMap((file) => {
    const folder = file.slice(0, file.lastIndexOf('/') + 1);
    if (file === `${folder}search.html`) return siteFiles.every((name) => all.has(folder + name)) ? folder : [];
    // Only the names are known here, and another program may write an export.json too.
    const isOurs = (other: string): boolean =>
      !other.startsWith(folder) || (exportedName.test(other.slice(folder.length)) && !pageFile.test(other));
    return file === folder + exportFile && paths.every(isOurs) ? folder : [];
  });
}

/** Of the formats with PDFs or images: a list, or a name that is made of an id or of a date and a body. */
const exportedName = /^\w{1,20}\.(?:nd)?json$|[0-9a-f]{64}|^(?:\d{4}-\d\d-\d\d|Undated|Uden dato)[^/]{0,250}\.pdf$/;
/** A PAGE export is zipped again after it has been corrected, to be imported. */
const pageFile = /\/page\/\d{4}\.xml$/;
