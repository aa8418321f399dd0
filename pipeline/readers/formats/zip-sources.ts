// Lists the files in a ZIP file as sources. They are unpacked one at a time, when they are opened.

import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { acquireConverter } from './converter.ts';
import { zipEntry } from './messages.ts';
import { ownFoldersIn, skippedOutput } from './own-output.ts';
import { type Find, isWordFile, pathSegments, type Source } from './source.ts';

/** `folder` is the start of the relative paths. A ZIP file that cannot be read is one source with a `problem`. */
export async function findInZip(zip: Source, folder: string): Promise<Find[]> {
  const file = zip.file ?? Buffer.from(zip.path);
  const converter = await acquireConverter();
  try {
    const entries = await converter.run(file, { kind: 'list' }, zipEntry.array());
    if (entries.length === 0) return [{ skipped: { path: zip.path, reason: 'empty ZIP file' } }];
    const innerPath = (entry: { path: string }): string => pathSegments(entry.path).join('/') || 'unnamed';
    const own = ownFoldersIn(entries.map(innerPath));
    const others = entries.filter((entry) => !own.some((start) => innerPath(entry).startsWith(start)));
    const finds = others.map(({ kind, ...entry }): Find => {
      const inner = innerPath(entry);
      const place = `${zip.path}/${inner}`;
      const names = { path: place, name: path.posix.basename(inner), relative: path.posix.join(folder, inner) };
      if (kind === 'formatted')
        return {
          skipped: { path: place, reason: 'not a PDF by its name' },
          text: { ...entry, ...names, file, isFormatted: true },
        };
      if (kind === 'markup' || kind === 'text')
        return { skipped: { path: place, reason: 'not a PDF by its name' }, [kind]: { ...entry, ...names, file } };
      if (kind !== 'pdf' && kind !== 'scan' && kind !== 'zip') return { skipped: { path: place, reason: kind } };
      return { source: { ...entry, ...names, kind, file } };
    });
    return [...finds, ...own.map((start) => ({ skipped: skippedOutput(`${zip.path}/${start}`) }))];
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    return [{ source: { ...zip, problem: { code: error.code, message: error.message } } }];
  } finally {
    await converter.release();
  }
}

/** For a ZIP file that was named or uploaded directly: it fails if it holds no document. */
export async function findInNamedZip(
  zip: Source,
  folder: string,
  { textFiles }: { readonly textFiles?: boolean | undefined } = {},
): Promise<Find[]> {
  const finds = await findInZip(zip, folder);
  if (finds.some((find) => 'source' in find || isWordFile(find) || (textFiles && (find.text ?? find.markup))))
    return finds;
  const hasTexts = finds.some(({ text }) => text);
  const message = `The ZIP file contains no PDF or scan.${hasTexts ? ' To import its texts, add --text-files.' : ''}`;
  return [
    ...finds.filter((find) => 'skipped' in find && find.skipped.path !== zip.path),
    { source: { ...zip, problem: { code: 'not_pdf', message, ...(hasTexts && { reason: 'text' }) } } },
  ];
}
