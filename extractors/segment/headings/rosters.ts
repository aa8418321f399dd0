// A block → whether a list of people begins at it: a short line with a whole name, and another such line below.
//
//   Ordinarie ledamöter       ← the head of a list, not of an item
//   Ann Holm    Nyval 2 år
//   Bo Ek       Omval 1 år
import type { Lexicon } from '../../languages/lexicon.ts';
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { listParts } from '../../text/names.ts';
import { partCount } from '../../text/signs.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** Given the layout, returns whether such a list begins at a block: names take long to tell, and few blocks are asked about. */
export function rosterTeller(layout: Layout, lexicon: Lexicon): (at: number) => boolean {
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

/** The block begins a printed row: none before it stands on its baseline. */
function opensRow(blocks: readonly Block[], at: number): boolean {
  const [block, before] = [blocks[at], blocks[at - 1]];
  if (!block || !before) return block !== undefined;
  const [line, above] = [firstLine(block), firstLine(before)];
  return line.page !== above.page || Math.abs(line.baseline - above.baseline) > t.rowPt;
}

/** Two words with capitals: most lines that name nobody are told by that alone. */
const twoCapitals = /(?<!\p{L})\p{Lu}.{0,80}?(?<!\p{L})\p{Lu}/su;

function isPerson(layout: Layout, lexicon: Lexicon, block: Block | undefined): boolean {
  if (!block) return false;
  const printed = layout.text.slice(block.start, block.end);
  if (!twoCapitals.test(printed) || partCount(printed) > t.rosterWords) return false;
  const [first, ...more] = listParts(layout.text, { start: block.start, end: block.end }, lexicon);
  return first?.kind === 'person' && first.person.name.includes(' ') && more.every(({ kind }) => kind !== 'other');
}
