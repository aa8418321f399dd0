// Enforces the editable lists of a profile, which outrank its learned models.

import type {
  Annotation,
  DecisionAnnotation,
  FactAnnotation,
  HeadingAnnotation,
} from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { byStart, disjoint, factSpan, indexAfter, overlap } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { learnedIn, type Profile } from '#schemas/learning/profile.ts';
import { outcome } from '#schemas/record.ts';
import { headingAt } from './features/heading.ts';
import { namesFor, occurrences, printedNames } from './features/listed.ts';
import { describedUnits } from './features/unit-features.ts';

/** Of a fact that a list of the profile states. */
const confidence = 0.9;

export function withListedHeadings(
  found: readonly HeadingAnnotation[],
  segmented: Segmented,
  profile: Profile,
): HeadingAnnotation[] {
  const { headings = [], notHeadings = [] } = profile;
  const keyOf = (span: Span): string => textKey(sliceOf(segmented.layout.text, span));
  const [always, never] = [new Set(headings.map(textKey)), new Set(notHeadings.map(textKey))];
  const added = (always.size > 0 ? describedUnits(segmented) : [])
    .filter(({ block }) => !segmented.announced.includes(block))
    .map(({ textStart, end, stop }) => ({ start: textStart, end: stop === ':' ? end - 1 : end, confidence }))
    .filter((span) => always.has(keyOf(span)) && !found.some((heading) => overlap(heading, span) > 0))
    .map((span) => headingAt(span, segmented));
  return [...found, ...added].filter((heading) => !never.has(keyOf(heading)));
}

/** Adds back the rules' facts that follow one of the profile's labels and that the models left out. */
export function withLabelled<Fact extends FactAnnotation>(
  found: readonly Fact[],
  ruled: readonly Fact[],
  labels: readonly string[] | undefined,
  segmented: Segmented,
): Fact[] {
  const printed = occurrences(segmented.layout, labels);
  const followsLabel = ({ start }: Span): boolean => {
    const units = describedUnits(segmented);
    const index = indexAfter(units, start);
    const lead = [units[index - 1], units[index]?.labelSpan];
    return printed.some((label) => lead.some((span) => span && overlap(label, span) > 0));
  };
  if (printed.length === 0) return [...found];
  return [
    ...found,
    ...ruled.filter((fact) => !found.some((other) => overlap(fact, other) > 0) && followsLabel(fact)),
  ].sort(byStart);
}

/** The longest listed phrase gives the outcome, unless it is negated or other words of the decision state one. */
export function withListedOutcomes(
  decisions: readonly DecisionAnnotation[],
  segmented: Segmented,
  { outcomes = {} }: Profile,
): DecisionAnnotation[] {
  const phrases = outcome.options
    .flatMap((meaning) => occurrences(segmented.layout, outcomes[meaning]).map((span) => ({ ...span, meaning })))
    .sort((a, b) => b.end - b.start - (a.end - a.start));
  return decisions.map((decision) => {
    const phrase = phrases.find((span) => overlap(span, decision) > 0);
    if (!phrase) return decision;
    const stated = outcomeIn(segmented, [decision]);
    const rest = [
      { start: decision.start, end: phrase.start },
      { start: phrase.end, end: decision.end },
    ];
    const contradicted =
      (stated && overlap(stated.span, phrase) === 0) || rest.some((span) => isNegated(segmented, span));
    if (contradicted) return decision;
    return decided(
      { ...decision, outcomeWords: undefined, constraints: ['listedOutcome'] },
      { reading: phrase.meaning },
    );
  });
}

function isNegated({ folded, lexicon }: Segmented, span: Span): boolean {
  return hasPhrase(attachmentMatchers(lexicon).negations, sliceOf(folded, span));
}

/** For a field without a model: the first listed name that is printed in the header or a margin. */
export function listedFields(segmented: Segmented, profile: Profile): Annotation[] {
  return (['organization', 'body', 'location'] as const).flatMap((role): Annotation[] => {
    if (learnedIn(profile)?.models[`tagger.${role}`]) return [];
    const name = printedNames(segmented.layout, namesFor(role, profile)).find(
      ({ start }) => start < segmented.head.end || start >= segmented.layout.bodyEnd,
    );
    return name ? [{ start: name.start, end: name.end, role, source: 'profile', confidence }] : [];
  });
}

/** Without an attendance model: people of the roster whom the header names outside any list that the rules know. */
export function listedAttendees({ segmented, attendance, context }: MinutesFacts, profile: Profile): Annotation[] {
  if (learnedIn(profile)?.models['tagger.attendee']) return [];
  const { layout, head } = segmented;
  const unlisted = occurrences(layout, profile.roster).filter(
    (span) =>
      span.end <= head.end &&
      context.personId(sliceOf(layout.text, span)) === null &&
      !attendance.some((person) => overlap(factSpan(person), span) > 0),
  );
  return [...Map.groupBy(disjoint(unlisted), (span) => textKey(sliceOf(layout.text, span))).values()]
    .flatMap((mentions) => mentions.slice(0, 1))
    .map((span) => ({
      ...span,
      role: 'attendee',
      status: 'unknown',
      office: 'unknown',
      source: 'profile',
      confidence,
    }));
}
