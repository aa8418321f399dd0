// The native OCR engine, with the installed `tesseract` and with stand-ins that misbehave.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { engineTip } from '#apps/cli/ocr-options.ts';
import { sentencePicture } from '#fixtures/hostile/codecs/sentence.ts';
import { faxPage } from '#fixtures/hostile/pictures.ts';
import { content, onePage } from '#fixtures/hostile/raw-pdf.ts';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { OcrLimits } from '#pipeline/system/limits.ts';
import { end, minutebook, startCold, until } from '#tests/apps/command.ts';

let folder: string;
const inFolder = (...names: string[]) => path.join(folder, ...names);
const native = ['--ocr-engine', 'native'];

beforeEach(() => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-native-test-'));
  fs.writeFileSync(inFolder('scan.pdf'), faxPage());
});

afterEach(() => {
  vi.unstubAllEnvs();
  fs.rmSync(folder, { recursive: true });
});

async function openReader(limits: Partial<OcrLimits> = {}) {
  const pool = await openOcrPool({ size: 1, engine: 'native', limits });
  onTestFinished(() => pool.close());
  return (languages: OcrLanguage[] = ['eng'], file = 'scan.pdf') =>
    pool.recognise({ path: inFolder(file), page: 1, images: 0, languages });
}

/** Puts a shell script first on PATH as `tesseract`. It logs its process id, then runs `body`. */
function standIn(body: string, version = '5.9.9') {
  const lines = [
    '#!/bin/sh',
    `if [ "$1" = --version ]; then echo tesseract ${version}; exit; fi`,
    `echo $$ >> '${inFolder('pids')}'`,
    body,
  ];
  fs.writeFileSync(inFolder('pids'), '');
  fs.writeFileSync(inFolder('tesseract'), lines.join('\n'), { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}${path.delimiter}${process.env.PATH}`);
}

const started = () => fs.readFileSync(inFolder('pids'), 'utf8').split('\n').filter(Boolean);
const expectNoneLeft = () =>
  expect.poll(() => started().filter((pid) => fs.existsSync(`/proc/${pid}/exe`)), { timeout: 30_000 }).toEqual([]);

describe('the native engine', () => {
  it('reads a page the same after a blank page, and in several languages', async () => {
    fs.writeFileSync(inFolder('blank.pdf'), onePage(content('')));
    const read = await openReader();
    const first = await read();
    expect(await read(['eng'], 'blank.pdf')).toMatchObject({ failed: null, words: [] });
    expect(await read()).toEqual(first);
    for (const { words } of [first, await read(['dan', 'eng'])])
      expect(words.map(({ text }) => text).join(' ')).toBe(sentencePicture.lines.join(' '));
  });

  it('has its own cached pages and records for each Tesseract version, and shares page models', async () => {
    const importWith = (options: string[]) =>
      minutebook(['import', 'scan.pdf', '--store', 'store', '--ocr-languages', 'eng', ...options], folder);
    await importWith([]);
    await importWith(native);
    standIn(`PATH='${process.env.PATH}' exec tesseract "$@"`);
    await importWith(native);
    const count = (pattern: string) => fs.globSync(pattern, { cwd: inFolder('store') }).length;
    expect(['ocr/*/*-eng', 'records/*/*.json', 'pages/*/*'].map(count)).toEqual([3, 3, 1]);
    expect(started()).not.toEqual([]);
  });

  it.each([
    ['reader_timeout', 'exec sleep 300', { pageSeconds: 15 }],
    ['reader_memory', `exec '${process.execPath}' -e 'b = Buffer.alloc(9e8, 1); setTimeout(() => b, 3e5)'`, {}],
    ['reader_crash', 'exit 1', {}],
  ])('fails the page with %s and leaves no process', async (code, body, limits) => {
    standIn(body);
    const read = await openReader(limits);
    expect((await read()).failed).toBe(code);
    expect(started()).toHaveLength(2);
    await expectNoneLeft();
  });

  it('ends when the command is killed', async () => {
    standIn('exec sleep 300');
    const command = startCold(['extract', 'scan.pdf', ...native], folder);
    await until(() => started().length > 0);
    command.kill('SIGKILL');
    await expectNoneLeft();
  });

  it('is refused before any work if tesseract is missing, which doctor reports', async () => {
    const run = (...args: string[]) => end(startCold(args, folder, { PATH: folder }));
    const message = expect.stringContaining('no tesseract on PATH');
    expect(await run('extract', 'scan.pdf', ...native)).toMatchObject({ code: 1, stdout: '', stderr: message });
    expect(await run('doctor')).toMatchObject({ code: 0, stdout: message });
    expect(await run('doctor', ...native)).toMatchObject({ code: 10, stdout: message });
  });

  it('is suggested only if it is installed, after many pages with the default engine', () => {
    vi.stubEnv('PATH', folder);
    expect(engineTip(500, undefined)).toBeNull();
    vi.unstubAllEnvs();
    expect(engineTip(500, undefined)).toContain('--ocr-engine native');
    expect([engineTip(5, undefined), engineTip(500, 'native')]).toEqual([null, null]);
  });

  it('is refused if tesseract is too old', async () => {
    standIn('', '4.1.1');
    const result = await minutebook(['import', 'scan.pdf', ...native], folder);
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining('4.1.1') });
  });
});
