// Folders of images give the documents that release 0.5.0 made of them.
import fs from 'node:fs';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { metadataIn, suppliedBy } from '#extractors/annotators/metadata/state.ts';
import { pageXml, writeFiles } from '#fixtures/transcribed/formats.ts';
import { type ListingOptions, listSources } from '#pipeline/jobs/intake/files/listing.ts';
import { eachNewContent } from '#pipeline/jobs/intake/local/entries.ts';
import { findingAidFrom, type MetadataOptions } from '#pipeline/stages/edits/metadata/finding-aid.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import type { Replacement } from '#schemas/replacement.ts';
import { folderWith, image } from './folder.ts';

const [jpeg, png, jp2] = [image('exif-rotated.jpg'), image('transparent.png'), image('grey.jp2')];
const padded = (bytes: Buffer, length = 1) => Buffer.concat([bytes, Buffer.alloc(length)]);
const text = Buffer.from(pageXml({ lines: [] }, '1.jpg'));
const build = buildWith({ ocr: 'never', limits: {} });

/** Stores the PDFs without reading them. Each import gives its files as `new`, `stored` or an error code. */
function openArchive() {
  const store = openMemoryStore();
  const [superseded, ids] = [[] as string[], [] as string[]];
  const onReplacement = ({ name, replaces }: Replacement) => void superseded.push(...replaces.map(() => name));
  async function add(folder: string, options: ListingOptions & MetadataOptions & { maxBytes?: number } = {}) {
    const { sources } = await listSources([folder], null, options);
    const context = { store, build, maxBytes: options.maxBytes ?? 1e6, log: null };
    const entries = eachNewContent(sources, context, { aid: await findingAidFrom(options), onReplacement });
    return Array.fromAsync(entries, async (entry) => {
      if ('outcome' in entry) return `${entry.outcome.source.name} ${entry.outcome.fault?.code}`;
      const { sha256, path, stored } = entry.task.original;
      if (!stored) await store.putIfAbsent(keys.original(sha256), fs.readFileSync(path));
      await entry.release?.();
      ids.push(sha256);
      return `${entry.source.name} ${stored ? 'stored' : 'new'}`;
    });
  }
  return { store, add, superseded, ids };
}

const book = (files: Record<string, Uint8Array>) => writeFiles(`${folderWith({})}/book`, files);
const transcribed = { '1.jpg': jpeg, '2.png': png, 'page/1.xml': text };

it.each([
  ['cut off', { '3.jpg': jpeg.subarray(0, 200) }],
  ['empty', { '3.jpg': Buffer.alloc(0) }],
])('imports the other images of a transcribed folder if one is %s', async (_, damaged) => {
  const files = { ...transcribed, ...damaged };
  const expected = ['1.jpg new', '2.png new', '3.jpg not_pdf'];
  expect(await openArchive().add(book(files))).toEqual(expected);
  expect(await openArchive().add(book({ 'a.zip': zipSync(files) }))).toEqual(expected);
  expect(await openArchive().add(book(files), { joinPages: true })).toEqual(['book not_pdf']);
});

it('does not take a stored volume apart because an image has been damaged since', async () => {
  const [{ add }, folder] = [openArchive(), book(transcribed)];
  expect(await add(folder)).toEqual(['book new']);
  expect(await add(writeFiles(folder, { '2.png': png.subarray(0, 50) }))).toEqual(['book not_pdf']);
});

it('limits each image by fileBytes, and keeps the restriction of their folder', async () => {
  const { add, store, ids } = openArchive();
  const files = {
    'closed/1.jpg': padded(jpeg, 20_000),
    'closed/2.jpg': padded(jpeg, 20_001),
    'closed/page/1.xml': text,
  };
  expect(await add(book(files), { maxBytes: 50_000, pathPattern: '{access}' })).toEqual(['closed new']);
  const three = { ...files, 'closed/3.jpg': padded(jpeg, 20_002) };
  const other = openArchive();
  expect(await other.add(book(three), { maxBytes: 50_000, pathPattern: '{access}' })).toEqual([
    '1.jpg new',
    '2.jpg new',
    '3.jpg new',
  ]);
  for (const [own, id] of [[store, ids[0]] as const, ...other.ids.map((one) => [other.store, one] as const)])
    expect(suppliedBy(metadataIn(await readInputs(own, id ?? ''))).restricted).toBe(true);
});

it('keeps images apart that were stored singly, unless asked to join them', async () => {
  const [{ add, superseded }, folder] = [openArchive(), book(transcribed)];
  await add(folder, { transcriptions: false });
  expect(await add(folder)).toEqual(['1.jpg stored', '2.png stored']);
  expect([await add(folder, { joinPages: true }), superseded]).toEqual([['book new'], ['book', 'book']]);
  expect(await add(folder)).toEqual(['book stored']);
});

it('does not relate volumes that only share a cover', async () => {
  const { add, superseded } = openArchive();
  for (const length of [1, 2])
    await add(book({ '1.png': png, '2.jpg': padded(jpeg, length), '3.jpg': padded(jpeg, 10 + length) }), {
      joinPages: true,
    });
  expect(superseded).toEqual([]);
});

const masters = { '1.jp2': jp2, '2.JP2': image('rgb-tiled.jp2') };
const copies = { '1.jpg': jpeg, '2.png': png };

it.each([
  ['copies', copies],
  ['JPEG 2000 files', masters],
])('finds a folder whose %s were joined before', async (_, earlier) => {
  const { add } = openArchive();
  await add(book(earlier), { joinPages: true });
  expect(await add(book({ ...masters, ...copies }), { joinPages: true })).toEqual(['book stored']);
  expect(await add(book({ ...masters, ...copies, 'page/1.xml': text }))).toEqual(['book stored']);
});

it('skips a single JPEG 2000 file that has a copy', async () => {
  const files = { ...masters, '1.jpg': jpeg };
  for (const folder of [book(files), book({ 'a.zip': zipSync(files) })])
    expect(await openArchive().add(folder)).toEqual(['1.jpg new', '2.JP2 new']);
});
