// The main commands load no heavy code that they do not need. One static import is enough to double their start-up time.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { end, fillFolder, minutebook, program, starter } from './command.ts';

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-loaded-'));
const start = starter(process.execPath, `--import=${import.meta.resolve('./programs/list-modules.ts')}`, program);

beforeAll(async () => {
  await fillFolder(path.join(folder, 'minutes'), 1);
  expect((await minutebook(['import', 'minutes'], folder)).code).toBe(0);
});
afterAll(() => fs.rmSync(folder, { recursive: true, force: true }));

/** The modules in the command's own process. A bundle names each of its source files in a comment. */
async function loadedBy(args: readonly string[]): Promise<string[]> {
  const list = path.join(folder, `${args[0]}.txt`);
  expect(await end(start(args, folder, { LOADED_MODULES: list }))).toMatchObject({ code: 0 });
  const urls = fs.readFileSync(list, 'utf8').trim().split('\n');
  return urls.flatMap((url) =>
    url.startsWith('file:') && !url.includes('/node_modules/')
      ? (fs.readFileSync(fileURLToPath(url), 'utf8').match(/(?<=^\/\/ )\S+\.[cm]?[jt]s$/gm) ?? [])
      : url,
  );
}

const servers = /node_modules\/(fastify|bullmq|ioredis|minio|undici)\//;
const parsers = /node_modules\/(pdfjs-dist|tesseract\.js|onnxruntime-\w+|@napi-rs)\/.*js$/;
const extraction = /^extractors\/(layout|meetings|outline|parse|resolve|rules|tagger)\//;
const wordLists = /^languages\/compiled\/(word-lists|letters)/;
const catalogueWriting = /^catalogue\/write-changes|node_modules\/(compromise|libphonenumber-js)\//;
const heavy = [servers, parsers, extraction, wordLists, catalogueWriting];

test.for([
  { args: ['extract', 'minutes'], own: 'operations/tasks/process/extract.ts', unneeded: [/^node:sqlite/] },
  {
    args: ['search', 'bench'],
    own: 'catalogue/search/search.ts',
    unneeded: [/^pipeline\/(jobs\/workers|system\/processes)\//],
  },
  { args: ['status'], own: 'operations/tasks/store/status.ts', unneeded: [/^catalogue\/search\/search/] },
])('$args.0 loads only what it needs', async ({ args, own, unneeded }) => {
  const loaded = await loadedBy(args);
  expect(loaded).toContain(own);
  expect(loaded.filter((name) => [...heavy, ...unneeded].some((pattern) => pattern.test(name)))).toEqual([]);
});

test('an import leaves the extraction to its workers', async () => {
  await fillFolder(path.join(folder, 'minutes'), 2);
  const loaded = await loadedBy(['import', 'minutes']);
  expect(loaded).toContain('catalogue/write-changes.ts');
  const unneeded = [servers, parsers, /^pipeline\/pipeline\.ts|^extractors\/(resolve|rules)\//];
  expect(loaded.filter((name) => unneeded.some((pattern) => pattern.test(name)))).toEqual([]);
});
