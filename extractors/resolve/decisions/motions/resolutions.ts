// Detects the motion that puts a resolution which is printed above it.
//
//   BE IT RESOLVED that the roof be replaced.
//   Holm moved to approve the resolution. The motion failed.

import { perLexicon } from '../../../languages/lexicon.ts';
import type { Segmented } from '../../../outline/model.ts';
import { outcomeIn } from '../../../parse/decisions/outcome.ts';
import { hasPhrase, listMatcher } from '../../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import type { Motion } from './motion.ts';

const resolutionWords = perLexicon(({ language }) => listMatcher(language.decisions.numberLabels));

export function movesResolution(proposal: Span, { form, reports, decisions }: Motion, segmented: Segmented): boolean {
  const { folded, lexicon } = segmented;
  const text = decisions.at(-1);
  if (form !== 'stated' || reports.length > 0 || text?.candidate?.verdict?.rule !== 'decision-resolution') return false;
  if (/\p{L}/u.test(folded.slice(text.end, proposal.start))) return false;
  const words = sliceOf(folded, proposal);
  // A motion that gives a number may be on the next resolution.
  return (
    !/\d/u.test(words) &&
    hasPhrase(resolutionWords(lexicon), words) &&
    outcomeIn(segmented, [proposal])?.outcome === 'adopted'
  );
}
