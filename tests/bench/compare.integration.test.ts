import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { buildCommit } from '#bench/compare/builds.ts';
import { archivesIn, readArchive } from '#bench/compare/readings.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { scratchFolder } from '../scratch.ts';

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'with space-'));
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), content);
  }
  return folder;
}

const pdf = fs.readFileSync(path.join(packageRoot, 'fixtures/golden/da-association/source.pdf'));

it('builds a commit once, without the changes of the working tree', () => {
  const repository = folderWith({
    'package.json': JSON.stringify({ scripts: { build: 'node build.cjs' } }),
    'package-lock.json': '{}',
    'build.cjs': "require('fs').writeFileSync('out', 'committed')",
  });
  const settings = ['user.name=Test', 'user.email=test@example.org', 'commit.gpgsign=false'].flatMap((each) => [
    '-c',
    each,
  ]);
  for (const args of ['init -q', 'add .', 'commit -qm First'])
    execFileSync('git', [...settings, ...args.split(' ')], { cwd: repository });
  fs.mkdirSync(path.join(repository, 'node_modules'));
  fs.writeFileSync(path.join(repository, 'build.cjs'), '');
  const cache = folderWith({});
  const out = path.join(buildCommit('HEAD', cache, repository).root, 'out');
  expect(fs.readFileSync(out, 'utf8')).toBe('committed');
  fs.rmSync(out);
  buildCommit('HEAD', cache, repository);
  expect(fs.existsSync(out)).toBe(false);
  expect(() => buildCommit('missing', cache, repository)).toThrow('git finds no commit missing');
});

it('groups documents by subfolder, and refuses a folder without any', async () => {
  const folder = folderWith({ 'a/2018/may.pdf': pdf, 'b/key.json': '{}', 'loose.pdf': pdf });
  expect((await archivesIn(folder)).map(({ name }) => name).sort()).toEqual(['.', 'a']);
  await expect(archivesIn(path.join(folder, 'b'))).rejects.toThrow('has no documents');
  await expect(archivesIn(path.join(folder, 'c'))).rejects.toThrow('is not a folder');
});

it('reads past a damaged file, and keeps the reading until the files change', async () => {
  const folder = folderWith({ 'a/may.pdf': pdf, 'a/damaged.pdf': '%PDF-1.4' });
  const stores = folderWith({});
  const readWith = async (root: string) =>
    Array.fromAsync(await archivesIn(folder), (archive) =>
      readArchive(archive, { name: 'test', root, stores }, ['--jobs', '1']),
    );
  const first = await readWith(packageRoot);
  expect(first).toMatchObject([[{ file: 'may.pdf', facts: { dates: [{ date: '2018-04-17' }] } }]]);
  const failing = folderWith({ 'bin/minutebook.mjs': 'process.exit(10)' });
  expect(await readWith(failing)).toEqual(first);
  fs.rmSync(path.join(folder, 'a', 'damaged.pdf'));
  await expect(readWith(failing)).rejects.toThrow('import failed with test');
});
