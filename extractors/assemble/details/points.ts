// Splits a recommendation into its points, and selects those that a decision names.
//
//   Points 1 and 3 approved. Point 2 postponed.        Approved, but point 2 is withdrawn.

import { passing } from '#extractors/annotations/proposal.ts';
import { factSpan, hull } from '#extractors/annotations/spans.ts';
import type { Scope } from '#extractors/parse/context.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { type Point, referencesIn } from '#extractors/parse/verdicts/references.ts';
import { verdictsIn } from '#extractors/parse/verdicts/verdicts.ts';
import type { PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { outside, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import type { DecisionPart } from '#schemas/record.ts';
import { cite, isCarried, type Place, paragraphsOf, wordsIn } from './place.ts';
import { decidingParts } from './reference.ts';
import { detailWords, hasCue } from './words.ts';

const rule = 'operative';

/** Words of an unlabelled heading, which ends the recommendation. */
const maxHeadingWords = 5;

type ItemPlace = Scope & Pick<Place, 'item'>;

export function pointsOf(section: Span, place: ItemPlace): DecisionPart[] {
  const paragraphs = ownParagraphs(section, place);
  return paragraphs.length === 0 ? [] : splitIntoPoints(hull(paragraphs), place);
}

export function splitIntoPoints(whole: Span, place: Scope): DecisionPart[] {
  const { segmented } = place;
  const { text } = segmented.layout;
  const listed = partsIn(segmented, [whole]);
  if (listed.length > 0)
    return listed.map((part) => ({ ...part, evidence: part.evidence.map((entry) => ({ ...entry, rule })) }));
  // The first "that" may end the label above.
  const before =
    / (\p{L}{2,4}):? $/u.exec(segmented.folded.slice(Math.max(0, whole.start - 7), whole.start))?.[1] ?? '';
  const isLed = segmented.lexicon.language.general.that.includes(before);
  const leads = paragraphsOf(place, whole).filter((each, i) => (i === 0 && isLed) || opensWithThat(each, place));
  const spans =
    leads.length < 2 ? [whole] : leads.map(({ start }, i) => ({ start, end: leads[i + 1]?.start ?? whole.end }));
  return spans.map((span) => ({ text: sliceOf(text, span), evidence: cite(place, span, rule) }));
}

function opensWithThat({ start }: Span, { segmented: { folded, lexicon } }: Scope): boolean {
  return lexicon.language.general.that.some(
    (word) => folded.startsWith(word, start) && /[\s)]/u.test(folded.charAt(start + word.length)),
  );
}

/** Up to a decision or vote that is printed under the same label, a ruled line, or a heading after a full sentence. */
function ownParagraphs(section: Span, place: ItemPlace): Span[] {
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

/** The points of a recommendation in one or more sections. Those whose numbers are lost are its paragraphs after the lead-in. */
export function answerablePoints(sections: readonly Span[], place: ItemPlace, answer?: Span): Span[] {
  const { text } = place.segmented.layout;
  const [first, second] = sections;
  if (!first) return [];
  const whole = second && pointSpans(hull([first, second]), place);
  const own = pointSpans(first, place);
  const points = !whole ? own : whole.length > own.length ? whole : [...own, ...pointSpans(second, place)];
  const [only] = points;
  if (!only || points.length > 1) return points;
  // "… indstiller, 1) at planen godkendes, og 2) at vejen lukkes."
  const marks: Span[] = [];
  for (const { 0: mark, 1: number, index } of text.slice(only.start, only.end).matchAll(/(?<!\S)\(?(\d{1,2})[.)] /gu))
    if (Number(number) === marks.length + 1) marks.push(placedIn({ start: index, end: index + mark.length }, only));
  if (marks.length > 1) return outside({ ...only, start: hull(marks).start }, marks, text);
  const paragraphs = paragraphsOf(place, only).filter((each) => wordsIn(place, each) > 1);
  const lead = paragraphs.findIndex(({ start, end }) => /(?:[:,;]|[,:] \p{L}{2,4})$/u.test(text.slice(start, end)));
  // A lead-in may lack its comma, if the decision then answers as many points as there are paragraphs.
  const labels = (answer ? referencesIn(answer, place.segmented) : []).filter(({ form }) => form === 'label');
  if (labels.length > 1 && labels.length === paragraphs.length - 1) return paragraphs.slice(1);
  const listed = paragraphs.slice(lead === 0 ? 1 : 0);
  // After the only "that", further paragraphs go on with that point.
  if (listed[0] && opensWithThat(listed[0], place)) return points;
  return listed.length > 1 && (lead === 0 || /^\p{Ll}/u.test(sliceOf(text, only))) ? listed : points;
}

const pointSpans = (section: Span, place: ItemPlace): Span[] => pointsOf(section, place).map(factSpan);

/** A part such as "2b" is the whole point, unless that has a list of its own. A point that is not there has no text. */
export function spansOfPoints(named: readonly Point[], all: readonly Span[], { segmented }: Scope): Span[] {
  return named.flatMap(({ number, part }) => {
    const point = all[number - 1];
    const inner = point && part && partsIn(segmented, [point])[part - 1];
    return inner ? factSpan(inner) : (point ?? []);
  });
}

/** Whether a decision names points of a recommendation. */
export function answersPoints(decision: Span, points: readonly DecisionPart[], { segmented }: Scope): boolean {
  return (
    referencesIn(decision, segmented).length > 0 &&
    verdictsIn(decision, points.length, segmented).some((each) => each.points !== 'rest')
  );
}

/** All points, unless the text names some. Then those whose verdict agrees with the outcome of the decision. */
export function namedPoints(points: readonly DecisionPart[], text: Span, place: Place): DecisionPart[] {
  if (!answersPoints(text, points, place)) return [...points];
  const verdicts = verdictsIn(text, points.length, place.segmented);
  const { outcome } = place.decision;
  return points.filter((_, i) => {
    const named = verdicts.filter(
      (each) => each.points !== 'rest' && each.points.some(({ number }) => number === i + 1),
    );
    const own = named.length > 0 ? named : verdicts.filter((each) => each.points === 'rest' && each.clause);
    return (
      own.length > 0 &&
      own.every(({ clause }) => clause?.meaning === outcome || (passing.has(outcome) && passing.has(clause?.meaning)))
    );
  });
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
