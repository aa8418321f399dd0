// Detects the motion or the result that concerns a resolution which is printed above it.
//
//   BE IT RESOLVED that the roof be replaced.
//   Holm moved to approve the resolution. The motion failed.

import { perLexicon } from '../../../languages/lexicon.ts';
import type { Segmented } from '../../../outline/model.ts';
import { outcomeIn } from '../../../parse/decisions/outcome.ts';
import { hasPhrase, listMatcher } from '../../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import type { Proposal } from './events.ts';
import type { Motion } from './motion.ts';

const resolutionWords = perLexicon(({ language }) => listMatcher(language.decisions.numberLabels));

/** "to approve" */
const maxBareWords = 1;
/** "to adopt Resolution 24-15", which names no subject of its own. */
const maxNamingWords = 2;

/** Only its text is printed so far, without a mover or a result. */
export function isPrintedResolution({ form, reports, decisions }: Motion): boolean {
  const rule = decisions.at(-1)?.candidate?.verdict?.rule;
  return form === 'stated' && reports.length === 0 && rule === 'decision-resolution';
}

export function namesResolution(span: Span, { folded, lexicon }: Segmented): boolean {
  return hasPhrase(resolutionWords(lexicon), sliceOf(folded, span));
}

/** It moves to adopt or to postpone that text. `isFirst`: the text is the item's only matter so far. */
export function movesResolution(proposal: Proposal, printed: Motion, isFirst: boolean, segmented: Segmented): boolean {
  if (!proposal.isFormal || !isPrintedResolution(printed)) return false;
  const { folded } = segmented;
  const adopts = proposal.rank === 'main' && outcomeIn(segmented, [proposal])?.outcome === 'adopted';
  if (!adopts && proposal.rank !== 'postponement') return false;
  const isNext = !/\p{L}/u.test(folded.slice(printed.decisions.at(-1)?.end, proposal.start));
  if (proposal.ownWords <= maxBareWords) return isNext;
  const words = sliceOf(folded, proposal);
  if (!/\d/u.test(words) && isNext) return namesResolution(proposal, segmented);
  // In a series of resolutions, a motion that stands apart or gives a number may be on the next one.
  const numbers = words.match(/\d{1,6}/gu)?.length ?? 0;
  return isFirst && proposal.ownWords - numbers <= maxNamingWords && namesResolution(proposal, segmented);
}
