// After random edits, no output has a word that the preview lacks, and a build is current only if a new one is equal.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync, strFromU8, unzipSync } from 'fflate';
import { expect, it, onTestFinished } from 'vitest';
import type { BuildList } from '#apps/server/publishing/build-routes.ts';
import { chanceOf } from '#fixtures/chance.ts';
import { openArchive } from '#operations/archive/archive.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { publicPreview } from '#schemas/public-preview.ts';
import { makePdf, minutebook } from '../apps/command.ts';
import { openSite } from '../apps/server/site.ts';
import { scratchFolder } from '../scratch.ts';
import { textBelow } from './written-files.ts';

/** Each word that begins with "Zq" stands in one place only, so it shows where an output took its text from. */
const minutes = (tag: string, month: string, opening: string[]): string[][] => [
  [
    'Eldermoor Parish Council',
    `Minutes of the meeting held on 6 ${month} 2024`,
    'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
    ' ',
    ...opening,
    ' ',
    '1. Notice board',
    `A letter from Zq${tag}letter was read.`,
    `RESOLVED: that the board at Zq${tag}board be varnished for £400.`,
    '2. Allotments',
    `RESOLVED: that the plot of Zq${tag}plot be let again.`,
    'The meeting closed at 9.05 pm.',
  ],
  ['Appendix A', 'List of tenants', `Mrs Zq${tag}tenant has the plot by the gate.`],
];
const texts: Record<string, string[][]> = {
  a: minutes('a', 'February', ['The vicar of Zqaprayer said a prayer.']),
  b: minutes('b', 'June', [
    'The Council met in closed session first. A bill from Zqbbill was read.',
    'The Council returned to open session at 7.30 pm.',
  ]),
  c: [['Dear Clerk,', 'The hedge of Mr Zqcneighbour hangs over the lane at Zqclane.', 'Yours sincerely']],
};
const files = await Array.fromAsync(Object.entries(texts), async ([tag, pages]) => {
  const bytes = await makePdf(pages.map((lines) => ({ lines })));
  return { name: `Zq${tag}file.pdf`, bytes, id: hash('sha256', bytes), marks: pages.join().match(/Zq[a-z]+/g) ?? [] };
});

const wordsOf = (text: string): Set<string> => new Set(text.toLowerCase().match(/\p{L}+|\d+/gu));
const marksOf = (text: string): Set<string> => new Set(text.toLowerCase().match(/(?<![a-z])zq[abc][a-z]{4,}/g));

async function openStore() {
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'public-'));
  const [store, inbox] = [path.join(folder, 'store'), path.join(folder, 'inbox')];
  fs.mkdirSync(inbox);
  for (const { name, bytes } of files) fs.writeFileSync(path.join(inbox, name), bytes);
  const cli = async (...args: string[]) => {
    const result = await minutebook([...args, '--store', store, '--jobs', '1'], folder);
    expect(result.code, result.stderr).toBe(0);
    return result;
  };
  await cli('import', inbox, '--already-public', '--ocr', 'never');
  return { folder, store, cli };
}

const firstSeed = Number(process.env.FUZZ_SEED ?? 1);
const seeds = Array.from({ length: Number(process.env.FUZZ_CASES ?? 1) }, (_, index) => firstSeed + index);

it.each(seeds)('publishes only what the preview shows, with seed %i', async (seed) => {
  const chance = chanceOf(seed);
  const { folder, store, cli } = await openStore();
  const server = await openSite({ redis: null, store });
  onTestFinished(server.close);
  const ask = (route: string, body?: object) =>
    server.ask(`/v1/${route}`, { key: server.key('review'), ...(body && { method: 'POST', body }) });
  const latest = async () => ((await ask('builds')).json() as BuildList).builds[0];
  async function build(): Promise<Record<string, Uint8Array>> {
    await expect
      .poll(async () => (await ask('builds', { kind: 'site', settings: {} })).status, { timeout: 60_000 })
      .toBe(202);
    await expect.poll(async () => (await latest())?.state, { timeout: 120_000 }).not.toBe('running');
    const status = await latest();
    expect(status).toMatchObject({ state: 'done', problems: [], outdated: false });
    return unzipSync((await ask(`builds/${status?.id}/download`)).bytes);
  }
  const hashesOf = (site: Record<string, Uint8Array>) =>
    Object.entries(site).map(([name, bytes]) => `${name} ${hash('sha256', bytes)}`);

  /** A refused edit, such as an undo of nothing, is a step too. */
  async function correct(id: string, edit: Edit): Promise<void> {
    const { revision } = (await ask(`documents/${id}/corrections`)).json() as { revision: string };
    expect([200, 400]).toContain((await ask(`documents/${id}/corrections`, { revision, edits: [edit] })).status);
  }
  const answer = async (documents: string[], value: string) =>
    expect((await ask('publication-answers', { answer: value, documents })).status).toBe(200);
  const steps: Record<string, (file: (typeof files)[number]) => Promise<unknown>> = {
    mask: ({ id, marks }) => correct(id, { op: 'mask', selection: { quote: chance.pick(marks) } }),
    close: ({ id }) => correct(id, { op: 'close', fact: chance.pick(['i1', 'i2']) }),
    open: ({ id }) => correct(id, { op: 'open', fact: chance.pick(['i1', 'i2']) }),
    type: ({ id, name }) => correct(id, { op: 'set', fact: 'i1', values: { title: `${name.slice(0, 3)}typed` } }),
    undo: ({ id }) => correct(id, { op: 'undo' }),
    approve: ({ id }) => correct(id, { op: 'clear' }),
    answer: ({ id }) => answer([id], chance.pick(['already-public', 'by-wording', 'needs-approval'])),
  };
  const random = Array.from({ length: 4 }, () => async () => {
    for (let count = 0; count < 3; count++) await chance.pick(Object.values(steps))(chance.pick(files));
  });
  const withdraw = () => answer([files[0]?.id ?? '', files[1]?.id ?? ''], 'by-wording');
  const approveAll = () => Array.fromAsync(files, ({ id }) => correct(id, { op: 'clear' }));

  let [site, hasStems] = [await build(), false];
  const [published, verdicts] = [new Set<string>(), new Set<boolean | undefined>()];
  for (const [index, step] of [async () => undefined, withdraw, approveAll, ...random].entries()) {
    await step();
    const [outdated, earlier] = [(await latest())?.outdated, hashesOf(site)];
    verdicts.add(outdated);
    site = await build();
    if (!outdated) expect(hashesOf(site), `step ${index}`).toEqual(earlier);

    const previews = await Array.fromAsync(files, async ({ id }) => {
      const { paragraphs, values } = publicPreview.parse((await ask(`documents/${id}/public-view`)).json());
      return [...paragraphs.map(({ text }) => text), ...values].join('\n');
    });
    for (const [at, { id }] of files.entries()) {
      const pdf = site[`meetings/${id.slice(0, 16)}.pdf`];
      const printed = pdf ? execFileSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' }) : '';
      expect([...wordsOf(printed).difference(wordsOf(previews[at] ?? ''))], `PDF ${at}, step ${index}`).toEqual([]);
    }
    const feeds = path.join(folder, `feeds-${index}`);
    await minutebook(['export', '--to', 'meilisearch', '--out', path.join(feeds, 'items'), '--store', store], folder);
    await minutebook(
      ['export', '--to', 'opensearch', '--passages', '--out', path.join(feeds, 'passages'), '--store', store],
      folder,
    );
    const pages = Object.entries(site).flatMap(([name, bytes]) =>
      /\.(?:pdf|pagefind|js|pf_index|pf_meta|pf_filter)$/.test(name)
        ? []
        : strFromU8(name.endsWith('fragment') ? gunzipSync(bytes) : bytes),
    );
    // Each stem for Meilisearch must be part of a word in the rest of its item, which is checked with all other output.
    const stemsField = /,"stems":"([^"]*)"/;
    const lines = textBelow(feeds).split('\n');
    for (const line of lines) {
      const stems = stemsField.exec(line)?.[1]?.split(' ') ?? [];
      const rest = line.replace(stemsField, '').toLowerCase();
      expect(
        stems.filter((stem) => !rest.includes(stem)),
        `stems, step ${index}`,
      ).toEqual([]);
      if (stems.some((stem) => stem.startsWith('zq'))) hasStems = true;
    }
    const withoutStems = lines.map((line) => line.replace(stemsField, '')).join('\n');
    for (const [name, output] of Object.entries({ site: pages.join('\n'), feeds: withoutStems })) {
      const marks = marksOf(output.replaceAll('\\n', ' '));
      expect([...marks.difference(marksOf(previews.join('\n')))], `${name}, step ${index}`).toEqual([]);
      for (const mark of marks) published.add(`${name} ${mark}`);
    }
  }
  expect(hasStems).toBe(true);
  expect(verdicts).toEqual(new Set([true, false]));
  for (const name of ['site', 'feeds'])
    for (const mark of ['zqaprayer', 'zqatenant', 'zqcneighbour']) expect(published).toContain(`${name} ${mark}`);
  await cli('verify');
});

it('leaves out what is masked while the site is being built', async () => {
  const { folder, store, cli } = await openStore();
  await using archive = await openArchive({ store, jobs: 1 });
  const out = path.join(folder, 'site');
  const mask = ['corrections', 'mask', files[0]?.id ?? '', 'Zqaletter', '--store', store];
  let masks = 0;
  const announce = (step: string): void => {
    if (step === 'downloads' && masks++ === 0)
      execFileSync(process.execPath, [path.join(import.meta.dirname, '../../bin/minutebook.mjs'), ...mask]);
  };
  await archive.run('publish', { out, pdf: false }, { announce });
  expect([textBelow(out).includes('Zqaletter'), textBelow(out).includes('Zqaboard'), masks]).toEqual([false, true, 2]);

  await cli('publication', path.join(folder, 'inbox'), '--needs-approval');
  expect((await cli('corrections', 'clear', files[1]?.id ?? '')).stderr).toContain('because it says: The Council met');
  const id = files[0]?.id ?? '';
  await cli('corrections', 'clear', id);
  await cli('corrections', 'undo', id, '1');
  expect((await cli('corrections', 'preview', id)).stdout).toContain('Mrs Zqatenant has the plot');
  const { stderr } = await cli('corrections', 'clear', id);
  expect(stderr).toContain('Changed since the last approval:\n  page 1: A letter from {+Zqaletter+} was read.');
  expect(stderr).not.toContain('Zqatenant');
});
