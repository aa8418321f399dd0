// Splits off a heading that is printed like the text below it and nearly fills its line. Only its recurrence shows it.
//
//   Decision of the Health and Care Committee on 4 May, item 2      ← the same under each item, but for its numbers
//   Approved

import { runningKey } from './furniture/running-keys.ts';
import { type Block, firstLine } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

/** Given blocks in reading order, returns them with each recurring first line as a block of its own. */
export function withRecurringHeadings(blocks: readonly Block[]): Block[] {
  const numbered = blocks.filter((block) => /^\p{Lu}/u.test(firstLine(block).text) && endsInNumber(block));
  const headed = new Set(
    [...Map.groupBy(numbered, (block) => runningKey(firstLine(block))).values()].filter(isHeading).flat(),
  );
  return blocks.flatMap((block) =>
    headed.has(block) && block.lines.length > 1
      ? [
          { ...block, lines: block.lines.slice(0, 1) },
          { ...block, lines: block.lines.slice(1) },
        ]
      : [block],
  );
}

function endsInNumber(block: Block): boolean {
  return /\d[:)]?$/u.test(firstLine(block).text.slice(-2));
}

/** A sentence of boilerplate also wraps at the same word each time, but it goes on in lowercase or with the same words. */
function isHeading(blocks: readonly Block[]): boolean {
  const next = blocks.flatMap(({ lines }) => lines[1] ?? []);
  const isUniform = next.length === blocks.length && new Set(next.map(runningKey)).size === 1;
  return blocks.length >= t.recurringHeadings && !isUniform && next.every(({ text }) => /^\p{Lu}/u.test(text));
}
