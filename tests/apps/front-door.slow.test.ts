// What a new user sees first: the help, the end of an import, search results and advice.
import fs from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { fitted } from '#apps/cli/summary/parts.ts';
import { modelParts } from '#apps/cli/summary/run-parts.ts';
import { problemOf } from '#apps/server/problems.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { cliFor, newFolder } from '../upgrade/frozen-store.ts';
import { fillFolder, minutebook } from './command.ts';

const linesOf = (text: string) => text.trimEnd().split('\n');

it('shows the everyday commands first, and the others on request', async () => {
  const commandsIn = async (...args: string[]) =>
    (await minutebook(args)).stdout.match(/(?<=^ {2})[a-z][a-z-]+/gm) ?? [];
  const few = await commandsIn('--help');
  expect(few.slice(0, 3)).toEqual(['import', 'status', 'review']);
  expect(few.length).toBeLessThan(12);
  expect(await commandsIn('help')).toEqual(few);
  expect(await commandsIn('help', '--all')).toEqual(expect.arrayContaining([...few, 'sweep', 'masks']));
  expect((await minutebook(['help', 'sweep'])).stdout).toContain('Usage: minutebook sweep');
});

const folder = newFolder();
const { run, json } = cliFor(newFolder());
const write = (name: string, content: string | Buffer) => fs.writeFileSync(path.join(folder, name), content);
let ending = '';

beforeAll(async () => {
  await fillFolder(folder, 4);
  await run('import', folder, '--needs-approval');
  const [{ id }] = await json('query', "SELECT id FROM documents WHERE name = '003.pdf'");
  await run('remove', id, '--yes');
  write('empty.pdf', '');
  for (let number = 0; number < 25; number++) write(`notes-${number}.txt`, 'Notes');
  for (let number = 0; number < 5; number++) {
    write(`broken-${number}.pdf`, `no PDF ${number}`);
    write(`copy-${number}.pdf`, fs.readFileSync(path.join(folder, '000.pdf')));
    write(`word-${number}.docx`, `no Word file ${number}`);
  }
  const { stdout, stderr } = await run('import', folder, '--already-public');
  ending = stdout + stderr;
}, 60_000);

it('ends an untidy import in 15 lines, with what concerns the public and the next command', async () => {
  expect(linesOf(ending).length, ending).toBeLessThanOrEqual(15);
  expect(ending).toMatch(/removed earlier|earlier removal/);
  expect(ending).toMatch(/stricter answer/);
  expect(ending).toMatch(
    /Next: minutebook review[^\n]*minutebook update.*\nThe whole report: minutebook status --report/s,
  );
  const { stdout } = await run('status', '--report');
  for (const detail of ['notes-0.txt', 'word-4.docx', 'copy-0.pdf', '003.pdf was removed earlier'])
    expect(stdout).toContain(detail);
});

it('shortens the longest part first, and none that fits', () => {
  const part = (lines: number) => ({ text: Array(lines).fill('line').join('\n'), brief: 'brief' });
  expect(fitted([part(4), part(30), part(5)]).map(({ text }) => linesOf(text).length)).toEqual([4, 1, 5]);
});

it('keeps what the model has cost in its one line', () => {
  const usage = { requests: 2, inputTokens: 3000, outputTokens: 300 };
  const assist = { mode: 'endpoint', selected: 2, documents: { applied: 2 }, problems: [], usage, cost: 3 };
  const [part] = modelParts({ assist } as never, {} as never, {}, true);
  expect(part?.brief).toMatch(/^Language model: 2 applied\. Sent 2 requests: .*cost 3\.00\.$/);
});

it('gives each failure the advice for its cause', async () => {
  const { stdout } = await run('failures');
  expect(stdout).toMatch(/empty\.pdf: The file is empty\. Download or copy it again\./);
  expect(stdout).not.toMatch(/\btext\b/);
  expect((await run('search', 'bench', '--from', 'never')).stderr).toContain('minutebook search --help');
  const slow = new MinutebookError('limit', 'The query took too long.', { advice: 'Add a WHERE clause.' });
  expect(problemOf(slow).advice).toBe('Add a WHERE clause.');
});

it('names the file and page of a hit, and takes that file in show and corrections', async () => {
  const { stdout } = await run('search', '"bench number 1"');
  expect(stdout).toMatch(/^ {2}001\.pdf, page 1$/m);
  expect(stdout).not.toMatch(/[0-9a-f]{12}|\d+, \d+, \d+/);
  expect((await run('search', '"bench number 1"', '--ids')).stdout).toMatch(/001\.pdf, page 1 · [0-9a-f]{12} i2/);
  expect((await run('corrections', 'set', '001.pdf', 'i2', 'title=Seat')).code).toBe(0);
  expect((await run('corrections', 'facts', '001.pdf')).stdout).toContain('Seat');
  expect((await json('show', '001.pdf')).items[1].title).toBe('Seat');
  expect(await run('show', 'other.pdf')).toMatchObject({ code: 1, stderr: expect.stringContaining('no file') });
});

it('takes the path of a file on disk in corrections, and goes by its content', async () => {
  const elsewhere = path.join(newFolder(), 'copy.pdf');
  fs.copyFileSync(path.join(folder, '001.pdf'), elsewhere);
  for (const file of [path.join(folder, '001.pdf'), elsewhere])
    expect((await run('corrections', 'facts', file)).stdout).toContain('Seat');
  const changed = path.join(newFolder(), '001.pdf');
  fs.writeFileSync(changed, Buffer.concat([fs.readFileSync(elsewhere), Buffer.from('% saved again')]));
  const refused = await run('corrections', 'clear', changed);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining('has not been imported') });
});

it('erases the kept report with a removed document', async () => {
  await run('remove', (await json('show', '003.pdf')).id, '--yes');
  expect((await run('status', '--report')).stdout).not.toContain('003.pdf');
});
