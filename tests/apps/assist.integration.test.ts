// The commands that take --model, against a scripted endpoint and a real Redis.
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from 'vitest';
import { goldOf } from '#pipeline/jobs/review/corrections/gold.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { answerTo, decisionsOf, minutes, missed, modelIssues, textOf } from '../assist/samples.ts';
import { keysIn, meetingsIn } from '../pipeline/volumes/samples.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { startRedis } from '../servers/redis.ts';
import { end, makePdf, minutebook, start } from './command.ts';
import { axeFindings, launchBrowser, openTab } from './review/browser.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-assist-'));
const at = (name: string) => path.join(folder, name);
const model = await startScriptedModel((text) => completion(answerTo(text)));
const launch = (line: string, more = {}) =>
  start(`${line} --jobs 1`.split(' '), folder, { MINUTEBOOK_MODEL_URL: model.url, ...more });
const run = (line: string, more = {}) =>
  minutebook(`${line} --jobs 1`.split(' '), folder, { MINUTEBOOK_MODEL_URL: model.url, ...more });
const store = () => openStore(at('minutes-store'), { create: false });
const improved = async () => (await meetingsIn(await store())).filter((record) => decisionsOf(record).includes(missed));

async function json(line: string, more = {}) {
  const { code, stdout, stderr } = await run(`${line} --json`, more);
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

async function writePdf(name: string, lines: string[]) {
  fs.writeFileSync(at(name), await makePdf([{ lines: lines.flatMap((line) => [line.replace('!', ''), ' ']) }]));
}

beforeAll(async () => {
  fs.mkdirSync(at('pdfs'));
  for (const year of [2031, 2032, 2033, 2034]) await writePdf(`pdfs/${year}.pdf`, minutes(year));
  await json('import pdfs --store imported');
  expect(model.received).toEqual([]);
});
beforeEach(() => {
  model.received.length = 0;
  fs.rmSync(at('minutes-store'), { recursive: true, force: true });
  fs.cpSync(at('imported'), at('minutes-store'), { recursive: true });
});
afterAll(() => {
  model[Symbol.dispose]();
  fs.rmSync(folder, { recursive: true });
});

it('estimates, stops at the budget and resumes, and remove erases the answers', async () => {
  expect(await json('assist --model m --all --dry-run')).toMatchObject({ usage: { requests: 4 } });
  expect(await json('assist --model m --all --max-tokens 5000')).toMatchObject({
    stop: 'budget',
    documents: { applied: 1 },
  });
  expect(await json('assist --model m --all')).toMatchObject({ documents: { applied: 3, unchanged: 1 } });
  expect(model.received).toHaveLength(4);
  await json(`remove ${(await improved())[0]?.id}`);
  expect((await keysIn(await store())).filter((key) => key.startsWith('answers/'))).toHaveLength(3);
});

it('teaches a profile through batch files', async () => {
  await json('assist --model m --model-reads sample --requests in.jsonl');
  const requests = fs
    .readFileSync(at('in.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const results = requests.map((request) =>
    JSON.stringify({ custom_id: request.custom_id, response: completion(answerTo(textOf(request))) }),
  );
  fs.writeFileSync(at('out.jsonl'), results.join('\n'));
  expect(await json('assist --model-reads sample --responses out.jsonl')).toMatchObject({
    taught: { profiles: [{ examples: 4 }] },
  });
  await writePdf('later.pdf', minutes(2035));
  await json('import later.pdf');
  expect((await improved()).filter(({ extraction }) => !extraction.model)).toHaveLength(1);
  expect(await json('assist --model m --model-reads sample')).toMatchObject({
    selected: 0,
    taught: { profiles: [], rebuilt: 0 },
  });
  expect(model.received).toEqual([]);
  await json('assist --revert');
  expect([await improved(), await json('profiles list')]).toEqual([[], []]);
});

it('refuses a model without a choice, and learns only with --learn-profiles', async () => {
  expect(await run('assist --model m')).toMatchObject({ code: 1, stderr: expect.stringContaining('--model-reads') });
  expect(model.received).toEqual([]);
  expect(await json('assist --model m --model-reads all')).not.toHaveProperty('taught');
  expect(await json('assist --model m --model-reads all --learn-profiles')).toMatchObject({
    taught: { profiles: [{}] },
  });
});

it('assists only the doubtful documents of an import', async () => {
  await writePdf('notes.pdf', minutes().slice(0, 2).concat('Duck pond', missed));
  expect(await json('import notes.pdf pdfs/2031.pdf --model m --model-reads doubtful')).toMatchObject({
    assist: { selected: 1 },
  });
  expect(model.received.map(({ text }) => text.includes('Footpaths'))).toEqual([false]);
});

it('extracts and evaluates without a store', async () => {
  const record = await json('extract pdfs/2031.pdf --model m');
  expect(decisionsOf(record)).toContain(missed);
  fs.writeFileSync(at('pdfs/2031.gold.json'), JSON.stringify(goldOf(record)));
  expect(await json('evaluate --gold pdfs --model m')).toMatchObject({ overall: 1 });

  using broken = await startScriptedModel(() => completion('No idea.'));
  const failed = await run(`extract pdfs/2031.pdf --model m --model-url ${broken.url}`);
  expect(failed).toMatchObject({ code: 12, stderr: expect.stringContaining('does not follow the schema') });
  expect(modelIssues(JSON.parse(failed.stdout))).toEqual(['MODEL_FAILED']);
});

it('works through the queue at the given rate', async () => {
  const redis = await startRedis();
  onTestFinished(redis.kill);
  using small = await startScriptedModel((text) =>
    text.includes('<continu') ? completion(answerTo(text)) : { status: 413, body: '' },
  );
  expect(await json('assist --all --enqueue', redis.environment)).toEqual({ queued: 4 });
  const started = performance.now();
  const worker = launch(`work --model m --model-url ${small.url} --model-rate 150`, redis.environment);
  onTestFinished(() => void worker.kill());
  const ended = end(worker);
  await expect.poll(improved, { timeout: 200_000, interval: 250 }).toHaveLength(4);
  expect(small.received).toHaveLength(12);
  expect((small.received.at(-1)?.time ?? 0) - started).toBeGreaterThan(11 * 400);
  worker.kill();
  expect((await ended).code).toBe(0);
});

it('offers the model in the review app', async () => {
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  const server = launch('review --model m --no-open --port 0');
  const [link] = await once(server.stdout, 'data');
  const ended = end(server);
  onTestFinished(async () => {
    server.kill();
    await ended;
  });
  await using tab = await openTab(browser, String(link).trim());
  const { page } = tab;
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.goto(`/documents/${(await meetingsIn(await store()))[0]?.id}`);
  await press('Ask the model');
  await page.getByText('Tokens to send').waitFor();
  expect(model.received).toEqual([]);
  await press('Send');
  await page.getByText('What changed in 1 meeting').waitFor();
  expect(await improved()).toHaveLength(1);
  expect(await axeFindings(page)).toEqual([]);
  await press('Remove the answer');
  await page.getByText('The answer has been removed').waitFor();
  expect(await improved()).toEqual([]);
});
