// Finds the lines of a contents list or printed agenda that say nothing beyond the open items.
//
//   Contents                            Page     headings
//   Item 1   Repair of the pavilion ..... 3      an open title, with its number and page
//   Item 2   Grievance of the clerk ..... 4      hidden, with its number and page
//   Item 3   Flowers on the green and in t 5     an open title that is cut off, or wraps

import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { pageWords } from '#extractors/layout/furniture/page-labels.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** Lines of one title, and lines between a heading and the first open entry. */
const maxLines = 8;
/** Letters of a title that is cut off. A shorter beginning may be that of another matter. */
const minCutLetters = 20;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/\p{L}+|\p{N}+/gu) ?? [];
const isNumber = (word = ''): boolean => /^\p{N}/u.test(word);

export function contentsLines(layout: Layout, { language, items }: MinutesRecord, withheld: readonly Item[]): Line[] {
  const { words, contents, agenda, caseLabels } = lexiconFor(language).language.items;
  const labels = new Set([...[words, contents, agenda, caseLabels].flat().flatMap(wordsOf), ...pageWords]);
  const numbers = new Set(items.flatMap(({ number, caseNumber }) => wordsOf(`${number ?? ''} ${caseNumber ?? ''}`)));
  /** The letters of a title, without numbers and labels such as "Item" and "Page". */
  const keyOf = (text: string): string =>
    wordsOf(text)
      .filter((word) => !isNumber(word) && !numbers.has(word) && !labels.has(word))
      .join('');
  const body = layout.blocks.flatMap(({ lines, contents }) =>
    lines.map((line) => ({ line, key: keyOf(line.text), mayBeCut: contents || /…|\.{3}/u.test(line.text) })),
  );
  const keyed = ({ title }: Item) => ({ key: keyOf(title), words: wordsOf(title) });
  const [open, closed] = [items.map(keyed), withheld.map(keyed)];
  const worded = body.filter(({ key }) => key !== '');
  const entries = new Set<Line>();
  for (const from of worded.keys())
    for (let to = from + 1; to <= Math.min(worded.length, from + maxLines); to++) {
      const run = worded.slice(from, to);
      const key = run.map((one) => one.key).join('');
      const begun = open.filter((title) => title.key.startsWith(key));
      if (begun.length === 0) break;
      const printed = new Set(run.flatMap(({ line }) => wordsOf(line.text)));
      const isPrinted = (title: { words: string[] }): boolean => title.words.every((word) => printed.has(word));
      const rivals = closed.filter((title) => title.key.startsWith(key));
      // A closed title may differ only in a number, or go on in the next line.
      const isRival = rivals.some((title) =>
        title.key === key ? !begun.some(isPrinted) : title.key.startsWith(key + (worded[to]?.key ?? '')),
      );
      const isCut = key.length >= minCutLetters && rivals.length === 0 && run.some(({ mayBeCut }) => mayBeCut);
      if (isCut || (!isRival && begun.some((title) => title.key === key)))
        for (const { line } of run) entries.add(line);
    }
  const wordedOn = Map.groupBy(worded, ({ line }) => line.page);
  const others = body.filter(({ line, key }, index) => {
    if (key !== '') return false;
    const own = wordsOf(line.text);
    const row = (wordedOn.get(line.page) ?? []).filter(
      (one) => Math.abs(one.line.baseline - line.baseline) < line.size / 2,
    );
    if (row.length === 0 && own.length > 0 && own.every((word) => labels.has(word)))
      return body.slice(index, index + maxLines).some((one) => entries.has(one.line));
    const unknown = own.filter((word) => isNumber(word) && !numbers.has(word));
    return row.length > 0 && row.every((one) => entries.has(one.line)) && Number(unknown.join('')) <= 999;
  });
  return [...entries, ...others.map(({ line }) => line)];
}
