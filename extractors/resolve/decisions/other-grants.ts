// Keeps a grant apart from the next one, which the network takes for its wording or its continuation.
//
//   Ek moved to grant £350 to the Brownies. Carried.        RESOLVED to grant £350 to the Lunch Club.
import { passagesOf } from '#extractors/annotations/annotation.ts';
import { hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { areOtherGrants, claimOf } from '../claims.ts';
import { type Decision, type DecisionContext, isMotion, itemAround } from './context.ts';

/** The confidence of a decision that only its words and its neighbour show. */
const structural = 0.6;

/** Sentences on either side of a decision that are looked at: a motion, its seconding and its result. */
const reach = 3;
/** Characters that hold them, and characters of a sentence that say who decides. */
const maxGap = 400;
const leadReach = 30;

/** A carried motion or an agreement beside a decision, or a resolution within it, is a decision too if it spends on something else. */
export function otherGrantIsDecided(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { layout, lexicon } = context.rules.segmented;
  const hasSum = (span: Span): boolean => moneyIn(sliceOf(layout.text, span), lexicon).length > 0;
  if (context.isAdapted) return decisions;
  const found = [...decisions];
  for (const decision of decisions.filter(hasSum)) {
    const item = itemAround(decision, context);
    const around = {
      start: Math.max(item.start, decision.start - maxGap),
      end: Math.min(item.end, decision.end + maxGap),
    };
    const sentences = spansIn(layout.blocks, around).flatMap((block) => sentencesIn(layout.text, block, lexicon));
    const isOther = (one: Span, other: Span): boolean => areOtherGrants(claimOf(one, context), claimOf(other, context));
    const [first, second, more] = spansIn(sentences, decision).filter(hasSum);
    if (
      first &&
      second &&
      !more &&
      isCarried(first, second.start, context) &&
      isStated(second, context) &&
      isOther(first, second)
    ) {
      const passages = passagesOf(decision).flatMap(({ start, end }) =>
        start < first.end ? { start, end: Math.min(end, first.end) } : [],
      );
      found.splice(
        found.indexOf(decision),
        1,
        { ...decision, ...hull(passages), passages },
        decisionOf({ start: second.start, end: decision.end }),
      );
      continue;
    }
    const before = sentences
      .filter(({ end }) => end <= decision.start)
      .slice(-reach)
      .findLast(hasSum);
    const after = sentences
      .filter(({ start }) => start >= decision.end)
      .slice(0, reach)
      .find(hasSum);
    for (const sentence of [before, after]) {
      if (!sentence || [...found, ...context.headings].some((each) => overlap(each, sentence) > 0)) continue;
      const end =
        sentence === before ? decision.start : (sentences[sentences.indexOf(sentence) + reach]?.start ?? around.end);
      const isAgreed = isCarried(sentence, end, context) || isStated(sentence, context);
      if (isAgreed && isOther(sentence, decision)) found.push(decisionOf(sentence));
    }
  }
  return found;
}

function decisionOf({ start, end }: Span): Decision {
  return { start, end, role: 'decision', source: 'tagger', confidence: structural, proposed: 'adopted' };
}

/** It is a motion, and every vote up to `end` has passed. */
function isCarried(sentence: Span, end: number, { rules, votes }: DecisionContext): boolean {
  const own = spansIn(votes, { start: sentence.start, end });
  return own.length > 0 && own.every(({ result }) => result === 'pass') && isMotion(sentence, rules.segmented);
}

/** It opens with words of deciding: "RESOLVED to", "It was agreed to", "The board decided to". */
function isStated(sentence: Span, { rules: { segmented } }: DecisionContext): boolean {
  const { formal, soft, resolutions } = decisionMatchers(segmented.lexicon);
  const opening = sliceOf(segmented.folded, sentence).slice(0, leadReach);
  const decides = [formal, soft, resolutions].some((each) => hasPhrase<unknown>(each, opening));
  return (
    decides && !isMotion(sentence, segmented) && (outcomeIn(segmented, [sentence])?.outcome ?? 'adopted') === 'adopted'
  );
}
