// Tape, streaky markers and their harmless look-alikes, with the true boxes of the words in place of an engine.
import { describe, expect, it } from 'vitest';
import { coversOn } from '#pipeline/readers/ocr/covers/covers.ts';
import { markedWords } from '#pipeline/readers/ocr/inspect/erased-words.ts';
import type { Box } from '#schemas/pages.ts';
import { type Cover, coveredScan, film, type Sheet, streaky, tape } from './covered-scans.ts';

const hiding: Record<string, Cover> = {
  'thick tape': tape(0.03),
  'thin tape': tape(0.2),
  'cream tape': tape(0.1, '250,244,225'),
  'level streaks': streaky(),
  'upright streaks': streaky({ degrees: 90 }),
  'slanting streaks': streaky({ degrees: 40 }),
  'wide streaks': streaky({ widths: [11, 5], light: 0 }),
  'uneven streaks': streaky({ widths: [4, 2, 9, 4, 5, 1, 7, 5] }),
  'black streaks': streaky({ dark: 0.95 }),
  'blue streaks': streaky({ dark: 0.75, colour: '20,30,140' }),
};

const harmless: Record<string, Cover> = {
  'a worn ribbon': tape(0.4),
  highlighter: film('rgba(255,240,0,0.4)'),
  'dry highlighter': streaky({ dark: 0.3, light: 0.05 }),
  'a shaded row': film('rgba(0,0,0,0.3)'),
  'a line through them': (pen, [left, top, width]) => film('#111')(pen, [left, top + 28, width, 3]),
};

const lines = [
  'A letter from [Kathleen Quill] was read.',
  '[Morris Vance] wrote about the hall.',
  'The clerk had answered [Abigail Pryce]',
  '[The tenant is behind with the rent.]',
];

const scanWith = (cover: Cover, sheet: Sheet) =>
  coveredScan(['Minutes of the Parish Council', ...lines.map((line) => [line, cover] as const)], sheet);
const boxesOf = (words: ReturnType<typeof scanWith>['words']) => words.map(({ box }) => box);

describe.each<Sheet>([{ dpi: 300 }, { dpi: 200, paper: '#ddd', face: 'serif' }])('on the sheet %j', (sheet) => {
  it.each(Object.entries(hiding))('finds the words under %s, read or not', (_, cover) => {
    const { placed, words } = scanWith(cover, sheet);
    const covered = words.flatMap(({ isCovered }, index) => (isCovered ? index : []));
    expect(coversOn(placed, boxesOf(words))).toEqual({ words: covered, places: [] });
    const unread = coversOn(placed, boxesOf(words.filter(({ isCovered }) => !isCovered)));
    const rows = new Set(unread.places.map(([, top, , height]) => Math.round(((top + height) / 0.24 - 150) / 90)));
    expect([unread.words, [...rows].sort()]).toEqual([[], [1, 2, 3, 4]]);
  });

  it.each(Object.entries(harmless))('leaves the words with %s alone', (_, cover) => {
    const { placed, words } = scanWith(cover, sheet);
    expect(coversOn(placed, boxesOf(words))).toEqual({ words: [], places: [] });
  });
});

it('leaves heavy capitals alone', () => {
  const { placed, words } = coveredScan(['MINUTES OF THE ANNUAL MEETING', 'ZONING BOARD, NEW WING'], { face: 'bold' });
  expect(coversOn(placed, boxesOf(words))).toEqual({ words: [], places: [] });
});

describe('a text layer', () => {
  const plain = ['Minutes of the Parish Council', 'Members thanked the caretaker.', 'Nothing else was discussed.'];
  function marked(lines: Parameters<typeof coveredScan>[0], shift = 0) {
    const { placed, words } = coveredScan(lines, { dpi: 150 });
    const layer = words.map(({ box: [left, top, width, height] }) => ({
      box: [left + shift, top, width, height] as Box,
      sideways: false,
      hasLetters: true,
    }));
    return markedWords(placed, layer).markedWords?.map((index) => words[index]?.text);
  }

  it.each([
    ["We read [Kathleen]'s letter.", "Kathleen's"],
    ['[Trimble]s have written again.', 'Trimbles'],
    ['A letter came from Y[ardley]', 'Yardley'],
  ])('has a covered word if white paint leaves only an end of it: %s', (line, word) => {
    expect(marked([...plain, [line, tape(0)]])).toEqual([word]);
  });

  it.each([-24, 24])('has none if it lies %i points beside its ink', (shift) => {
    expect(marked(plain, shift)).toEqual([]);
  });
});
