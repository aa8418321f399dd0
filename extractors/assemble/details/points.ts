// Splits a recommendation into its points, and selects those that a decision names.
//
//   Points 1 and 3 approved. Point 2 postponed.        Approved, but point 2 is withdrawn.

import { hull } from '#extractors/annotations/spans.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import type { PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart, Outcome } from '#schemas/record.ts';
import { cite, isCarried, type Place, paragraphsOf, wordsIn } from './place.ts';
import { decidingParts } from './reference.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

const rule = 'operative';

/** Words of an unlabelled heading, which ends the recommendation. */
const maxHeadingWords = 5;

export function pointsOf(section: Span, place: Place): DecisionPart[] {
  const paragraphs = ownParagraphs(section, place);
  return paragraphs.length === 0 ? [] : splitIntoPoints(hull(paragraphs), place);
}

export function splitIntoPoints(whole: Span, place: Place): DecisionPart[] {
  const { segmented } = place;
  const { text } = segmented.layout;
  const listed = partsIn(segmented, [whole]);
  if (listed.length > 0)
    return listed.map((part) => ({ ...part, evidence: part.evidence.map((entry) => ({ ...entry, rule })) }));
  const leads = paragraphsOf(place, whole).filter((paragraph) => opensWithThat(paragraph, place));
  const spans =
    leads.length < 2 ? [whole] : leads.map(({ start }, i) => ({ start, end: leads[i + 1]?.start ?? whole.end }));
  return spans.map((span) => ({ text: sliceOf(text, span), evidence: cite(place, span, rule) }));
}

function opensWithThat({ start }: Span, { segmented: { folded, lexicon } }: Place): boolean {
  return lexicon.language.general.that.some(
    (word) => folded.startsWith(word, start) && /[\s)]/u.test(folded.charAt(start + word.length)),
  );
}

/** Up to a decision or vote that is printed under the same label, a ruled line, or a heading after a full sentence. */
function ownParagraphs(section: Span, place: Place): Span[] {
  const { text } = place.segmented.layout;
  // A vote may start with a mover's name within the recommendation: "Der Antrag des ~Reitvereins~ wird abgelehnt."
  const isWithinSentence = (start: number): boolean => /\p{L} $/u.test(text.slice(start - 2, start));
  const startOf = ({ evidence }: Pick<DecisionPart, 'evidence'>): number => evidence[0]?.start ?? 0;
  const votes = place.item.votes.map(startOf).filter((start) => !isWithinSentence(start));
  const starts = [...place.item.decisions.map(startOf), ...votes];
  const end = Math.min(section.end, ...starts.filter((start) => start > section.start));
  const paragraphs = paragraphsOf(place, { start: section.start, end });
  const stop = paragraphs.findIndex((paragraph, i) => {
    const printed = text.slice(paragraph.start, paragraph.end);
    const previous = paragraphs[i - 1];
    if (!/[\p{L}\d]/u.test(printed)) return true;
    if (!previous || text[previous.end - 1] !== '.' || opensWithThat(paragraph, place)) return false;
    return wordsIn(place, paragraph) <= maxHeadingWords && /^\p{Lu}\p{L}/u.test(printed) && /[\p{L}:]$/u.test(printed);
  });
  return stop < 0 ? paragraphs : paragraphs.slice(0, stop);
}

interface Mention extends Span {
  /** Counted from 1. */
  readonly numbers: readonly number[];
}

/** All points, unless the decision names some. None if it names one that is not there. */
export function namedPoints(points: readonly DecisionPart[], place: Place): DecisionPart[] {
  const { agreed, others, isWhole } = verdictsOnPoints(place);
  if (agreed.size + others.size === 0) return [...points];
  if (Math.max(...agreed, ...others) > points.length || (points.length === 1 && others.size > 0)) return [];
  return points.filter((_, i) => !others.has(i + 1) && (isWhole || agreed.has(i + 1)));
}

/** The decision agrees to some points only, or gives one of them another outcome. */
export function leavesOutPoints(place: Place): boolean {
  const { agreed, others, isWhole } = verdictsOnPoints(place);
  return others.size > 0 || (agreed.size > 0 && !isWhole);
}

/** "Approved, except for the grant to the choir.", "The first was approved. The second was not approved." */
export function agreesInPart(place: Place): boolean {
  const { segmented, decision } = place;
  const { amendments, motions } = detailWords(segmented.lexicon);
  return decidingParts(place.passages, place).some((sentence) => {
    const has = (matcher: PhraseMatcher<unknown>): boolean => hasCue(matcher, segmented.folded, sentence);
    const outcome = outcomeIn(segmented, [sentence])?.outcome;
    if (has(amendments) || has(motions) || !outcome || !isCarried(decision.outcome)) return false;
    return outcome === 'rejected' || outcome === 'postponed' || has(resultMatchers(segmented.lexicon).except);
  });
}

/** The numbers of the points that share the decision's outcome, and of the others. `isWhole` if the rest share it too. */
function verdictsOnPoints(place: Place): { agreed: Set<number>; others: Set<number>; isWhole: boolean } {
  const { segmented, decision } = place;
  const [agreed, others] = [new Set<number>(), new Set<number>()];
  let isWhole = false;
  for (const sentence of decidingParts(place.passages, place)) {
    const mentions = mentionsIn(sentence, place);
    const lead = { start: sentence.start, end: mentions[0]?.start ?? sentence.end };
    const opening = outcomeIn(segmented, [lead])?.outcome;
    const isOwnClause = mentions.length === 0 || segmented.folded.slice(lead.start, lead.end).includes(',');
    isWhole ||= agreed.size === 0 && isOwnClause && opening !== undefined && agrees(opening, decision.outcome);
    for (const [i, { start, numbers }] of mentions.entries()) {
      const clause = { start, end: mentions[i + 1]?.start ?? sentence.end };
      const outcome = outcomeIn(segmented, [clause])?.outcome ?? outcomeIn(segmented, [sentence])?.outcome;
      for (const number of outcome ? numbers : [])
        (outcome && agrees(outcome, decision.outcome) ? agreed : others).add(number);
    }
  }
  return { agreed, others, isWhole };
}

function agrees(one: Outcome, other: Outcome): boolean {
  return one === other || (isCarried(one) && isCarried(other));
}

const label = String.raw`(?:\d{1,2}|[a-h])(?![\p{L}\d]|[.,/]\d)[.)]?`;
const between = String.raw`\s?(?:,|-|\+|&|\p{L}{1,5}(?=\s))\s?`;
const labelsAfter = new RegExp(String.raw`^\s?\(?${label}(?:${between}\(?${label}){0,20}`, 'u');
const labelsBefore = new RegExp(String.raw`(?<![\p{L}\d])\d{1,2}\.(?:${between}\d{1,2}\.){0,20}\s$`, 'u');

/** Characters in which a list of labels is looked for. */
const maxListLength = 80;

/** "points 1, 2 and 4-6", "1. og 2. at" */
function mentionsIn(sentence: Span, { segmented: { folded, lexicon } }: Place): Mention[] {
  return cuesIn(detailWords(lexicon).points, folded, sentence).flatMap(({ start, end }) => {
    const after = labelsAfter.exec(folded.slice(end, Math.min(sentence.end, end + maxListLength)))?.[0];
    const before = labelsBefore.exec(folded.slice(Math.max(sentence.start, start - maxListLength), start))?.[0];
    const labels = before ?? after;
    // A lone "a" is an article.
    if (labels === undefined || (labels === ' a' && lexicon.language.meeting.articles.includes('a'))) return [];
    return [{ start: start - (before?.length ?? 0), end, numbers: numbersIn(labels, lexicon.language.general.and) }];
  });
}

/** Any word but "and" between two labels makes a range: "1 to 3". */
function numbersIn(labels: string, and: readonly string[]): number[] {
  const numbers: number[] = [];
  let isRange = false;
  for (const [token] of labels.matchAll(/\d{1,2}|\p{L}{1,5}|-/gu)) {
    const isLabel = /^(?:\d{1,2}|[a-h])$/u.test(token) && !and.includes(token);
    const number = Number(token) || token.charCodeAt(0) - 'a'.charCodeAt(0) + 1;
    const from = isRange ? (numbers.at(-1) ?? 0) + 1 : number;
    for (let each = from; isLabel && each <= number; each++) numbers.push(each);
    isRange = !isLabel && !and.includes(token);
  }
  return numbers;
}
