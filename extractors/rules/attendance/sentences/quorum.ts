// Extracts whether the quorum was met and how many were present.

import { spansIn } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasDecisionCue } from '#extractors/outline/outline/decision-cues.ts';
import { quorumStatements } from '#extractors/parse/meeting/quorum.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Meeting } from '#schemas/record.ts';
import { attendanceZone } from '../chunks/zone.ts';

/**
 * Given a segmented document, returns what it says of a quorum at the start of the meeting; null where it says nothing.
 * The heading "Feststellung der Beschlussfähigkeit" and the chair's check only raise the question, so a denial in the
 * same item outranks them, unless it follows a departure or a decision, or the quorum is reached later.
 */
export function quorumOf(segmented: Segmented): Meeting['quorum'] {
  const { layout, folded, lexicon } = segmented;
  const all = attendanceZone(segmented).flatMap((block) =>
    quorumStatements(block, segmented).map((statement) => ({ ...statement, block })),
  );
  const [first] = all;
  if (!first) return null;
  const { arrivals, departures } = regionMatchers(lexicon);
  const isLostLater = ({ end }: Span): boolean =>
    hasPhrase(departures, folded.slice(first.end, end)) ||
    spansIn(layout.blocks, { start: first.end + 1, end: end - 1 }).some(
      (block) => block.end < end && hasDecisionCue(segmented, block),
    );
  const denial = all.find((each) => !each.met && each.block.item === first.block.item && !isLostLater(each));
  const reached = denial && all.find(({ met, start }) => met && start > denial.start);
  const isTimed = reached && /\d[.:]\d\d\b(?!\.\d)/u.test(folded.slice(reached.start, reached.end));
  const isReached = reached && (isTimed || hasPhrase(arrivals, folded.slice(denial.start, reached.end)));
  const { met, words, block } = isReached ? reached : (denial ?? first);
  return { required: null, present: presentCount(folded.slice(words.start, block.end)), met };
}

/** "65 of 342 homes": the number present. A percentage ("30%") is ignored. */
function presentCount(after: string): number | null {
  const count = /(?<![\d.,])(\d{1,4}) \p{L}{2,4} (?:\p{L}{1,12} )?\d{1,4}(?![\d%])/u.exec(after.slice(0, 160))?.[1];
  return count === undefined ? null : Number(count);
}
