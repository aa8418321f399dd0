// Uploads and `enqueue` store the answer to whether their files are already public.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { makePdf, minutesLines } from '../apps/command.ts';
import { form, openSite } from '../apps/server/site.ts';
import { startRedis } from '../servers/redis.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';

const pdf = new Uint8Array(await makePdf([{ lines: minutesLines(1) }]));

it('does not let a key that may only upload call a file public, or change an answer', async () => {
  const site = await openSite({ redis: null });
  onTestFinished(site.close);
  const key = site.key('write');
  const upload = async (query: string) =>
    (await site.ask(`/v1/documents?${query}`, { key, method: 'POST', body: form({ 'a.pdf': pdf }) })).status;
  const queries = [
    'alreadyPublic=true',
    'byWording=true',
    'alreadyPublic=true&needsApproval=true',
    'needsApproval=true',
  ];
  expect(await Array.fromAsync(queries, upload)).toEqual([403, 403, 400, 202]);
  const answer = (own: string, body: object) => site.ask('/v1/publication-answers', { key: own, method: 'POST', body });
  expect((await answer(key, { answer: 'already-public', all: true })).status).toBe(403);
  expect((await answer(site.key('review'), {})).json()).toMatchObject({ files: 1, needsApproval: 1 });
});

it('gives the files of an upload an open answer only once all its metadata is valid', async () => {
  const site = await openSite({ redis: null });
  onTestFinished(site.close);
  const key = site.key('write', 'review');
  const upload = async (metadata: string) => {
    const body = form({ 'a.pdf': pdf });
    body.append('metadata', metadata);
    const { status } = await site.ask('/v1/documents?alreadyPublic=true', { key, method: 'POST', body });
    return [status, (await site.ask('/v1/publication-answers', { key, method: 'POST', body: {} })).json()];
  };
  expect(await upload('{"access": "closed"')).toMatchObject([400, { files: 1, unanswered: 1 }]);
  expect(await upload('{"shelfMark": "Box 7"}')).toMatchObject([202, { alreadyPublic: 1 }]);
});

it('stores the answer of `enqueue` before any worker has the file', async () => {
  const redis = await startRedis();
  onTestFinished(redis.kill);
  const file = path.join(newFolder(), 'a.pdf');
  fs.writeFileSync(file, pdf);
  const { json } = cliFor(newFolder(), redis.environment);
  await json('enqueue', file, '--already-public');
  expect(await json('publication', file)).toMatchObject({ alreadyPublic: 1 });
  await json('enqueue', file, '--needs-approval');
  expect(await json('enqueue', file, '--already-public')).toMatchObject({ stillNeedApproval: [{ name: 'a.pdf' }] });
  expect(await json('publication', file)).toMatchObject({ needsApproval: 1 });
});
