// Finds the line that names the matter of a decision which does not say it itself.
//
//   Street names 2031                    Rear extension at 4 Mill Lane
//   This draft was approved.             No objection
import { factSpan, hull, sharedLength } from '../../annotations/spans.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { type Place, paragraphsOf, sentencesOf, surroundings, wordsIn } from './place.ts';
import { detailWords, hasCue } from './words.ts';

/** Words of a decision that has no room for its matter. */
const maxBareWords = 3;
/** Words of a decision that only points at its matter. */
const maxPointingWords = 14;
/** Words of a line that names a matter. */
const lineWords = { min: 2, max: 30 } as const;

/** The line, or the start of the table row, directly before the decision, if that is no sentence, label or vote. */
export function subjectLineOf(place: Place): Span | undefined {
  const { segment, item, segmented, passages } = place;
  const { text } = segmented.layout;
  const { before } = surroundings(place);
  const line = paragraphsOf(place, before).at(-1);
  if (!line || !lacksMatter(place) || !/^[\t\n]$/u.test(text.slice(line.end, hull(passages).start))) return undefined;
  const words = wordsIn(place, line);
  const others = [...segment.sections.flatMap(({ heading }) => heading ?? []), ...item.votes.map(factSpan)];
  const isName =
    words >= lineWords.min &&
    words <= lineWords.max &&
    !/^\p{Ll}|[.:;,!?]$/u.test(sliceOf(text, line)) &&
    (line.start === segment.body.start || text[line.start - 1] === '\n');
  return isName && sharedLength([line], others) === 0 ? line : undefined;
}

function lacksMatter(place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const [first] = sentencesOf(place, place.passages);
  if (!first) return false;
  const isPointing = hasCue(detailWords(lexicon).demonstratives, folded, first);
  return isPointing ? wordsIn(place, first) <= maxPointingWords : wordsIn(place, hull(place.passages)) <= maxBareWords;
}
