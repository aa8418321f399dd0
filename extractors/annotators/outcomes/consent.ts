// Gives each entry of a consent list the outcome of the motion on that list, wherever the motion is printed.

import type { Annotation, DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { regionAt } from '#extractors/annotations/regions.ts';
import { hull, offsetIn, spansIn } from '#extractors/annotations/spans.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import { consentEntryRule } from '#extractors/assemble/consent.ts';
import { detailWords } from '#extractors/assemble/details/words.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { hasGrounds } from '#extractors/parse/decisions/grounds.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { findPhrases, hasPhrase, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Item, Outcome } from '#schemas/record.ts';
import { consentMotionsIn } from './consent-motions.ts';

/** Words of a paragraph that describes an entry. */
const minDescriptionWords = 6;

/** The decision of an entry has the entry's own words, and follows the motion. `reading` is what those words mean. */
export function entryDecision(
  { start, end }: Span,
  motion: DecisionAnnotation,
  reading: Outcome = motion.outcome ?? 'unknown',
): DecisionAnnotation {
  const { source, confidence, amounts, outcome: onList } = motion;
  return decided<DecisionAnnotation>(
    { start, end, source, confidence, role: 'decision', motion: hull([motion]), ...(amounts && { amounts }) },
    { reading, onList },
  );
}

export function withConsentEntries(input: Annotated): Annotated {
  const draft = assemble(input);
  const { origins, segmented } = draft;
  const moved = new Map<Annotation | undefined, number>();
  const motions = new Map<Item, DecisionAnnotation>();
  for (const { decision, item, home, covered } of consentMotionsIn(draft)) {
    const motion = origins.get(decision.id);
    if (home !== item)
      for (const id of [decision.id, ...decision.votes])
        moved.set(origins.get(id), offsetIn(segmented, home.order - 1));
    motions.delete(home);
    if (motion?.role !== 'decision' || motion.outcome === 'unknown' || motion.outcome === 'no-decision') continue;
    for (const entry of covered) motions.set(entry, motion);
  }
  const added = [...motions].flatMap(([entry, motion]) =>
    entry.decisions.every(({ id }) => moved.has(origins.get(id))) ? decisionOf(entry, motion, draft) : [],
  );
  if (added.length + moved.size === 0) return input;
  const placed = input.annotations.map((each) => (moved.has(each) ? { ...each, under: moved.get(each) } : each));
  return { ...input, annotations: [...placed, ...added] };
}

/** Its text is the title with the rest of its sentence, and its operative text is what is recommended or described below it. */
function decisionOf(
  entry: Item,
  motion: DecisionAnnotation,
  { segmented, context, regions = [] }: Draft,
): DecisionAnnotation[] {
  const { layout, lexicon, items } = segmented;
  const segment = items[entry.order - 1];
  if (!segment) return [];
  const { title, body, sections } = segment;
  // In a form, the motion stands above the words of its result.
  const put = motion.operative?.findLast(({ start }) => start > title.end && start < motion.start) ?? motion;
  const limit = motion.start > title.start ? Math.min(body.end, put.start) : body.end;
  const paragraphEnd = (span: Span): number => Math.min(limit, spansIn(layout.blocks, span).at(-1)?.end ?? span.end);
  const rest = sentencesIn(layout.text, { start: body.start, end: Math.max(body.start, paragraphEnd(title)) }, lexicon);
  const recommended = sections.filter(({ role, body: { start } }) => role === 'recommendation' && start < limit);
  const described =
    rest.length > 0
      ? []
      : sections
          .slice(0, 1)
          .filter(
            ({ role, body: { start } }) =>
              role !== 'attachments' &&
              !regionAt({ regions }, 'report', { start, end: start + 1 }) &&
              describesMatter({ start, end: paragraphEnd({ start, end: start + 1 }) }, entry, segmented),
          );
  const operative = (recommended.length > 0 ? recommended : described).map(({ body: { start } }) => ({
    start,
    end: paragraphEnd({ start, end: start + 1 }),
  }));
  const words = hull([title, ...rest.slice(0, 1)]);
  if (awaitsLaterMeeting(sliceOf(segmented.folded, words), context.meetingDate, lexicon)) return [];
  const verb = startsWithPhrase(decisionMatchers(lexicon).outcomes, sliceOf(segmented.folded, operative[0] ?? title));
  const isNoted = verb?.meaning === 'noted' && outcomeIn(segmented, [operative[0] ?? title])?.outcome === 'noted';
  const reading = isNoted ? 'noted' : hasGrounds('elected', [words], segmented) ? 'elected' : 'adopted';
  return [{ ...entryDecision(words, motion, reading), operative, rule: consentEntryRule, isLinked: true }];
}

/** "The nominations will be presented for approval at the April 25 meeting." only gives notice. */
function awaitsLaterMeeting(words: string, today: string | null, lexicon: Lexicon): boolean {
  const awaited = findPhrases(detailWords(lexicon).awaiting, words);
  return findDates(words, lexicon.calendar).some(
    ({ iso, start }) =>
      iso &&
      today &&
      iso > today &&
      awaited.some(({ end }) => /^ ?(?:\p{L}{1,3} ){1,2}$/u.test(words.slice(end, start))),
  );
}

/** A paragraph that says more than the title, and reports no speech or event. */
function describesMatter(span: Span, { title }: Item, { folded, lexicon }: Draft['segmented']): boolean {
  const words = sliceOf(folded, span);
  const { past, pulled } = resultMatchers(lexicon);
  const isTold = [past, pulled, decisionMatchers(lexicon).reported].some((each) => hasPhrase(each, words));
  return (
    !isTold && /^\p{L}{2}|^\p{L} /u.test(words) && wordCount(words) >= Math.max(minDescriptionWords, wordCount(title))
  );
}
