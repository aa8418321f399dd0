// Treats a short adoption under an election item as an election.
//
//   6. Valg af kasserer
//   Bestyrelsens forslag blev vedtaget.
import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import type { ItemSegment, Segmented } from '../../../segment/model.ts';
import { openingOf, phraseBook } from '../../../text/phrase.ts';
import { wordCount } from '../../../text/signs.ts';
import type { FoundOutcome } from '../fields/outcome.ts';
import { decisionThresholds as t } from '../thresholds.ts';
import type { Matter } from './matters.ts';

const electingOf = perLexicon(({ language: { attendance } }: Lexicon) => phraseBook([[null, attendance.electing]]));

/** True where the item, or its parent, is headed as an election. */
function isElection(item: ItemSegment, { items, folded, lexicon }: Segmented): boolean {
  const electing = electingOf(lexicon);
  const parent = items.find(({ id }) => id === item.parent);
  const titles = [item, parent].flatMap((one) => (one ? [folded.slice(one.title.start, one.title.end).trim()] : []));
  return titles.some((title) => openingOf(electing, title) !== null);
}

/** Under an election heading, a short adoption is an election: "The committee's proposal was adopted." */
export function ofElection(
  stated: FoundOutcome | null,
  { kind, texts }: Matter,
  item: ItemSegment,
  segmented: Segmented,
): FoundOutcome | null {
  if (stated?.outcome !== 'adopted') return stated;
  const words = texts.reduce((sum, { start, end }) => sum + wordCount(segmented.folded.slice(start, end)), 0);
  const elects = kind === 'elected' || (words <= t.adoptedCandidates && isElection(item, segmented));
  return elects ? { ...stated, outcome: 'elected' } : stated;
}
