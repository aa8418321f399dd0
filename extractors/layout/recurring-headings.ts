// Splits off a heading that is printed like the text below it and nearly fills its line. Only its recurrence shows it.
//
//   Decision of the Health and Care Committee on 4 May, item 2      ← the same under each item, but for its numbers
//   Approved

import { runningKey } from './furniture/running-keys.ts';
import { type Block, firstLine, lastLine } from './model.ts';
import { layoutThresholds as t } from './thresholds.ts';

/** Given blocks in reading order, returns them with each recurring first line, and each bold label below a heading, as a block. */
export function withRecurringHeadings(blocks: readonly Block[]): Block[] {
  const numbered = blocks.filter((block) => /^\p{Lu}.{0,300}\d[:)]?$/u.test(firstLine(block).text));
  const headed = new Set(
    [...Map.groupBy(numbered, (block) => runningKey(firstLine(block))).values()].filter(isHeading).flat(),
  );
  const alone = blocks.flatMap(({ lines }) => (lines.length === 1 && lines[0]?.bold ? lines : []));
  const labels = Map.groupBy(alone, ({ text, size }) => `${size} ${text}`);
  return blocks.flatMap((block) => {
    const { text, size } = lastLine(block);
    const isLabel = (labels.get(`${size} ${text}`)?.length ?? 0) > 1 && /^\p{Lu}\P{N}{3,30}$/u.test(text);
    const endsInLabel = isLabel && !block.cell && lastLine(block).bold && block.lines.at(-2)?.bold;
    const at = headed.has(block) ? 1 : endsInLabel ? -1 : 0;
    return [block.lines.slice(0, at), block.lines.slice(at)].flatMap((lines) => (lines[0] ? { ...block, lines } : []));
  });
}

/** A sentence of boilerplate also wraps at the same word each time, but it goes on in lowercase or with the same words. */
function isHeading(blocks: readonly Block[]): boolean {
  const next = blocks.flatMap(({ lines }) => lines[1] ?? []);
  const isUniform = next.length === blocks.length && new Set(next.map(runningKey)).size === 1;
  return blocks.length >= t.recurringHeadings && !isUniform && next.every(({ text }) => /^\p{Lu}/u.test(text));
}
