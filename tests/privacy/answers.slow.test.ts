// The answer to "May the public see these files?": what it covers, and what stays hidden in spite of it.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { program, warmEnvironment } from '../apps/command.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';

const minutes = (own: string, body = 'Parish Council', day = 6) => `Eldermoor ${body}
Minutes of the meeting held on ${day} February 2024

Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes

1. Footpaths

A letter from Tabitha Wrenfield (SSN 536-22-8145) about the ${own} stile was read.

RESOLVED: that the stile be varnished before the summer.

2. Staffing (confidential)

RESOLVED: that the lengthsman be given a written reprimand for his lateness.

Attachments:

Appendix B - Statement of overpaid wages

3. Allotment rents (confidential)

RESOLVED: that the bailiff collect the rent of the lower plots.
`;
const paper =
  'Appendix B - Statement of overpaid wages\n\nMr Ulverton has offered to repay the sum in monthly instalments.\n';
const words = ['walnut', 'chestnut', 'Wrenfield', '536-22', 'reprimand', 'bailiff', 'Ulverton'];

function archive() {
  const root = newFolder();
  const cli = cliFor(path.join(root, 'store'));
  const exported = async (...options: string[]) => {
    const out = path.join(newFolder(), 'out');
    const summary = await cli.json('export', '--to', 'ndjson', '--passages', '--public', '--out', out, ...options);
    const text = fs.readdirSync(out).map((name) => fs.readFileSync(path.join(out, name), 'utf8'));
    return { summary, words: words.filter((word) => text.join().includes(word)) };
  };
  return {
    ...cli,
    root,
    exported,
    shown: async () => (await exported()).words,
    deliver(folder: string, files: Record<string, string>, ...options: string[]) {
      fs.mkdirSync(path.join(root, folder), { recursive: true });
      for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(root, folder, name), text);
      return cli.json('import', path.join(root, folder), '--text-files', '--jobs', '1', ...options);
    },
    idOf: async (name: string) => (await cli.json('query', `SELECT id FROM documents WHERE name = '${name}'`))[0].id,
  };
}

it('lifts wording and what was inherited from it, but nothing that a person has hidden', async () => {
  const { deliver, shown, exported, json, run, idOf, root } = archive();
  await deliver('web', { 'signed.txt': minutes('walnut'), 'Appendix B.txt': paper }, '--by-wording');
  expect(await exported()).toMatchObject({ words: ['walnut', 'Wrenfield'], summary: { leftOutItems: 2 } });

  await json('publication', path.join(root, 'web'), '--already-public');
  const open = ['walnut', 'Wrenfield', 'reprimand', 'bailiff', 'Ulverton'];
  const cleared = await exported('--cleared');
  expect(cleared.words).toEqual(open);
  expect(cleared.summary).not.toHaveProperty('leftOutItems');
  const signed = await idOf('signed.txt');
  expect((await json('show', signed)).items.map((item: { public: unknown }) => item.public)).toEqual([
    null,
    false,
    false,
  ]);
  expect((await run('show', signed)).stdout).toMatch(/^(?!.*closed-item).*Its file is already public/s);

  // The internal version has the same wording, and a person closes one of those items there.
  await deliver('office', { 'draft.txt': minutes('chestnut') }, '--needs-approval');
  // No approval would publish an earlier version, so it waits for none.
  const withDraft = await exported();
  expect([withDraft.words, withDraft.summary.awaitingApproval]).toEqual([open, undefined]);
  const draft = await idOf('draft.txt');
  expect(await json('query', `SELECT superseded_by FROM meetings WHERE id = '${draft}'`)).toEqual([
    { superseded_by: signed },
  ]);
  await json('corrections', 'close', draft, 'i2');
  await json('corrections', 'mask', draft, 'Tabitha Wrenfield');
  expect(await shown()).toEqual(['walnut', 'bailiff']);
  await json('remove', draft, '--yes');
  expect(await shown()).toEqual(['walnut', 'bailiff']);

  await json('publication', '--all', '--undo');
  expect(await shown()).toEqual(['walnut']);
});

it('covers only its own files, and keeps the stricter of two answers', async () => {
  const { deliver, shown, json, run, idOf, root } = archive();
  const [first, second] = [minutes('walnut'), minutes('chestnut', 'Finance Committee', 20)];
  await deliver('in', { 'a.txt': first }, '--needs-approval');
  expect(await deliver('in', { 'a.txt': first }, '--already-public')).toMatchObject({
    stillNeedApproval: [{ name: 'a.txt' }],
  });
  expect(await shown()).toEqual([]);
  const site = ['publish', '--unreviewed', '--no-pdf', '--out', path.join(root, 'site'), '--json'];
  expect(JSON.parse((await run(...site)).stdout)).toMatchObject({
    published: 0,
    leftOut: [{ reason: 'not-cleared', needsApproval: true }],
  });
  await json('corrections', 'clear', await idOf('a.txt'));
  expect(await shown()).toEqual(['walnut', 'Wrenfield']);

  expect(await json('publication', '--all', '--already-public')).toMatchObject({ noLongerNeedApproval: 1 });
  await deliver('later', { 'b.txt': second });
  expect(await json('publication')).toMatchObject({ alreadyPublic: 1, unanswered: 1, changed: 0 });
  await json('publication', path.join(root, 'later'), '--by-wording');
  const { stdout } = await run('export', '--to', 'ndjson', '--public', '--out', path.join(root, 'out'));
  expect(stdout).toContain('Left out 2 items');

  const [{ name }] = await json('query', "SELECT name FROM bodies WHERE name LIKE '%Finance%'");
  expect(await json('publication', '--body', name, '--needs-approval')).toMatchObject({ files: 1, changed: 1 });
  expect(await shown()).toEqual(['walnut', 'Wrenfield', 'reprimand', 'bailiff']);
  for (const wrong of [
    ['--already-public'],
    ['elsewhere', '--undo'],
    ['--all', '--already-public', '--needs-approval'],
  ])
    expect((await run('publication', ...wrong)).code).toBe(1);
});

it('withholds the papers of a body with its minutes, but never opens them', async () => {
  const { deliver, shown, json, run, idOf, root } = archive();
  await deliver('in', { 'a.txt': minutes('walnut'), 'Appendix B.txt': paper }, '--already-public');
  const [{ id: body }] = await json('query', 'SELECT id FROM bodies');
  const named = { papersWithOtherAnswer: [await idOf('Appendix B.txt')] };
  const answer = (flag: string) => json('publication', '--body', body, flag);
  expect(await answer('--needs-approval')).toMatchObject({ files: 2, changed: 2, linkedPapers: 1 });
  expect(await shown()).toEqual([]);
  for (const flag of ['--already-public', '--by-wording']) {
    expect(await answer(flag)).toMatchObject({ files: 1, ...named });
    expect(await shown()).not.toContain('Ulverton');
    await answer('--undo');
    expect(await shown()).toEqual([]);
  }
  expect(await answer('--unanswered')).toMatchObject({ files: 1, unanswered: 1, ...named });
  await answer('--undo');
  const { stdout } = await run('publication', '--body', body, '--undo');
  expect(stdout).toContain('2 of them needed approval before. To withhold them again, answer --needs-approval.');
  expect(await shown()).toContain('Ulverton');
  const { stderr } = await run('publication', path.join(root, 'in', 'a.txt'), '--needs-approval');
  expect(stderr).toContain('Left 1 linked paper');
});

it('tells apart folders that were imported under the same name', async () => {
  const { root, store, json } = archive();
  const inFolder = (folder: string, ...args: string[]) =>
    spawnSync(process.execPath, [program, ...args, '--store', store], {
      cwd: path.join(root, folder),
      env: warmEnvironment(),
      encoding: 'utf8',
    });
  for (const folder of ['web', 'office']) {
    fs.mkdirSync(path.join(root, folder, '2024'), { recursive: true });
    fs.writeFileSync(path.join(root, folder, '2024', 'a.txt'), minutes(folder));
    inFolder(folder, 'import', '.', '--text-files', '--jobs', '1', '--needs-approval');
  }
  expect(inFolder('.', 'publication', '2024', '--already-public').stderr).toMatch(/Several deliveries.*office.*web/s);
  inFolder('web', 'publication', '.', '--already-public');
  expect(await json('publication')).toMatchObject({ alreadyPublic: 1, needsApproval: 1 });
  expect(await json('publication', fs.realpathSync(path.join(root, 'web')))).toMatchObject({
    files: 1,
    alreadyPublic: 1,
  });
});

it('asks in a terminal, and takes neither Enter nor a typing error for an answer', async () => {
  const { root, json } = archive();
  fs.writeFileSync(path.join(root, 'a.txt'), minutes('walnut'));
  const command = `'${process.execPath}' '${program}' import a.txt --jobs 1 --store store`;
  const terminal = spawn('script', ['-qec', command, '/dev/null'], { cwd: root, env: warmEnvironment() });
  const replies = ['', 'yy', 'w'];
  terminal.stdout.on(
    'data',
    (text) => String(text).includes('[y/n/w/l]') && terminal.stdin.write(`${replies.shift()}\n`),
  );
  expect(await once(terminal, 'close')).toEqual([0, null]);
  expect(await json('publication')).toMatchObject({ files: 1, byWording: 1 });
});

it('publishes none of the held-out closures before it is approved', async () => {
  const { deliver, exported } = archive();
  const wordings = fs
    .readFileSync(new URL('../../fixtures/closures/held-out.txt', import.meta.url), 'utf8')
    .split('\n')
    .flatMap((line) => (line.split(' | ')[1] === 'closed' ? line.split(' | ').slice(2) : []));
  expect(wordings).toHaveLength(56);
  const files = wordings.map((wording, at) => [
    `${at}.txt`,
    `Minutes of the meeting held on 6 February ${1960 + at}\n\n1. Rents\n\nThe bailiff called.\n${wording}\n\n2. Paths\n\nThe walnut fell.\n`,
  ]);
  await deliver('in', Object.fromEntries(files), '--needs-approval');
  expect(await exported()).toMatchObject({ words: [], summary: { documents: 0, items: 0, awaitingApproval: 56 } });
});
