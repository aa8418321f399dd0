import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { reading } from '#tests/catalogue/archive.ts';
import { importFile, meetingsIn, single } from '#tests/pipeline/volumes/samples.ts';
import { granted, testContext } from './context.ts';

it("DELETE needs an admin key, has a dry run, and purges the server's catalogue", async () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-delete-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const store = await openFolderStore(path.join(folder, 'store'), { create: true });
  const file = path.join(folder, 'named.sqlite');
  await importFile(store, single);
  await updateCatalogue({ store, file });
  const [admin, writer] = [await granted('admin'), await granted('read', 'write', 'review')];
  const base = testContext([...admin.known, ...writer.known]);
  const read: typeof base.catalogue.read = async (_, use) => reading(file, use);
  const catalogue = { ...base.catalogue, read, customFile: () => file };
  const app = await buildServer({ context: { ...base, store, catalogue }, board: null, logLevel: 'silent' });
  onTestFinished(() => app.close());
  const url = `${await app.listen({ host: '127.0.0.1', port: 0 })}/v1/documents/${single.id}`;
  const remove = (query = '', { key } = admin) =>
    fetch(url + query, { method: 'DELETE', headers: { authorization: `Bearer ${key}` } });

  expect((await remove('', writer)).status).toBe(403);
  expect((await remove('?dry_run=true')).status).toBe(400);
  expect(await (await remove('?dryRun=true')).json()).toMatchObject({ dryRun: true, name: 'trust.pdf' });
  expect(fs.readFileSync(file).includes('Thistledown')).toBe(true);
  expect((await remove()).status).toBe(200);
  expect(await meetingsIn(store)).toEqual([]);
  expect(fs.readFileSync(file).includes('Thistledown')).toBe(false);
  expect((await remove()).status).toBe(404);
});
