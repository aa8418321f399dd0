// The preferences that take a labelled recommendation or proposal as the operative text.

import { factSpan, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import { isCarried, paragraphsOf, sentencesOf, surroundings, wordsIn } from '../place.ts';
import { answersPoints, namedPoints, pointsOf } from '../points.ts';
import { referenceIn } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { differsInSums } from './exclusions.ts';
import type { Search } from './search.ts';
import { earlierHandling, sectionOf } from './sections.ts';
import { announcedProposal, listIn } from './wording.ts';

/** Words of a sentence that only takes note. */
const maxNotingWords = 5;

/** "Noted." follows a recommendation only if that was to take note. */
export function notedRecommendation(place: Search): DecisionPart[] {
  const { decision, passages, segmented, isSought } = place;
  if (decision.outcome !== 'noted' || !isSought) return [];
  const [first] = sentencesOf(place, passages);
  const refers =
    first && (wordsIn(place, first) <= maxNotingWords || referenceIn(passages, place) === 'recommendation');
  const section = refers ? sectionOf('bare', place) : undefined;
  if (!section || sharedLength([section.body], passages) > 0) return [];
  const { outcomes } = decisionMatchers(segmented.lexicon);
  const notes = cuesIn(outcomes, segmented.folded, section.body).some(({ meaning }) => meaning === 'noted');
  return notes ? pointsOf(section.body, place) : [];
}

/** "The following motion was carried.", with its text below. */
export function announcedText(search: Search): Span[] {
  const { reference, passages, segmented } = search;
  const isAnnounced =
    reference === 'motion' && hasCue(detailWords(segmented.lexicon).following, segmented.folded, hull(passages));
  return isAnnounced && sentencesOf(search, passages).length === 1 ? listIn(surroundings(search).after, search) : [];
}

/** "As recommended by the finance committee", if that committee has worded its advice itself. */
export function earlierRecommendation(search: Search): Span[] {
  const { earlier, section } = search;
  // A lost amendment may follow the sentence that only agrees.
  const texts = earlier ? [earlier, ...sentencesOf(search, [earlier]).slice(0, 1)] : [];
  const [whole, first] = texts.map((each) => referenceIn([each], search));
  if (!earlier || whole !== null || (section && first)) return [];
  return section && answersPoints(earlier, pointsOf(section.body, search), search) ? [] : [earlier];
}

/** The points of the section that the decision agrees to, with the changes of a committee that it names. */
export function labelledSection(search: Search): (Span | DecisionPart)[] {
  const { section, earlier, segmented } = search;
  if (!section) return [];
  const all = pointsOf(section.body, search);
  const isByPoint = earlier !== undefined && answersPoints(earlier, all, search);
  const points = namedPoints(all, isByPoint ? earlier : hull(search.passages), search);
  const isChanged = earlier && (isByPoint || outcomeIn(segmented, [earlier])?.outcome === 'adopted-amended');
  return isChanged ? [...points, earlier] : points;
}

/** The item's only proposal, however long its lists or the debate before the verdict. */
export function onlyProposal(search: Search): (Span | DecisionPart)[] {
  const { decision, item, passages, reference, brevity, isSought } = search;
  if (!isSought || !isCarried(decision.outcome) || search.section || earlierHandling(search)) return [];
  const namesMatter = !reference && !brevity;
  const section = namesMatter ? sectionOf('motion', search) : undefined;
  if (section && endsWithApproval(search)) return pointsOf(section.body, search);
  const { before } = surroundings(search);
  if (!reference && brevity !== 'bare' && decision.votes.length === 0) return [];
  const others = item.votes.filter(({ id, result }) => result && !decision.votes.includes(id)).map(factSpan);
  if (sharedLength(others, [before]) > 0) return [];
  const wording = announcedProposal({ start: before.start, end: hull(passages).end }, search);
  if (!wording || wording.start >= before.end || (namesMatter && endsWithApproval(search))) return [];
  // A decision with a matter of its own takes only the earlier clauses of the proposal in which it stands.
  if (wording.end <= before.end)
    return (reference || brevity === 'bare') && !differsInSums(wording, search) ? [wording] : [];
  const clauses = paragraphsOf(search, wording).filter(({ end }) => end <= before.end);
  return clauses.length > 0 ? [hull(clauses)] : [];
}

/** "The board heard the architect, and approved the proposal.": only its last clause decides. */
function endsWithApproval(search: Search): boolean {
  const { folded, lexicon } = search.segmented;
  return sentencesOf(search, search.passages).some((sentence) => {
    const joints = [...sliceOf(folded, sentence).matchAll(/(?<= )\p{L}{1,5} |, /gu)].filter(
      ([word]) => word === ', ' || lexicon.language.general.and.includes(word.trimEnd()),
    );
    return [0, ...joints.map(({ 0: word, index }) => index + word.length)].some((offset) => {
      const clause = { start: sentence.start + offset, end: sentence.end };
      const reference =
        isCarried(outcomeIn(search.segmented, [clause])?.outcome ?? 'unknown') && referenceIn([clause], search);
      return reference === 'motion' || reference === 'recommendation';
    });
  });
}
