// Treats the outermost bullets of nested notes as item headings.
//
//   • The harbour
//      ◦ Ek: when will the mole be mended?
//         ▪ Holm: in spring
//   • The school
//      ◦ Lund showed the plan
import { type Block, firstLine, type Layout } from '../../layout/model.ts';
import { partCount } from '../../text/signs.ts';
import { type Span, trimmed } from '../../text/span.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { rowThresholds as rows } from './row-thresholds.ts';

/** A bullet. Word processors print `o` for a hollow bullet, and symbol fonts use private-use characters. */
const bullet = /^(?:[•▪■●○◦‣➢➤❖·*\p{Co}–-]|o(?=\s))\s{0,4}(?=\S)/u;

/** Given a document without headings, returns the outermost bullets with their titles; empty for other layouts. */
export function outerBullets({ text, blocks }: Layout, tail: number): ReadonlyMap<Block, Span> {
  const entries = blocks.flatMap((block) => {
    const sign = block.end > tail || block.contents ? null : bullet.exec(text.slice(block.start, block.start + 8));
    return sign ? [{ block, title: trimmed(text, { start: block.start + sign[0].length, end: block.end }) }] : [];
  });
  if (entries.length < rows.bulletShare * blocks.length) return new Map();
  const edge = Math.min(...entries.map(({ block }) => indentOf(block)));
  const isOuter = ({ block }: { readonly block: Block }) => indentOf(block) < edge + t.sameIndentPt;
  const outer = entries.filter(isOuter);
  const parents = outer.filter((entry) => {
    const below = entries[entries.indexOf(entry) + 1];
    return below !== undefined && !isOuter(below);
  });
  const isTitled = outer.every(({ title }) => partCount(text.slice(title.start, title.end)) <= t.plainHeadingWords);
  const isOutline = outer.length >= t.minHeadings && parents.length >= rows.bulletParents * outer.length && isTitled;
  return new Map(isOutline ? outer.map(({ block, title }) => [block, title]) : []);
}

function indentOf(block: Block): number {
  return firstLine(block).box[0];
}
