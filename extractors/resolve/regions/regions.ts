// Maps the regions of a meeting before any role is resolved.
import { barredBy, type Region } from '../../annotations/regions.ts';
import { byStart } from '../../annotations/spans.ts';
import type { Tagging } from '../../sources/tagger/decode/choice.ts';

const detectors: readonly ((tagging: Tagging) => readonly Region[])[] = [
  // Each sees all candidates, and no other region.
];

/** With its regions, and only the candidates that they admit. */
export function withRegions(tagging: Tagging): Tagging {
  const regions = detectors.flatMap((detect) => detect(tagging)).sort(byStart);
  return { ...tagging, regions, candidates: tagging.candidates.filter((each) => !barredBy(regions, each.role, each)) };
}
