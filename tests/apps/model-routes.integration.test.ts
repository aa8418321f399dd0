// Every way to the language model refuses the same text and stops at the same budget.
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import { countJobs } from '#assist/runs/jobs.ts';
import { putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { openArchive } from '../../index.ts';
import { answerTo, minutes, textOf } from '../assist/samples.ts';
import { meetingsIn } from '../pipeline/volumes/samples.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { freePort } from '../servers/program.ts';
import { startRedis } from '../servers/redis.ts';
import { end, makePdf, minutebook, start } from './command.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-routes-'));
const at = (name: string) => path.join(folder, name);
/** With the same business, they would be one meeting with a corrected year. */
const ownBusiness: Record<string, string> = {
  '2031.pdf': 'The clerk reported that 14 lamps along the towpath had been replaced for 920 pounds since the spring.',
  '2033.pdf': 'The warden asked for 35 saplings and 6 benches to be placed behind the cricket pavilion before winter.',
};
const files = Object.keys(ownBusiness);
const secrets = [
  'A letter from Zelda Quillfeather was read.',
  '4. Lawsuit (confidential)',
  'RESOLVED that the quarrel with Zebedee be settled.',
];
/** A request is estimated at about 4, and costs 4. */
const choice = { price: { input: 1000, output: 0 }, maxCost: 6 };
const budget = '--price 1000,0 --max-cost 6';
const patiently = { timeout: 200_000, interval: 100 };
const admin = newKey(['read', 'write', 'review', 'admin'], '');
const redis = await startRedis();
let sites = 0;

/** A copy of a prepared store, with an endpoint of its own. */
async function siteOf(prepared: 'pending' | 'applied') {
  const address = at(`site-${sites++}`);
  fs.cpSync(at(prepared), address, { recursive: true });
  const store = await openStore(address, { create: false });
  const model = await startScriptedModel((text) => completion(answerTo(text), {}, 4000));
  onTestFinished(model[Symbol.dispose]);
  const command = (line: string, environment: Record<string, string>): Parameters<typeof start> => [
    [...line.split(' '), '--store', address, '--jobs', '1'],
    folder,
    { MINUTEBOOK_MODEL_URL: model.url, MINUTEBOOK_API_KEYS: admin.line, ...environment },
  ];
  const site = {
    ...{ address, store, model },
    /** What the commands have printed. */
    output: '',
    written: [] as string[],
    launch(line: string, environment = {}) {
      const child = start(...command(line, environment));
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (site.output += data));
      const ended = end(child);
      onTestFinished(async () => {
        child.kill();
        await ended;
      });
      return { child, ended };
    },
    async run(line: string, environment = {}) {
      const { stdout, stderr } = await minutebook(...command(line, environment));
      site.output += stdout + stderr;
      return site.output;
    },
    async serve(options: string) {
      const port = await freePort();
      await once(site.launch(`serve --port ${port} --model m ${options}`).child.stderr, 'data');
      const headers = { authorization: `Bearer ${admin.key}` };
      return async (route: string, body: FormData | null = null) =>
        (await fetch(`http://127.0.0.1:${port}/v1/${route}`, { method: 'POST', body, headers })).text();
    },
    async awaitJobs() {
      await vi.waitUntil(async () => /masks apply/.test(site.output) || !(await countJobs(store)).waiting, patiently);
      return (await countJobs(store)).stopped === 1 ? 'Stopped at the budget' : site.output;
    },
    async work(enqueue: string) {
      await site.run(`${enqueue} ${budget}`, redis.environment);
      site.launch('work --model m --model-rate 6000', redis.environment);
      return site.awaitJobs();
    },
  };
  return site;
}
type Site = Awaited<ReturnType<typeof siteOf>>;

/** Each asks for both documents within the budget, and returns what the user is told. */
const routes: Record<string, (site: Site) => Promise<string>> = {
  'the command': (site) => site.run(`assist --model m --all ${budget}`),
  async 'the library'({ address, model }) {
    const archive = await openArchive(address);
    onTestFinished(archive.close);
    return archive.assist({ ...choice, model: 'm', modelUrl: model.url, modelReads: 'all', jobs: 1 }).then(
      ({ stop }) => `Stopped at the ${stop}`,
      ({ message }) => message,
    );
  },
  async 'the button of a document'(site) {
    const post = await site.serve(budget);
    const [first, second] = await meetingsIn(site.store);
    await post(`documents/${first?.id}/assist`);
    return post(`documents/${second?.id}/assist`);
  },
  async 'an upload'(site) {
    const post = await site.serve(`--model-reads all ${budget}`);
    const form = new FormData();
    for (const name of files) form.append('files', await fs.openAsBlob(at(`pdfs/${name}`)), name);
    await post('documents', form);
    return site.awaitJobs();
  },
  enqueue: (site) => site.work('enqueue pdfs --model-reads all'),
  'assist --enqueue': (site) => site.work('assist --enqueue --where 1=1'),
  async 'a batch file'(site) {
    const file = `${site.address}.jsonl`;
    await site.run(`assist --model m --all --requests ${path.basename(file)} ${budget}`);
    const lines = fs.readFileSync(file, 'utf8').split('\n').filter(Boolean);
    site.written = lines.map((line) => textOf(JSON.parse(line)));
    return site.output;
  },
};

const sentBy = ({ model, written }: Site) => [...model.received.map(({ text }) => text), ...written];

beforeAll(async () => {
  fs.mkdirSync(at('pdfs'));
  for (const name of files) {
    const lines = minutes(Number.parseInt(name, 10), ownBusiness[name] ?? '', ...secrets).flatMap((line) => [
      line.replace('!', ''),
      ' ',
    ]);
    fs.writeFileSync(at(`pdfs/${name}`), await makePdf([{ lines }]));
  }
  const run = async (line: string) => expect((await minutebook(line.split(' '), folder)).code).toBe(0);
  await run('import pdfs --store pending --jobs 1');
  await putArchiveMask(await openStore(at('pending'), { create: false }), 'Zelda Quillfeather', 'test');
  fs.cpSync(at('pending'), at('applied'), { recursive: true });
  await run('masks apply --store applied --jobs 1');
});
afterAll(async () => {
  await redis.kill();
  fs.rmSync(folder, { recursive: true, maxRetries: 5 });
});

describe.each(Object.entries(routes))('%s', (_name, ask) => {
  it('sends nothing while a mask is being applied', async () => {
    const site = await siteOf('pending');
    expect(await ask(site)).toContain('masks apply');
    expect(sentBy(site)).toEqual([]);
  });

  it('leaves out masked and closed text, and stops at the budget', async () => {
    const site = await siteOf('applied');
    expect(await ask(site)).toMatch(/Stopped at the budget|budget is spent/);
    expect(sentBy(site)).toEqual([expect.stringContaining('Duck pond')]);
    expect(sentBy(site)[0]).not.toMatch(/Quillfeather|Zebedee/);
  });
});
