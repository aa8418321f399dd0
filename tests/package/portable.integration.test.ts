// Builds the portable ZIP file for Linux, and uses it outside the checkout with no Node.js on PATH. The tests run in order.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import yauzl from 'yauzl';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { portableFiles, writeZip } from '#scripts/portable.ts';
import { launchBrowser, openTab } from '../apps/review/browser.ts';
import { testModels } from '../pipeline/ocr/paddle/test-models.ts';
import { placeFiles } from './place-files.ts';

const home = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook Åse '));
const at = (...names: string[]) => path.join(home, ...names);
const downloads = 'Hentede filer (1)';
const program = at(downloads, 'minutebook');
const archive = at('Dokumenter æ', 'minutebook-archive');
const env = { HOME: home, PATH: at('bin'), BROWSER: 'browser', LC_ALL: 'C.UTF-8' };
const waiting = { timeout: 300_000, interval: 250 };
const names: string[] = [];
const started: ReturnType<typeof spawn>[] = [];

function write(name: string, content: string | Buffer, mode = 0o755) {
  fs.mkdirSync(path.dirname(at(name)), { recursive: true });
  fs.writeFileSync(at(name), content, { mode });
}

/** In a process group of its own, as in a terminal window. */
function start(script: string, ...args: string[]) {
  const child = spawn(path.resolve(program, script), args, { cwd: home, env, detached: true });
  started.push(child);
  const run = { child, output: '', closed: once(child, 'close') };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (run.output += data));
  return run;
}

async function outputOf(run: ReturnType<typeof start>) {
  expect((await run.closed)[0], run.output).toBe(0);
  return run.output;
}

const browsed = () => fs.readFileSync(at('browsed'), 'utf8').split('\n').filter(Boolean);

async function extract(file: string) {
  const zip = await yauzl.openPromise(file);
  for await (const entry of zip.eachEntry()) {
    const content = await buffer(await zip.openReadStreamPromise(entry));
    write(path.join(downloads, entry.fileName), content, entry.externalFileAttributes >>> 16);
  }
}

beforeAll(async () => {
  const files = [...portableFiles(process.arch === 'arm64' ? 'linux-arm64' : 'linux-x64', home)];
  names.push(...files.map(([name]) => `minutebook/${name}`));
  // To save most of a minute, the 11,000 files of packages without a program do not pass through the ZIP file.
  const isPlain = ([name]: [string, unknown]) => /^program\/node_modules\/(?!@pagefind\/|open\/)/.test(name);
  placeFiles(files.filter(isPlain), program);
  await writeZip(new Map(files.filter((file) => !isPlain(file))), at('minutebook.zip'), false);
  await extract(at('minutebook.zip'));
  write('.config/user-dirs.dirs', 'XDG_DOCUMENTS_DIR="$HOME/Dokumenter æ"\n');
  write('bin/browser', '#!/bin/sh\necho "$1" >> "$HOME/browsed"\n');
  write('browsed', '');
  for (const name of fs.readdirSync('/usr/bin'))
    if (!/^(node|nodejs|npm|npx|browser)$/.test(name)) fs.symlinkSync(`/usr/bin/${name}`, at('bin', name));
});
afterAll(() => {
  for (const { pid, exitCode, signalCode } of started) if (pid && exitCode === null && !signalCode) process.kill(-pid);
  fs.rmSync(home, { recursive: true, force: true, maxRetries: 5 });
});

it('has the manual and the licences, and paths that leave room within the 260 characters of Windows', () => {
  const pictures = fs.globSync('docs/**/*.png', { cwd: packageRoot });
  const wanted = [...pictures, 'docs/installation.md', 'node_modules/pdfjs-dist/LICENSE'];
  expect(names).toEqual(expect.arrayContaining(wanted.map((name) => `minutebook/program/${name}`)));
  expect(names.filter((name) => /node-linux-\w+\/LICENSE$/.test(name))).toHaveLength(1);
  const folders =
    fs.readFileSync(path.join(program, 'Licences.txt'), 'utf8').match(/(?<=\()program\/.+(?=\)$)/gm) ?? [];
  const hasLicence = (folder: string) =>
    fs.readdirSync(path.join(program, folder)).some((file) => /^licen[cs]e|^copying/i.test(file));
  expect(folders.length).toBeGreaterThan(250);
  expect(folders.filter((folder) => !hasLicence(folder))).toEqual([]);
  expect(names.filter((name) => name.length > 150)).toEqual([]);
});

it('runs the OCR models natively, with the library of its own platform alone', async () => {
  const libraries = names
    .filter((name) => name.includes('onnxruntime-node/bin/'))
    .map((name) => name.split('/').at(-3));
  expect(libraries).toEqual(['linux', 'linux']);
  fs.cpSync(testModels(), at('.cache/minutebook/ocr-models'), { recursive: true });
  expect(await outputOf(start('minutebook', 'doctor', '--store', at('unused')))).toMatch(/native\s+ONNX/);
  fs.rmSync(at('.cache/minutebook/ocr-models'), { recursive: true });
});

it('opens the app, shows an uploaded PDF, and starts only once', async () => {
  const app = start('Start minutebook.sh', '--jobs', '1');
  const link = await vi.waitUntil(() => browsed()[0], waiting);
  expect(app.output).toContain(`A new archive is created in\n${archive}/minutes-store\n`);

  await using browser = await launchBrowser();
  await using tab = await openTab(browser, link);
  await tab.page
    .locator('input[type=file]')
    .first()
    .setInputFiles(path.join(program, 'Sample minutes', 'da-association.pdf'));
  const documents = async () => (await (await tab.page.request.get('/v1/documents')).json()).documents?.[0];
  await tab.page.goto(`/documents/${(await vi.waitUntil(documents, waiting)).id}`);
  await tab.page.getByText('Nyt hegn mod stien').first().waitFor();
  await tab.page.locator('canvas').first().waitFor();

  expect(await outputOf(start('Start minutebook.sh'))).toContain('already running');
  await vi.waitFor(() => expect(browsed()).toEqual([link, link]), waiting);

  // Closing the window. The pipes close when the last process has ended.
  process.kill(-Number(app.child.pid), 'SIGHUP');
  await app.closed;
  await expect(fetch(link)).rejects.toThrow();
});

it('starts the demo, also after it was killed', async () => {
  const killed = start('Try the demo.sh');
  await vi.waitFor(() => expect(killed.output).toContain('Starting the demo'), waiting);
  process.kill(-Number(killed.child.pid), 'SIGKILL');
  await killed.closed;
  const demo = start('Try the demo.sh', '--jobs', '1');
  await vi.waitFor(() => expect(demo.output).toContain('minutebook is running'), waiting);
  process.kill(-Number(demo.child.pid), 'SIGINT');
  await demo.closed;
  expect(demo.output).not.toMatch(/could not|problem/);
});

it('runs commands on the same archive after the program folder has changed, with OCR and a website', async () => {
  fs.renameSync(program, at('newer'));
  fs.copyFileSync(path.join(packageRoot, 'fixtures/golden-scans/da-association-agenda/source.pdf'), at(`scan.pdf`));
  await outputOf(start(at('newer', 'minutebook'), 'import', 'scan.pdf', '--ocr-languages', 'dan', '--jobs', '1'));
  const terminal = start(at('newer', 'Type commands.sh'));
  terminal.child.stdin.end(
    'minutebook publication --all --by-wording\nminutebook publish --out site --unreviewed --jobs 1\n',
  );
  const output = await outputOf(terminal);
  const files = fs.readdirSync(path.join(archive, 'site'), { recursive: true, encoding: 'utf8' });
  expect(files, output).toEqual(expect.arrayContaining(['index.html', 'search/pagefind.js']));
  expect(files.filter((file) => file.endsWith('.pdf'))).toHaveLength(2);
});

it('trusts the certificates of the system, unless the user has turned that off', () => {
  const code = "console.log('trusts', process.env.NODE_USE_SYSTEM_CA); process.exit()";
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(code)}`;
  const run = (own = {}) =>
    execFileSync(at('newer', 'minutebook'), ['status'], { env: { ...env, NODE_OPTIONS, ...own }, encoding: 'utf8' });
  expect([run(), run({ NODE_USE_SYSTEM_CA: '0' })]).toEqual(['trusts 1\n', 'trusts 0\n']);
});

it('has the packages of every command', async () => {
  const script =
    "for (const name of fs.readdirSync('newer/program/dist/chunks')) await import('./newer/program/dist/chunks/' + name);";
  expect(await outputOf(start(at('newer/program/node'), '--eval', script))).toBe('');
});

it('prefers an archive in the home folder, and keeps an error visible until Enter is pressed', async () => {
  write('minutebook-archive/minutes-store', 'a file, not a folder');
  const run = start(at('newer', 'Start minutebook.sh'));
  await vi.waitFor(() => expect(run.output).toMatch(/\nerror .*Press Enter to close/s), waiting);
  expect([run.child.exitCode, run.output]).toEqual([null, expect.stringContaining(at('minutebook-archive'))]);
  run.child.stdin.end('\n');
  expect((await run.closed)[0]).toBe(1);
});

it('says what to do when started inside the ZIP file', async () => {
  write('temporary/start.sh', fs.readFileSync(at('newer', 'Start minutebook.sh')));
  const run = start(at('temporary/start.sh'));
  run.child.stdin.end();
  await run.closed;
  expect(run.output).toContain('Extract the whole ZIP file');
});
