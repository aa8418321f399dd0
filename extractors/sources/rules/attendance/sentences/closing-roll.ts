// Parses a closing roll call, which reveals late arrivals and early departures.
//
//   ENDING ROLL CALL
//   Holm, Ek, Lund (3); Absent: Bay (1)
import { perLexicon } from '../../../../languages/lexicon.ts';
import { candidateBlocks } from '../../../../parse/people/candidate-blocks.ts';
import { labelOf } from '../../../../parse/people/labels.ts';
import type { Statements } from '../../../../parse/people/mentions.ts';
import { attendanceThresholds as t } from '../../../../parse/people/thresholds.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { listMatcher } from '../../../../text/phrases/matcher.ts';
import { chunksOf } from '../chunks/chunks.ts';
import { listedPeople } from '../lists/lists.ts';

const closingLabels = perLexicon(({ language }) =>
  listMatcher(language.attendance.labels.flatMap(([, of, phrases]) => (of === 'closing' ? phrases : []))),
);

/** Reads the last roll call that is labelled as a closing one. */
export function closingRollOf(segmented: Segmented, firstList: number): Statements {
  const { layout, folded, lexicon } = segmented;
  const heading = candidateBlocks(segmented, closingLabels(lexicon)).findLast((block) => {
    const label = labelOf(folded.slice(block.start, Math.min(block.end, block.start + 60)), lexicon, false);
    return label?.kind === 'list' && label.of === 'closing';
  });
  if (!heading) return { mentions: [], spans: [] };
  const from = layout.blocks.indexOf(heading);
  const zone = layout.blocks
    .slice(from, from + t.closingBlocks)
    .map((block) => ({ block, start: block.start, end: block.end, item: null, heading: false, expected: true }));
  const { mentions, spans } = listedPeople(
    zone.flatMap((block) => chunksOf(block, segmented)),
    segmented,
    firstList,
  );
  return { mentions: mentions.map((mention) => ({ ...mention, of: 'closing' as const })), spans };
}
