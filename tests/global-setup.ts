// Compiles dist/ before the tests, so that end-to-end tests run what users install and never a stale build.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { packageRoot } from '../pipeline/config/installation.ts';
import { isCurrent } from '../scripts/build-stamp.ts';
import { bundle } from '../scripts/bundle.ts';

let hostsFolder: string | undefined;

export async function setup(): Promise<void> {
  if (!isCurrent(packageRoot)) await bundle();
  // The shared workers of warm/hosts.ts need Unix sockets.
  if (process.platform === 'win32' || process.env.MINUTEBOOK_TEST_HOSTS !== undefined) return;
  hostsFolder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-hosts-'));
  process.env.MINUTEBOOK_TEST_HOSTS = hostsFolder;
}

export function teardown(): void {
  if (hostsFolder) fs.rmSync(hostsFolder, { recursive: true, force: true, maxRetries: 5 });
}
