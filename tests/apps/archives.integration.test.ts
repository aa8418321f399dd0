// A ZIP delivery with a finding aid, through the CLI and the server.
import fs from 'node:fs';
import { parse } from 'csv-parse/sync';
import { zipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import { folderWith, image } from '../pipeline/formats/folder.ts';
import { sha256 } from '../pipeline/samples.ts';
import { startRedis } from '../servers/redis.ts';
import { end, hashesBelow, makePdf, minutebook, minutesLines, start } from './command.ts';
import { openSite } from './server/site.ts';

const open = await makePdf([{ lines: minutesLines(1) }]);
const closed = await makePdf([{ lines: minutesLines(2) }]);
const delivery = zipSync({
  'Parks/a.pdf': open,
  'Roads/a.pdf': closed,
  'Roads/b.tif': image('g4-two-pages.tif'),
  'notes.txt': Buffer.from('x'),
  'x.png': Buffer.from('x'),
});
const sheet = 'file;shelf mark;access\nParks\\a.pdf;A-1;open\nRoads\\a.pdf;A-2;75 years\nlost.pdf;A-3\n';
const files = { 'in.zip': delivery, 'list.csv': sheet, 'other/place/c.pdf': open };
const options = [
  'in.zip',
  '--ocr',
  'never',
  '--metadata',
  'list.csv',
  '--path-pattern',
  '{body}/*',
  '--report',
  'r.csv',
];
const parks = { file: { path: 'Parks/a.pdf' }, meeting: { body: 'Parks' }, supplied: { shelfMark: 'A-1' } };
const statuses = (folder: string) => parse(fs.readFileSync(`${folder}/r.csv`), { from: 2 }).map((row) => row[1]);

it('imports it, reports every file, and changes its metadata later', async () => {
  const folder = folderWith(files);
  const run = (...args: string[]) => minutebook(args, folder);
  const json = async (...args: string[]) => JSON.parse((await run(...args, '--json')).stdout);
  const stored = () => hashesBelow(`${folder}/minutes-store`, (key) => !/^(?:runs|updates|catalogue)/.test(key));
  expect(await run('import', ...options)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('"lost.pdf" matches no file'),
  });
  expect(statuses(folder)).toEqual(['read', 'read', 'partly-read', 'skipped', 'failed']);
  const before = stored();
  expect(await json('import', ...options)).toMatchObject({ known: 3 });
  expect(await json('metadata', 'list.csv')).toMatchObject({ matched: 2, changed: [] });
  expect(stored()).toEqual(before);
  expect(await json('failures', '--rejected')).toMatchObject([{ path: 'in.zip/x.png' }]);
  expect(await json('search', 'bench', '--public')).toMatchObject({ total: 1 });
  await run('metadata', '--id', sha256(closed).slice(0, 8), '--set', 'access=open');
  expect(await json('search', 'bench', '--public')).toMatchObject({ total: 2 });
  expect(await json('import', 'other')).toMatchObject({ read: 0 });
  expect(await json('import', 'other', '--ocr', 'auto')).toMatchObject({ read: 1 });
  expect(await json('show', sha256(open))).toMatchObject(parks);
  expect(await run('import', 'other', '--report', 'list.csv')).toMatchObject({ code: 1 });
});

it('keeps paths and metadata in a cluster', async () => {
  const redis = await startRedis();
  onTestFinished(redis.kill);
  const folder = folderWith(files);
  const enqueue = (...more: string[]) => minutebook(['enqueue', ...options, ...more], folder, redis.environment);
  await enqueue();
  expect(statuses(folder)).toEqual(['queued', 'queued', 'queued', 'skipped', 'failed']);
  const worker = start(['work', '--ocr', 'never', '--jobs', '1'], folder, redis.environment);
  await Promise.all([end(worker), enqueue('--wait').finally(() => worker.kill())]);
  expect(JSON.parse((await minutebook(['show', sha256(open), '--json'], folder)).stdout)).toMatchObject(parks);
});

it.each(['before', 'after'])('accepts an upload with its metadata %s the files', async (order) => {
  const site = await openSite({ redis: null });
  onTestFinished(site.close);
  const post = (to: string, scope: 'write' | 'review', parts: [string, string | File][]) => {
    const body = new FormData();
    for (const [name, value] of order === 'before' ? parts : parts.toReversed()) body.append(name, value);
    return site.ask(to, { method: 'POST', key: site.key(scope), body });
  };
  const list: [string, File] = ['metadata', new File([sheet], 'list.csv')];
  const answer = await post('/v1/documents', 'write', [
    list,
    ['pathPattern', '{body}/*'],
    ['files', new File([delivery], 'in.zip')],
    ['files', new File([image('exif-rotated.jpg')], 'Parks/photo.jpg')],
  ]);
  expect(answer.json()).toMatchObject({
    documents: { length: 5 },
    skipped: [{ path: 'in.zip/notes.txt' }],
    metadata: { matched: 4, restricted: 1 },
  });
  const path = `/v1/documents/${sha256(open)}`;
  const record = async () => (await site.ask(`${path}/record`, { key: site.key('read') })).json();
  await expect.poll(record, { timeout: 120_000, interval: 250 }).toMatchObject(parks);
  await site.ask(`${path}/metadata`, { method: 'PUT', key: site.key('review'), body: { Box: 7 } });
  expect(await record()).toHaveProperty('supplied', { extra: { Box: '7' } });
  expect((await post('/v1/metadata', 'write', [list])).status).toBe(403);
  expect((await post('/v1/metadata', 'review', [list])).json()).toMatchObject({ changed: [{ path: 'Parks/a.pdf' }] });
  expect(await record()).toMatchObject({ supplied: { shelfMark: 'A-1', extra: { Box: '7' } } });
});

it('joins folders of images, with their metadata, gaps and a damaged one', async () => {
  const [photo, png] = [image('exif-rotated.jpg'), image('transparent.png')];
  const folder = folderWith({
    'in/Parks/1950/1.jpg': photo,
    'in/Parks/1950/3.png': png,
    'in/Roads.zip': zipSync({
      '1951/1.png': png,
      '1951/2.jpg': photo,
      '1952/1.png': png,
      '1952/2.jpg': Buffer.from('x'),
    }),
    'list.csv': 'file;shelf mark;access\nParks\\1950\\;A-1;\n1951/2.jpg;;75 years\n',
  });
  const run = (...args: string[]) => minutebook([...args, 'in', '--ocr', 'never'], folder);
  const join = ['--join-pages', '--metadata', 'list.csv', '--path-pattern', '{body}/{year}', '--report', 'r.csv'];
  const stored = () => hashesBelow(`${folder}/minutes-store`, (key) => !/^(?:runs|updates|catalogue)/.test(key));
  const { code, stderr } = await run('import', ...join);
  expect(code).toBe(2);
  expect(stderr).toContain('1950: the numbering of its images skips 2.');
  expect(stderr).not.toContain('--join-pages');
  expect(parse(fs.readFileSync(`${folder}/r.csv`), { columns: true, bom: true })).toMatchObject([
    { path: 'in/Parks/1950', pages: '2', reason: expect.stringContaining('skips 2') },
    { path: 'in/Roads.zip/1951', pages: '2', reason: '' },
    { status: 'failed', reason: expect.stringContaining('2.jpg') },
  ]);
  const before = stored();
  expect(JSON.parse((await run('import', ...join, '--json')).stdout)).toMatchObject({
    known: 2,
    joined: [{ gaps: ['2'] }, { images: 2 }, { images: 2 }],
  });
  expect(stored()).toEqual(before);

  const records = (await run('extract', ...join)).stdout.trim().split('\n');
  expect(records.map((line) => JSON.parse(line))).toMatchObject([
    { file: { name: '1950', path: 'Parks/1950' }, supplied: { body: 'Parks', date: '1950', shelfMark: 'A-1' } },
    { supplied: { body: 'Roads', restricted: true } },
  ]);
  expect((await run('extract')).stderr).toMatch(/1950 has 2 images.*--join-pages/);

  const redis = await startRedis();
  onTestFinished(() => redis.kill());
  const queued = await minutebook(['enqueue', 'in', '--ocr', 'never', ...join, '--json'], folder, redis.environment);
  expect(JSON.parse(queued.stdout)).toMatchObject({ known: 2, refused: 1 });
  expect(queued.stderr).toContain('skips 2');
});
