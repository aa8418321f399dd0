// The preferences that take the words of a motion, or those that a source has marked, as the operative text.

import { byStart, firstOffset, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { actOf } from '#extractors/parse/decisions/refusal.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import { namesIn } from '../names.ts';
import { type Place, paragraphsOf, sentencesOf, surroundings, wordsIn } from '../place.ts';
import { splitIntoPoints } from '../points.ts';
import { putsMotion, statesSubstance } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { differsInSums } from './exclusions.ts';
import type { Search } from './search.ts';
import { isNamed } from './sections.ts';
import { listIn, maxProposalLength } from './wording.ts';

/** Characters under a title that are too few to hold the wording of its motion. */
const maxRemarkLength = 120;
/** Share of a marked text that its points must cover. Below it, the words before the points carry the meaning. */
const listedShare = 0.8;

export function markedText(search: Search): (Span | DecisionPart)[] {
  return search.marked
    .filter((span) => sharedLength([span], search.passages) < span.end - span.start)
    .toSorted(byStart)
    .flatMap((span): (Span | DecisionPart)[] => {
      const points = splitIntoPoints(span, search);
      const covered = sharedLength([hull(points.flatMap(({ evidence }) => evidence))], [span]);
      return covered >= listedShare * (span.end - span.start) ? points : [span];
    });
}

/** "~Ek moved to buy a truck.~ Holm's amendment was lost. The main motion was carried." */
export function settledMotion({ motionWords, isSought }: Search): Span[] {
  return motionWords && isSought ? [motionWords] : [];
}

/** The only motion since the previous decision, with the list that it opens. */
export function motionBefore(place: Search): Span[] {
  if (!place.reference || place.section) return [];
  const { layout, folded, lexicon } = place.segmented;
  const { moving, amendments } = detailWords(lexicon);
  const { before } = surroundings(place);
  const opensList = ({ end }: Span): boolean => layout.text[end - 1] === ':';
  const recent = sentencesOf(place, [before]).filter(({ end }) => before.end - end <= maxProposalLength);
  const all = recent.filter((each) => putsMotion(each, place) || (opensList(each) && hasCue(moving, folded, each)));
  const named = all.filter((each) => namesMover(each, place));
  const [motion, other] = named.length > 0 ? named : all;
  if (!motion) return unmovedMotion(place) ?? (refusalAdvised(place).length > 0 ? [] : motionInTitle(place));
  if (other || differsInSums(motion, place)) return [];
  if (hasCue(amendments, folded, { start: motion.end, end: hull(place.passages).end })) return [];
  return opensList(motion) ? listIn({ start: motion.end, end: before.end }, place) : [motion];
}

/** "Staff recommends denial of the variance.", if the item has no other recommendation that could be meant. */
export function refusalAdvised(place: Search): Span[] {
  if (place.reference !== 'recommendation' || place.section) return [];
  const { folded, lexicon } = place.segmented;
  const [noun] = cuesIn(detailWords(lexicon).recommendations, folded, hull(place.passages));
  const stem = noun && /\p{L}{7}/u.exec(sliceOf(folded, noun))?.[0];
  // "to override the recommendation ~and~ approve the permit" decides something of its own.
  const [rest = ''] = folded.slice(noun?.end, hull(place.passages).end).split('.', 1);
  if (!stem || rest.split(' ').some((word) => lexicon.language.general.and.includes(word))) return [];
  const advises = (span: Span): boolean =>
    sliceOf(folded, span).includes(stem) || hasCue(decisionMatchers(lexicon).recommending, folded, span);
  const sentences = sentencesOf(place, [surroundings(place).before]).filter((each) => wordsIn(place, each) > 1);
  const [advice, other] = sentences.filter(advises);
  if (!advice || other || advises(place.segment.title) || !['adopted', 'recommended'].includes(place.decision.outcome))
    return [];
  // A figure after it may belong to more advice: "He advised an award of £900 to the second bidder."
  if (/\d/u.test(folded.slice(advice.end, firstOffset(place.passages)))) return [];
  // "The auditor recommended that the council should not accept cash." sets a rule, and refuses no request.
  const isNegated = hasCue(resultMatchers(lexicon).negations, folded, advice);
  return !isNegated && actOf(sliceOf(folded, advice), lexicon) === 'refusing' ? [advice] : [];
}

/** Directly above the result: "That the hall be sold.", or a list that "Motion to the council:" announces. */
function unmovedMotion(place: Place): Span[] | undefined {
  const { layout, folded, lexicon } = place.segmented;
  const { before } = surroundings(place);
  const paragraphs = paragraphsOf(place, before).filter((each) => wordsIn(place, each) > 0);
  const last = paragraphs.at(-1);
  if (!last || hasCue(detailWords(lexicon).amendments, folded, before)) return undefined;
  const isWording = (span: Span): boolean =>
    lexicon.language.general.that.some((word) => folded.startsWith(`${word} `, span.start)) &&
    statesSubstance(span, place) &&
    sentencesOf(place, [span]).length === 1;
  if (isWording(last)) return [last];
  const opensList = ({ end }: Span): boolean => layout.text[end - 1] === ':' || layout.text.startsWith('\n1. ', end);
  const lead = paragraphs.slice(0, -1).findLast(opensList);
  if (!lead || !hasCue(detailWords(lexicon).motions, folded, lead)) return undefined;
  const list = listIn({ start: lead.end, end: before.end }, place);
  return list[0]?.end === last.end ? list : undefined;
}

/** "Ek proposed …" and "Ek's proposal was adopted." */
function namesMover(motion: Span, place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const [cue] = cuesIn(detailWords(lexicon).moving, folded, motion);
  const mover = cue && namesIn({ start: motion.start, end: cue.start }, [], place).at(-1);
  return mover !== undefined && isNamed(mover.text, place);
}

/** "Proposal to sell the hall", with next to nothing between this title and its only decision. */
function motionInTitle(place: Place): Span[] {
  const { item, segment, segmented } = place;
  const { before } = surroundings(place);
  const [cue] = cuesIn(detailWords(segmented.lexicon).motions, segmented.folded, segment.title);
  const isAlone = item.decisions.length === 1 && before.end - before.start <= maxRemarkLength;
  return cue && isAlone && statesSubstance({ start: cue.end, end: segment.title.end }, place) ? [segment.title] : [];
}
