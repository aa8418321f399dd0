// Adds items that the meeting took out of order to the chain of headings.
//
//   3. Finance
//   6. School trips     ← styled like the others, and its number is missing below
//   4. Elections
//   5. Mobile phones
//   7. Other business
import type { Candidate } from '../headings/heading.ts';
import { stepPoints, segmentThresholds as t } from '../thresholds.ts';
import { isStyled, similarity } from './chain.ts';

/** Each number that the chain lacks is filled once, by a heading in the style of the member above it. */
export function withDisplaced(top: readonly Candidate[], numbered: readonly Candidate[]): readonly Candidate[] {
  const members = top.filter((member) => member.mark?.value.length === 1 && isProminent(member));
  if (members.length < t.minHeadings) return top;
  const numbers = new Set(top.map(({ mark }) => mark?.value[0] ?? 0));
  const [lowest, highest] = [Math.min(...numbers), Math.max(...numbers)];
  const places = new Set(top.map(({ at }) => at));
  const displaced: Candidate[] = [];
  for (const candidate of numbered) {
    const [number = 0, deeper] = candidate.mark?.value ?? [];
    if (deeper !== undefined || numbers.has(number) || number < lowest || number > highest + 1) continue;
    const before = members.findLast(({ at }) => at < candidate.at);
    if (!before || places.has(candidate.at) || candidate.stopped || !isProminent(candidate)) continue;
    if (similarity(before, candidate) < 0) continue;
    numbers.add(number);
    displaced.push(candidate);
  }
  return [...top, ...displaced].toSorted((a, b) => a.at - b.at);
}

function isProminent(candidate: Candidate): boolean {
  return isStyled(candidate) || candidate.score >= stepPoints.strong;
}
