// The dataset in a folder, and the safe defaults of the other exports, through the command line and the library.

import fs from 'node:fs';
import path from 'node:path';
import { unzipSync } from 'fflate';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { BuildList } from '#apps/server/publishing/build-routes.ts';
import { lockOutput } from '#operations/updates/lock.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { makePdf } from '#tests/apps/command.ts';
import { openSite } from '#tests/apps/server/site.ts';
import { openArchive } from '../../../index.ts';
import { clerkIn, meetings } from '../../operations/updates/clerk.ts';
import { openDesk } from '../../operations/updates/desk.ts';
import { countsIn, entriesIn, follower, inFolder, jsonIn, meetingsIn, textIn } from './reader.ts';

async function town() {
  const clerk = clerkIn();
  const draft = await clerk.save('in/draft.pdf', { kind: 'Draft minutes' });
  const january = await clerk.save('in/january.pdf', meetings.january);
  const take = () => clerk.must('import', 'in', '--already-public', '--ocr', 'never');
  await take();
  const exported = async (...args: string[]) => JSON.parse(await clerk.must('export', '--json', '--to', ...args));
  return { ...clerk, draft, january, take, exported, data: clerk.at('data') };
}

it('has each meeting once under a lasting id, and follows a revision, a mask and a removal', async () => {
  const { save, take, must, update, exported, data, draft, january } = await town();
  const catchUp = follower(inFolder(data));
  expect(await exported('json', '--out', 'data')).toMatchObject({ public: true, dataset: { meetings: 2 } });
  expect(await countsIn(data)).toEqual({ meetings: 2, decisions: 4 });
  expect(await exported('json', '--out', 'data')).toMatchObject({ cursor: '1', dataset: { written: 0, deleted: 0 } });

  const signed = await save('in/signed.pdf', { sum: 1450 });
  await save('in/agenda.pdf', { ...meetings.february, kind: 'Agenda' });
  const untouched = entriesIn(data).get(`meetings/${january}.json`);
  await take();
  expect(await update()).toMatchObject({ code: 0, outputs: [{ kind: 'dataset', state: 'updated' }] });
  expect(entriesIn(data).get(`meetings/${january}.json`)).toBe(untouched);
  const meeting = jsonIn(data, `meetings/${draft}.json`);
  expect(meeting).toMatchObject({
    id: draft,
    date: '2024-12-10',
    organization: expect.stringContaining('Wrenbury Heath'),
    body: jsonIn(data, `meetings/${january}.json`).body,
    documents: [{ id: signed }],
  });
  expect(meeting.attendance[0].person).toEqual({ id: expect.stringContaining('maud-ferris'), name: 'Maud Ferris' });
  expect(meeting.items[1].decisions).toMatchObject([
    {
      kind: 'business',
      outcome: 'adopted',
      amounts: [{ value: 1450, counted: true, evidence: [{ page: 1, quote: '£1,450' }] }],
      evidence: [{ page: 1, quote: 'RESOLVED that £1,450 be paid to Ashby Roofing for the work.' }],
    },
  ]);
  await countsIn(data);

  await must('people', 'rename', 'Maud Ferris', 'Maud Ferris-Hale');
  await update();
  expect(jsonIn(data, `meetings/${january}.json`).attendance[0].person.name).toBe('Maud Ferris-Hale');
  await must('bodies', 'rename', meeting.body.id, 'Heath Assembly');
  await update();
  expect(jsonIn(data, `meetings/${january}.json`).body.name).toBe('Heath Assembly');

  expect(await textIn(data)).toContain('Hester Quill');
  await must('masks', 'add', 'Hester Quill');
  await must('remove', january, '--yes');
  fs.rmSync(`${data}/../in/january.pdf`);
  await update();
  expect(await textIn(data)).not.toMatch(/Hester|Quill|Ivo Marsh/);
  expect(meetingsIn(data).map(({ id }) => id)).not.toContain(january);
  expect(await catchUp()).toEqual(entriesIn(data));

  fs.rmSync(`${data}/meetings`, { recursive: true });
  expect(await update()).toMatchObject({ code: 0, outputs: [{ state: 'updated' }] });
  await countsIn(data);
  expect(await update()).toMatchObject({ code: 0, outputs: [{ state: 'unchanged' }] });
});

it('holds everything only with --all, and never where a public output is', async () => {
  const { must, run, exported, at, save, take, data, root } = await town();
  await save('in/signed.pdf', { sum: 1450 });
  await take();
  await must('masks', 'add', 'Hester Quill');
  await using archive = await openArchive(at('minutes-store')).then((own) => ({
    ...own,
    [Symbol.asyncDispose]: own.close,
  }));
  await archive.export(at('all'), { to: 'json', all: true, remember: false });
  expect(await countsIn(at('all'))).toEqual({ meetings: 2, decisions: 4 });
  expect(await textIn(at('all'))).toContain('Hester Quill');
  await exported('json', '--out', 'all', '--no-remember');
  expect(await textIn(at('all'))).not.toContain('Quill');
  expect(await exported('json', '--out', 'data', '--from', '2025')).toMatchObject({
    passed: 1,
    dataset: { meetings: 1 },
  });
  expect(await countsIn(data)).toEqual({ meetings: 1, decisions: 2 });

  const refused = {
    'export --to json --all --out data': 'holds a public dataset',
    'export --to csv --all --out data/csv': 'holds a public dataset',
    'export --to json --out in': 'not a dataset',
    'export --to json --out minutes-store/data': 'must not contain each other',
    'export --to json --out new --since 0': 'Leave out --since',
    'export --to csv --out gs://bucket/tables': 's3://bucket/prefix',
    'export --to bagit --out s3://bucket/bag': '--all',
    'extract in/draft.pdf --out s3://bucket/records': 'local path',
    'learn --gold in --out s3://bucket/profile.json': 'local path',
  };
  for (const [command, words] of Object.entries(refused))
    expect(await run(...command.split(' ')), command).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(words),
    });
  expect(fs.readdirSync(root).sort()).toEqual(['all', 'data', 'in', 'minutes-store']);

  for (const format of ['oparl', 'popolo', 'akoma-ntoso'])
    expect(await exported(format, '--out', format)).toMatchObject({ public: true, documents: 2 });
  expect(await exported('ndjson', '--all', '--out', 'lines')).toMatchObject({
    public: false,
    documents: 2,
    superseded: 1,
  });
  expect(await exported('ndjson', '--all', '--out', 'lines', '--all-versions')).toMatchObject({ documents: 3 });
});

it.each(['meilisearch', 'csv', 'ndjson'])('--since of %s has a rename, a new version and a mask', async (format) => {
  const { must, exported, save, take, column, at, draft } = await town();
  let { cursor } = await exported(format, '--public', '--out', 'feed');
  async function next() {
    const summary = await exported(format, '--public', '--out', 'feed', '--since', cursor);
    cursor = summary.cursor;
    return {
      ...summary,
      text: fs
        .readdirSync(at('feed'))
        .map((name) => fs.readFileSync(at('feed', name)))
        .join(),
    };
  }
  const [body = ''] = await column('SELECT id FROM bodies');
  await must('bodies', 'rename', body, 'Heath Assembly');
  expect(await next()).toMatchObject({ documents: 2 });
  expect(await next()).toMatchObject({ documents: 0, removed: 0 });
  await save('in/signed.pdf', { sum: 1450 });
  await take();
  expect(await next()).toMatchObject({ removed: 1, text: expect.stringContaining(draft) });
  await must('masks', 'add', 'Heath Assembly');
  expect(await next()).toMatchObject({ documents: 2, text: expect.not.stringContaining('Heath Assembly') });
});

it('names the documents with words that may be a masked name, until they are decided', async () => {
  const { must, run, save, take, exported } = await town();
  const id = await save('in/february.pdf', { ...meetings.february, remark: 'Mrs Quill has the plot by the gate.' });
  await take();
  await must('masks', 'add', 'Hester Quill');
  expect(await exported('json', '--out', 'data')).toMatchObject({ undecided: [id] });
  expect(await run('export', '--to', 'json', '--out', 'data')).toMatchObject({
    stdout: expect.stringContaining('0 files written'),
    stderr: expect.stringContaining('1 document with words that may be a masked name'),
  });
  await must('masks', 'add', 'Quill');
  expect(await exported('json', '--out', 'data')).not.toHaveProperty('undecided');
});

it('is the same through the command, the library and the API', async () => {
  const { exported, at, data, must } = await town();
  await must('masks', 'add', 'Hester Quill');
  await exported('json', '--out', 'data', '--cleared', '--no-remember');
  const archive = await openArchive(at('minutes-store'));
  onTestFinished(archive.close);
  expect(await archive.export(at('library'), { to: 'json' })).toMatchObject({ public: true, dataset: { meetings: 2 } });
  expect(await must('sources')).toContain(at('library'));
  const server = await openSite({ redis: null, store: at('minutes-store') });
  onTestFinished(server.close);
  const key = server.key('review');
  const latest = async () => ((await server.ask('/v1/builds', { key })).json() as BuildList).builds[0];
  async function download(name: string, more: object): Promise<string> {
    await server.ask('/v1/builds', { key, method: 'POST', body: { kind: 'export', format: 'json', ...more } });
    await expect.poll(async () => (await latest())?.state, { timeout: 60_000 }).not.toBe('running');
    expect(await latest()).toMatchObject({ state: 'done', documents: 2, problems: [] });
    const { bytes } = await server.ask(`/v1/builds/${(await latest())?.id}/download`, { key });
    for (const [file, content] of Object.entries(unzipSync(bytes))) {
      fs.mkdirSync(path.dirname(at(name, file)), { recursive: true });
      fs.writeFileSync(at(name, file), content);
    }
    return at(name);
  }
  for (const folder of [at('library'), await download('api', {})]) {
    expect(await countsIn(folder)).toEqual({ meetings: 2, decisions: 4 });
    expect(entriesIn(folder)).toEqual(entriesIn(data));
    expect(await textIn(folder)).not.toContain('Quill');
  }
  expect(await textIn(await download('internal', { all: true }))).toContain('Hester Quill');
});

it('says that an output is behind while it takes long to write', async () => {
  await using desk = await openDesk();
  await desk.archive.run('export', { to: 'json', out: desk.at('data') });
  const codes = async () => (await desk.sources())[0]?.last?.problems.map(({ code }) => code);
  const store = await openFolderStore(desk.at('store'), { create: false });
  const lock = await lockOutput(store, { kind: 'dataset', place: desk.at('data') }, new AbortController().signal);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const started = Promise.withResolvers();
  const updating = desk.archive.run('updateOutputs', {}, { onPlace: started.resolve });
  await started.promise;
  await vi.advanceTimersByTimeAsync(50_000);
  await vi.waitFor(async () => expect(await codes()).toEqual(['behind']), 10_000);
  await lock?.[Symbol.asyncDispose]();
  await updating;
  expect(await codes()).toEqual([]);
});

it('drops the text of a paper when a stricter answer hides it, and the name of a file with a mask', async () => {
  const { must, at, save } = clerkIn();
  await save('in/complaint-hq.pdf', {});
  const lines = [
    'Wrenbury Heath Parish Council',
    'Agenda for the meeting to be held on 11 February 2025',
    'The Board met in closed session first. It discussed the salary of the lengthsman.',
    '1. Allotments',
    'To consider the hedge.',
    '2. The clock',
    'To consider its repair.',
  ];
  fs.writeFileSync(at('in/agenda.pdf'), await makePdf([{ lines }]));
  await must('import', 'in', '--already-public', '--ocr', 'never');
  const text = () => must('export', '--to', 'json', '--out', 'data').then(() => textIn(at('data')));
  const first = await text();
  expect([first.includes('lengthsman'), first.includes('complaint-hq')]).toEqual([true, true]);
  await must('masks', 'add', 'Hester Quill');
  await must('publication', 'in', '--by-wording');
  expect(await text()).not.toMatch(/lengthsman|complaint-hq/);

  fs.rmSync(at('data/changes'), { recursive: true });
  await must('masks', 'add', 'Owen Tarrant');
  await text();
  const { firstChange, lastChange } = jsonIn(at('data'), 'datapackage.json').minutebook;
  expect([firstChange, lastChange]).toEqual([3, 3]);
  expect(await follower(inFolder(at('data')), firstChange)()).toEqual(entriesIn(at('data')));
});
