import { expect, it } from 'vitest';
import { windowsOf } from '#extractors/tagger/windows.ts';
import { extractPages, extractRuleFacts, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../typeset.ts';

const topics = ['harbour', 'school', 'bridge', 'library', 'market', 'orchard', 'playground'];
const item = (n: number) => [
  `!${n}. Repairs to the ${topics[n % topics.length]}`,
  '',
  `The clerk reported on the state of the ${topics[n % topics.length]} and on the ${n + 2} quotations that`,
  'had been received for the work, which is to begin in the spring.',
  '',
  `RESOLVED that the quotation of ${100 + n} pounds be accepted.`,
  '',
];
/** Keeps the first heading of each page from being taken for a running header. */
const topMargin = Array.from({ length: 12 }, () => '');
const pages = Array.from({ length: 40 }, (_, page) => [
  ...topMargin,
  ...[1, 2, 3, 4, 5, 6].flatMap((k) => item(6 * page + k)),
]);
const long = documentOf(['!Minutes of the Harbour Board', '', 'Present: Alma Quill, Bruno Marlow'], ...pages);

it('puts every token of a long document into the core of exactly one window', async () => {
  const rules = await extractRuleFacts(long);
  const { text, bodyEnd } = rules.segmented.layout;
  const windows = [...windowsOf(rules.segmented)];
  const own = windows.flatMap(({ tokens, core }) =>
    tokens.filter(({ start }) => start >= core.start && start < Math.min(core.end, bodyEnd)),
  );
  expect(windows.length).toBeGreaterThan(2);
  expect(own.map(({ start, end }) => text.slice(start, end)).join('')).toBe(
    text.slice(0, bodyEnd).replaceAll(/\s/gu, ''),
  );
});

it('finds each fact once, also at the edge of a window', async () => {
  const { record } = await extractPages(long);
  expect(record.items.map(({ number, decisions }) => [number, decisions.length])).toEqual(
    Array.from({ length: 240 }, (_, i) => [`${i + 1}`, 1]),
  );
});

it('bounds a window even if the text has no punctuation or paragraphs', async () => {
  const page = Array.from(
    { length: 55 },
    (_, i) => `${topics[i % 7]} and more words that go on and on without any end to them`,
  );
  const windows = [...windowsOf(await segmentPages(documentOf(...Array.from({ length: 20 }, () => page))))];
  expect(windows.length).toBeGreaterThan(2);
  expect(Math.max(...windows.map(({ tokens }) => tokens.length))).toBeLessThan(4500);
});

it('gives the same record for documents that are tagged at the same time', async () => {
  const short = documentOf(['!Minutes of the Harbour Board', '', ...item(1), ...item(2)]);
  const [first, second] = await Promise.all([extractPages(short), extractPages(short)]);
  expect(first.record.items).toHaveLength(2);
  expect(second).toEqual(first);
});
