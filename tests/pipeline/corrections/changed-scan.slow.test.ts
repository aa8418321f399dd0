// Stored edits keep their effect when OCR reads the same ink differently.
import { describe, expect, it } from 'vitest';
import { anchorOf } from '#extractors/annotations/anchor.ts';
import { placeBlocks, pointersInto } from '#extractors/annotators/model/pointers.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { correctedLine } from '#pipeline/jobs/review/corrections/lines.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { publicView } from '#pipeline/public/view.ts';
import { hasMovedLayer } from '#pipeline/readers/ocr/postprocess/layer-places.ts';
import { withLineInPlace } from '#pipeline/stages/edits/line-in-place.ts';
import { withLineNumbers } from '#pipeline/stages/edits/printed-lines.ts';
import { lineChange } from '#schemas/edits/line-change.ts';
import type { Box, PageModel } from '#schemas/pages.ts';
import { documentOf } from '#tests/extractors/typeset.ts';
import { openLines, openMeeting, readAs } from './meeting.ts';

type Scan = (page: PageModel) => PageModel;

const garbled = { Dexter: { text: 'Bcxlcr' }, Oakes: { text: 'Qnhco' } };
const mask = { op: 'mask', selection: { quote: 'Dexter Oakes' } } as const;

async function openScan(scan: Scan = readAs()) {
  const meeting = await openMeeting({ scan });
  const readAgain = async (again: Scan) => {
    const record = await meeting.extract({ scan: again });
    const view = publicView(record, meeting.textOf({ scan: again })).record;
    return { record, view, shown: JSON.stringify(view) };
  };
  return { ...meeting, readAgain };
}

/** Reads "Oakes" as two words, of which the first is all that an earlier reading had. */
const splitName: Scan = (page) => ({
  ...page,
  words: readAs()(page).words.flatMap((word) => {
    const [x, y, width, height] = word.box;
    const half = (text: string, left: number) => ({ ...word, text, box: [left, y, 0.4 * width, height] as Box });
    return word.text === 'Oakes' ? [half('Oakes', x), half('worth', x + 0.6 * width)] : word;
  }),
});

describe('a mask', () => {
  it.each([
    ['are spelt quite differently', readAs(garbled), /Bcxlcr|Qnhco/],
    ['are partly unread', readAs({ ...garbled, Dexter: null }), /Qnhco/],
    ['are not read at all', readAs({ Dexter: null, Oakes: null }), /Dexter/],
    ['have gained a part', (page: PageModel) => ({ ...readAs()(page), words: splitName(page).words }), /Oakes|worth/],
  ])('covers the ink of words that %s', async (_, again, secret) => {
    const { correct, readAgain } = await openScan();
    await correct(mask);
    const { record, shown } = await readAgain(again);
    expect(shown).not.toMatch(secret);
    expect(shown).toMatch(/had come from.*and Edith Pryor/);
    expect(record.review?.unanchored).toEqual([]);
    expect(record.review?.maskedAreas).toHaveLength(1);
  });

  it('adds no area while the text is the same', async () => {
    const { correct } = await openScan();
    expect((await correct(mask)).review?.maskedAreas).toBeUndefined();
  });

  it('for everywhere covers another occurrence that is now misread', async () => {
    const { correct, readAgain } = await openScan();
    await correct({ op: 'mask', selection: { quote: 'footpath' }, everywhere: true });
    expect((await readAgain(readAs({ footpath: { text: 'Iccljnlb' } }))).shown).toMatch(
      /^(?!.*Iccljnlb).*Edith Pryor/s,
    );
  });

  it('withholds the meeting if the words were in other places before', async () => {
    const { correct, readAgain } = await openScan();
    await correct(mask);
    expect((await readAgain(readAs(garbled, { placesChanged: true }))).view).toBeNull();
  });

  it.each([
    [0, /had come from █/],
    [1, /^null$/],
  ])('trusts only the own boxes of a text layer, here %d points away', async (shift, expected) => {
    const { correct, readAgain } = await openScan();
    await correct(mask);
    const { shown } = await readAgain((page) => {
      const layer = readAs(garbled, { textSource: 'text-layer', layerFinding: 'hidden-layer' })(page);
      return {
        ...layer,
        words: layer.words.map((word) => ({ ...word, box: word.box.with(0, word.box[0] + shift) as Box })),
      };
    });
    expect(shown).toMatch(expected);
  });

  it.each([
    [0, false],
    [14, true],
  ])('knows that a text layer %d points below the ink has moved: %s', (down, expected) => {
    const [printed] = documentOf(['The keeper had seen seven geese there before Easter.']).pages as [PageModel];
    const words = printed.words.map(({ box: [x, y, width, height], ...word }) => ({
      ...word,
      hidden: 'invisible' as const,
      box: [x, y + down, width, height] as Box,
    }));
    const images = [{ box: [0, 0, printed.width, printed.height] as Box, pixelWidth: 2480, pixelHeight: 3508 }];
    expect(hasMovedLayer({ ...printed, words, images } as PageModel, readAs()(printed))).toBe(expected);
  });
});

it('keeps a corrected name, a closed item and a dismissed marker on misread words', async () => {
  const misread = { Bruno: { text: 'Xxwmc' }, 'Marlow,': { text: 'Nqnjcv,' }, ...garbled };
  const marked = { underMarker: true } as const;
  const { correct, readAgain, original } = await openScan(readAs({ Dexter: marked, Oakes: marked }));
  const id = original.attendance.find(({ name }) => name === 'Bruno Marlow')?.id ?? '';
  await correct({ op: 'set', fact: id, values: { name: 'Bruno Marlowe', status: 'excused' } });
  await correct({ op: 'close', fact: 'i2' });
  await correct({ op: 'dismiss-mask', selection: mask.selection });
  const again = {
    ...misread,
    Village: { text: 'Wjjjnqc' },
    Dexter: { ...garbled.Dexter, ...marked },
    Oakes: { ...garbled.Oakes, ...marked },
  };
  const { record, shown } = await readAgain(readAs(again));
  expect(record.review?.unanchored).toEqual([]);
  expect(record.attendance.map(({ name, status }) => `${name} ${status}`)).toEqual([
    'Alma Quill present',
    'Bruno Marlowe excused',
    'Cora Tennant present',
  ]);
  expect(shown).toContain('Bcxlcr Qnhco');
  expect(shown).not.toContain('ducks');
});

it.each(['clear', 'review'] as const)('lets `%s` lapse for words that are read for the first time', async (op) => {
  const { correct, readAgain, textOf } = await openScan(readAs({ Dexter: null, Oakes: null }));
  expect(isCleared(await correct(op === 'review' ? { op, clear: true } : { op }))).toBe(true);
  const { record } = await readAgain(readAs());
  expect(isCleared(record)).toBe(false);
  const text = textOf({ scan: readAs() });
  expect(record.review?.newText?.map(({ start, end }) => text.slice(start, end))).toContain('Dexter Oakes');
});

describe('a corrected line', () => {
  const printed = [
    'The keeper had seen geese there',
    'and a letter came from Owen Tarrant',
    'before the meeting was closed.',
  ];
  const text = 'and a letter came from Owen Tarrant.';
  const gone = Object.fromEntries(printed[1]?.split(' ').map((word) => [word, null]) ?? []);

  it.each([
    ['is misread in another way', {}, { letter: { text: 'Icttcr' }, Owen: { text: 'Qwcn' } }],
    ['has gained the word that the reviewer added', { Tarrant: null }, { Tarrant: { text: 'Tarranl' } }],
    ['is not read any more', {}, gone],
  ])('holds if it %s', async (_, before, after) => {
    const { original, layout } = await openLines(printed, { scan: readAs(before) });
    const input = correctedLine({ record: original, layout }, { op: 'line', selection: { quote: 'letter' }, text });
    const change = lineChange.parse(Object(input.data).changes[0]);
    const { info, pages } = documentOf(printed.flatMap((line) => [line, '']));
    const corrected = pages.flatMap((page) => withLineInPlace(withLineNumbers(readAs(after)(page)), change, 1) ?? []);
    expect(layOut({ info, pages: corrected }).lines.map((line) => line.text)).toEqual(printed.with(1, text));
  });
});

it('finds the words that a model quoted from a misread block', () => {
  const { info, pages } = documentOf(['Present: Ada Finch, Owen Reed and Cora Tennant']);
  const old = layOut({ info, pages: pages.map(readAs({ Owen: { text: 'Owon' }, Reed: { text: 'Rood' } })) });
  const now = layOut({ info, pages: pages.map(readAs()) });
  const blocks = placeBlocks(now, [[anchorOf(old, { start: 0, end: old.bodyEnd })]]);
  const { resolve } = pointersInto(now, blocks, { anchored: 0, dropped: 0 });
  const span = resolve('1|Owon Rood');
  expect(span && now.text.slice(span.start, span.end)).toBe('Owen Reed');
  expect(resolve('1|Hester Quill')).toBeNull();
});
