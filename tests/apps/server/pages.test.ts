import { afterAll, describe, expect, it } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { turnedPage } from '#extractors/layout/geometry/rotation.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { textLayerOf } from '#pipeline/public/text-layer.ts';
import { appendInput } from '#pipeline/store/edits/repository.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { pageIndex, pageWords } from '#schemas/text-layer.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { importFile, meetingsIn, volume } from '#tests/pipeline/volumes/samples.ts';
import { granted, testContext } from './context.ts';

const [reader, visitor] = [await granted('read'), await granted('public')];
const site = testContext([...reader.known, ...visitor.known]);
const add = [2, 3].map((page) => ({ page, side: 0, y: 0 }));
await appendInput(site.store, volume.id, () => ({ kind: 'boundary', at: null, data: { add, remove: [] } }));
await importFile(site.store, volume, resolveConfiguration({ split: false }));
const meetings = await meetingsIn(site.store);
const second = meetings[1] ?? expect.fail('The volume was not split.');
const app = await buildServer({ context: site, board: null, logLevel: 'silent' });
afterAll(() => app.close());

const get = (path: string, headers = {}, id = second.id) =>
  app.inject({ url: `/v1/documents/${id}/${path}`, headers: { authorization: `Bearer ${reader.key}`, ...headers } });

describe('the pages of a meeting in a volume', () => {
  it('have words at the offsets and boxes of the evidence', async () => {
    const { text, textSha256, pages } = pageIndex.parse((await get('pages')).json());
    expect(textSha256).toBe(second.extraction.textSha256);
    expect(pages.map(({ number }) => number)).toEqual([2]);
    const words = pageWords.parse((await get('pages/2')).json()).lines.flat();
    expect(words.map(({ start, end }) => text.slice(start, end))).toEqual(words.map((word) => word.text));
    const heading = second.items[0]?.evidence[0] ?? expect.fail('No item was found.');
    expect(words.find(({ start }) => start === heading.start)?.box.slice(0, 2)).toEqual(heading.box.slice(0, 2));
  });

  it('exclude the pages of the other meetings, which are listed', async () => {
    expect((await get('pages/1')).statusCode).toBe(404);
    expect((await get('pages/first')).statusCode).toBe(400);
    expect((await get('meetings')).json().meetings).toEqual(meetings.map(({ id }, i) => ({ id, firstPage: i + 1 })));
  });

  it.each(['pages', 'pages/2', 'meetings', 'original'])('/%s needs a read key and a known id', async (path) => {
    expect((await get(path, { authorization: `Bearer ${visitor.key}`, range: 'bytes=0-9' })).statusCode).toBe(403);
    expect((await get(path, {}, '0'.repeat(64))).statusCode).toBe(404);
  });
});

describe('a text layer', () => {
  const document = documentOf([...Array(30).fill(''), 'The board met in the boathouse and agreed on the budget.']);

  it('leaves out hidden words', () => {
    const copy = structuredClone(document);
    for (const word of copy.pages[0]?.words ?? []) if (word.text === 'boathouse') word.hidden = 'covered';
    const sent = JSON.stringify(textLayerOf(layOut(copy), null).wordsOn(1));
    expect(sent).toContain('budget');
    expect(sent).not.toContain('boathouse');
  });

  it('gives the areas of the other meetings on a page that is displayed sideways', () => {
    const range = { from: { page: 1, side: 0, y: 0.25 }, to: { page: 1, side: 0, y: 0.75 } };
    const turned = { ...document, pages: document.pages.map((page) => turnedPage(page, 90)) };
    expect(textLayerOf(layOut(sliceDocument(turned, range)), range).index.pages).toMatchObject([
      { turn: 270, before: [[631.5, 0, 210.5, 595]], after: [[0, 0, 210.5, 595]] },
    ]);
  });
});

describe('a range of the original', () => {
  const size = volume.bytes.length;

  it.each([
    ['0-0', 0, 0],
    ['10-19', 10, 19],
    ['10-', 10, size - 1],
    ['10-99999999', 10, size - 1],
    ['-5', size - 5, size - 1],
    ['-99999999', 0, size - 1],
  ])('is served for bytes=%s', async (range, start, end) => {
    const { statusCode, headers, rawPayload } = await get('original', { range: `bytes=${range}` });
    expect([statusCode, headers['content-range']]).toEqual([206, `bytes ${start}-${end}/${size}`]);
    expect(rawPayload).toEqual(volume.bytes.subarray(start, end + 1));
  });

  it.each([`${size}-`, '-0', '9-3'])('is refused for bytes=%s', async (range) => {
    const { statusCode, headers } = await get('original', { range: `bytes=${range}` });
    expect([statusCode, headers['content-range']]).toEqual([416, `bytes */${size}`]);
  });

  it.each(['bytes=0-1,5-6', 'pages=1-2', 'bytes=-'])('is ignored for %s', async (range) => {
    expect(await get('original', { range })).toMatchObject({ statusCode: 200, rawPayload: volume.bytes });
  });
});
