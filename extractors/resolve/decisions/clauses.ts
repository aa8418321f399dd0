// Joins the passages that word one decision.
import { passagesOf } from '#extractors/annotations/annotation.ts';
import { byStart, spansIn } from '#extractors/annotations/spans.ts';
import { isOnAnother } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { openingOf } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { follows } from '../waivers.ts';
import { type Decision, type DecisionContext, isFormal, itemAround } from './context.ts';
import { likelyOutcome } from './proposals.ts';

/** Characters of punctuation between two passages. */
const maxGap = 3;
/** The probability from which a passage continues the decision before it. */
const minFurther = 0.6;

/** The keys by which a profile keeps clauses, or the passages under one label, apart. What it marks as one is still joined. */
export const joinConventions = { clauses: 'clausesJoin', label: 'labelJoins' } as const;

/** The clauses of one sentence are one decision, as is the text under one label. */
export function passagesJoin(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented } = context.rules;
  const { layout, folded, lexicon } = segmented;
  return joined(decisions, context, (first, second) => {
    const whole = withPassage(first, second);
    if (follows(context, joinConventions.clauses)) {
      if (sharesVote(first, second, context)) return whole;
      // "After discussion, the council:" and the clauses below it, or clauses that end in a semicolon.
      const between = layout.text.slice(first.end - 1, second.start + 1);
      if (/^[^:;]?\s?[:;]\P{L}{1,8}.$|^[^.]?\s(?:[-–•] )?\p{Ll}$/u.test(between))
        return between.includes(':') ? { ...whole, proposed: second.proposed } : whole;
    }
    const sharesLabel =
      follows(context, joinConventions.label) &&
      isFormal(first) &&
      first.candidate?.verdict === second.candidate?.verdict;
    // "(a) that …" and, after the vote, "(b) that …"
    const continues = (second.candidate?.values.passage?.[1] ?? 0) > minFurther;
    if (!first.candidate || !(sharesLabel || continues)) return null;
    // A lost amendment would give its outcome to the resolution after it.
    const isLostAmendment = first.proposed === 'rejected' && isOnAnother('', sliceOf(folded, first), lexicon);
    if (isLostAmendment && second.proposed === 'adopted' && second.candidate?.verdict?.rule === 'decision-resolution')
      return null;
    const proposed = likelyOutcome(first.candidate, passagesOf(whole), segmented);
    const { rule, passages = [] } = first.candidate.verdict ?? {};
    if (!sharesLabel || rule !== 'decision-label') return { ...whole, proposed };
    // The network may mark only the ends of a long text.
    const skipped = passages.filter(
      (each) => each.start >= first.end && each.end <= second.start && spansIn(context.votes, each).length === 0,
    );
    return { ...whole, proposed, passages: [...passagesOf(whole), ...skipped].sort(byStart) };
  });
}

/** "Unanimously⏎Approves the plan.⏎Authorises the mayor to sign." */
function sharesVote(first: Decision, second: Decision, context: DecisionContext): boolean {
  const { folded, lexicon } = context.rules.segmented;
  const [vote, more] = spansIn(context.votes, itemAround(first, context));
  const isBelow = vote !== undefined && !more && vote.end < first.end && vote.end >= first.start - maxGap;
  if (!isBelow || first.proposed !== second.proposed || second.start - first.end > maxGap) return false;
  const { outcomes, formal } = decisionMatchers(lexicon);
  return [outcomes, formal].some((each) => openingOf<unknown>(each, sliceOf(folded, second)));
}

/** Offers each decision to `join` together with the one before it in its item, which may be the result of a join. */
function joined(
  decisions: readonly Decision[],
  context: DecisionContext,
  join: (first: Decision, second: Decision, third: Decision | undefined) => Decision | null,
): Decision[] {
  const found: Decision[] = [];
  for (const [i, decision] of decisions.entries()) {
    const last = found.at(-1);
    const whole = last && decision.start < itemAround(last, context).end && join(last, decision, decisions[i + 1]);
    if (whole) found.splice(-1, 1, whole);
    else found.push(decision);
  }
  return found;
}

export function withPassage(first: Decision, second: Decision): Decision {
  const passages = [...passagesOf(first), ...passagesOf(second)].map(({ start, end }) => ({ start, end }));
  return { ...first, end: second.end, passages };
}
