// Reads the tagger's model from the package, and checks that it is the one that this version was built with.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import checksums from '../../../models/tagger/checksums.json' with { type: 'json' };

export interface ModelFiles {
  /** ONNX. */
  readonly graph: Uint8Array;
  /** The sorted hashes of the features that have weights. */
  readonly vocabulary: Uint32Array;
}

export type Checksums = typeof checksums;

export const modelFolder: string = path.join(packageRoot, 'models', 'tagger');

/** Throws `tagger_unavailable` if a file is missing or damaged. */
export function readModelFiles(folder: string = modelFolder, expected: Checksums = checksums): ModelFiles {
  const read = (name: keyof Checksums): Buffer => {
    const file = path.join(folder, name);
    const problem = (what: string, options?: ErrorOptions): MinutebookError =>
      new MinutebookError('tagger_unavailable', `The offline reader's model file ${file} ${what}.`, options);
    let bytes: Buffer;
    try {
      bytes = fs.readFileSync(file);
    } catch (cause) {
      throw problem(fs.existsSync(file) ? 'cannot be read' : 'is missing', { cause });
    }
    if (hash('sha256', bytes) !== expected[name]) throw problem('is damaged or belongs to another version');
    return bytes;
  };
  return { graph: read('network.onnx'), vocabulary: new Uint32Array(Uint8Array.from(read('vocabulary.bin')).buffer) };
}

let isChecked = false;

/** Lets a damaged installation stop a run at its start, instead of failing every document. */
export function checkModelFiles(): void {
  if (!isChecked) readModelFiles();
  isChecked = true;
}
