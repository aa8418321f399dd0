// Finds the paddle engine's models on this machine, and checks them.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { publishedFiles, relativePathOf } from './files.ts';

/** Absolute paths. */
export interface ModelPaths {
  readonly detection: string;
  readonly recognition: string;
  /** Null if the characters are in the metadata of the recognition model. */
  readonly characters: string | null;
}

interface KnownFile {
  readonly path: string;
  readonly sha256: string;
}

interface Layout {
  /** Part of the configuration hash. */
  readonly version: string;
  /** The detection model, the recognition model, and its characters if they have a file of their own. */
  readonly files: readonly [KnownFile, KnownFile, ...KnownFile[]];
}

const known = (role: keyof typeof publishedFiles): KnownFile => ({
  path: relativePathOf(publishedFiles[role]),
  sha256: publishedFiles[role].sha256,
});

const published: Layout = {
  version: 'PP-OCRv6 small d73e0058 5435fd74',
  files: [known('detection'), known('recognition'), known('characters')],
};

/** The folder `rapidocr/models` of the Python package rapidocr 3.10.0. */
const rapidOcr: Layout = {
  version: 'PP-OCRv6 small 090f04ab 6f327246',
  files: [
    { path: 'PP-OCRv6_det_small.onnx', sha256: '090f04abcd9d9a7498bc4ebf677e4cb9bdce1fe4197ddb7e529f1ef44e1ff94f' },
    { path: 'PP-OCRv6_rec_small.onnx', sha256: '6f327246b50388f3c176ae304bd95767ea6dc0c9ae92153ef8cbe210b3c14884' },
  ],
};

export const paddleVersions: readonly string[] = [published.version, rapidOcr.version];

/** Where the models are looked for, and downloaded to. */
export function modelsFolder(): string {
  const { MINUTEBOOK_OCR_MODELS: named, XDG_CACHE_HOME: cache } = process.env;
  // Windows keeps the quotes of `set NAME="C:\a folder"` in the value.
  const chosen = named?.trim().replace(/^"|"$/g, '');
  return path.resolve(chosen || path.join(cache || path.join(os.homedir(), '.cache'), 'minutebook', 'ocr-models'));
}

/** Whether `--ocr-engine paddle` can run. */
export function hasPaddleModels(): boolean {
  return installedLayout(modelsFolder()) !== undefined;
}

/**
 * Without models, that of the published ones. A record whose pages are cached can then still be corrected on a machine
 * that has none.
 */
export function paddleVersion(): string {
  return (installedLayout(modelsFolder()) ?? published).version;
}

/** Throws `bad_args`, which says how to get the models, if they are missing or damaged. */
export function requirePaddleModels(): ModelPaths {
  const folder = modelsFolder();
  const layout = installedLayout(folder);
  if (layout === undefined)
    throw new MinutebookError('bad_args', `The paddle OCR engine needs its models, but ${problemIn(folder)}.`, {
      advice:
        'Run "minutebook download-ocr-models" to download them (31 MB), or set MINUTEBOOK_OCR_MODELS to a folder that has them.',
    });
  const [detection, recognition, characters] = layout.files;
  return {
    detection: path.join(folder, detection.path),
    recognition: path.join(folder, recognition.path),
    characters: characters ? path.join(folder, characters.path) : null,
  };
}

function installedLayout(folder: string): Layout | undefined {
  return [published, rapidOcr].find(({ files }) => files.every((file) => faultOf(folder, file) === null));
}

function problemIn(folder: string): string {
  const layout = [published, rapidOcr].find(({ files }) => files.some((file) => faultOf(folder, file) !== missing));
  const file = layout?.files.find((each) => faultOf(folder, each) !== null);
  return file ? `${path.join(folder, file.path)} ${faultOf(folder, file)}` : `they are not in ${folder}`;
}

const missing = 'is missing';

/** Null if the file is the expected one. Otherwise the end of a sentence about it. */
export function faultOf(folder: string, file: KnownFile): string | null {
  try {
    const isRight = checksumOf(path.join(folder, file.path)) === file.sha256;
    return isRight ? null : 'is damaged or another version (its checksum is wrong)';
  } catch (error) {
    const code = errnoOf(error);
    if (code === null) throw error;
    return code === 'ENOENT' || code === 'ENOTDIR' ? missing : `cannot be read (${code})`;
  }
}

const checksums = new Map<string, { readonly stamp: string; readonly sha256: string }>();

/** A file is read again only if it has changed. */
function checksumOf(file: string): string {
  const { size, ctimeMs, ino } = fs.statSync(file);
  const stamp = `${size} ${ctimeMs} ${ino}`;
  const before = checksums.get(file);
  const sha256 = before?.stamp === stamp ? before.sha256 : hash('sha256', fs.readFileSync(file));
  checksums.set(file, { stamp, sha256 });
  return sha256;
}
