// Downloading and finding the paddle engine's models.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { buildWith } from '../../../../pipeline/config/current-build.ts';
import { downloadModels } from '../../../../pipeline/config/ocr-models/download.ts';
import {
  hasPaddleModels,
  modelsFolder,
  requirePaddleModels,
} from '../../../../pipeline/config/ocr-models/installed.ts';
import { resolveConfiguration } from '../../../../pipeline/config/options.ts';
import { scratchFolder } from '../../../scratch.ts';
import { startHub } from './mock-hub.ts';

let folder: string;
beforeEach(() => {
  folder = fs.mkdtempSync(path.join(scratchFolder(), 'models-'));
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', folder);
});
afterEach(() => void vi.unstubAllEnvs());

describe('the download', () => {
  const content = Buffer.alloc(300_000, 'weights');
  const file = { repository: 'maker/small', revision: 'abc1', name: 'a.onnx', bytes: content.length };
  const files = [{ ...file, sha256: hash('sha256', content) }];
  const download = (more = {}) => downloadModels({ folder, files, signal: new AbortController().signal, ...more });
  const saved = () => fs.readdirSync(path.join(folder, 'small'));

  it('asks for the pinned revision, follows a redirect and reports progress', async () => {
    const hub = await startHub(({ url }, response) =>
      url === '/storage' ? response.end(content) : response.writeHead(302, { location: '/storage' }).end(),
    );
    const progress: number[] = [];
    await download({ onProgress: (bytes: number) => progress.push(bytes) });
    expect(hub.requests).toEqual(['/maker/small/resolve/abc1/a.onnx', '/storage']);
    expect(saved()).toEqual(['a.onnx']);
    expect(fs.readFileSync(path.join(folder, 'small', 'a.onnx')).equals(content)).toBe(true);
    expect(progress[0]).toBeLessThan(content.length);
    expect(progress.at(-1)).toBe(content.length);
  });

  it('keeps a file that is right, and replaces one that is damaged', async () => {
    const hub = await startHub((_, response) => response.end(content));
    await download();
    await download();
    expect(hub.requests).toHaveLength(1);
    fs.truncateSync(path.join(folder, 'small', 'a.onnx'), 10);
    await download();
    expect(fs.statSync(path.join(folder, 'small', 'a.onnx')).size).toBe(content.length);
  });

  it.each<[string, Parameters<typeof startHub>[0], RegExp]>([
    ['a sign-in page', (_, response) => response.end('<h1>Sign in</h1>'), /wrong checksum/],
    ['a file without end', (_, response) => response.write(Buffer.concat([content, content])), /wrong checksum/],
    ['a refusal', (_, response) => response.writeHead(403).end(), /HTTP 403/],
    ['a lost connection', (_, response) => response.write('wei', () => response.destroy()), /does not respond/],
  ])('saves nothing after %s, and says why', async (_, respond, message) => {
    await startHub(respond);
    await expect(download()).rejects.toMatchObject({
      message: expect.stringMatching(message),
      advice: expect.stringContaining('MINUTEBOOK_OCR_MODELS'),
    });
    expect(saved()).toEqual([]);
  });

  it('says that the server cannot be reached', async () => {
    (await startHub(() => {})).stop();
    await expect(download()).rejects.toThrow(/does not respond.*ECONNREFUSED/);
  });

  it('leaves nothing when it is stopped', async () => {
    await startHub((_, response) => response.write('wei'));
    const stopping = new AbortController();
    const onProgress = () => stopping.abort(new Error('stopped'));
    await expect(download({ signal: stopping.signal, onProgress })).rejects.toThrow(/^stopped$/);
    expect(saved()).toEqual([]);
  });

  it('names a folder that cannot be written before it asks for anything', async () => {
    const hub = await startHub((_, response) => response.end(content));
    fs.writeFileSync(path.join(folder, 'small'), '');
    await expect(download()).rejects.toThrow(/^Writing to .*small failed/);
    expect(hub.requests).toEqual([]);
  });
});

describe('without models', () => {
  it('choosing the engine says how to get them', () => {
    expect(hasPaddleModels()).toBe(false);
    expect(() => resolveConfiguration({ ocrEngine: 'paddle' })).toThrow(
      expect.objectContaining({
        code: 'bad_args',
        message: expect.stringContaining(`they are not in ${folder}`),
        advice: expect.stringContaining('minutebook download-ocr-models'),
      }),
    );
  });

  it('a damaged file is named', () => {
    fs.writeFileSync(path.join(folder, 'PP-OCRv6_det_small.onnx'), 'half');
    expect(requirePaddleModels).toThrow(/PP-OCRv6_det_small\.onnx is damaged/);
  });

  it('the engine still has versions of its own', () => {
    const configuration = resolveConfiguration({});
    const [usual, paddle] = [buildWith(configuration), buildWith({ ...configuration, ocrEngine: 'paddle' })];
    expect(paddle.ocrVersion).not.toBe(usual.ocrVersion);
    expect(paddle.configHash).not.toBe(usual.configHash);
    expect(paddle.readVersion).toBe(usual.readVersion);
  });
});

it('takes a folder that was typed with quotes', () => {
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', `"${folder}" `);
  expect(modelsFolder()).toBe(folder);
});
