// Chooses the wording that closes business. A doubtful closure stands unless it is a known denial.

import { type Annotation, closedScopes } from '../annotations/annotation.ts';
import { hull, spansIn } from '../annotations/spans.ts';
import { accessPhrases } from '../languages/closures/phrases.ts';
import { bestValue } from '../tagger/decode/candidates.ts';
import { accepted, sourced, type Tagging } from '../tagger/decode/choice.ts';
import { wordCount } from '../text/characters.ts';
import { findPhrases } from '../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../text/span.ts';

/** From this probability a closure stands, unless its whole paragraph is a denial. */
const likely = 0.5;
/** A longer paragraph has room for a closure beside the denial. */
const maxDenialWords = 6;

export function resolveClosures(tagging: Tagging): Annotation[] {
  return accepted(tagging, 'closed')
    .filter((each) => each.probability >= likely || !isDenial(each, tagging))
    .filter((each) => !isBareDenial(each, tagging))
    .map((each) => ({
      ...sourced(each),
      role: 'closed',
      scope: bestValue(closedScopes, each.values.scope).value ?? 'item',
    }));
}

function isBareDenial(span: Span, tagging: Tagging): boolean {
  const { folded, layout } = tagging.rules.segmented;
  const paragraph = hull([span, ...spansIn(layout.blocks, span)]);
  return wordCount(folded, paragraph.start, paragraph.end) <= maxDenialWords && isDenial(paragraph, tagging);
}

/** "There was ~no executive session~": most of the wording, up to its end, is known to close nothing. */
function isDenial(span: Span, { rules }: Tagging): boolean {
  const words = sliceOf(rules.segmented.folded, span).replace(/\.$/u, '');
  return findPhrases(accessPhrases('exceptions'), words).some(
    ({ start, end }) => end === words.length && 2 * start < end,
  );
}
