// Runs a copy of the package whose model files are damaged.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { goldenFolder } from '#fixtures/golden.ts';
import { modelFolder, readModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { end } from './command.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-damaged-model-'));
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

const alter = (file: string) =>
  fs.writeFileSync(
    file,
    fs.readFileSync(file).map((byte, i) => (i === 100 ? byte ^ 1 : byte)),
  );

describe.each(['network.onnx', 'vocabulary.bin'])('%s', (name) => {
  it.each([
    ['missing', 'is missing', fs.rmSync],
    ['truncated', 'is damaged', (file: string) => fs.truncateSync(file, 1000)],
    ['altered', 'is damaged', alter],
  ])('is refused when %s', (_damage, message, damage) => {
    const folder = fs.mkdtempSync(path.join(scratch, 'model-'));
    fs.cpSync(modelFolder, folder, { recursive: true });
    damage(path.join(folder, name));
    expect(() => readModelFiles(folder)).toThrow(
      expect.objectContaining({ code: 'tagger_unavailable', message: expect.stringContaining(`${name} ${message}`) }),
    );
  });
});

describe('a package with a damaged model', () => {
  const [copy, cwd] = [path.join(scratch, 'package'), path.join(scratch, 'work')];
  const pdf = path.join(goldenFolder, 'da-association', 'source.pdf');
  const node = (args: string[], env = {}) =>
    end(
      spawn(process.execPath, args, {
        cwd,
        env: { PATH: process.env.PATH, ...env },
        stdio: ['ignore', 'pipe', 'pipe'],
        timeout: 60_000,
      }),
    );
  const minutebook = (args: string[], env = {}) => node([path.join(copy, 'bin', 'minutebook.mjs'), ...args], env);

  async function expectRefusal(args: string[], env = {}) {
    const { code, stdout, stderr } = await minutebook(args, env);
    expect(stderr.match(/network\.onnx is damaged/g), stderr).toHaveLength(1);
    expect({ code, stdout, files: fs.readdirSync(cwd) }).toEqual({ code: 10, stdout: '', files: [] });
  }

  beforeAll(() => {
    for (const name of ['package.json', 'bin', 'dist', 'models'])
      fs.cpSync(path.join(packageRoot, name), path.join(copy, name), { recursive: true });
    fs.symlinkSync(path.join(packageRoot, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
    alter(path.join(copy, 'models', 'tagger', 'network.onnx'));
    fs.mkdirSync(cwd);
  });

  it.each([
    ['extract', pdf, '--out', 'records'],
    ['import', pdf],
    ['learn', '--gold', goldenFolder, '--out', 'profile.json'],
  ])('stops %s with one error, before it writes a store, log or failure', (...args) => expectRefusal(args));

  it('stops serve before it listens', async () => {
    const keys = path.join(scratch, 'keys.txt');
    fs.writeFileSync(keys, (await minutebook(['serve', '--new-key', 'read'])).stdout);
    await expectRefusal(['serve', '--port', '0', '--keys', keys]);
  });

  it('stops work before it connects to the queue', async () => {
    let connections = 0;
    const server = net.createServer((socket) => {
      connections += 1;
      socket.destroy();
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await expectRefusal(['work'], { MINUTEBOOK_REDIS_URL: `redis://127.0.0.1:${Object(server.address()).port}` });
    expect(connections).toBe(0);
  });

  it('is reported by doctor', async () => {
    const { code, stdout } = await minutebook(['doctor', '--json']);
    expect(code).toBe(10);
    expect(JSON.parse(stdout)).toContainEqual(expect.objectContaining({ subject: 'tagger', verdict: 'bad' }));
  });

  it('rejects the calls of the library', async () => {
    const script = path.join(copy, 'use.js');
    fs.writeFileSync(
      script,
      `import { extract, openArchive } from 'minutebook';
      const [pdf, store] = process.argv.slice(2);
      const archive = await openArchive(store);
      for (const call of [() => extract(pdf), () => archive.import(pdf)])
        await call().catch((error) => console.log(error.code));
      await archive.close();`,
    );
    expect((await node([script, pdf, path.join(scratch, 'store')])).stdout).toBe('tagger_unavailable\n'.repeat(2));
  });

  it('still extracts with --no-tagger', async () => {
    expect((await minutebook(['extract', pdf, '--no-tagger'])).code).toBe(0);
  });
});
