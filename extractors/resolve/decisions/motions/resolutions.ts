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
  const gap = folded.slice(printed.decisions.at(-1)?.end, proposal.start);
  // In a series of resolutions, a motion that stands apart or gives a number may be on the next one.
  if (!isFirst && (/\p{L}/u.test(gap) || /\d/u.test(sliceOf(folded, proposal)))) return false;
  const adopts = proposal.rank === 'main' && outcomeIn(segmented, [proposal])?.outcome === 'adopted';
  return (adopts || proposal.rank === 'postponement') && (proposal.isBare || namesResolution(proposal, segmented));
}
