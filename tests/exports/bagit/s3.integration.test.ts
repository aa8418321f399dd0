import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openRequests } from '#pipeline/store/objects/s3/requests.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { exported, removeFolders } from '../exporting.ts';
import { frozenStore } from './stores.ts';

afterAll(removeFolders);

it('an S3 store gives the same bag as a folder, and none if an original is damaged', async () => {
  const s3 = await startS3('minio');
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    await s3.kill();
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  for (const [name, value] of Object.entries(s3.environment)) vi.stubEnv(name, value);
  const folder = await frozenStore('0.3.0');
  const expected = await exported(folder, 'bagit');
  const { client } = openRequests(s3.service);
  await client.makeBucket('archive');
  const keys = Object.keys(hashesBelow(folder.place));
  for (const key of keys) await client.putObject('archive', key, fs.readFileSync(path.join(folder.place, key)));
  const store = await openStore('s3://archive', { create: false });
  expect((await exported(store, 'bagit')).files).toEqual(expected.files);

  await client.putObject(
    'archive',
    keys.find((key) => key.startsWith('originals/')) ?? '',
    Buffer.from('%PDF-damaged'),
  );
  await expect(exported(store, 'bagit')).rejects.toMatchObject({
    code: 'store_corrupt',
    message: expect.stringContaining('does not match its SHA-256'),
  });
});
