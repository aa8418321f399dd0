// --model-reads at each entry point, against a scripted endpoint and a real Redis.
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import { countJobs } from '#assist/runs/jobs.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { extract, openArchive } from '../../index.ts';
import { answerTo, decisionsOf, minutes, missed } from '../assist/samples.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { freePort } from '../servers/program.ts';
import { startRedis } from '../servers/redis.ts';
import { end, makePdf, minutebook, start } from './command.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-reads-'));
const at = (name: string) => path.join(folder, name);
const years = [2031, 2032, 2033];
const closed = ['4. Lawsuit (confidential)', 'RESOLVED that the quarrel with Zebedee be settled.'];
const patiently = { timeout: 300_000, interval: 100 };
/** A scripted answer costs 3, and is estimated at about 4.3. */
const oneRequest = '--price 1000,0 --max-cost 5';
const storeAt = (name: string) => openStore(at(name), { create: false });
const records = async (store: string) => meetingsIn(await storeAt(store));
const pdfOf = (lines: string[]) => makePdf([{ lines: lines.flatMap((line) => [line.replace('!', ''), ' ']) }]);

beforeAll(async () => {
  fs.mkdirSync(at('pdfs'));
  for (const year of years) fs.writeFileSync(at(`pdfs/${year}.pdf`), await pdfOf(minutes(year, ...closed)));
});
afterAll(() => fs.rmSync(folder, { recursive: true, maxRetries: 5 }));

/** An endpoint that limits the rate of its first request, and hangs after `answers` answers until it is released. */
async function setUp(answers = Infinity, environment = {}) {
  const paid: string[] = [];
  const state = { answers, hangs: false };
  const model = await startScriptedModel((text, earlier) => {
    if (earlier === 0) return { status: 429, headers: { 'retry-after-ms': '10' }, body: {} };
    state.hangs = paid.length >= state.answers;
    if (state.hangs) return undefined;
    paid.push(text);
    return completion(answerTo(text));
  });
  onTestFinished(() => model[Symbol.dispose]());
  const variables = { MINUTEBOOK_MODEL_URL: model.url, ...environment };
  const launch = (line: string) => {
    const child = start(`${line} --jobs 1`.split(' '), folder, variables);
    const ended = end(child);
    const stop = () => {
      child.kill();
      return ended;
    };
    onTestFinished(async () => void (await stop()));
    return { child, ended, stop };
  };
  return {
    model,
    launch,
    async json(line: string) {
      const { code, stdout, stderr } = await minutebook(`${line} --json --jobs 1`.split(' '), folder, variables);
      expect(code, stderr).toBe(0);
      return JSON.parse(stdout);
    },
    async interrupt(stop: () => unknown) {
      await vi.waitUntil(() => state.hangs, patiently);
      await stop();
      state.answers = Infinity;
    },
    expectPaidOnce(count = years.length) {
      expect([paid.length, new Set(paid).size]).toEqual([count, count]);
      expect(JSON.stringify(model.received)).not.toMatch(/Zebedee|image_url/);
    },
  };
}

it.each([
  ['import', 'import pdfs --store imported --model m --model-reads all'],
  ['assist', 'assist --store assisted --model m --model-reads all'],
  ['extract', 'extract pdfs --out out --model m'],
])('%s estimates, stops at the cost, and resumes after an interruption', async (name, line) => {
  const { model, launch, json, interrupt, expectPaidOnce } = await setUp(2);
  const report = async (options: string) => json(`${line} ${options}`).then((result) => result.assist ?? result);
  if (name === 'assist')
    expect((await launch('import pdfs --store assisted --model m --model-reads doubtful').ended).stdout).toContain(
      '3 other documents not sent. --model-reads all',
    );
  const { usage, cost } = await report('--dry-run --price 3,15');
  expect(usage.requests).toBe(3);
  expect(cost).toBeCloseTo((3 * usage.inputTokens + 15 * usage.outputTokens) / 1e6, 6);
  expect([model.received, fs.existsSync(at('out'))]).toEqual([[], false]);

  expect(await report(oneRequest)).toMatchObject({ stop: 'budget', cost: 3, documents: { applied: 1 } });
  await interrupt(launch(line).stop);
  const { stdout, stderr } = await launch(`${line} --price 1000,0`).ended;
  expect(stderr).toMatch(/Would send 1 request: .* cost \d\.\d\d/);
  expect(stdout).toContain('Sent 1 request: 3,000 input and 300 output tokens, cost 3.00.');
  expectPaidOnce();
  const written = () => fs.readdirSync(at('out'), { recursive: true }).filter((file) => `${file}`.endsWith('.json'));
  const results =
    name === 'extract'
      ? written().map((file) => JSON.parse(fs.readFileSync(at(`out/${file}`), 'utf8')))
      : await records(`${name}ed`);
  expect(results.map(({ extraction }) => extraction.model?.name)).toEqual(['m', 'm', 'm']);
});

it('prints the records whose answers are paid for when extract is interrupted', async () => {
  const { launch, interrupt } = await setUp(2);
  const { stop, ended } = launch('extract pdfs --model m');
  await interrupt(stop);
  const { code, stdout } = await ended;
  const printed = stdout.trim().split('\n');
  expect([code, ...printed.map((line) => decisionsOf(JSON.parse(line)).includes(missed))]).toEqual([143, true, true]);
});

it('sends a sample, and the tagger reads the rest as the model would', async () => {
  const { launch, expectPaidOnce } = await setUp();
  fs.mkdirSync(at('many'));
  for (let year = 2031; year < 2043; year++) fs.writeFileSync(at(`many/${year}.pdf`), await pdfOf(minutes(year)));
  const { stdout, stderr } = await launch('extract many --model m --model-reads sample').ended;
  const results = stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const read = results.filter(({ extraction }) => extraction.model).length;
  expect(read).toBeLessThan(10);
  expect(stderr).toContain(`${read} of 12 read, held-out agreement`);
  expect(results.filter((record) => decisionsOf(record).includes(missed))).toHaveLength(12);
  expectPaidOnce(read);
});

it.each([
  ['import pdfs --model-reads all', '--model NAME'],
  ['review --no-open --model-reads all', '--model NAME'],
  ['import pdfs --model m', '--model-reads all'],
  ['import pdfs --model m --transcribe all', '--model-reads all'],
  ['enqueue pdfs --model m', '--model-reads all'],
  ['import pdfs --model m --max-cost 5', 'needs --price'],
  ['import pdfs --model m --price 0,15,0,60', 'decimal points'],
  ['enqueue pdfs --model-reads all --send-confidential', 'minutebook work'],
])('refuses %s', async (line, advice) => {
  const { launch } = await setUp();
  expect(await launch(line).ended).toMatchObject({ code: 1, stderr: expect.stringContaining(advice) });
  expect(fs.existsSync(at('minutes-store'))).toBe(false);
});

it('serves the library', async () => {
  const { model, interrupt, expectPaidOnce } = await setUp(2);
  const options = { model: 'm', modelUrl: model.url, modelKey: 'k', price: { input: 1000, output: 0 } };
  const all = { ...options, modelReads: 'all', jobs: 1 } as const;
  const archive = await openArchive(at('library'));
  onTestFinished(archive.close);
  expect((await archive.import(at('pdfs'), { ...all, dryRun: true })).assist?.usage.requests).toBe(3);
  expect(model.received).toEqual([]);
  expect((await archive.import(at('pdfs'), { ...all, maxCost: 5 })).assist).toMatchObject({ stop: 'budget', cost: 3 });
  const stop = new AbortController();
  const aborted = archive.assist({ ...all, signal: stop.signal }).catch((error) => error.name);
  await interrupt(() => stop.abort());
  expect(await aborted).toBe('AbortError');
  expect(await archive.assist(all)).toMatchObject({ documents: { applied: 1, unchanged: 2 } });

  const onModelReport = vi.fn();
  const record = await extract(await pdfOf(minutes(2040, ...closed)), { ...options, name: 'a.pdf', onModelReport });
  expect([record.file.name, decisionsOf(record)]).toEqual(['a.pdf', expect.arrayContaining([missed])]);
  expect(onModelReport.mock.calls).toMatchObject([[{ cost: 3 }]]);
  expect(model.received.at(-1)?.headers.authorization).toBe('Bearer k');
  expectPaidOnce(4);
});

it('lets the workers follow the choice of enqueue, also after Redis is lost', async () => {
  const [redis, next] = [await startRedis(), await startRedis()];
  for (const { kill } of [redis, next]) onTestFinished(kill);
  const environment = { ...redis.environment };
  const { model, launch, json, interrupt, expectPaidOnce } = await setUp(2, environment);
  const [enqueue, work] = ['enqueue pdfs --store cluster --model-reads all', 'work --store cluster --model m'];
  expect(await json(`${enqueue} --dry-run`)).toMatchObject({ usage: { requests: 3 } });
  expect([model.received, fs.existsSync(at('cluster'))]).toEqual([[], false]);

  const worker = launch(work);
  expect(await json(`${enqueue} ${oneRequest} --wait`)).toMatchObject({ modelJobs: { stopped: 2, cost: 3 } });
  await json(enqueue);
  await interrupt(worker.stop);
  expect((await json('status --store cluster')).modelJobs.waiting).toBeGreaterThan(0);
  Object.assign(environment, next.environment);
  launch(work);
  launch(work);
  await expect.poll(async () => countJobs(await storeAt('cluster')), patiently).toEqual({ waiting: 0, stopped: 0 });
  expect((await records('cluster')).filter(({ extraction }) => extraction.model)).toHaveLength(3);
  expectPaidOnce();
});

it.each(['serve', 'review'])('%s sends uploads within its budget, and resumes after a restart', async (name) => {
  const admin = newKey(['read', 'write', 'review', 'admin'], '');
  const { launch, json, interrupt, expectPaidOnce } = await setUp(2, { MINUTEBOOK_API_KEYS: admin.line });
  const port = await freePort();
  const line = `${name} --store ${name} --port ${port} --model m --model-reads all${name === 'review' ? ' --no-open' : ''}`;
  const server = launch(`${line} ${oneRequest}`);
  const [output] = await once(name === 'review' ? server.child.stdout : server.child.stderr, 'data');
  const authorization = `Bearer ${/key=(\S+)/.exec(output)?.[1] ?? admin.key}`;
  const call = (method: string, route: string, body: FormData | Blob | null = null) =>
    fetch(`http://127.0.0.1:${port}/v1/${route}`, { method, body, headers: { authorization } });
  const jsonOf = (value: object) => new Blob([JSON.stringify(value)], { type: 'application/json' });
  const files = new FormData();
  for (const year of years) files.append('files', await fs.openAsBlob(at(`pdfs/${year}.pdf`)), `${year}.pdf`);
  expect((await call('POST', 'documents', files)).ok).toBe(true);
  const jobs = async () => countJobs(await storeAt(name));
  await expect.poll(jobs, patiently).toEqual({ waiting: 0, stopped: 2 });
  const unread = (await records(name)).find(({ extraction }) => !extraction.model);
  expect(await (await call('POST', `documents/${unread?.id}/assist`)).text()).toContain('budget is spent');
  const other = jsonOf({ model: 'other', modelUrl: `http://127.0.0.1:${port}/v1` });
  expect((await call('PUT', 'model/setup', other)).status).toBe(403);
  expect((await call('POST', 'model/runs', jsonOf({ transcribe: 'all' }))).status).toBe(name === 'serve' ? 403 : 200);
  await server.stop();

  expect(await json(`${line} --dry-run`)).toMatchObject({ usage: { requests: 2 } });
  await interrupt(launch(line).stop);
  launch(line);
  await expect.poll(jobs, patiently).toEqual({ waiting: 0, stopped: 0 });
  expect((await records(name)).filter(({ extraction }) => extraction.model)).toHaveLength(3);
  expectPaidOnce();
});
