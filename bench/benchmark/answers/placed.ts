// Turns a model's answer into positions on the page, which hold no text, and back.
//
//   "12|Ada Finch"   ⇄   { "quotes": [[[[1, 96.4, 210], [1, 141.9, 210]]]] }
import * as z from 'zod';
import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import { type ModelAnswer, modelAnswer } from '#schemas/assist/model.ts';
import { offsetAt } from '#training/data/placed-labels.ts';
import { pointAt } from '../positions.ts';

const point = z.tuple([z.int(), z.number(), z.number()]);
/** Its first and last character. */
const passage = z.tuple([point, point]);
type Passage = z.infer<typeof passage>;

/** The passages that print its words. A word that the model made up is given by its length, and stays a misquotation. */
const quote = z.array(z.union([passage, z.int()]));
type Quote = z.infer<typeof quote>;

/** `blocks` is left out where the quotes lie in the first and the last of them, and is null if the request had no such blocks. */
const placedPointer = z.strictObject({ blocks: passage.nullable().optional(), quotes: z.array(quote) });
type PlacedPointer = z.infer<typeof placedPointer>;

/** The number of an item, or the name of a voter. */
const placedWords = z.strictObject({ words: quote });

/** The fields whose values come from the schema, and so are no text of the minutes. */
export const chosenFields: readonly string[] = 'status role outcome kind topic result option majority'.split(' ');

/** The blocks of a request in the order of their numbers, and the text that they lie in. */
export interface Shown {
  readonly layout: Layout;
  readonly blocks: readonly (Span | null)[];
}

export function placedAnswer(answer: ModelAnswer, shown: Shown): unknown {
  const place = (value: unknown, path: string): unknown => {
    if (Array.isArray(value)) return value.map((each) => place(each, path));
    if (typeof value === 'object' && value !== null)
      return Object.fromEntries(Object.entries(value).map(([field, each]) => [field, place(each, `${path}.${field}`)]));
    if (typeof value !== 'string' || chosenFields.some((field) => path.endsWith(`.${field}`))) return value;
    const isPlain = path === '.items.number' || path.endsWith('.voters.names');
    return isPlain ? { words: quoteAt(value, 0, shown.layout) } : pointerAt(value, shown);
  };
  return place(answer, '');
}

function pointerAt(pointer: string, shown: Shown): PlacedPointer {
  const [range = '', ...quoted] = pointer.split('|');
  const [from = 0, to = from] = range.match(/\d+/gu)?.map(Number) ?? [];
  const [first, last] = [shown.blocks[from - 1], shown.blocks[to - 1]];
  const quotes = quoted.map((text, i) => quoteAt(text, (i === 0 ? first : last)?.start ?? 0, shown.layout));
  if (first && last && rangeOf({ quotes }, shown) === range) return { quotes };
  return { blocks: (first && last && passageAt({ start: first.start, end: last.end }, shown.layout)) ?? null, quotes };
}

/** Takes the longest run of words that is printed, from the offset `from` on if it can. */
function quoteAt(text: string, from: number, layout: Layout): Quote {
  const words = text.split(/\s+/u).filter(Boolean);
  if (words.length === 0) return [];
  const printed = layout.text.replaceAll(/\s/gu, ' ');
  for (let count = words.length; count > 0; count--) {
    const run = words.slice(0, count).join(' ');
    const found = [printed.indexOf(run, from), printed.indexOf(run)]
      .map((start) => start >= 0 && passageAt({ start, end: start + run.length }, layout))
      .find((each) => each && wordsAt([each], layout) === run);
    if (found) return [found, ...quoteAt(words.slice(count).join(' '), from, layout)];
  }
  return [words[0]?.length ?? 0, ...quoteAt(words.slice(1).join(' '), from, layout)];
}

function passageAt({ start, end }: Span, layout: Layout): Passage | undefined {
  const [first, last] = [pointAt(start, layout), pointAt(end - 1, layout)];
  return first && last && [first, last];
}

function wordsAt(parts: Quote, layout: Layout): string {
  const texts = parts.map((part) => {
    if (typeof part === 'number') return 'x'.repeat(part);
    const [start, end] = part.map((each) => offsetAt(each, layout));
    return typeof start === 'number' && typeof end === 'number' ? layout.text.slice(start, end + 1) : 'x';
  });
  return texts.join(' ').replaceAll(/\s/gu, ' ');
}

/** Block 0 does not exist, so the product drops a pointer that lies outside the request. */
function rangeOf({ blocks: stated, quotes }: PlacedPointer, { layout, blocks }: Shown): string {
  const points = stated === undefined ? quotes.flat(2).filter((each) => typeof each !== 'number') : (stated ?? []);
  const [from, to] = [points[0], points.at(-1)].map((each) => {
    const offset = (each && offsetAt(each, layout)) ?? -1;
    return 1 + blocks.findIndex((block) => block && block.start <= offset && offset < block.end);
  });
  return from === to ? `${from}` : `${from}-${to}`;
}

/** The answer as a model would give it for these blocks. */
export function answerAt(placed: unknown, shown: Shown): ModelAnswer {
  return modelAnswer.parse(
    JSON.parse(JSON.stringify(placed), (_field, value: unknown) => {
      if (typeof value !== 'object' || value === null) return value;
      if ('words' in value) return wordsAt(placedWords.parse(value).words, shown.layout);
      if (!('quotes' in value)) return value;
      const pointer = placedPointer.parse(value);
      return [rangeOf(pointer, shown), ...pointer.quotes.map((each) => wordsAt(each, shown.layout))].join('|');
    }),
  );
}
