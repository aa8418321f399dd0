import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { serve } from '#apps/server/serve.ts';
import { openArchive as openTasks } from '#operations/archive/archive.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { type Archive, type ImportProgress, openArchive } from '../../index.ts';
import { minutebook } from './command.ts';
import { granted } from './server/context.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-library-store-'));
const [store, catalogue] = [path.join(scratch, 'store'), path.join(scratch, 'own.sqlite')];
let archive: Archive;

const minutes = (date: string, business: string): string => `Elm Park Trust
Minutes of the meeting of the Board held on ${date}

Present: Ada Finch (Chair), Boris Plum, Cora Reed

1. Pier repairs
${business}

2. Newsletter
The Board agreed to print the newsletter of ${date}.
`;

async function importText(name: string, text: string): Promise<string> {
  fs.writeFileSync(path.join(scratch, name), text);
  return (await archive.import(path.join(scratch, name), { jobs: 1 })).documents[0]?.id ?? '';
}

beforeAll(async () => {
  archive = await openArchive(store, { catalogue });
  await importText('march.txt', minutes('12 March 2023', 'The Board agreed to repair the pier.'));
  await importText('april.txt', minutes('9 April 2024', 'Motion to paint the pier. Motion carried 2-1.'));
});

afterAll(async () => {
  await archive.close();
  fs.rmSync(scratch, { recursive: true, force: true });
});

it('takes the same search filters as the command and the server', async () => {
  const { key, known: keys } = await granted('admin', 'read', 'review');
  const unused = { redis: null, takeFrom: null, publicEndpoint: null };
  const options = { store, catalogue, keys, jobs: 1, configuration: defaultConfiguration, ...unused };
  const server = await serve({ ...options, host: '127.0.0.1', port: 0, logLevel: 'silent' });
  onTestFinished(server.close);
  const get = (query: Record<string, string>) =>
    fetch(`${server.address}/v1/search?${new URLSearchParams(query)}`, { headers: { authorization: `Bearer ${key}` } });
  const names = (hits: readonly { date: string | null; number: string | null }[]) =>
    hits.map(({ date, number }) => `${date}:${number}`);

  for (const [q, filters, expected] of [
    ['pier', { from: '2024', organization: 'Elm Park' }, ['2024-04-09:1']],
    ['', { to: '2023' }, ['2023-03-12:1', '2023-03-12:2']],
    ['', { dissent: true }, ['2024-04-09:1']],
  ] as const) {
    const entries = Object.entries(filters);
    const flags = entries.flatMap(([name, value]) => (value === true ? [`--${name}`] : [`--${name}`, value]));
    const { stdout } = await minutebook(['search', q, ...flags, '--store', store, '--json']);
    const page = await get({ q, ...Object.fromEntries(entries.map(([name, value]) => [name, String(value)])) });
    expect(names((await archive.search(q, filters)).hits)).toEqual(expected);
    expect(names(JSON.parse(stdout).hits)).toEqual(expected);
    expect(names(Object(await page.json()).results)).toEqual(expected);
  }
  expect((await get({ outcome: 'liked' })).status).toBe(400);
});

it('refuses a second SQL statement', async () => {
  await expect(archive.query('SELECT 1; SELECT 2')).rejects.toMatchObject({ code: 'bad_args', message: /one SQL/ });
  expect(await archive.query("SELECT ';' AS sign; -- a comment")).toEqual([{ sign: ';' }]);
});

it('exports what the command does, and returns its warnings', async () => {
  const out = path.join(scratch, 'library-export');
  const report = await archive.export(out, { to: 'popolo', from: '2024' });
  expect(report).toMatchObject({
    documents: 1,
    passed: 1,
    warnings: [{ message: expect.stringMatching(/local times/) }],
  });
  const flags = ['--to', 'popolo', '--from', '2024', '--out', path.join(scratch, 'export'), '--store', store, '--json'];
  expect(report).toMatchObject(JSON.parse((await minutebook(['export', ...flags])).stdout));
  await expect(archive.export(out, { to: 'csv', all: true, public: true })).rejects.toMatchObject({ code: 'bad_args' });
  await expect(archive.export(out, { to: 'oparl', timeZone: 'Elm Park' })).rejects.toThrow(/options\.timeZone/);
});

it('previews another extraction, and stores it only with `apply`', async () => {
  const options = { where: "date < '2024'", ocr: 'never', jobs: 1 } as const;
  expect(await archive.reextract(options)).toMatchObject({ applied: false, documents: 1, unchanged: 1 });
  expect(await archive.reextract({ ...options, apply: true })).toMatchObject({ applied: true, documents: 1 });
  expect(await archive.reextract(options)).toMatchObject({ documents: 0, upToDate: 1 });
});

it('finds a damaged record, and makes it again', async () => {
  expect((await archive.verify()).faults).toEqual([]);
  const id = await importText('may.txt', minutes('14 May 2024', 'The Board agreed to buy lamps.'));
  const [record = ''] = fs.globSync(`records/**/${id}/*.json`, { cwd: store });
  fs.chmodSync(path.join(store, record), 0o600);
  fs.writeFileSync(path.join(store, record), '{');
  expect((await archive.verify({ repair: true })).faults).toMatchObject([{ advice: expect.stringMatching(/retry/) }]);
  const progress: ImportProgress[] = [];
  const report = await archive.retry({ jobs: 1, onProgress: (each) => progress.push(each) });
  expect(report).toMatchObject({ read: 1, failed: 0, documents: [{ id }] });
  expect(progress).toMatchObject([{ done: 1, total: 1 }]);
  expect((await archive.get(id))?.meeting.date).toBe('2024-05-14');
});

it('erases a document, also from its own catalogue', async () => {
  const id = await importText('june.txt', minutes('11 June 2024', 'The Board agreed to hire Thistledown.'));
  expect(await archive.remove(id, { dryRun: true })).toMatchObject({ dryRun: true, files: [{ file: id }] });
  expect((await archive.search('Thistledown')).total).toBe(1);
  expect((await archive.remove([id])).files).toMatchObject([{ name: 'june.txt' }]);
  expect(fs.readFileSync(catalogue).includes('Thistledown')).toBe(false);
  expect(await archive.get(id)).toBeNull();
  expect(await archive.remove(id)).toMatchObject({ files: [], alreadyRemoved: [id] });
  await expect(archive.remove('000000')).rejects.toMatchObject({ code: 'bad_args' });
});

it('gives advice before the work starts, and the command prints it once', async () => {
  const events: string[] = [];
  await using tasks = await openTasks({ store, catalogue, onWarnings: ([first]) => events.push(`${first?.code}`) });
  const startProgress = () => ({ add: () => void events.push('document'), end() {} });
  await tasks.run('export', { to: 'popolo', out: path.join(scratch, 'popolo') }, { startProgress });
  expect(events.slice(0, 2)).toEqual(['advice', 'document']);
  const { stderr } = await minutebook(['export', '--to', 'popolo', '--out', 'popolo', '--store', store], scratch);
  expect(stderr.match(/exported as local times/g)).toHaveLength(1);
});

it('keeps the result of an import whose CSV report can no longer be written', async () => {
  const [file, report] = [path.join(scratch, 'june.txt'), path.join(scratch, 'report.csv')];
  fs.writeFileSync(file, minutes('11 June 2024', 'The Board agreed to light the pier.'));
  const onProcessed = () => {
    fs.rmSync(report);
    fs.mkdirSync(report);
  };
  await using tasks = await openTasks({ store, catalogue, jobs: 1 });
  expect(await tasks.run('import', { paths: [file], report }, { onProcessed })).toMatchObject({
    report: { read: 1 },
    reportError: { code: 'bad_args' },
  });
});

it('finds a file whose name is a hash', async () => {
  const name = `${'ab'.repeat(32)}.txt`;
  await importText(name, minutes('9 July 2024', 'The Board agreed to close the pier.'));
  await archive.editCases({ action: 'link', items: ['june.txt:1', `${name}:1`] });
  await expect(archive.editCases({ action: 'undo' })).resolves.toBeUndefined();
});
