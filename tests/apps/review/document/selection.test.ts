import { describe, expect, it } from 'vitest';
import { factsOf, needsCheck } from '#apps/review/document/facts/facts.ts';
import { linkTarget, linkTo } from '#apps/review/document/links.ts';
import {
  extended,
  indexedText,
  moved,
  occurrences,
  selectionOf,
  spanOf,
  unitAt,
} from '#apps/review/document/pages/selection.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '#tests/extractors/typeset.ts';

describe('selecting text', () => {
  // Printed as "One two three / four five. Six sev-" on page 1, and "en / Eight nine" on page 2.
  const text = 'One two three four five. Six seven\nEight nine';
  const page = (number: number, ...lines: [number, number][]) => ({
    number,
    lines,
    turn: 0 as const,
    before: [],
    after: [],
  });
  const document = indexedText(
    {
      text,
      textSha256: '',
      pages: [page(1, [0, 13], [14, 32]), page(2, [32, 34], [35, 45])],
    },
    'en',
  );

  it.each([
    ['two', '→', 'three'],
    ['One', '←', 'One'],
    ['nine', '⇧→', 'nine'],
    ['two', '↓', 'four five. Six sev'],
    ['two', '↓ →', 'four'],
    ['two', '↓ ↓ ↓', 'Eight nine'],
    ['two', '⇧→ ⇧→ ⇧←', 'two three'],
    ['three', '⇧← ⇧← ⇧→', 'two three'],
    ['two three four', '⇧←', 'two three'],
    ['two', '⇧↓', 'two three'],
    ['two', '⇧↓ ⇧↓ ⇧↓', 'two three four five. Six seven'],
    ['two', '⇧↓ ⇧↓ ⇧↑', 'two three'],
    ['Eight nine', '⇧↑', 'en\nEight nine'],
  ])('from %j, %s selects %j', (from, keys, expected) => {
    let selection = selectionOf(occurrences(text, from)[0] ?? expect.fail());
    for (const key of keys.split(' ')) {
      const step = key.startsWith('⇧') ? extended : moved;
      selection = step(document, selection, /[←→]/.test(key) ? 'word' : 'line', /[→↓]/.test(key) ? 1 : -1);
    }
    const { start, end } = spanOf(selection);
    expect(text.slice(start, end)).toBe(expected);
  });

  it('finds sentences and paragraphs', () => {
    expect(unitAt(document, 'sentence', 5)).toEqual({ start: 0, end: 24 });
    expect(unitAt(document, 'paragraph', 5)).toEqual({ start: 0, end: 34 });
  });

  it.each(['The board chose A. B. Quill as chair.', 'Mr. Oakes thanked Dr. Marlow.'])(
    'selects all of "%s"',
    (sentence) => {
      const text = `It was late. ${sentence} All left.`;
      const indexed = indexedText({ text, textSha256: '', pages: [] }, 'en');
      const { start, end } = unitAt(indexed, 'sentence', 14);
      expect(text.slice(start, end)).toBe(sentence);
    },
  );

  it('finds a phrase whatever its case and spacing', () => {
    expect(occurrences('İ på\nÆrø (a)', ' PÅ  ærø (')).toEqual([{ start: 2, end: 10 }]);
    expect(occurrences(text, ' ')).toEqual([]);
  });
});

describe('the facts of a record', async () => {
  const items = Array.from({ length: 11 }, (_, i) => [
    `!${i + 1}. Repair of pier ${i}`,
    'The board approved the repair.',
    '',
  ]);
  const { record } = await extractPages(documentOf(['Minutes of the Board', 'Date: 14 May 2020', '', ...items.flat()]));
  const facts = factsOf(record);

  it('each have a link that leads back to them', () => {
    const search = (fact: (typeof facts)[number]) => linkTo(record.id, { fact, span: null }).split('?')[1] ?? '';
    expect(facts.map((fact) => linkTarget(search(fact), facts).fact)).toEqual(facts);
  });

  it.each([
    ['item=i11', '/items/10'],
    ['fact=/items/10/decisions/0/outcome', '/items/10/decisions/0'],
    ['fact=/items/1/sections/0', '/items/1'],
    ['start=30&end=33', '/meeting/date'],
    ['fact=/items/100', undefined],
    ['start=33&end=x', undefined],
  ])('are found by ?%s', (search, pointer) => {
    expect(linkTarget(search, facts).fact?.pointer).toBe(pointer);
  });

  it('have an unexplained passage listed where it is printed, and flagged', () => {
    const evidence = record.items[4]?.decisions[0]?.evidence ?? [];
    const issue = { code: 'VOTE_UNEXPLAINED', severity: 'info', path: '/items/4', message: '', evidence } as const;
    const listed = factsOf({ ...record, issues: [issue] });
    expect(listed[listed.findIndex((fact) => fact.issue && needsCheck(fact)) - 1]?.pointer).toBe(
      '/items/4/decisions/0',
    );
  });
});
