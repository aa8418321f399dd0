import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rangesOf } from '#evaluation/volumes.ts';
import { turnedPage } from '#extractors/layout/geometry/rotation.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { findBoundaries } from '#extractors/meetings/boundaries.ts';
import { boundaryAt, comparePositions, positionAt } from '#extractors/meetings/position.ts';
import { sliceDocument } from '#extractors/meetings/slice.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { PageModel, ReadDocument, Word } from '#schemas/pages.ts';
import { documentOf } from '../typeset.ts';
import { meeting, recordsOf, slicesOf } from './samples.ts';

const dates = ['6 April 1987', '4 May 1987', '1 June 1987'];
const isoDates = ['1987-04-06', '1987-05-04', '1987-06-01'];
const meetings = dates.map((date) => meeting(date));
const flowing = documentOf(meetings.flat().slice(0, 27), meetings.flat().slice(27));

const moved = (word: Word, dx: number, dy: number): Word => ({
  ...word,
  baseline: word.baseline + dy,
  box: [word.box[0] + dx, word.box[1] + dy, word.box[2], word.box[3]],
});
const eachPage = (change: (page: PageModel) => PageModel, { info, pages } = flowing) => ({
  info,
  pages: pages.map(change),
});
const spreadWords = flowing.pages.flatMap(({ words, width }, i) => words.map((word) => moved(word, i * width, 0)));
const spread = eachPage((page) => ({ ...page, width: 2 * page.width, words: spreadWords }), documentOf(['text']));
const wordsIn = ({ pages }: ReadDocument) => pages.flatMap(({ words }) => words);

describe.each([
  ['upright pages', flowing],
  ['sideways pages', eachPage((page) => turnedPage(page, 90))],
  ['upside-down pages', eachPage((page) => turnedPage(page, 180))],
  [
    'skewed pages',
    eachPage((page) => ({ ...page, words: page.words.map((word) => moved(word, 0, -0.025 * word.box[0])) })),
  ],
  ['a spread', spread],
  ['a sideways spread', eachPage((page) => turnedPage(page, 270), spread)],
])('meetings that share %s', (_, volume) => {
  it('get their own words and facts', async () => {
    expect(slicesOf(volume).map((slice) => wordsIn(slice).map(({ text }) => text))).toEqual(
      meetings.map((lines) => lines.join(' ').match(/[^\s!]+/gu)),
    );
    const records = await recordsOf(volume);
    expect(records.map(({ meeting, items }) => [meeting.date, items.length])).toEqual(
      isoDates.map((date) => [date, 2]),
    );
    expect(records.flatMap(({ issues }) => issues.filter(({ severity }) => severity !== 'info'))).toEqual([]);
  });

  it('have the positions of the whole file', () => {
    const whole = layOut(volume);
    const slices = slicesOf(volume).map(layOut);
    for (const at of [positionAt, boundaryAt])
      expect(slices.map((own, i) => at(own, own.text.indexOf(dates[i] ?? '')))).toEqual(
        dates.map((date) => at(whole, whole.text.indexOf(date))),
      );
    expect(slices.slice(1).map((own) => boundaryAt(own, 0))).toEqual(findBoundaries(whole));
  });

  it('have every word once, wherever the boundaries are', async () => {
    const position = fc.record({ page: fc.constantFrom(1, 2), side: fc.nat(1), y: fc.nat(100).map((y) => y / 100) });
    const property = fc.property(fc.array(position, { maxLength: 4 }), (cuts) => {
      const words = rangesOf(cuts.sort(comparePositions)).flatMap((range) => wordsIn(sliceDocument(volume, range)));
      expect([words.length, new Set(words).size]).toEqual([wordsIn(volume).length, wordsIn(volume).length]);
    });
    await fc.assert(property, { seed: 1987, numRuns: 25 });
  });
});

describe('a slice of whole pages', () => {
  const index = ['!Index', ...dates.map((date, i) => `${i + 1}. Meeting of ${date}      ${i + 3}`)];
  const withoutPages = (facts: unknown) =>
    JSON.stringify(facts, (key, value) => (/^page/u.test(key) ? undefined : value), 1);

  it('has the facts of the separate file, also beside a cover and indexes', async () => {
    const records = await recordsOf(
      documentOf(
        ['!Eastby Record Office', '!Minute Book', '1 January 1987 - 31 December 1987'],
        index,
        ...meetings,
        index,
      ),
    );
    expect(records.map(({ items }) => items[0]?.pageStart)).toEqual([3, 4, 5]);
    for (const [i, lines] of meetings.entries()) {
      const { record } = await extractPages(documentOf(lines));
      for (const key of ['meeting', 'attendance', 'items', 'issues'] as const)
        expect(withoutPages(records[i]?.[key])).toBe(withoutPages(record[key]));
    }
  });

  it('is closed by a marking on the cover of the volume', async () => {
    const records = await recordsOf(documentOf(['!Minute Book 1987', '', '!CONFIDENTIAL'], ...meetings));
    expect(records.map(({ closures }) => closures?.[0]?.scope)).toEqual(['document', 'document', 'document']);
  });

  it('reports pages beyond the limit only in the last meeting', async () => {
    const { info, pages } = documentOf(...meetings);
    const records = await recordsOf({ info: { ...info, pageCount: 9 }, pages });
    expect(records.map(({ issues }) => issues.some(({ code }) => code === 'PAGE_FAILED'))).toEqual([
      false,
      false,
      true,
    ]);
  });

  it('points at its own page list for hidden text', async () => {
    const hide = (word: Word): Word => (word.text === 'lowest' ? { ...word, hidden: 'same-colour' } : word);
    const records = await recordsOf(
      eachPage((page) => ({ ...page, words: page.words.map(hide) }), documentOf(...meetings)),
    );
    expect(records[2]?.issues).toContainEqual(
      expect.objectContaining({ code: 'HIDDEN_TEXT', path: '/extraction/pages/0' }),
    );
  });
});
