// Prints whole minutes on pages in proportional type, for cases that depend on page breaks and ruled tables.
import type { ReadDocument, Rule } from '#schemas/pages.ts';
import { emptyInfo } from '../empty-record.ts';
import { type Placed, pageOf } from '../extractors/layout/placed.ts';

/**
 * `---` starts a page, `|` a cell, `@N` sets its left edge and `#` makes it bold. `^` sets a line closer.
 * `+N X X …` draws the rules of a table row around the next N lines, with an upright rule at each X.
 */
export function printed(text: string): ReadDocument {
  const pages = text.split('\n---\n').map((page, i) => {
    const [words, rules]: [Placed[], Rule[]] = [[], []];
    let y = 42;
    for (const line of page.split('\n')) {
      if (/^\+\d/u.test(line)) {
        const [lines = 1, ...edges] = line.slice(1).split(' ').map(Number);
        const [top, bottom, x1 = 0, x2 = 0] = [y + 4, y + 6 + 14 * lines, edges[0], edges.at(-1)];
        rules.push(...[top, bottom].map((at) => ({ x1, x2, y1: at, y2: at, width: 0.5 })));
        rules.push(...edges.map((x) => ({ x1: x, x2: x, y1: top, y2: bottom, width: 0.5 })));
        y += 2;
        continue;
      }
      y += line.startsWith('^') ? 12 : line ? 14 : 10;
      for (const cell of line.replace(/^\^/u, '').split('|')) {
        const [, left = '60', bold, all = ''] = /^(?:@(\d+) )?(#)?(.*)$/u.exec(cell) ?? [];
        let x = Number(left);
        for (const word of all.split(' ')) {
          if (word) words.push({ text: word, x, y, bold: bold !== undefined });
          x += 5 * word.length + 2.5;
        }
      }
    }
    return { ...pageOf(words, i + 1), rules };
  });
  return { info: emptyInfo(pages.length), pages };
}
