import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { noUsage } from '#assist/endpoint/budget.ts';
import { openRequestFile, readResponses } from '#assist/reading/batch-files.ts';
import { completion } from '../servers/model.ts';
import { answerTo, archiveOf, decisionsOf, minutes, missed, settings, textOf } from './samples.ts';

type Request = { custom_id: string; body: Record<string, unknown> };

const resultOf = (
  request: Request,
  response: object = { status_code: 200, ...completion(answerTo(textOf(request))) },
) => JSON.stringify({ id: 'batch_req_1', custom_id: request.custom_id, response, error: null });

async function batchOf(chunkSize = settings.chunkSize) {
  const archive = await archiveOf(minutes());
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-batch-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  const name = path.join(folder, 'batch.jsonl');
  const skipped: string[] = [];
  return {
    ...archive,
    folder,
    skipped,
    async requests() {
      const file = await openRequestFile(name, archive.store, { ...settings, chunkSize });
      await archive.assistWith(file.send, { chunkSize }).finally(file.close);
      return fs
        .readFileSync(name, 'utf8')
        .split('\n')
        .filter(Boolean)
        .map((line) => JSON.parse(line));
    },
    async respond(content: string | Buffer) {
      fs.writeFileSync(name, content);
      const responses = await readResponses([name], archive.store, noUsage(), (message) => skipped.push(message));
      return (await responses.assist(archive.id, archive.rebuilder)).status;
    },
  };
}

it('takes results in any order and in part, and requests only what is missing', async () => {
  const { requests, respond, record } = await batchOf(300);
  const [first, second] = await requests();
  expect(first).toMatchObject({
    custom_id: expect.stringMatching(/^[\w-]{1,64}$/),
    method: 'POST',
    url: '/v1/chat/completions',
    body: { model: 'scripted' },
  });
  expect(await respond(resultOf(second))).toBe('waiting');
  expect(await requests()).toEqual([first]);
  expect(await respond(resultOf(first))).toBe('applied');
  expect(decisionsOf(await record())).toContain(missed);
  expect(await respond(resultOf(first))).toBe('unchanged');
  expect(await requests()).toEqual([]);
});

it('repeats an expired request, and halves one that was too long', async () => {
  const { requests, respond } = await batchOf();
  const [request] = await requests();
  expect(
    await respond(JSON.stringify({ custom_id: request.custom_id, response: null, error: { code: 'batch_expired' } })),
  ).toBe('failed');
  expect(await requests()).toEqual([request]);
  await respond(resultOf(request, { status_code: 400, body: { error: { code: 'context_length_exceeded' } } }));
  expect(await requests()).toHaveLength(2);
});

it('halves a request whose prompt the server cut', async () => {
  const { requests, respond } = await batchOf();
  const [request] = await requests();
  expect(await respond(resultOf(request, completion(answerTo(textOf(request)), {}, 700)))).toBe('waiting');
  expect(await requests()).toHaveLength(2);
});

it.each([
  { bytes: 16_000, requests: 9 },
  { bytes: 1e6, requests: 1 },
])('starts another file at the limit %j', async (limits) => {
  const { folder, store, assistWith, requests } = await batchOf(300);
  const file = await openRequestFile(path.join(folder, 'out.jsonl'), store, settings, limits);
  await assistWith(file.send, { chunkSize: 300 }).finally(file.close);
  expect(file.paths.map((name) => path.basename(name))).toEqual(['out.jsonl', 'out-2.jsonl']);
  expect(file.paths.map((name) => JSON.parse(fs.readFileSync(name, 'utf8')))).toEqual(await requests());
});

it.each(['utf8', 'utf16le'] as const)('skips and names unusable lines of a Windows file in %s', async (encoding) => {
  const { requests, respond, skipped } = await batchOf();
  const [request] = await requests();
  const lines = [
    resultOf(request),
    '',
    '{"cut',
    JSON.stringify(request),
    resultOf({ ...request, custom_id: `${request.custom_id}0` }),
  ];
  expect(await respond(Buffer.from(`\ufeff${lines.join('\r\n')}`, encoding))).toBe('applied');
  expect(skipped).toEqual(
    [/Line 3 .* not a batch result/, /Line 4 .* not a batch result/, /Line 5 .* no request/].map((text) =>
      expect.stringMatching(text),
    ),
  );
});
