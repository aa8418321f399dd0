// Finds the version of the installed `tesseract` program.
import { spawnSync } from 'node:child_process';
import os from 'node:os';
import { MinutebookError } from '../errors.ts';

/** The oldest major version that the native engine is tested with. */
const minMajorVersion = 5;

/** Milliseconds; the program usually answers within 50. */
const timeout = 20_000;

let cached: string | null = null;

/** Such as `tesseract 5.3.0, leptonica 1.82.0`. Throws `bad_args` if the program is missing, broken or too old. */
export function nativeVersion(): string {
  cached ??= probe();
  return cached;
}

function probe(): string {
  // As in the sandbox, only PATH is set and the working folder is not the user's.
  const options = { env: { PATH: process.env.PATH }, cwd: os.tmpdir(), encoding: 'utf8', timeout } as const;
  const { stdout, stderr, status, error } = spawnSync('tesseract', ['--version'], options);
  if (Object(error).code === 'ENOENT') throw unusable('there is no tesseract on PATH');
  const output = `${stdout}\n${stderr}`;
  const version = /^tesseract v?(\d[\w.-]{0,60})/m.exec(output)?.[1];
  if (status !== 0 || version === undefined) throw unusable('"tesseract --version" failed');
  if (Number.parseInt(version, 10) < minMajorVersion) throw unusable(`the tesseract on PATH is ${version}`);
  return `tesseract ${version}, leptonica ${/leptonica-([\d.]{1,20})/.exec(output)?.[1] ?? 'unknown'}`;
}

function unusable(reason: string): MinutebookError {
  return new MinutebookError(
    'bad_args',
    `The native OCR engine needs Tesseract ${minMajorVersion} or later, but ${reason}. ` +
      'Install it (apt install tesseract-ocr, brew install tesseract) or use the default engine, tesseract.js.',
  );
}

export function hasNativeEngine(): boolean {
  try {
    return nativeVersion() !== '';
  } catch (error) {
    if (error instanceof MinutebookError) return false;
    throw error;
  }
}
