// Sends the app's requests to the upload route, and compares what arrives with what `import` opens.
import path from 'node:path';
import { zipSync } from 'fflate';
import { afterAll, expect, it } from 'vitest';
import { requestsFor } from '#apps/review/archive/upload/requests.ts';
import { buildServer } from '#apps/server/server.ts';
import { type InputFile, openInputFile } from '#pipeline/jobs/intake/files/input-files.ts';
import { listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { docx, paragraph, run, tei } from '#tests/pipeline/formats/documents.ts';
import { folderWith, image } from '#tests/pipeline/formats/folder.ts';
import { head, pageFile } from '#tests/pipeline/transcriptions/page-files.ts';
import { granted, testContext } from '../server/context.ts';

async function open(file: InputFile) {
  const { original, transcription, release } = await openInputFile(file, { maxBytes: 1e7 });
  await release();
  const { sha256: id, name, size } = original;
  return { id, name, size, duplicate: false, pages: transcription?.map(({ bytes }) => bytes) };
}

const received: Awaited<ReturnType<typeof open>>[] = [];
const { key, known } = await granted('write');
const context = testContext(known);
Object.assign(context.intake, {
  queue: { depth: async () => new Proxy({}, { get: () => ({ waiting: 0, delayed: 0 }) }) },
  openBatch: async () => '20240101T000000Z-000000',
  closeBatch: async () => {},
  accept: async (file: InputFile) => received[received.push(await open(file)) - 1],
});
const app = await buildServer({ context, board: null, logLevel: 'silent' });
afterAll(() => app.close());

function post(file: File, query = '') {
  const body = new FormData();
  body.append('files', file);
  return app.inject({
    method: 'POST',
    url: `/v1/documents${query}`,
    headers: { authorization: `Bearer ${key}` },
    body,
  });
}

const text = 'The bench will be repaired.';
const texts = {
  'a.TXT': text,
  'b.md': text,
  'c.html': `<p>${text}</p>`,
  'd.docx': docx(paragraph(run(text))),
  'e.xml': tei(`<p>${text}</p>`),
};
const scan = image('exif-rotated.jpg');

it.each<[string, Record<string, string | Uint8Array>, object, number]>([
  ['chosen texts', texts, {}, 5],
  ['a transcription without an image', { '1.xml': pageFile(head) }, {}, 1],
  ['an export', { 'f/1.jpg': scan, 'f/page/1.xml': pageFile(head), 'f/log.txt': text }, {}, 1],
  ['copies of an image', { 'f/1.jpg': scan, 'f/1.jp2': 'unread' }, {}, 1],
  ['texts in a folder', { 'f/a/1.txt': text, 'f/README.txt': 'Scanned in May.' }, { textFiles: true }, 1],
  ['texts in a ZIP file', { 'a.zip': zipSync({ '1.txt': Buffer.from(text) }) }, { textFiles: true }, 1],
  [
    'pages',
    { 'f/a/1.jpg': scan, 'f/a/2.jpg': scan, 'f/b/10.txt': 'End', 'f/b/2.txt': text },
    { textFiles: true, joinPages: true },
    2,
  ],
])('takes %s as import does', async (_, content, given, count) => {
  const options = { textFiles: false, joinPages: false, ...given };
  const files = Object.entries(content).map(([name, bytes]) => new File([Buffer.from(bytes)], name));
  received.length = 0;
  for (const { file, textFiles, joinPages } of await requestsFor(files, options)) {
    const { statusCode, body } = await post(file, `?textFiles=${textFiles}&joinPages=${joinPages}`);
    expect(statusCode, body).toBe(202);
  }
  const folder = folderWith(content);
  const named = new Set(files.map(({ name }) => path.join(folder, name.split('/')[0] ?? '')));
  const { sources } = await listSources([...named], null, options);
  expect(received).toHaveLength(count);
  expect(received).toEqual(expect.arrayContaining(await Array.fromAsync(sources, open)));
});

it('refuses a text unless it is asked for', async () => {
  expect((await post(new File([text], 'a.txt'))).json()).toMatchObject({ code: 'not_pdf' });
  expect((await post(new File([text], 'a.txt'), '?textFiles=yes')).statusCode).toBe(400);
});
