import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { isSynced } from '#scripts/portable-sync.ts';

let home: string;
const at = (name: string) => path.join(home, name);
const make = (name: string) => fs.mkdirSync(at(name), { recursive: true });
const archiveIn = (name: string) => at(`${name}/minutebook-archive/minutes-store`);

beforeEach(() => {
  home = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-'));
  vi.spyOn(os, 'homedir').mockReturnValue(home);
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  fs.rmSync(home, { recursive: true });
});

it.each([
  'OneDrive - Mosely Kommune',
  'Dropbox',
  'iCloudDrive',
  'Library/CloudStorage/Box-Box',
  'Library/Mobile Documents/com~apple~CloudDocs',
])('detects %s, also behind a link', (folder) => {
  make(folder);
  fs.symlinkSync(at(folder), at('Documents'), 'junction');
  expect([folder, 'Documents', '.'].map(archiveIn).map(isSynced)).toEqual([true, true, false]);
});

it('detects that iCloud copies Documents, but not from iCloud Drive alone', () => {
  const iCloud = 'Library/Mobile Documents/com~apple~CloudDocs';
  for (const folder of [iCloud, 'Documents']) make(folder);
  expect(isSynced(archiveIn('Documents'))).toBe(false);
  fs.symlinkSync(at('Documents'), at(`${iCloud}/Documents`), 'junction');
  expect(['Documents', '.'].map(archiveIn).map(isSynced)).toEqual([true, false]);
});

it('detects a synced folder that was renamed', () => {
  for (const folder of ['Arkiv', 'Fælles/.dropbox.cache', '.dropbox']) make(folder);
  vi.stubEnv('OneDriveCommercial', at('Arkiv'));
  expect(['Arkiv', 'Fælles', 'Arkiv 2'].map(archiveIn).map(isSynced)).toEqual([true, true, false]);
});
