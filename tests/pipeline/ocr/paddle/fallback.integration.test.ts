// Models that fail: the test after a download, and the pages that Tesseract reads in their place.
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { newKey } from '#apps/server/access-keys.ts';
import type { OcrModels } from '#apps/server/routes/ocr-models.ts';
import { charactersInModel } from '#pipeline/readers/ocr/engine/paddle/alphabet.ts';
import { openPaddle } from '#pipeline/readers/ocr/engine/paddle/paddle.ts';
import { checkReading } from '#pipeline/readers/ocr/paddle/test-line.ts';
import { requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { end, startCold } from '#tests/apps/command.ts';
import { descendantsOf, until } from '#tests/servers/cluster.ts';
import { freePort } from '#tests/servers/program.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { readWorn } from '#tests/upgrade/worn-scan.ts';
import { faultyMinutes } from '../ink/faulty-minutes.ts';
import { startHub } from './mock-hub.ts';
import { testModels } from './test-models.ts';

const scan = path.join(newFolder(), 'minutes.pdf');
fs.writeFileSync(scan, faultyMinutes('none'));

function copiedModels() {
  const folder = newFolder();
  fs.cpSync(testModels(), folder, { recursive: true });
  return folder;
}

/** Until the returned function is called, kills each process below `parent` that loads ONNX Runtime. */
function crashPaddle(parent = 0) {
  const timer = setInterval(() => {
    for (const pid of descendantsOf(parent)) {
      try {
        if (fs.readFileSync(`/proc/${pid}/maps`, 'utf8').includes('libonnxruntime')) process.kill(pid, 'SIGKILL');
      } catch {
        // It has ended by itself.
      }
    }
  }, 100);
  return () => clearInterval(timer);
}

async function run(models: string, paddle: 'works' | 'crashes', ...args: string[]) {
  const command = startCold(args, newFolder(), { MINUTEBOOK_OCR_MODELS: models, HF_ENDPOINT: process.env.HF_ENDPOINT });
  return end(command).finally(paddle === 'crashes' ? crashPaddle(command.pid) : undefined);
}

async function readingIn(store: string) {
  const { record, text } = await readWorn(store);
  const warnings = record.issues.filter((issue) => issue.path.endsWith('/engine'));
  return { id: record.id, text, warnings, paddlePages: record.extraction.coverage.secondEnginePages };
}

describe('a page on which PP-OCR crashes', () => {
  it('is read by Tesseract with a warning, and keeps that text until it is read again', async () => {
    const store = newFolder();
    expect(await run(testModels(), 'crashes', 'import', scan, '--store', store)).toMatchObject({ code: 0 });
    const first = await readingIn(store);
    expect(first).toMatchObject({
      text: expect.stringContaining('Boris Plum'),
      warnings: [{ code: 'OCR_LOW_CONFIDENCE', severity: 'warning', path: '/extraction/pages/0/engine' }],
      paddlePages: undefined,
    });

    const mask = await run(testModels(), 'works', 'corrections', 'mask', first.id, 'Boris Plum', '--store', store);
    expect(mask.code).toBe(0);
    expect(await readingIn(store)).toEqual(first);
    expect(fs.globSync('ocr/*/*/1.json.gz', { cwd: store })).toEqual([expect.not.stringContaining('-paddle')]);

    await run(testModels(), 'works', 'reread', first.id, '--pages', '1', '--store', store);
    expect(await readingIn(store)).toMatchObject({ warnings: [], paddlePages: [1] });
  });

  it('fails if the user has asked for that engine', async () => {
    const { code, stderr } = await run(testModels(), 'crashes', 'extract', scan, '--ocr-engine', 'paddle');
    expect([code, stderr]).toEqual([7, expect.stringContaining('OCR crashed')]);
  });
});

describe('the test of the models', () => {
  it('passes with a file of their characters, as it is downloaded, but not if those are shifted', async () => {
    vi.stubEnv('MINUTEBOOK_OCR_MODELS', testModels());
    const paths = requirePaddleModels();
    const check = (list: string[]) => {
      const characters = path.join(newFolder(), 'inference.yml');
      const items = list.map((one) => `  - '${one.replaceAll("'", "''")}'\n`);
      fs.writeFileSync(characters, `PostProcess:\n  character_dict:\n${items.join('')}`);
      const engine = openPaddle({ ...paths, characters });
      return checkReading(engine).finally(engine.close);
    };
    const [first = '', ...others] = charactersInModel(fs.readFileSync(paths.recognition));
    await check([first, ...others]);
    await expect(check([...others, first])).rejects.toThrow('read the test line as');
  });

  it('fails the download, and keeps auto on Tesseract until doctor finds that they work', async () => {
    const hub = await startHub((_, response) => response.writeHead(404).end());
    const [models, store] = [copiedModels(), newFolder()];
    expect(await run(models, 'crashes', 'download-ocr-models')).toMatchObject({
      code: 10,
      stderr: expect.stringMatching(/do not work on this machine.*read with Tesseract/s),
    });
    await run(models, 'works', 'import', scan, '--store', store);
    expect(await readingIn(store)).toMatchObject({ warnings: [], paddlePages: undefined });

    const verdict = async (paddle: 'works' | 'crashes') => {
      const findings: { subject: string; verdict: string }[] = JSON.parse(
        (await run(models, paddle, 'doctor', '--json')).stdout,
      );
      return findings.find(({ subject }) => subject === 'paddle OCR')?.verdict;
    };
    expect([await verdict('crashes'), await verdict('works')]).toEqual(['bad', 'good']);
    const { stdout } = await run(models, 'works', 'extract', scan);
    expect(JSON.parse(stdout).extraction.coverage.secondEnginePages).toEqual([1]);
    expect(hub.requests).toEqual([]);
  });

  it('is part of the download in the app', async () => {
    const hub = await startHub((_, response) => response.writeHead(404).end());
    const [models, port, { key, line }] = [newFolder(), await freePort(), newKey(['review', 'admin'], '')];
    const variables = { MINUTEBOOK_OCR_MODELS: models, HF_ENDPOINT: hub.url, MINUTEBOOK_API_KEYS: line };
    const server = startCold(['serve', '--store', newFolder(), '--port', String(port)], newFolder(), variables);
    onTestFinished(() => void server.kill());
    await once(server.stderr, 'data');
    const call = async (method: string) => {
      const headers = { authorization: `Bearer ${key}` };
      const response = await fetch(`http://127.0.0.1:${port}/v1/ocr-models`, { method, headers });
      return (await response.json()) as OcrModels;
    };
    const download = async () => {
      await call('POST');
      await until(async () => (await call('GET')).status !== 'downloading');
      return call('GET');
    };
    // The stand-in for Hugging Face has no files with the published checksums.
    fs.cpSync(testModels(), models, { recursive: true });
    await run(models, 'crashes', 'download-ocr-models');
    expect(await download().finally(crashPaddle(server.pid))).toMatchObject({
      status: 'missing',
      problem: expect.stringContaining('do not work on this machine'),
    });
    expect(await download()).toMatchObject({ status: 'installed', problem: null });
  });
});
