// Imports a transcribed book into a new store.
import type { BookPage } from '#fixtures/transcribed/book.ts';
import { type Files, pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { minutebook } from '#tests/apps/command.ts';
import { emptyFolder } from '#tests/exports/exporting.ts';

/** A PAGE file that names a language model, as an export does. */
export function byModel(page: BookPage | undefined, isPlaced = true): string {
  const label = '<MetadataItem name="machineTranscription" value="scribe-1"/></Metadata>';
  const xml = pageXml({ lines: page?.lines ?? [] }, '').replace('</Metadata>', label);
  return isPlaced ? xml : xml.replaceAll(/<(?:Coords|Baseline) [^>]+>/g, '');
}

export async function importInto(store: string, files: Files, ...options: string[]) {
  const { code, stdout, stderr } = await minutebook([
    'import',
    writeFiles(emptyFolder(), files),
    '--store',
    store,
    ...options,
  ]);
  if (code !== 0) throw new Error(stdout + stderr);
  return openStore(store, { create: false });
}

export const importedStore = (files: Files, ...options: string[]) => importInto(emptyFolder(), files, ...options);
