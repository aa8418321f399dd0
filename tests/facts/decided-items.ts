// Reads short minutes, and gives what each of their items decides.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { asItems, type FrameName, typesetIn } from './minutes-frames.ts';
import { list, words } from './record-summaries.ts';
import type { Case } from './table.ts';

/** `|` ends a paragraph. A text that opens with `=` has a title of its own: `=Organisation/Title|…`. */
export function read(language: FrameName, text: string) {
  const [, title, rest = text] = /^=([^|]*)\|(.*)$/su.exec(text) ?? [];
  const lines = rest.split('|').map((paragraph) => paragraph.replaceAll(/(.{1,78})(?: |$)/gu, '$1\n'));
  const minutes = asItems(lines.join('\n'));
  const header = title ? `!${title.replace('/', '\n!')}\nHeld on 3 May 2021 in the Hall` : '{header}';
  return extractPages(typesetIn(language, minutes.replace('{header}', header)));
}

/** The outcomes of each item with the sums that they spend, or `-`. Taking note and deciding nothing are left out. */
export function decided({ items }: MinutesRecord): string {
  const own = items.map(({ decisions }) =>
    decisions
      .filter(({ outcome }) => outcome !== 'noted' && outcome !== 'no-decision')
      .map(({ outcome, amounts = [] }) =>
        words(outcome, ...amounts.filter(({ kind }) => kind === 'expenditure').map(({ value }) => value)),
      ),
  );
  return list(own.map((each) => each.join(' + ') || '-'));
}

type Row = readonly [name: string, language: FrameName, text: string, expected: string];

export const cases = (topic: string, table: readonly Row[], facts = decided): Case[] =>
  table.map(([name, language, text, expected]) => [
    `${topic}: ${name}`,
    async () => facts((await read(language, text)).record),
    expected,
  ]);
