// Detects a sum that a committee only asks a higher body to grant.
//
//   Resolved to ask the Council for £9,000.        Det indstilles til Byrådet, at
//                                                  1. der gives en bevilling på 2 mio. kr.
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { fold } from '../../text/folding.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { isCarried, type Place, paragraphsOf, sentencesOf } from './place.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Characters from a word of request to the body that is asked. */
const maxDistance = 45;

export function isRequested(sum: Span, place: Place): boolean {
  const { committees } = detailWords(place.segmented.lexicon);
  const bodies = place.context.bodies.map(fold);
  if (!isCarried(place.decision.outcome)) return false;
  if (!bodies.some((body) => hasCue(committees, body, { start: 0, end: body.length }))) return false;
  return wordingOf(sum, place).some((span) => asksHigherBody(span, bodies, place));
}

/** The sentence of the sum, and the opening of the list in which it stands. */
function wordingOf(sum: Span, place: Place): Span[] {
  const { segment, passages, segmented } = place;
  const holds = ({ start, end }: Span): boolean => start <= sum.start && sum.start < end;
  const whole = [...passages, ...segment.sections.map(({ body }) => body), segment.body].find(holds);
  const paragraphs = whole ? paragraphsOf(place, whole) : [];
  const opening = paragraphs
    .slice(0, 1)
    .filter((first) => !holds(first) && !sliceOf(segmented.layout.text, first).endsWith('.'));
  return [...sentencesOf(place, opening).slice(-1), ...sentencesOf(place, paragraphs.filter(holds)).filter(holds)];
}

function asksHigherBody(span: Span, bodies: readonly string[], { segmented: { folded, lexicon } }: Place): boolean {
  const { requests, superiors } = detailWords(lexicon);
  const asking = cuesIn(requests, folded, span);
  // "that the council grants"
  const deciding = cuesIn(decisionMatchers(lexicon).assemblies, folded, span);
  return cuesIn(superiors, folded, span).some(
    (asked) =>
      !bodies.some((body) => body.endsWith(sliceOf(folded, asked))) &&
      (asking.some(({ end }) => end <= asked.start && asked.start - end <= maxDistance) ||
        deciding.some(({ start }) => start === asked.start)),
  );
}
