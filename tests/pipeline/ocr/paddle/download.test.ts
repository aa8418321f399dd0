// Downloading and finding the paddle engine's models.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { hasPaddleModels, modelsFolder, requirePaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { downloadModels } from '#sources/ocr-models.ts';
import { scratchFolder } from '#tests/scratch.ts';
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

  it('asks a busy server again, and says how long to wait for one that stays busy', async () => {
    const pauses = [300, 0];
    await startHub((_, response) =>
      pauses.length > 0
        ? response.writeHead(429, { ratelimit: `"resolvers";r=0;t=${pauses.shift()}` }).end()
        : response.end(content),
    );
    await expect(download()).rejects.toMatchObject({ advice: expect.stringContaining('Wait 5 minutes') });
    await download();
    expect(saved()).toEqual(['a.onnx']);
  });

  it('names the host of a redirect that is blocked, without its signature', async () => {
    const storage = await startHub((_, response) => response.writeHead(403).end());
    await startHub((_, response) => response.writeHead(302, { location: `${storage.url}/file?signature=1` }).end());
    await expect(download()).rejects.toThrow(`redirected to ${new URL(storage.url).host}, and that server answered`);
  });

  it.each([
    [407, /proxy wants a password/],
    [403, /proxy refuses/],
  ])('follows a redirect through its own proxy, and explains a refusal with %i', async (status, message) => {
    const proxy = await startHub((_, response) => response.end());
    proxy.server.on('connect', (_, socket) => socket.on('error', () => undefined).end(`HTTP/1.1 ${status} No\r\n\r\n`));
    await startHub((_, response) => response.writeHead(302, { location: proxy.url.replace('http', 'https') }).end());
    for (const [name, value] of Object.entries({ https_proxy: proxy.url, http_proxy: '', no_proxy: 'none.invalid' }))
      for (const spelling of [name, name.toUpperCase()]) vi.stubEnv(spelling, value);
    await expect(download()).rejects.toThrow(message);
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

  it('the engine still has a version of its own', () => {
    const configuration = resolveConfiguration({});
    const [usual, paddle] = [buildWith(configuration), buildWith({ ...configuration, ocrEngine: 'paddle' })];
    expect(paddle.configHash).not.toBe(usual.configHash);
    expect(paddle.readVersion).toBe(usual.readVersion);
  });
});

it('takes a folder that was typed with quotes', () => {
  vi.stubEnv('MINUTEBOOK_OCR_MODELS', `"${folder}" `);
  expect(modelsFolder()).toBe(folder);
});
