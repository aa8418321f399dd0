// Keeps a copy of each generated file that somebody has edited, before an output replaces it.
import fs from 'node:fs';
import path from 'node:path';
import { catalogueFileOf } from '#catalogue/location.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { editedFiles } from './earlier-export.ts';

export interface EditedFiles {
  readonly paths: readonly string[];
  /** The folder that has a copy of each. */
  readonly copies: string;
}

/** A copy may show what has been masked since, so it stays with the store unless nothing can be written there. */
export function copiesFolder(store: Store, kind: 'site' | 'export', output: string): string {
  const name = `edited-${kind}-files-${new Date().toISOString().replaceAll(/[-:.]/g, '')}`;
  try {
    return path.join(path.dirname(catalogueFileOf(store, null)), name);
  } catch {
    return `${output}.${name}`;
  }
}

/** For the export in a folder. Undefined if nothing is edited. */
export function saveEditedFiles(store: Store, folder: string): EditedFiles | undefined {
  const paths = editedFiles(folder);
  if (paths.length === 0) return undefined;
  const copies = copiesFolder(store, 'export', folder);
  for (const name of paths) fs.cpSync(path.join(folder, name), path.join(copies, name));
  return { paths, copies };
}

export const editedText = ({ paths, copies }: EditedFiles, kind: 'site' | 'export' = 'site'): string =>
  `Somebody had edited ${paths[0]}${paths.length > 1 ? ` and ${paths.length - 1} more` : ''}. The ${kind} no longer has those edits, but they are kept in ${copies}.`;
