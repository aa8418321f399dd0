// A page is added to a folder of scans. Every way to import it must say that the new document replaces the old one.
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { batchStatus, uploadResponse } from '#apps/server/schemas.ts';
import { writeFiles } from '#fixtures/transcribed/formats.ts';
import { openArchive } from '../../index.ts';
import { folderWith, image } from '../pipeline/formats/folder.ts';
import { minutebook } from './command.ts';
import { form, openSite } from './server/site.ts';

const jpeg = image('exif-rotated.jpg');
const page = (number: number) => Buffer.concat([jpeg, Buffer.alloc(number)]);
const twoPages = { 'book/1.jpg': page(1), 'book/2.jpg': page(2) };
const threePages = { ...twoPages, 'book/3.jpg': page(3) };

function places() {
  const root = folderWith({});
  return { scans: path.join(root, 'scans'), store: path.join(root, 'store') };
}

it('is reported by the command, as text and as JSON', async () => {
  const { scans, store } = places();
  const run = (files: Record<string, Uint8Array>) =>
    minutebook([
      'import',
      writeFiles(scans, files),
      '--store',
      store,
      '--join-pages',
      '--ocr',
      'never',
      '--json',
      '--quiet',
    ]);
  expect(JSON.parse((await run(twoPages)).stdout)).not.toHaveProperty('replacements');
  const { stdout, stderr } = await run(threePages);
  const { replacements } = JSON.parse(stdout);
  expect(replacements).toEqual([
    { name: 'book', id: expect.any(String), replaces: [expect.any(String)], earlierNames: ['book'] },
  ]);
  const [{ id, replaces }] = replacements;
  const originals = fs
    .readdirSync(path.join(store, 'originals'), { recursive: true })
    .map((file) => path.basename(String(file), '.pdf'));
  expect(originals.filter(({ length }) => length === 64).sort()).toEqual([id, ...replaces].sort());
  expect(stderr).toContain(`book replaces book (${replaces[0].slice(0, 12)})`);
});

it('is reported by the library, once', async () => {
  const { scans, store } = places();
  const archive = await openArchive(store);
  const run = (files: Record<string, Uint8Array>) =>
    archive.import(writeFiles(scans, files), { joinPages: true, ocr: 'never', jobs: 1 });
  try {
    const [first, second] = [await run(twoPages), await run(threePages)];
    expect(second.replacements).toEqual([
      { name: 'book', id: second.documents[0]?.id, replaces: [first.documents[0]?.id], earlierNames: ['book'] },
    ]);
    expect(await run(threePages)).not.toHaveProperty('replacements');
  } finally {
    await archive.close();
  }
});

it('is reported by the server to a key that may read, until the earlier document is removed', async () => {
  const site = await openSite({ redis: null });
  const statusOf = async (batch: string) =>
    batchStatus.parse((await site.ask(`/v1/batches/${batch}`, { key: site.key('read') })).json());
  const upload = async (files: Record<string, Uint8Array>, key = site.key('read', 'write')) => {
    const body = form({ 'scans.zip': zipSync(files) });
    const answer = await site.ask('/v1/documents?joinPages=true', { key, method: 'POST', body });
    const response = uploadResponse.parse(answer.json());
    await site.ask(`/v1/batches/${response.batch}/events`, { key: site.key('read') });
    return { ...response, id: response.documents.find((file) => file.result === 'taken')?.id };
  };
  try {
    const [first, second] = [await upload(twoPages), await upload(threePages)];
    const expected = [{ name: 'book', id: second.id, replaces: [first.id] }];
    expect(second.replacements).toEqual(expected);
    expect((await statusOf(second.batch)).replacements).toEqual(expected);

    await site.ask(`/v1/documents/${first.id}`, { key: site.key('admin'), method: 'DELETE' });
    const status = await statusOf(second.batch);
    expect([status.documents, status.replacements]).toEqual([1, undefined]);

    const blind = await upload({ ...threePages, 'book/4.jpg': page(4) }, site.key('write'));
    expect(blind).not.toHaveProperty('replacements');
    expect((await statusOf(blind.batch)).replacements).toMatchObject([{ replaces: [second.id] }]);
  } finally {
    await site.close();
  }
});
