// Profiles through the commands, the library, a server and a cluster.
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { openStore } from '#pipeline/store/objects/address.ts';
import { extract, openArchive } from '../../index.ts';
import { club, clubProfile, editedProfile, trust } from '../pipeline/profiles/samples.ts';
import { sha256 } from '../pipeline/samples.ts';
import { startRedis } from '../servers/redis.ts';
import { startS3 } from '../servers/s3.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';
import { hashesBelow, makePdf, minutebook } from './command.ts';
import { openSite } from './server/site.ts';

const folder = newFolder();
const file = (name: string) => path.join(folder, name);
const idOf = (name: string) => sha256(fs.readFileSync(file(name)));
const usage = { used: [{ name: 'club', documents: 1 }], unmatched: 1 };

beforeAll(async () => {
  for (const [name, lines] of Object.entries({ club: club(2020), trust: trust(2021) }))
    fs.writeFileSync(file(`${name}.pdf`), await makePdf([{ lines: lines.flatMap((line) => [line, ' ']) }]));
  fs.writeFileSync(file('club.json'), JSON.stringify(clubProfile));
  fs.writeFileSync(file('edited.json'), JSON.stringify(editedProfile));
});

it('says that a document matched no profile, and forces one on request', async () => {
  const args = [file('trust.pdf'), '--profile', file('club.json')];
  const { stdout, stderr } = await minutebook(['extract', ...args]);
  expect(JSON.parse(stdout).extraction).not.toHaveProperty('profile');
  expect(stderr).toContain('1 document matched no profile');
  expect((await minutebook(['show', ...args, '--force-profile'])).stdout).toContain('profile club');
  const forced = await extract(file('trust.pdf'), { profiles: [clubProfile], forceProfile: true });
  expect(forced.extraction.profile?.name).toBe('club');
});

it('previews a profile change, and the catalogue and the change feed follow it', async () => {
  const { store, json } = cliFor(newFolder());
  const archive = await openArchive(store);
  onTestFinished(archive.close);
  expect(await archive.import(folder, { profiles: [file('club.json')] })).toMatchObject({ read: 2, unmatched: 1 });
  const decisions = async () => (await archive.query("SELECT text FROM decisions WHERE text LIKE '%regatta%'")).length;
  const { cursor } = await archive.changes();
  expect(await json('profiles', 'add', file('edited.json'))).toMatchObject([{ status: 'replaced' }]);
  expect(await json('reextract')).toMatchObject({ documents: 1, upToDate: 1, changes: { decision: { removed: 1 } } });
  expect(await decisions()).toBe(1);
  await json('reextract', '--apply');
  expect(await decisions()).toBe(0);
  const feed = await archive.changes({ since: cursor });
  expect(feed.changes).toMatchObject([{ op: 'upsert', document: idOf('club.pdf') }]);
  expect(await json('import', folder, '--profile', file('club.json'))).toMatchObject({ known: 2, profiles: usage });
  expect(await decisions()).toBe(1);
  expect((await archive.changes({ since: feed.cursor })).changes).toHaveLength(1);
});

it('uses a profile that is added while a server runs', async () => {
  const site = await openSite({ redis: null });
  onTestFinished(site.close);
  const key = site.key('read', 'write');
  const upload = async (name: string) => {
    const body = new FormData();
    body.append('file', new Blob([fs.readFileSync(file(name))]), name);
    await site.ask('/v1/documents', { key, method: 'POST', body });
    const status = async () => (await site.ask(`/v1/documents/${idOf(name)}`, { key })).json();
    await expect.poll(status, { interval: 250, timeout: 60_000 }).toMatchObject({ status: 'read' });
    return status();
  };
  await upload('trust.pdf');
  await cliFor(site.store).json('profiles', 'add', file('club.json'));
  expect(await upload('club.pdf')).toMatchObject({ summary: { profile: { name: 'club' } } });
});

it('gives the same bytes in a cluster as locally, while profiles change under a running worker', async () => {
  const [redis, s3] = await Promise.all([startRedis(), startS3('seaweedfs')]);
  const local = cliFor(newFolder());
  const cluster = cliFor('s3://archive/profiles', { ...redis.environment, ...s3.environment });
  const worker = cluster.begin('work', '--jobs', '1');
  onTestFinished(async () => {
    worker.kill('SIGKILL');
    await Promise.all([redis.kill(), s3.kill()]);
    fs.rmSync(s3.folder, { recursive: true, force: true });
    vi.unstubAllEnvs();
  });
  const steps = [
    [[file('club.json')], usage],
    [[file('edited.json'), '--force-profile'], { used: [{ documents: 2 }], unmatched: 0 }],
  ] as const;
  for (const [flags, profiles] of steps) {
    const reports = await Promise.all([
      local.json('import', folder, '--jobs', '1', '--profile', ...flags),
      cluster.json('enqueue', folder, '--wait', '--profile', ...flags),
    ]);
    expect(reports).toMatchObject([{ profiles }, { profiles }]);
  }
  for (const [name, value] of Object.entries(s3.environment)) vi.stubEnv(name, value);
  const bucket = await openStore(cluster.store, { create: false });
  const folders = ['records/', 'text/', 'history/', 'profiles/'];
  const hashes: Record<string, string> = {};
  for (const prefix of folders)
    for await (const { key } of bucket.list(prefix)) hashes[key] = sha256((await bucket.get(key)) ?? 'missing');
  expect(Object.keys(hashes).filter((key) => key.startsWith('records/'))).toHaveLength(4);
  expect(hashes).toEqual(hashesBelow(local.store, (key) => folders.some((prefix) => key.startsWith(prefix))));
  expect(await cluster.json('reextract', ...cluster.catalogue)).toMatchObject({ documents: 0, upToDate: 2 });
});
