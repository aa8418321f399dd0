// Detects the motion or the result that concerns a resolution which is printed above it.
//
//   BE IT RESOLVED that the roof be replaced.
//   Holm moved to approve the resolution. The motion failed.

import { cuesIn } from '#extractors/assemble/details/words.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { MotionEvent } from './events.ts';
import type { Motion } from './motion.ts';

const resolutionWords = perLexicon(({ language }) => listMatcher(language.decisions.numberLabels));

/** "to approve" */
const maxBareWords = 1;
/** "to adopt Resolution 24-15", which names no subject of its own. */
const maxNamingWords = 2;

/** Characters above the text of a resolution in which its number is printed. */
const labelReach = 200;

/** Only its text is printed so far, without a mover or a result. */
export function isPrintedResolution({ form, settlements, decisions }: Motion): boolean {
  const rule = decisions.at(-1)?.candidate?.verdict?.rule;
  return form === 'stated' && settlements.length === 0 && rule === 'decision-resolution';
}

export function namesResolution(span: Span, { folded, lexicon }: Segmented): boolean {
  return hasPhrase(resolutionWords(lexicon), sliceOf(folded, span));
}

/** It moves to adopt or to postpone that text. `isFirst`: the text is the item's only matter so far. */
export function movesResolution(
  proposal: MotionEvent,
  printed: Motion,
  isFirst: boolean,
  segmented: Segmented,
): boolean {
  if (!proposal.isFormal || printed.form !== 'stated' || printed.settlements.length > 0) return false;
  const { folded, lexicon } = segmented;
  const { outcomes } = decisionMatchers(lexicon);
  const adopts = proposal.rank === 'main' && cuesIn(outcomes, folded, proposal)[0]?.meaning === 'adopted';
  if (!adopts && proposal.rank !== 'postponement') return false;
  if (repeatsLabel(proposal, printed, segmented)) return true;
  if (!isPrintedResolution(printed)) return false;
  const isNext = !/\p{L}/u.test(folded.slice(printed.decisions.at(-1)?.end, proposal.start));
  if (proposal.ownWords <= maxBareWords) return isNext;
  const words = sliceOf(folded, proposal);
  if (!/\d/u.test(words) && isNext) return namesResolution(proposal, segmented);
  // In a series of resolutions, a motion that stands apart or gives a number may be on the next one.
  const numbers = words.match(/\d{1,6}/gu)?.length ?? 0;
  return isFirst && proposal.ownWords - numbers <= maxNamingWords && namesResolution(proposal, segmented);
}

/** "~RESOLUTION E~⏎BE IT RESOLVED that … Ek moved to approve ~resolution E~." */
function repeatsLabel(proposal: Span, { decisions: [text] }: Motion, { folded, lexicon }: Segmented): boolean {
  const labelsIn = (words: string): string[] =>
    findPhrases(resolutionWords(lexicon), words).flatMap(
      ({ end }) => /^ (?:no\. ?|#)?(\d[\d/-]{0,12}|\p{L})(?![\p{L}\d])/u.exec(words.slice(end))?.[1] ?? [],
    );
  const [moved] = labelsIn(sliceOf(folded, proposal));
  const above = text && labelsIn(folded.slice(Math.max(0, text.start - labelReach), text.start));
  return moved !== undefined && above?.at(-1) === moved;
}
