// Reads the lines that stand above the words of a motion.
//
//   AMENDMENT                 <- its rank
//   Moved by Ek,              <- its mover
//   Seconded by Holm,
//   That the fee be halved.

import { detailWords } from '#extractors/assemble/details/words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Rank, rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { ownWords } from '#extractors/parse/statements/motions.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { isMoved } from '../context.ts';

const maxLabelWords = 3;

/** The index of the statement that only names the mover, if one stands directly above the text. */
export function moverAbove(
  statements: readonly Statement[],
  { start }: Span,
  segmented: Segmented,
): number | undefined {
  const at = statements.findLastIndex(({ unit, kind }) => unit.end <= start && kind !== 'seconding');
  const above = statements[at];
  return above?.kind === 'motion' && !above.vote.held && ownWords(segmented, above) === 0 ? at : undefined;
}

/** In a form, the motion above the movers, if the text below them is a labelled field that reports its result. */
export function motionField(
  statements: readonly Statement[],
  mover: number,
  text: Span,
  segmented: Segmented,
): Span | undefined {
  const { layout, folded, lexicon } = segmented;
  const from = layout.text.lastIndexOf('\n', text.start) + 1;
  const [label] = /^\p{L}{1,20}(?: \p{L}{1,20})? ?:/u.exec(folded.slice(from, text.end)) ?? [];
  const { motions, amendments } = detailWords(lexicon);
  if (!label || hasPhrase(motions, label) || hasPhrase(amendments, label)) return undefined;
  const above = statements
    .slice(0, mover)
    .findLast(({ kind, unit }) => kind === 'motion' || (unit.first && unit.words > 0));
  if (above?.kind !== 'motion' || above.vote.mover || above.vote.held) return undefined;
  // Some clerks only copy the motion into that field.
  const isCopy = above.unit.folded.includes(sliceOf(folded, text));
  return isCopy || (outcomeIn(segmented, [text]) && !isMoved(text, segmented)) ? above.unit : undefined;
}

/** "MOVER:", "Motion to Amend:" */
export function isLabel({ unit, vote }: Statement): boolean {
  return unit.words <= maxLabelWords && unit.folded.trimEnd().endsWith(':') && !vote.held;
}

/** The rank that a line of one word gives the motion below it: "AMENDMENT". */
export function labelledRank(statement: Statement | undefined, { lexicon }: Segmented): Rank | undefined {
  if (!statement?.unit.first || statement.unit.words > 1) return undefined;
  const rank = rankOfMotion(statement.unit.folded, lexicon);
  return rank === 'amendment' ? rank : undefined;
}
