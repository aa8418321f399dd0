import { describe, expect, it } from 'vitest';
import { wordIssues } from '#extractors/validation/word-checks.ts';
import { bodyOf, layoutOf } from './placed.ts';

describe('a superscript', () => {
  it.each([3, 4.6, 5.5, 6.4])('raised by %s points stays in its sentence', (rise) => {
    const body = bodyOf([
      { text: 'The club meets on the', y: 300 },
      { text: '1st', x: 160, y: 300 - rise, size: 7 },
      { text: 'and', x: 175, y: 300 },
      { text: '3rd', x: 195, y: 300 - rise, size: 7 },
      { text: 'Monday.', x: 210, y: 300 },
    ]);
    expect(body).toEqual(['The club meets on the 1st and 3rd Monday.']);
  });

  it.each([
    ['th', 7],
    ['ème', 10],
    ['º', 6],
  ])('%s in size %s joins the number that it touches, within one box', (text, size) => {
    const layout = layoutOf([
      { text: 'Session 12', y: 300 },
      { text: 'opened.', x: 117, y: 300 },
      { text, x: 100, y: 295, size },
    ]);
    expect(layout.text).toBe(`Session 12${text} opened.`);
    expect(wordIssues(layout)).toEqual([]);
    const box = layout.lines[0]?.words[1]?.word.box;
    expect([box?.[0], box?.[2]]).toEqual([90, 10 + (text.length * size) / 2]);
  });

  it('may begin a line', () => {
    const body = bodyOf([
      { text: '2nd', y: 294.5, size: 7 },
      { text: 'reading of the budget', x: 65, y: 300 },
    ]);
    expect(body).toEqual(['2nd reading of the budget']);
  });

  it('is not a small caption right above a word', () => {
    const body = bodyOf([
      { text: 'Date', y: 293.6, size: 6 },
      { text: 'Monday 4 May', y: 300 },
    ]);
    expect(body).toEqual(['Date', 'Monday 4 May']);
  });
});
