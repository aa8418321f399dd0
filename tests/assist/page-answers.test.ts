import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { placeLines } from '#assist/transcription/alignment.ts';
import type { PageAnswer } from '#assist/transcription/prompt.ts';
import { refusalOf } from '#assist/transcription/refusals.ts';
import { viewsOf } from '#assist/transcription/request.ts';
import { storedPage, withoutEmptyLines } from '#assist/transcription/stored-page.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { PageInk } from '#pipeline/public/pdf-writer/messages.ts';
import { onScan, pageFile, region as written } from '../pipeline/transcriptions/page-files.ts';

const texts = (count: number) =>
  Array.from(
    { length: count },
    (_, at) => `Bill ${at}${at % 4 === 3 ? ' was paid' : ' for the repair of the roof was read'}`,
  );
const region = (lines: string[], left = 100, right = 600, top = 100) => ({
  kind: 'body' as const,
  left,
  right,
  lines: lines.map((text, at) => ({ y: top + 30 * at, text })),
});
const answer = (...regions: PageAnswer['regions']): PageAnswer => ({ rotation: 0, regions });
const inkOf = (lines: string[], left = 100): PageInk => ({
  width: 1000,
  height: 1000,
  spacing: 30,
  lines: lines.map((text, row) => Array.from(text, (_, at) => [left + 12 * at, 100 + 30 * row])),
});
const ink = inkOf(texts(16));

it.each([
  ['seems blank', texts(2), inkOf([])],
  ['seems blank', texts(2), inkOf(Array(20).fill('edge'), 0)],
  ['repeats itself', [...texts(8), ...Array(8).fill('and the chairman thanked the members')], ink],
  ['repeats itself', [...texts(8), ...texts(8)], ink],
  ['repeats itself', [...texts(15), 'and so '.repeat(40)], ink],
  ['has 30 lines, but the page has about 16', texts(30), ink],
  ['has 7 lines, but the page has about 16', texts(7), ink],
  ['has 0 lines', [], ink],
  ['more text than the page has ink', texts(3), inkOf(['stain'])],
  ['more text than a page', texts(700), ink],
])('refuses an answer: %s', (reason, lines, page) => {
  expect(refusalOf(answer(region(lines)), page)).toContain(reason);
});

it('accepts a close column of equal decisions, and no text for a blank page', () => {
  const columns = answer(region(texts(16)), region(Array(16).fill('Approved as proposed'), 610, 850));
  expect(refusalOf(columns, inkOf(Array(16).fill('x'.repeat(62))))).toBeNull();
  expect(refusalOf(answer(), inkOf([]))).toBeNull();
});

it.each([-40, 0, 30])('places lines whose stated heights are off by %d, around one that was left out', (offset) => {
  const whole = region(texts(16), 100, 600, 100 + offset);
  const lines = whole.lines.toSpliced(5, 1);
  const placed = placeLines(answer({ ...whole, lines }), ink);
  expect(lines.map((line) => placed?.get(line))).toEqual(ink.lines.toSpliced(5, 1));
});

it('keeps sloping lines apart, where one ends level with the start of the next', () => {
  const lines = ink.lines.map((line) => line.map(([x, y]): [number, number] => [x, y + (x - 350) / 17]));
  expect([...(placeLines(answer(region(texts(16))), { ...ink, lines })?.values() ?? [])]).toEqual(lines);
});

it('stores margins, struck words and illegible numbers as such', () => {
  const tidy = withoutEmptyLines(answer({ ...region(['⟦not ever⟧ paid\u0000 1[?]0', ' ', '⟦⟧']), kind: 'margin' }));
  const { regions } = JSON.parse(gunzipSync(storedPage(1, 'm', tidy, ink, null).bytes).toString());
  const words = [{ text: 'not', struck: true }, { text: 'ever', struck: true }, { text: 'paid' }, { text: '[?]' }];
  expect(regions).toEqual([{ furniture: 'margin', lines: [{ words }] }]);
});

it.each([
  [600, 850, 1],
  [2480, 3508, 4],
  [5000, 3500, 7],
  [1000, 20_000, 6],
])('sends a scan of %d × %d pixels as %d images within the limits', (pixelWidth, pixelHeight, count) => {
  const [width, height] = [pixelWidth / 4, pixelHeight / 4];
  const views = viewsOf({ width, height, images: [{ box: [0, 0, width, height], pixelWidth, pixelHeight }] });
  expect(views).toHaveLength(count);
  expect(
    views.filter((view) => Math.min(view.width, view.height) > 768 || Math.max(view.width, view.height) > 1456),
  ).toEqual([]);
  const [x = 0, y = 0, wide = 0, high = 0] = views.at(-1)?.box ?? [];
  expect([x + wide, y + high]).toEqual([expect.closeTo(width), expect.closeTo(height)]);
});

it('reads columns of names before the text beside them, one name a line', async () => {
  const [present, absent] = [
    ['Present', 'Finch', 'Plum', 'Reed'],
    ['Absent', 'Oakes', 'Quill', 'Marlow'],
  ];
  const { info, pages } = await onScan(
    pageFile(written(30, 0, present), written(30, 6, absent), written(400, 1, texts(12))),
  );
  const { text } = layOut({
    info,
    pages: pages.map((page) => ({ ...page, machineTranscription: { model: 'm', placed: true } })),
  });
  expect(text.split('\n').slice(0, 8)).toEqual([...present, ...absent]);
});
