// Constraints that complete a list of decisions, of which the network expects only the last to decide.

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { expectedOutcome } from '#extractors/annotations/expected-outcome.ts';
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { hasDecidingWords } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { isAllDecided } from '../regions/own-business.ts';
import type { Decision, DecisionContext } from './context.ts';

/** Words with which two decisions must open to be worded alike. */
const openingWords = 2;

const added = { role: 'decision', source: 'tagger', confidence: 0.7 } as const;

/** In minutes that are a bare list, each entry that reports a decision is one. So is each below "The Board resolved:". */
export function entryIsDecision(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { segmented, annotations } = context.rules;
  const { bareList, items } = segmented;
  if (!bareList || context.isAdapted) return decisions;
  const ruled = ruleAnnotations(annotations, 'decision');
  return items.flatMap(({ title, body }, i): Decision[] => {
    const entry = hull([title, body]);
    // The network's span may include the bullet.
    const from = items[i - 1]?.body.end ?? segmented.head.end;
    const found = spansIn(decisions, entry).filter(({ start, end }) => start >= from && end <= entry.end);
    const own = spansIn(ruled, entry);
    const decisionOver = ({ start, end }: Span, stated: Decision['proposed'] | undefined): Decision => {
      const [known] = spansIn(found, { start, end });
      return known ? { ...known, start, end } : { start, end, ...added, proposed: stated ?? 'adopted' };
    };
    if (bareList.isIntroduced && own.length < 2) return [decisionOver(entry, outcomeIn(segmented, [entry])?.outcome)];
    if (own.length > 0) return own.map((each) => decisionOver(hull(passagesOf(each)), expectedOutcome(each)));
    return found.map((each) => ({ ...each, start: Math.max(each.start, entry.start) }));
  });
}

/** In a file with one item, the network overlooks decisions that are worded like the next, or takes them for earlier ones. */
export function onlyItemKeepsDecisions(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { rules, headings, regions = [] } = context;
  const { layout, folded, lexicon } = rules.segmented;
  if (headings.length !== 1 || context.isAdapted) return decisions;
  const openingOf = (span: Span): string => sliceOf(folded, span).split(/,? /u, openingWords).join(' ');
  const earlier = accepted(context, 'earlierDecision');
  const own = ruleAnnotations(rules.annotations, 'decision').flatMap((ruled) =>
    sentencesIn(layout.text, ruled, lexicon).flatMap((sentence): Decision[] => {
      const touches = (each: Span): boolean => overlaps(each, sentence);
      if ([...decisions, ...regions, ...headings].some(touches) || !hasDecidingWords(sentence, rules.segmented))
        return [];
      const isAlike = (each: Span): boolean =>
        openingOf(each) === openingOf(sentence) && isAllDecided(hull([each, sentence]), rules);
      const isOwn = earlier.some(touches) || decisions.some(isAlike);
      const proposed = outcomeIn(rules.segmented, [sentence])?.outcome ?? expectedOutcome(ruled);
      return isOwn ? [{ ...sentence, ...added, proposed }] : [];
    }),
  );
  return [...decisions, ...own];
}
