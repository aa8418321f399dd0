// `minutebook update` and `minutebook sources`, on folders.
import fs from 'node:fs';
import Parser from 'rss-parser';
import { expect, it } from 'vitest';
import { lockUpdates } from '#operations/updates/lock.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { end, hashesBelow, start, until } from '#tests/apps/command.ts';
import { everyText, read } from '#tests/exports/site/publishing.ts';
import { startMock } from '#tests/servers/mock.ts';
import { completion } from '#tests/servers/model.ts';
import { pdfOf } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

async function published() {
  const clerk = clerkIn();
  const id = await clerk.save('in/december.pdf', meetings.december);
  await clerk.must('import', 'in', '--already-public', '--ocr', 'never');
  await clerk.must('publish', '--out', 'site', '--no-pdf', '--title', 'Our minutes');
  return { ...clerk, id, site: () => everyText(clerk.at('site')) };
}

it('repeats an import and a publication with their options, and only when something has changed', async () => {
  const { at, id, must, save, site, update } = await published();
  await save('in/january.pdf', meetings.january);
  expect(await must('update')).toMatch(/in: 1 file read\.\n.*site: 2 documents published\..*The pond/s);
  expect(site()).toMatch(/Our minutes.*Silt has filled/s);
  const before = hashesBelow(at('minutes-store', 'runs'));
  expect(await update()).toMatchObject({ code: 0, states: 'unchanged unchanged', news: { meetings: { total: 0 } } });
  expect(hashesBelow(at('minutes-store', 'runs'))).toEqual(before);

  await must('corrections', 'mask', id, 'Hester Quill');
  expect((await update()).states).toBe('unchanged updated');
  expect(site()).not.toContain('Hester Quill');
  await must('publication', '--id', id, '--needs-approval');
  expect((await update()).states).toBe('unchanged updated');
  expect(site()).not.toContain('rafters');

  await must('sources', 'remove', 'site');
  await must('publish', '--out', 'preview', '--no-pdf', '--no-remember');
  expect(await must('sources')).toMatch(/^Sources\n\w{8} {2}.*in\n {2}New files are already public\..*\n$/);
  await must('publication', 'in', '--needs-approval');
  expect(await must('sources')).toContain('New files need approval.');
});

it('names the update after an import only if it has remembered a source', async () => {
  const { must, save } = clerkIn();
  await save('in/december.pdf', meetings.december);
  for (const given of [['in/december.pdf'], ['in', '--no-remember']])
    expect(await must('import', ...given)).toMatch(/opens it in the browser\.\n$/);
  expect(await must('import', 'in')).toMatch(/Later, minutebook update adds new files\.\n$/);
});

it('says nothing of older output in the upgrade of a store that this version created', async () => {
  const { must, save } = clerkIn();
  await save('in/december.pdf', meetings.december);
  await must('import', 'in');
  const said = await must('upgrade');
  expect(said).toContain('Say whether the public may see these');
  expect(said).not.toMatch(/Replace any public export|knows no website/);
});

it('says that nothing has changed in the first update after a publication', async () => {
  const { must } = await published();
  expect(await must('update')).toMatch(/site: no changes\.\n/);
  expect(await must('update', '--force')).toMatch(/site: 1 document published\.\n/);
});

it('does not say that nothing is new while a source fails', async () => {
  const { at, run } = await published();
  expect((await run('update')).stdout).toMatch(/Nothing is new\.\n$/);
  fs.renameSync(at('in'), at('away'));
  expect((await run('update')).stdout).toMatch(/\n\n1 source failed, so new minutes may be missing\.\n$/);
});

it('reports the problem of a file once and that of a source every time, loses nothing, and does not bring back a removed file', async () => {
  const { at, column, id, must, save, site, update } = await published();
  await save('share/february.pdf', meetings.february);
  await must('import', 'share', '--needs-approval', '--ocr', 'never');
  fs.renameSync(at('share'), at('away'));
  const { bytes, id: january } = await pdfOf(meetings.january);
  fs.writeFileSync(at('in/january.pdf'), bytes.subarray(0, -200));
  fs.writeFileSync(at('in/broken.pdf'), 'This is no PDF.');
  fs.copyFileSync(at('in/december.pdf'), at('in/copy.pdf'));
  expect(await update()).toMatchObject({ code: 2, problems: ['new not_pdf', 'new copying', 'new bad_args'] });
  expect(await column(`SELECT name FROM documents WHERE id = '${id}'`)).toEqual(['december.pdf']);

  fs.writeFileSync(at('in/january.pdf'), bytes);
  for (const name of ['december', 'copy']) fs.rmSync(at(`in/${name}.pdf`));
  expect(await update()).toMatchObject({ code: 1, problems: ['old not_pdf', 'new gone', 'old bad_args'] });
  expect(site()).toMatch(/rafters/);
  expect(site()).toMatch(/Silt has filled/);
  expect(site()).not.toMatch(/pinion/);

  fs.renameSync(at('away'), at('share'));
  await must('remove', id, january, '--yes');
  expect(everyText(at('minutes-store', 'updates'))).not.toMatch(/december\.pdf|copy\.pdf/);
  await must('sources', 'dismiss', 'in');
  fs.renameSync(at('in/january.pdf'), at('in/moved.pdf'));
  expect(await update()).toMatchObject({ code: 0, problems: [] });
  expect(await column('SELECT date FROM held_meetings')).toEqual(['2025-02-11']);
});

it('dates an entry of the feed when its file became public, also after a late approval', async () => {
  const { at, must, save } = await published();
  const entries = async () => {
    await must('update');
    const { items } = await new Parser().parseString(read(at('site'), 'feed.xml'));
    return items.map(({ title = '', isoDate = '' }) => ({ day: title.split(', ').at(-1), isoDate }));
  };
  await save('in/january.pdf', meetings.january);
  const [january] = await entries();
  const before = new Date().toISOString();
  await save('in/december.pdf', { ...meetings.december, sum: 1900 });
  const [revised, ...others] = await entries();
  expect([revised?.day, others]).toEqual(['10 December 2024', [january]]);
  expect(Date.parse(revised?.isoDate ?? '')).toBeGreaterThanOrEqual(Date.parse(before));

  const feed = read(at('site'), 'feed.xml');
  await save('share/february.pdf', meetings.february);
  await must('import', 'share', '--needs-approval', '--ocr', 'never');
  await must('publish', '--out', 'again', '--no-pdf', '--title', 'Our minutes');
  expect(read(at('again'), 'feed.xml')).toBe(feed);

  const beforeApproval = Date.now();
  await must('corrections', 'clear', 'february.pdf');
  const [approved, ...earlier] = await entries();
  expect(Date.parse(approved?.isoDate ?? '')).toBeGreaterThanOrEqual(beforeApproval);
  expect(earlier).toEqual([revised, january]);
});

it('pauses a copy of the store, and follows a project that has moved', async () => {
  const original = await published();
  const copy = clerkIn({}, `${original.root}-copy`);
  fs.cpSync(original.root, copy.root, { recursive: true });
  await copy.save('in/january.pdf', meetings.january);
  const before = hashesBelow(original.at('site'));
  expect(await copy.run('update')).toMatchObject({ code: 1, stderr: expect.stringContaining('sources resume') });
  expect(await copy.must('sources', 'resume')).toContain(copy.at('site'));
  expect((await copy.update()).states).toBe('updated updated');
  expect(everyText(copy.at('site'))).toContain('Silt has filled');
  expect(hashesBelow(original.at('site'))).toEqual(before);

  fs.rmSync(copy.at('site'), { recursive: true });
  expect(await copy.update()).toMatchObject({ code: 0, states: 'unchanged forgotten', problems: ['new gone'] });
  expect(fs.existsSync(copy.at('site'))).toBe(false);
  expect(await copy.update()).toMatchObject({ code: 0, problems: [] });
});

it('tells a new version from a new file, and fails while a folder is empty', async () => {
  const { at, must, save, update } = await published();
  await save('in/december.pdf', { ...meetings.december, sum: 1900 });
  await save('in/january.pdf', meetings.january);
  expect(await must('update')).toContain('in: 2 files read (1 new version).');
  fs.renameSync(at('in'), at('away'));
  fs.mkdirSync(at('in'));
  for (const _ of [1, 2]) expect((await update()).code).not.toBe(0);
  fs.cpSync(at('away'), at('in'), { recursive: true });
  expect(await update()).toMatchObject({ code: 0, problems: [] });
});

it('runs one update at a time, and repeats with --every', async () => {
  const { at, root, run, save } = await published();
  {
    await using _lock = await lockUpdates(await openFolderStore(at('minutes-store'), { create: false }));
    expect(await run('update')).toMatchObject({ code: 1, stderr: expect.stringContaining('Another update') });
  }
  const running = start(['update', '--every', '1s', '--json', '--jobs', '1'], root);
  const ended = end(running);
  let printed = '';
  running.stdout.on('data', (piece) => {
    printed += piece;
  });
  await until(() => printed !== '' || running.exitCode !== null);
  const id = await save('in/january.pdf', meetings.january);
  await until(() => printed.includes(id) || running.exitCode !== null);
  running.kill('SIGTERM');
  expect(await ended).toMatchObject({ code: 0 });
  expect(everyText(at('site'))).toContain('Silt has filled');
});

it('gives a model only the new files, with the key of the environment, also after it was away', async () => {
  let isAway = false;
  const model = await startMock(() =>
    isAway
      ? { status: 401, body: { error: 'Unknown key.' } }
      : { body: completion({ meeting: {}, items: [] }).body as object },
  );
  const { at, run, save, update } = clerkIn({ MINUTEBOOK_MODEL_KEY: 'test-key-77c1' });
  await save('in/december.pdf', meetings.december);
  await run(
    'import',
    'in',
    '--model',
    'wren',
    '--model-url',
    `${model.url}/v1`,
    '--model-reads',
    'all',
    '--max-tokens',
    '99999',
  );
  expect(everyText(at('minutes-store', 'updates'))).toMatch(/"maxTokens":99999/);
  expect(everyText(at('minutes-store', 'updates'))).not.toContain('test-key-77c1');
  await save('in/january.pdf', meetings.january);
  isAway = true;
  expect((await update()).problems).toContain('new model_failed');
  isAway = false;
  model.requests.length = 0;
  await update();
  const sent = model.requests.map(({ body }) => body).join();
  expect([sent.includes('Silt has filled'), sent.includes('rafters')]).toEqual([true, false]);
  expect(model.requests[0]?.headers.authorization).toBe('Bearer test-key-77c1');
  model.requests.length = 0;
  await update();
  expect(model.requests).toEqual([]);
});

it('stops a model at its budget, publishes the new files all the same, and gives it the rest next time', async () => {
  const model = await startMock(() => ({ body: completion({ meeting: {}, items: [] }, {}, 20_000).body as object }));
  const { at, column, must, run, save, update } = clerkIn();
  await save('in/december.pdf', meetings.december);
  const choice = ['--model', 'wren', '--model-url', `${model.url}/v1`, '--model-reads', 'all', '--max-tokens', '21000'];
  await run('import', 'in', '--already-public', ...choice);
  await must('publish', '--out', 'site', '--no-pdf');
  const asked = () => model.requests.splice(0).filter(({ body }) => body.includes('Ashby Roofing')).length;
  expect(asked()).toBe(1);

  await save('in/january.pdf', meetings.january);
  await save('in/february.pdf', meetings.february);
  expect(await update()).toMatchObject({ code: 8, problems: ['new budget'], news: { meetings: { total: 2 } } });
  expect(asked()).toBe(1);
  expect(await column('SELECT count(*) FROM held_meetings')).toEqual(['3']);
  for (const words of ['Silt has filled', 'pinion']) expect(everyText(at('site'))).toContain(words);
  expect([(await update()).code, asked()]).toEqual([0, 1]);
  expect([(await update()).code, asked()]).toEqual([0, 0]);

  await save('in/march.pdf', { ...meetings.december, day: '11 March 2025', sum: 70 });
  expect([(await update()).code, asked()]).toEqual([0, 1]);
});
