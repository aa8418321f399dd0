// Detects the start of a list of people: two consecutive short lines with full names.
//
//   Ordinarie ledamöter       ← a list label, not an item
//   Ann Holm    Nyval 2 år
//   Bo Ek       Omval 1 år
import type { Lexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { listParts } from '../../text/names/names.ts';
import { partCount } from '../../text/signs.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** Returns a lazy predicate on block indices, because name parsing is slow and few blocks are tested. */
export function rosterDetector(layout: Layout, lexicon: Lexicon): (at: number) => boolean {
  const { blocks } = layout;
  const isRow = (at: number) => blocks[at]?.lines.length === 1 && opensRow(blocks, at);
  const isPersonAt = (at: number) => isPerson(layout, lexicon, blocks[at]);
  return (at) => {
    if (!isRow(at) || !isPersonAt(at)) return false;
    let next = at + 1;
    while (next < blocks.length && !isRow(next)) next++;
    return isPersonAt(next);
  };
}

/** The block begins a printed row: no earlier block shares its baseline. */
function opensRow(blocks: readonly Block[], at: number): boolean {
  const [block, before] = [blocks[at], blocks[at - 1]];
  if (!block || !before) return block !== undefined;
  const [line, above] = [firstLine(block), firstLine(before)];
  return line.page !== above.page || Math.abs(line.baseline - above.baseline) > t.rowPt;
}

/** Fast pre-check: a full name needs two capitalised words. */
const twoCapitals = /(?<!\p{L})\p{Lu}.{0,80}?(?<!\p{L})\p{Lu}/su;

function isPerson(layout: Layout, lexicon: Lexicon, block: Block | undefined): boolean {
  if (!block) return false;
  const printed = layout.text.slice(block.start, block.end);
  if (!twoCapitals.test(printed) || partCount(printed) > t.rosterWords) return false;
  const [first, ...more] = listParts(layout.text, { start: block.start, end: block.end }, lexicon);
  return first?.kind === 'person' && first.person.name.includes(' ') && more.every(({ kind }) => kind !== 'other');
}
