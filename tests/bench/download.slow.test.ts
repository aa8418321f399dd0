// The benchmark's download, from Git repositories and folders that the tests make.
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import type { ListedFile } from '#bench/benchmark/archives.ts';
import { gather } from '#bench/benchmark/download.ts';
import { scratchFolder } from '../scratch.ts';
import { serveInThread } from '../servers/thread.ts';

const git = (cwd: string, ...args: string[]) =>
  execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], {
    cwd,
    encoding: 'utf8',
  });

const listed = (file: string, text: string, repository = 'holmby/minutes'): ListedFile => ({
  file,
  repository,
  blob: hash('sha1', `blob ${text.length}\0${text}`),
  sha256: hash('sha256', text),
  bytes: text.length,
});
const [may, june] = [listed('Møde i maj.pdf', 'May\r\n'), listed('june.pdf', 'June\n')];

/** May was moved and June deleted after they were listed. */
function setUp() {
  const root = fs.mkdtempSync(path.join(scratchFolder(), 'download-'));
  const [host, folder, clones] = [path.join(root, 'a host'), path.join(root, 'minutes'), path.join(root, 'clones')];
  const repository = path.join(host, 'holmby', 'minutes');
  fs.mkdirSync(repository, { recursive: true });
  for (const [name, text] of Object.entries({ 'may.pdf': 'May\r\n', 'june.pdf': 'June\n', 'film.mp4': 'A long film' }))
    fs.writeFileSync(path.join(repository, name), text);
  for (const line of [
    ...['init --quiet', 'config uploadpack.allowFilter true', 'config core.autocrlf false', 'add .'],
    ...['commit --quiet -m First', 'mv may.pdf 05.pdf', 'rm --quiet june.pdf', 'commit --quiet -m Second'],
  ])
    git(repository, ...line.split(' '));
  const get = (files: ListedFile[], mirror = pathToFileURL(host).href) =>
    gather(files, folder, { mirror, clones, waits: [0.01, 0.01] });
  const contents = () =>
    Object.fromEntries(fs.readdirSync(folder).map((name) => [name, fs.readFileSync(path.join(folder, name), 'utf8')]));
  return { root, host, folder, clones, get, contents };
}

const both = { 'Møde i maj.pdf': 'May\r\n', 'june.pdf': 'June\n' };

it('fetches only the listed blobs, also one that was moved or is only in the history', () => {
  const { clones, get, contents } = setUp();
  expect(get([may, june])).toEqual([]);
  expect(contents()).toEqual(both);
  const [clone = ''] = fs.globSync('*/holmby/minutes', { cwd: clones });
  const objects = git(clones, '--git-dir', clone, 'cat-file', '--batch-all-objects', '--batch-check');
  expect(objects.match(/^\w+(?= blob)/gmu)).toEqual([may.blob, june.blob].sort());
});

it('reports a vanished file, a changed one and a vanished repository, and gets the rest', () => {
  const { get, contents } = setUp();
  const lost = [listed('july.pdf', 'July'), { ...june, sha256: may.sha256 }, listed('a.pdf', 'A', 'holmby/gone')];
  expect(get([...lost, may])).toEqual([
    { file: 'july.pdf', reason: expect.stringMatching(/holmby\/minutes did not give the file \(fatal: /u) },
    { file: 'june.pdf', reason: expect.stringContaining('another SHA-256') },
    { file: 'a.pdf', reason: expect.stringMatching(/holmby\/gone could not be cloned \(fatal: /u) },
  ]);
  expect(contents()).toEqual({ 'Møde i maj.pdf': 'May\r\n' });
});

it('needs no host for cached files, replaces a damaged one, and removes an unlisted one', () => {
  const { host, folder, get, contents } = setUp();
  get([may, june]);
  const savedAt = () => fs.statSync(path.join(folder, may.file)).mtimeMs;
  const before = savedAt();
  fs.rmSync(host, { recursive: true });
  fs.writeFileSync(path.join(folder, 'june.pdf'), 'Ju');
  fs.writeFileSync(path.join(folder, 'other.pdf'), 'Other');
  expect(get([may, june])).toEqual([]);
  expect(contents()).toEqual(both);
  // A newer file would be imported again.
  expect(savedAt()).toBe(before);
});

it('takes plain files from a folder by their content, and the others from its repositories', () => {
  const { host, get, contents } = setUp();
  fs.writeFileSync(path.join(host, 'renamed.bin'), 'July\n');
  expect(get([listed('july.pdf', 'July\n', 'holmby/gone'), june], host)).toEqual([]);
  expect(contents()).toEqual({ 'july.pdf': 'July\n', 'june.pdf': 'June\n' });
});

/** Answers with these statuses first, and then as Git's own server does. */
const gitHost = (host: string, statuses: number[]) =>
  serveInThread({ host, statuses }, (data, { url, body }, load) => {
    const status = data.statuses.shift();
    if (status) return { status, headers: { 'www-authenticate': 'Basic realm="host"' }, body: '' };
    const [, repository, service] = /^(.*)\/(info\/refs|git-upload-pack)/u.exec(url) ?? [];
    const isList = service === 'info/refs';
    const args = ['upload-pack', '--stateless-rpc', ...(isList ? ['--advertise-refs'] : []), data.host + repository];
    const env = { ...process.env, GIT_PROTOCOL: 'version=2' };
    const type = `application/x-git-upload-pack-${isList ? 'advertisement' : 'result'}`;
    return {
      headers: { 'content-type': type },
      body: load('node:child_process').execFileSync('git', args, { input: body, env }),
    };
  });

it('waits while the host limits the rate, and then gets the files', async () => {
  const { host, get, contents } = setUp();
  await using server = await gitHost(host, [429, 429]);
  expect(get([may, june], server.url)).toEqual([]);
  expect(contents()).toEqual(both);
});

it("shows Git's error if the limit lasts", async () => {
  const { host, get } = setUp();
  await using server = await gitHost(host, [429, 429, 429]);
  expect(get([may], server.url)).toEqual([{ file: may.file, reason: expect.stringMatching(/fatal: .* 429/u) }]);
});

it('asks no program for a password', async () => {
  const { root, host, get } = setUp();
  const [program, asked] = [path.join(root, 'ask.sh'), path.join(root, 'asked')];
  fs.writeFileSync(program, `#!/bin/sh\necho asked > '${asked}'\necho secret\n`, { mode: 0o755 });
  fs.writeFileSync(path.join(root, 'config'), `[core]\naskPass = ${program}\n[credential]\nhelper = ${program}\n`);
  Object.assign(process.env, {
    GIT_ASKPASS: program,
    SSH_ASKPASS: program,
    GIT_CONFIG_GLOBAL: path.join(root, 'config'),
  });
  await using server = await gitHost(host, [401]);
  expect(get([may], server.url)).toEqual([
    { file: may.file, reason: expect.stringContaining('could not read Username') },
  ]);
  expect(fs.existsSync(asked)).toBe(false);
});

it('refuses a mirror that does not exist', () => {
  const { root, get } = setUp();
  expect(() => get([may], path.join(root, 'missing'))).toThrow('is no folder');
});
