// PP-OCR reads clean scans in common office fonts, and keeps their spaces.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { openOcrPool } from '#pipeline/readers/ocr/pool.ts';
import { officeFonts, officeMinutes, officePage, type Typesetting } from './office-pages.ts';
import { scanOf } from './scan-file.ts';
import { testModels } from './test-models.ts';

const pool = await openOcrPool({ size: 1 });
beforeAll(() => void vi.stubEnv('MINUTEBOOK_OCR_MODELS', testModels()));
afterAll(async () => {
  vi.unstubAllEnvs();
  await pool.close();
});

const geometricFont = officeFonts['URW Gothic (Century Gothic)'];

const settings = [
  [officeMinutes.dan, { dpi: 200 }],
  [officeMinutes.eng, { dpi: 200, thin: true }],
  [officeMinutes.eng, { dpi: 300, justified: true }],
  [officeMinutes.dan, { dpi: 300, thin: true }],
] as const;

async function wordsRead(lines: readonly string[], setting: Typesetting): Promise<string[]> {
  const path = scanOf(officePage(lines, setting), setting.dpi);
  const { words } = await pool.recognise({ path, page: 1, images: 1, languages: [], paddle: true });
  return words.map(({ text }) => text);
}

const wordsOf = (lines: readonly string[]) => lines.flatMap((line) => line.split(' '));

// A word is right with its capitals, accents and punctuation.
it.each(Object.entries(officeFonts))('reads 99 percent of the words in %s', async (_name, files) => {
  const missed: string[] = [];
  for (const [lines, setting] of settings) {
    const unmatched = await wordsRead(lines, { files, ...setting });
    for (const word of wordsOf(lines)) {
      if (unmatched.includes(word)) unmatched.splice(unmatched.indexOf(word), 1);
      else missed.push(word);
    }
  }
  const total = settings.flatMap(([lines]) => wordsOf(lines)).length;
  expect(1 - missed.length / total, missed.join(' ')).toBeGreaterThanOrEqual(0.99);
});

it('keeps the spaces and the æ of a geometric font', async () => {
  const read = await wordsRead(officeMinutes.dan, { files: geometricFont, dpi: 300, thin: true });
  expect(read).toHaveLength(wordsOf(officeMinutes.dan).length);
  expect(read).toEqual(expect.arrayContaining(['Kjær', 'været', 'tæt.', 'Næste']));
});

it.each([{ files: geometricFont, thin: true }, { files: ['opentype/urw-base35/URWGothic-BookOblique.otf'] as const }])(
  'keeps a right t that Tesseract takes for an f in %j',
  async (setting) => {
    const lines = [
      'Mr Taft, Ms Tiffin, Tom Fitt and Olaf Croft sat ten feet off.',
      'If it is of use, fill the till; fake or take, fell or tell Raft.',
      'Jill Willis will file bill 1171 in Illinois for Mr Haff and Teft.',
      'Shift the soft loft of Stiff, Stitt, Duft and Luft to the left.',
    ];
    expect((await wordsRead(lines, { ...setting, dpi: 200 })).join(' ')).toContain(lines[1]);
  },
);

it.each([[officeFonts['Liberation Serif (Times New Roman)']], [geometricFont]])(
  'splits no number at a narrow 1 in %j',
  async (files) => {
    const lines = [
      'Item 11 of 21 November 2011 was invoice 1171 for $11,411.10 from the builder.',
      'The votes were 7 1 0 on 11.1.2021, and a grant of 411.000 was refused.',
    ];
    expect(await wordsRead(lines, { files, dpi: 300, points: 10, thin: true })).toEqual(wordsOf(lines));
  },
);
