// Fills gaps in the item numbering with headings whose number is missing.
//
//   4. Notice of the meeting
//   Voting list                   ← styled like the others, and as many as are missing
//   6. Agenda

import type { Candidate } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import { isStyled } from './chain.ts';

/** Given the top headings and all plain ones, adds those that fill a gap of one to a few numbers exactly. */
export function withMissingNumbers(top: readonly Candidate[], plain: readonly Candidate[]): Candidate[] {
  return top.flatMap((heading, i) => {
    const before = top[i - 1];
    return before ? [...between(before, heading, plain), heading] : [heading];
  });
}

/** Larger gaps are omitted items: closed ones, or those of another meeting. */
const maxMissing = 3;

function between(before: Candidate, after: Candidate, plain: readonly Candidate[]): readonly Candidate[] {
  const [from, to] = [before.mark, after.mark];
  if (
    !from ||
    from.numeral === 'letter' ||
    to?.numeral !== from.numeral ||
    from.value.length !== 1 ||
    to.value.length !== 1
  )
    return [];
  const missing = (to.value[0] ?? 0) - (from.value[0] ?? 0) - 1;
  if (missing < 1 || missing > maxMissing || !isStyled(before)) return [];
  const inside = plain.filter(({ at }) => at > before.at && at < after.at);
  const alike = [0, t.measuredSize].map((share) =>
    inside.filter(({ style }) => hasSameStyle(style, before.style, share)),
  );
  return alike.find((members) => members.length === missing) ?? [];
}

/** Sizes in a scan need a tolerance: a line without capitals or ascenders measures smaller. */
function hasSameStyle(style: Candidate['style'], other: Candidate['style'], share: number): boolean {
  return (
    style.bold === other.bold &&
    style.caps === other.caps &&
    style.underlined === other.underlined &&
    Math.abs(style.size - other.size) <= share * other.size
  );
}
