// Runs the commands on Node.js for Windows under Wine. The tests share one store, and run in order.
import fs from 'node:fs';
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { type Ended, minutebook as onLinux } from '../apps/command.ts';
import { openWine, programFolder, type Wine, windowsCli, windowsFolder } from './wine.ts';

const sample = (name: string) => fs.readFileSync(path.join(packageRoot, 'fixtures', name, 'source.pdf'));
const text = sample('golden/da-association');

let wine: Wine;
const at = (...names: string[]) => path.join(wine.folder, ...names);
const read = (...names: string[]) => fs.readFileSync(at(...names), 'utf8');

function write(name: string, content: string | Uint8Array): void {
  fs.mkdirSync(path.dirname(at(name)), { recursive: true });
  fs.writeFileSync(at(name), content);
}

async function outputOf(running: Promise<Ended>): Promise<string> {
  const { code, stdout, stderr } = await running;
  expect(code, stdout + stderr).toBe(0);
  return stdout;
}
const run = (...args: string[]) => outputOf(wine.minutebook(...args));

beforeAll(() => {
  wine = openWine();
  write('møder/tekst æ.pdf', text);
  write('møder/skanning ø.PDF', sample('golden-scans/da-association-agenda'));
  write('møder/$RECYCLE.BIN/slettet.pdf', sample('golden/en-parish'));
});
afterAll(() => wine?.close());

it('passes doctor, and writes no colour codes to a file', async () => {
  const output = await run('doctor');
  expect(output).toMatch(/^good +tagger .*\ngood +OCR /m);
  expect(output).not.toContain('\u001B');
});

it('imports a text PDF and a scan, and exports the same records as Linux', async () => {
  const options = ['--ocr-languages', 'dan', '--jobs', '1', '--json'];
  const linux = async () => {
    await outputOf(onLinux(['import', 'møder', '--store', 'linux-store', ...options], wine.folder));
    await outputOf(
      onLinux(['export', '--store', 'linux-store', '--to', 'ndjson', '--all', '--out', 'linux'], wine.folder),
    );
  };
  const [report] = await Promise.all([run('import', `${windowsFolder}\\møder`, ...options), linux()]);
  expect(JSON.parse(report)).toMatchObject({ read: 2, failed: 0, partlyRead: 0, skipped: [{ reason: 'hidden' }] });
  // The parent of this folder is the root of the drive.
  await run('export', '--to', 'ndjson', '--all', '--out', 'C:\\tabeller');
  const records = read('..', 'tabeller', 'records.ndjson');
  expect(records).toContain('"source":"ocr"');
  expect(records).toBe(read('linux', 'records.ndjson'));
});

it('searches', async () => {
  expect(JSON.parse(await run('search', 'hegn', '--json')).hits[0].title.text).toBe('Nyt hegn mod stien');
});

it('publishes a site with a search index and PDFs', async () => {
  await run('publication', '--all', '--by-wording');
  await run('publish', '--out', 'hjemmeside å', '--unreviewed', '--jobs', '1');
  const files = fs.readdirSync(at('hjemmeside å'), { recursive: true, encoding: 'utf8' });
  expect(files).toEqual(expect.arrayContaining(['index.html', 'search/pagefind.js']));
  expect(files.filter((file) => file.endsWith('.pdf'))).toHaveLength(2);
});

it.each([
  ['MINUTES-STORE\\site', 1, 'must not contain each other'],
  ['Q:\\site', 10, 'The drive Q:\\ does not exist'],
])('refuses to publish to %s', async (out, code, message) => {
  expect(await wine.minutebook('publish', '--out', out)).toMatchObject({
    code,
    stderr: expect.stringContaining(message),
  });
});

it('expands wildcards, and writes the records of ZIP entries with names that Windows forbids', async () => {
  write('pakker/arkiv.ZIP', zipSync({ 'hvad?/kl. 19:30.pdf': text, 'aux.pdf': text }));
  await run('extract', 'pakker\\*.zip', '--out', 'poster', '--jobs', '1');
  for (const name of ['hvad_/kl. 19_30.json', 'aux_.json'])
    expect(JSON.parse(read('poster', name)).type).toBe('minutes');
});

it('names a file of an export that is open in another program, and leaves nothing behind', async () => {
  const command = [windowsCli, 'export', '--to', 'ndjson', '--all', '--out', 'linux'];
  // The flag is libuv's UV_FS_O_EXLOCK: nobody else may open the file.
  const script = `fs.openSync('linux/records.ndjson', 0x10000000);
    process.exitCode = child_process.spawnSync(process.execPath, ${JSON.stringify(command)}, { stdio: 'inherit' }).status;`;
  write('hold.cjs', `const fs = require('fs'), child_process = require('child_process');\n${script}`);
  const { code, stderr } = await wine.node('hold.cjs');
  expect(stderr).toMatch(/records\.ndjson is open in another program\.\n.*Close it/);
  expect(code).toBe(10);
  expect(fs.readdirSync(wine.folder).filter((name) => name.startsWith('.'))).toEqual([]);
});

describe('the scripts of the portable ZIP file', () => {
  /** As a double-click runs it, with the output in a file. */
  function script(name: string, rest: string, folder = programFolder) {
    write(`run ${name}.cmd`, `@"${folder}\\${name}.cmd" ${rest}\r\n`);
    return wine.run('cmd', '/c', `run ${name}.cmd`);
  }

  it('keep the archive in a redirected Documents folder, and read an upload', async () => {
    const key = 'HKCU\\Software\\Microsoft\\Windows\\CurrentVersion\\Explorer\\User Shell Folders';
    const documents = `%SystemDrive%${windowsFolder.slice(2)}\\OneDrive - Ærø\\Dokumenter`;
    await outputOf(wine.run('reg', 'add', key, '/v', 'Personal', '/t', 'REG_EXPAND_SZ', '/d', documents, '/f'));
    write('start.log', '');
    // It runs until Wine is closed.
    script('Start minutebook', '--jobs 1 > start.log').catch(() => undefined);
    await vi.waitFor(() => expect(read('start.log')).toMatch(/close this window|has stopped/), { timeout: 90_000 });
    const link = new URL(/^http:.+/m.exec(read('start.log'))?.[0] ?? read('start.log'));
    expect(read('start.log')).toContain('\\OneDrive - Ærø\\Dokumenter\\minutebook-archive\\minutes-store\n');
    expect(read('start.log')).toContain('copied to the cloud');

    const body = new FormData();
    body.append('files', new Blob([text]), 'møde.pdf');
    const headers = { authorization: `Bearer ${link.hash.slice('#key='.length)}` };
    expect((await fetch(`${link.origin}/v1/documents`, { method: 'POST', body, headers })).ok).toBe(true);
    const found = async () =>
      (await (await fetch(`${link.origin}/v1/search?q=hegn`, { headers })).text()).includes('Nyt hegn');
    await vi.waitUntil(found, { timeout: 120_000, interval: 1000 });
  });

  it('run a command on the same archive', async () => {
    expect(await outputOf(script('minutebook', 'search hegn --json'))).toContain('Nyt hegn mod stien');
  });

  it('start only once, also if the command is double-clicked', async () => {
    expect(await outputOf(script('minutebook', ''))).toContain('already running');
  });

  it('say what to do when started inside the ZIP file', async () => {
    write('Temp1.zip/Start minutebook.cmd', read(programFolder, 'Start minutebook.cmd'));
    expect((await script('Start minutebook', '', 'Temp1.zip')).stdout).toContain('choose "Extract All"');
  });

  it('give a terminal that has the command', async () => {
    write('typed.txt', 'cd\r\nminutebook --help\r\nexit\r\n');
    expect(await outputOf(script('Type commands', '< typed.txt'))).toMatch(/minutebook-archive>.*Usage: minutebook/s);
  });
});
