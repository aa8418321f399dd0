// Installs the package, and uses it. Its dependencies are installed once.
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import checksums from '../../models/tagger/checksums.json' with { type: 'json' };
import { hashesBelow } from '../apps/command.ts';
import { connectMcp } from '../apps/mcp-client.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-install-'));
const inRepository = (file: string) => path.join(packageRoot, file);
const read = (file: string) => fs.readFileSync(inRepository(file), 'utf8');
const text = 'fixtures/golden/da-association';
const scan = 'fixtures/golden-scans/da-association-agenda';

// Removes what `npm run` adds, which would lead back to this checkout.
const fromNpmRun =
  /^(npm_(package|lifecycle|command|node|exec)|npm_config_(\w{0,9}prefix|allow_scripts)|NODE(_ENV|_PATH|_COMPILE_CACHE)?$|INIT_CWD)/;
const systemPath = (process.env.PATH ?? '').split(path.delimiter).filter((folder) => !folder.includes('node_modules'));
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !fromNpmRun.test(name))),
  PATH: systemPath.join(path.delimiter),
};

async function run(cwd: string, command: string, ...args: string[]) {
  const running = promisify(execFile)(command, args, { cwd, env, maxBuffer: 2 ** 26 });
  return (await running.catch((error) => Promise.reject(new Error(`${error.message}\n${error.stdout}`)))).stdout;
}

const install = (cwd: string, ...args: string[]) =>
  run(cwd, 'npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', ...args);

function emptyProject(name: string) {
  const folder = path.join(scratch, name);
  fs.mkdirSync(folder);
  fs.writeFileSync(path.join(folder, 'package.json'), '{ "private": true, "type": "module" }');
  return folder;
}

/** Commits the working tree to a new repository, so that uncommitted changes are tested too. */
async function gitUrl() {
  const repository = path.join(scratch, 'minutebook.git');
  await run(scratch, 'git', 'init', '--bare', repository);
  const git = [
    '--git-dir',
    repository,
    '--work-tree',
    '.',
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@example.org',
  ];
  await run(packageRoot, 'git', ...git, 'add', '--all');
  await run(packageRoot, 'git', ...git, 'commit', '--quiet', '--no-gpg-sign', '--message', 'Snapshot');
  return `git+${pathToFileURL(repository)}`;
}

const prefix = path.join(scratch, 'global æ');
const folder = emptyProject('local æ');
const installed = {
  git: path.join(prefix, 'lib', 'node_modules', 'minutebook'),
  tarball: path.join(folder, 'node_modules', 'minutebook'),
};
const minutebook = (...args: string[]) => run(folder, path.join(folder, 'node_modules', '.bin', 'minutebook'), ...args);
let tarball: string;

beforeAll(async () => {
  const packed = await run(packageRoot, 'npm', 'pack', '--silent', '--pack-destination', scratch);
  tarball = path.join(scratch, packed.trim());
  // A global install from git is the one that scripts/prepare.mjs must repair.
  await install(scratch, await gitUrl(), '--global', '--prefix', prefix);
  // npm keeps the dependencies that it finds in a project, if they are the versions that the tarball asks for.
  await run(folder, 'cp', '-al', path.join(installed.git, 'node_modules'), 'node_modules');
  await install(folder, tarball, '--ignore-scripts');
  fs.cpSync(inRepository(`${text}/source.pdf`), path.join(folder, 'minutes', 'meeting.pdf'));
});
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

it('packs compiled code and declarations, and no sources or tests', async () => {
  const files = (await run(scratch, 'tar', '-tzf', tarball)).trim().split('\n');
  expect(files).toEqual(
    expect.arrayContaining([
      'package/dist/index.js',
      'package/dist/review/index.html',
      'package/dist/types/index.d.ts',
      'package/docs/tutorial.md',
      'package/docs/example/book/0001.jpg',
      'package/docs/pictures/archive.png',
      ...Object.keys(checksums).map((name) => `package/models/tagger/${name}`),
    ]),
  );
  expect(files.filter((file) => /(?<!\.d)\.ts$|\/tests\//.test(file))).toEqual([]);
});

describe('the git URL, in a global install', () => {
  it('has the files of the tarball', () => {
    const [git, packed] = [installed.git, installed.tarball].map((root) =>
      hashesBelow(root, (file) => !file.startsWith('node_modules')),
    );
    expect(git).toEqual(packed);
  });

  it.each([text, scan])('extracts the golden record of %s', async (golden) => {
    const record = await run(
      scratch,
      path.join(prefix, 'bin', 'minutebook'),
      'extract',
      inRepository(`${golden}/source.pdf`),
    );
    expect(record).toBe(read(`${golden}/expected.json`));
  });
});

describe('the tarball, in a local install', () => {
  it.each([text, scan])('extracts the golden record of %s, with the packed tagger', async (golden) => {
    const record = await minutebook('extract', inRepository(`${golden}/source.pdf`));
    expect(record).toBe(read(`${golden}/expected.json`));
    if (golden === text) expect(record).toMatch(/"rule": ?"tagger-/);
  });

  it('installs no second Node.js, and none of the packages that are compiled in', () => {
    const unneeded = /^(?:node-linux-.+|natural|mongoose|pg|commander)$/;
    expect(fs.readdirSync(path.join(folder, 'node_modules')).filter((name) => unneeded.test(name))).toEqual([]);
  });

  it('tells a user of Node.js 22 what to install, as a command and as a library', async () => {
    await install(emptyProject('old'), 'node@22');
    const old = (...args: string[]) => run(folder, path.join(scratch, 'old/node_modules/.bin/node'), ...args);
    const advice = 'minutebook needs Node.js 26 or later, and this is 22.';
    await expect(old('node_modules/.bin/minutebook', 'status')).rejects.toThrow(advice);
    await expect(old('--eval', "import('minutebook').then((m) => m.extract('minutes/meeting.pdf'))")).rejects.toThrow(
      advice,
    );
  });

  it('imports and searches, also for an assistant', async () => {
    await minutebook('import', 'minutes');
    expect(JSON.parse(await minutebook('search', 'hegn', '--json')).hits[0].title.text).toBe('Nyt hegn mod stien');
    const args = [path.join(installed.tarball, 'bin/minutebook.mjs'), 'mcp', '--store', `${folder}/minutes-store`];
    const { client, results } = await connectMcp(process.execPath, args);
    const rows = await results('sql', { sql: 'SELECT title FROM items' }).finally(() => client.close());
    expect(rows).toContainEqual({ title: 'Nyt hegn mod stien' });
  });

  it('publishes a site with its style sheet and search index', async () => {
    await minutebook('import', 'minutes');
    await minutebook('publish', '--out', 'site', '--unreviewed', '--no-pdf');
    for (const file of ['assets/site.css', 'search/pagefind.js'])
      expect(fs.statSync(path.join(folder, 'site', file)).size).toBeGreaterThan(0);
  });

  it('loads every command and runs the demo', async () => {
    expect(await minutebook('help', '--all')).toContain('serve');
    expect(JSON.parse(await minutebook('demo', '--json')).type).toBe('minutes');
  });

  it('loads every compiled chunk with the installed dependencies', async () => {
    const script = "for (const name of fs.readdirSync('.')) await import('./' + name); console.log('loaded');";
    expect(await run(path.join(installed.tarball, 'dist/chunks'), process.execPath, '--eval', script)).toBe('loaded\n');
  });

  const example = (language: string) => read('docs/library.md').split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';

  it('runs the library example of the manual', async () => {
    fs.writeFileSync(path.join(folder, 'example.js'), example('js'));
    const output = await run(folder, 'node', 'example.js');
    expect(output).toMatch(/^2018-04-17 \d\d items\n1\/1\n1 read, 0 failed\np\. \d: Budget/);
    expect(output).toMatch(/^[1-9]\d? adopted\nupsert meeting\.pdf$/m);
  });

  it('type-checks the examples against the declarations', async () => {
    const misuse = '// @ts-expect-error\nrecord.meeting.unknownField;\n';
    fs.writeFileSync(path.join(folder, 'typed.ts'), example('js') + example('ts') + misuse);
    const options = ['--noEmit', '--strict', '--module', 'nodenext'];
    expect(await run(folder, process.execPath, inRepository('node_modules/.bin/tsc'), ...options, 'typed.ts')).toBe('');
  });
});
