// Compiles dist/ before the tests, so that end-to-end tests run what users install and never a stale build.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { TestProject } from 'vitest/node';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { wakeThreadPoolRegularly } from '#pipeline/system/thread-pool.ts';
import { isCurrent } from '#scripts/build-stamp.ts';
import { bundle } from '#scripts/bundle.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** For what the files of one run share. */
    runFolder: string;
    isWatching: boolean;
  }
}

let runFolder: string | undefined;

/** The recordings of warm/recorded-ocr.ts last until a dependency or the choice of language data changes. */
function recordingsFolder(): string {
  const inputs = ['package-lock.json', 'pipeline/readers/ocr/engine/language-data.ts'];
  const version = hash('sha256', Buffer.concat(inputs.map((file) => fs.readFileSync(path.join(packageRoot, file)))));
  const folder = path.join(packageRoot, '.cache', 'ocr', version.slice(0, 12));
  fs.mkdirSync(folder, { recursive: true });
  return folder;
}

export async function setup(project: TestProject): Promise<void> {
  if (runFolder) return;
  wakeThreadPoolRegularly();
  if (!isCurrent(packageRoot)) await bundle();
  runFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-hosts-'));
  project.provide('runFolder', runFolder);
  project.provide('isWatching', project.vitest.config.watch);
  process.env.MINUTEBOOK_TEST_OCR ??= recordingsFolder();
  // The shared workers of warm/hosts.ts need Unix sockets.
  if (process.platform !== 'win32') process.env.MINUTEBOOK_TEST_HOSTS ??= runFolder;
}

export function teardown(): void {
  if (runFolder) fs.rmSync(runFolder, { recursive: true, force: true, maxRetries: 5 });
}
