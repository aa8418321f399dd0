// Finds unnumbered part headings across which the item numbering continues.
//
//   FINANCE                       ← part heading
//   2024-043 – Supplementary budget
//   2024-044 – Grants to clubs
//   ENVIRONMENT                   ← the next
//   2024-045 – Yearly report on the waterworks
//   OTHER BUSINESS                ← a standard title may have its text below, and no number
import { familiesOf } from '../headings/families.ts';
import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { rowThresholds as rowLimits } from './row-thresholds.ts';

/**
 * Returns a family of unnumbered headings nearly all of which directly precede a numbered item or are
 * standard agenda titles; empty if there is none.
 */
export function partHeads(top: readonly Candidate[], plain: readonly Candidate[]): readonly Candidate[] {
  const [opening] = top;
  if (!opening || top.some(({ mark }) => mark === null)) return [];
  const numberAt = new Set(top.map(({ at }) => at));
  const isHead = ({ at, blocks }: Candidate) => numberAt.has(at + blocks);
  const rows = familiesOf(plain.filter((candidate) => isSetApart(candidate, opening) && !numberAt.has(candidate.at)));
  const heading = rows.find(({ members }) => {
    const known = members.filter((member) => isHead(member) || member.standardTitle);
    return (
      members.length >= rowLimits.partHeads &&
      members.some(isHead) &&
      known.length >= rowLimits.partsShare * members.length
    );
  });
  return heading?.members.filter(({ runIn }) => !runIn) ?? [];
}

/** In capitals, bold, larger or centred where the numbered headings are not. */
function isSetApart({ style, runIn }: Candidate, { style: numbered }: Candidate): boolean {
  if (runIn) return false;
  if (style.size > numbered.size + t.partSizePt || (style.caps && !numbered.caps)) return true;
  return style.bold && (!numbered.bold || (style.centred && !numbered.centred));
}
