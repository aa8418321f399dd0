// `minutebook upgrade` itself. The other files here check the edits of each frozen store after it.
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import { openArchive } from '#operations/archive/archive.ts';
import { withAnswers } from '../answers.ts';
import { fillFolder, start } from '../apps/command.ts';
import { cliFor, copyFrozen, edit, ids, newFolder } from './frozen-store.ts';

const due = expect.stringContaining('minutebook upgrade');
const namesOf = ({ checks }: { checks: { name: string }[] }) => checks.map(({ name }) => name);

it('is due until it has finished, and keeps its list through an interruption', async () => {
  const { store, run, json } = cliFor(copyFrozen('0.7.0'));
  expect(await run('failures')).toMatchObject({ stdout: 'No failures.\n', stderr: due });
  await using archive = await openArchive({ store, jobs: 1 });
  const stop = new AbortController();
  const hooks = { signal: stop.signal, onOutcome: () => stop.abort() };
  expect(await archive.run('upgrade', {}, hooks)).toMatchObject({ isFinished: false });
  expect(await archive.run('catalogueStatus', {})).toMatchObject({ upgradeDue: true });
  const first = await json('upgrade', '--list');
  expect(first.isDue).toBe(true);
  expect(namesOf(first)).toEqual(expect.arrayContaining(['old-site', 'surnames', 'redactions', 'web-pages']));

  const { code, stdout } = await run('upgrade', '--jobs', '1');
  expect(code).toBe(0);
  expect(stdout).toMatch(/knows no website.*Replace any public export.*approve them again.*form\.docx/s);
  const { checks } = await json('upgrade', '--list');
  expect(checks).toEqual(expect.arrayContaining(first.checks));
  expect(await json('upgrade')).toMatchObject({ read: 0, checks });
  expect((await run('failures')).stderr).toBe('');
  expect(await archive.run('catalogueStatus', {})).not.toHaveProperty('upgradeDue');
});

it('guesses no answer, not even that of the environment, gives one only to the files that lack it, and lists only what this store needs', async () => {
  const { json } = cliFor(copyFrozen('0.16.0'), { MINUTEBOOK_PUBLICATION: 'already-public' });
  expect(namesOf(await json('upgrade'))).toEqual(['unanswered', 'word-files', 'totals']);
  expect(await json('publication')).toMatchObject({ unanswered: 1 });
  expect(namesOf(await json('upgrade', '--needs-approval'))).toEqual(['word-files', 'totals']);
  expect(await json('upgrade', '--already-public')).toMatchObject({ answered: 0 });
  expect(await json('publication')).toMatchObject({ needsApproval: 1 });
});

it('is never due in a new store, and updates a known website', async () => {
  const [folder, site] = [newFolder(), newFolder()];
  const { run, json } = cliFor(newFolder());
  await fillFolder(folder, 1);
  expect((await run('import', folder, '--already-public')).stderr).toBe('');
  await json('publish', '--out', site, '--no-pdf');
  await json('corrections', 'set', '000.pdf', 'i2', 'title=Seat');
  expect(await json('upgrade')).toMatchObject({ read: 0, checks: [], outputs: [{ kind: 'site', state: 'updated' }] });
  const pages = fs.globSync('meetings/*.html', { cwd: site }).map((name) => fs.readFileSync(path.join(site, name)));
  expect(pages.join()).toContain('Seat');
});

it('upgrades the first format, whose failed file fails again', async () => {
  const { store, upgrade, json } = cliFor(copyFrozen());
  expect(await upgrade('0.1.0')).toMatchObject({ read: 4, failed: 1 });
  expect((await json('show', ids.forced)).extraction.coverage.ocrPages).toBe(1);
  expect(fs.readdirSync(path.join(store, 'current'))).toContain(`${ids.council}.json`);
});

it('keeps a returned file withheld', async () => {
  const { upgrade, json } = cliFor(withAnswers(copyFrozen('0.11.0-returned')));
  expect(namesOf(await upgrade('0.11.0-returned'))).toContain('returned');
  expect(await json('export', '--to', 'ndjson', '--public', '--out', newFolder())).toMatchObject({ documents: 1 });
});

it('keeps an inherited mask that withholds its document', async () => {
  const { upgrade, json } = cliFor(withAnswers(copyFrozen('0.11.0')));
  expect(namesOf(await upgrade('0.11.0'))).toContain('lost-edits');
  const { id } = await json('show', 'signed.html');
  expect(JSON.stringify(await json('search', 'wall', '--public', '--all-versions'))).not.toContain(id);
});

it('lists a closure that only the earlier release saw, also if the file was read again first', async () => {
  // The first format has no checksums, so its records can be edited.
  const { store, run, json } = cliFor(copyFrozen());
  await run('retry');
  const [{ id }] = await json(
    'query',
    'SELECT meeting AS id FROM items GROUP BY meeting HAVING NOT max(closed) ORDER BY meeting',
  );
  for (const key of fs.globSync(`records/${id}/0.1.0-*`, { cwd: store }))
    edit(store, key, (text) => text.replace(/"public": ?null/, '"public":false'));
  const { checks } = JSON.parse((await run('upgrade', '--json', '--jobs', '1')).stdout);
  const closures = { name: 'closures', documents: expect.arrayContaining([id]) };
  expect(checks).toContainEqual(expect.objectContaining(closures));
});

it.each([
  ['review', '--no-open'],
  ['serve', '--keys', 'keys.txt'],
])('is said to be due by %s', async (...args) => {
  const folder = newFolder();
  fs.writeFileSync(path.join(folder, 'keys.txt'), newKey(['read'], '').line);
  const running = start([...args, '--port', '0', '--store', copyFrozen('0.16.0')], folder);
  onTestFinished(() => void running.kill());
  let said = '';
  running.stderr.on('data', (piece) => {
    said += piece;
  });
  await expect.poll(() => said, { timeout: 30_000 }).toContain('minutebook upgrade');
  running.kill();
  await once(running, 'exit');
});

it('is said to be due by doctor', async () => {
  const findings = await cliFor(copyFrozen('0.16.0')).json('doctor');
  expect(findings).toContainEqual({ subject: 'upgrade', verdict: 'poor', says: due });
});
