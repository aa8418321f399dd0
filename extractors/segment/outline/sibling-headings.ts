// Adds unnumbered headings that are siblings of the numbered ones.
//
//   PLEDGE OF ALLEGIANCE              ← styled like the numbered ones: only motions have numbers
//   MOTION NO. 15-018 MINUTES
//   COMMITTEE REPORTS
//   MOTION NO. 15-019 BILLS
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/**
 * Adds identically styled standard agenda titles. If these occur both before and after the first number and
 * the numbers have a keyword, adds all identically styled headings.
 */
export function withSiblings(
  top: readonly Candidate[],
  plain: readonly Candidate[],
  { rolls }: Pick<OutlineInput, 'rolls'>,
): readonly Candidate[] {
  const [first] = top;
  if (!first?.mark || top.length < t.minHeadings || !isSetApart(first)) return top;
  const places = new Set(top.map(({ at }) => at));
  const alike = plain.filter(
    (candidate) => !candidate.runIn && !places.has(candidate.at) && hasSameStyle(candidate, first),
  );
  const standardTitles = alike.filter(
    (candidate) => candidate.standardTitle && candidate.at >= t.titleBlocks && !rolls.has(candidate),
  );
  const [opening, ...others] = alike.filter(({ standardTitle }) => standardTitle);
  const isMixed = first.mark.word !== '' && opening !== undefined && opening.at < first.at;
  const siblings =
    isMixed && others.some(({ at }) => at > first.at) ? alike.filter(({ at }) => at >= opening.at) : standardTitles;
  return [...top, ...siblings].toSorted((a, b) => a.at - b.at);
}

/** Bold, underlined or uppercase; matching an unstyled heading would prove nothing. */
function isSetApart({ style }: Candidate): boolean {
  return style.bold || style.underlined || style.caps;
}

function hasSameStyle({ style: a }: Candidate, { style: b }: Candidate): boolean {
  const place = a.centred && b.centred ? 0 : Math.abs(a.indent - b.indent);
  return (
    a.bold === b.bold &&
    a.caps === b.caps &&
    a.underlined === b.underlined &&
    a.size === b.size &&
    place < t.sameIndentPt
  );
}
