// Runs a copy of the package that cannot render pages, and then repairs it. The tests run in order.
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { testPdf } from '#pipeline/readers/ocr/render/test-page.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { end } from './command.ts';

const scratch = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-broken-renderer-'));
const at = (name: string) => path.join(scratch, name);
const renderer = 'node_modules/pdfjs-dist/legacy/build/pdf.mjs';
afterAll(() => fs.rmSync(scratch, { recursive: true, force: true }));

beforeAll(() => {
  for (const name of ['package.json', 'bin', 'dist', 'models', 'node_modules/pdfjs-dist'])
    fs.cpSync(path.join(packageRoot, name), at(name), { recursive: true });
  for (const name of fs.readdirSync(path.join(packageRoot, 'node_modules')))
    if (name !== 'pdfjs-dist') fs.symlinkSync(path.join(packageRoot, 'node_modules', name), at(`node_modules/${name}`));
  const source = fs.readFileSync(at(renderer), 'utf8');
  fs.writeFileSync(at(renderer), source.replace(/^function getDocument\(.*\{$/m, '$& throw new Error("broken");'));
  fs.writeFileSync(at('text.pdf'), testPdf());
  fs.copyFileSync(path.join(packageRoot, 'fixtures/golden-scans/da-association-agenda/source.pdf'), at('scan.pdf'));
  // As on macOS, where /var is a link.
  fs.mkdirSync(at('private'));
  fs.symlinkSync(at('private'), at('var'));
});

function minutebook(...args: string[]) {
  const env = { PATH: process.env.PATH, TMPDIR: at('var') };
  const command = [at('bin/minutebook.mjs'), ...args, '--json'];
  return end(spawn(process.execPath, command, { cwd: scratch, env, stdio: ['ignore', 'pipe', 'pipe'] }));
}

it('is reported by doctor', async () => {
  const { code, stdout } = await minutebook('doctor');
  expect(JSON.parse(stdout).filter(({ verdict }: { verdict: string }) => verdict === 'bad')).toMatchObject([
    { subject: 'OCR', says: expect.stringContaining('Scans cannot be read') },
  ]);
  expect(code).toBe(10);
});

it('fails a scan as a crash that is not cached, and still reads text', async () => {
  const { code, stdout } = await minutebook('import', 'text.pdf', 'scan.pdf', '--jobs', '1');
  expect(JSON.parse(stdout)).toMatchObject({ read: 1, failures: [{ code: 'reader_crash', count: 1 }] });
  expect(stdout).toContain('minutebook doctor');
  expect(code).toBe(7);
  expect(fs.existsSync(at('minutes-store/ocr'))).toBe(false);
});

it('reads the scan in a retry after the repair, with the temporary folder behind a link', async () => {
  fs.copyFileSync(path.join(packageRoot, renderer), at(renderer));
  const { code, stdout } = await minutebook('retry', '--ocr-languages', 'dan');
  expect(JSON.parse(stdout)).toMatchObject({ read: 1, partlyRead: 0, failed: 0 });
  expect(code).toBe(0);
});
