// Gives one decision for each motion that is settled, however often the minutes word it.
//
//   Ek moved to buy a mower.   The motion was carried.   RESOLVED that a mower be bought.      one decision

import { passagesOf } from '#extractors/annotations/annotation.ts';
import { carried, dropped, droppedBy } from '#extractors/annotations/proposal.ts';
import { hull, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { maxLinkDistance } from '#extractors/assemble/placement.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { setsAside } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { follows } from '#extractors/resolve/waivers.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { outside } from '#extractors/text/span.ts';
import { withPassage } from '../clauses.ts';
import { type Decision, type DecisionContext, isFormal } from '../context.ts';
import { extentOf, isInText, motionsByItem } from './items.ts';
import { fateOf, type Motion, voteOf } from './motion.ts';
import { isPrintedText, isRestatement } from './restatements.ts';
import { refersBack } from './settlements.ts';
import { unmarkedDecision, votedConvention, withUnmarkedMatter } from './unmarked.ts';

/** The keys by which a profile keeps a part apart from its motion, or a voted motion from being a decision. */
export const motionConventions = {
  amendment: 'amendmentIsPartOfMotion',
  tally: 'tallyIsNoDecision',
  result: 'resultJoinsMotion',
  repetition: 'resultIsStatedOnce',
  restatement: 'motionIsDecidedOnce',
  voted: votedConvention,
} as const;

interface Row {
  readonly motion: Motion;
  decision: Decision;
}

export function oneDecisionPerMotion(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { folded, lexicon } = context.rules.segmented;
  const rulings = findPhrases(resultMatchers(lexicon).rulings, folded);
  const rows: Row[] = [];
  for (const motions of motionsByItem(decisions, [...decisions, ...context.votes, ...rulings], context)) {
    const first = rows.length;
    for (const motion of motions) for (const decision of motion.decisions) add({ motion, decision }, rows, context);
    const own = rows.splice(first).map((row) => withoutOtherMotions(row, motions, context));
    if (own[0]?.motion.form === 'stated') own[0].decision = withUnmarkedMatter(own[0].decision, context);
    const marked = own.map(({ decision }) => decision);
    const added = motions.flatMap((motion) => {
      const decision = unmarkedDecision(motion, motions, marked, context);
      return decision ? { motion, decision } : [];
    });
    const all = [...own, ...added].sort((a, b) => a.decision.start - b.decision.start);
    rows.push(
      ...all
        .filter((row) => !isPartOfAnother(row, all, context))
        .map((row) => ({ ...row, decision: withMotionWords(withAmendments(row, motions), context) })),
    );
  }
  return rows.map(({ decision }) => decision);
}

/** Joins the decision with the row of its motion, or of the one that it words again. */
function add(row: Row, rows: Row[], context: DecisionContext): void {
  const { motion, decision } = row;
  const same = rows.findLast((each) => each.motion === motion);
  const main = rows.findLast((each) => each.motion.rank === 'main' || each.motion === motion.restates);
  const isOnce = !main?.motion.isReplaced && follows(context, motionConventions.restatement);
  if (same && follows(context, conventionOf(same.decision, decision, context)))
    same.decision = withResult(same.decision, decision, same === rows.at(-1), context.rules.segmented);
  else if (main && !same && isOnce && isPrintedText(main, row, context)) main.decision = withText(main, row, context);
  else if (main && !same && isOnce && isRestatement(main, row, context))
    main.decision = restated(main, decision, main === rows.at(-1));
  else rows.push(row);
}

function conventionOf(motion: Decision, result: Decision, { rules }: DecisionContext): string {
  if (!outcomeIn(rules.segmented, [result]) && !dropped.has(result.proposed)) return motionConventions.tally;
  return motion.proposed === result.proposed ? motionConventions.repetition : motionConventions.result;
}

/** The result is quoted too, unless another decision lies between the two. */
function withResult(motion: Decision, result: Decision, isNext: boolean, segmented: Segmented): Decision {
  const { proposed, candidate } = result;
  const isQuoted = isNext && result.start >= motion.end && (candidate?.agreement || proposed === motion.proposed);
  const whole = isQuoted ? withPassage(motion, result) : motion;
  const words = hull([result]);
  if (proposed === motion.proposed) return whole;
  if (dropped.has(proposed)) return { ...whole, result: droppedBy(proposed, words) };
  const isAmended = proposed === 'adopted-amended' && outcomeIn(segmented, [words])?.outcome === proposed;
  const saysMore = isAmended || motion.proposed === 'unknown';
  return saysMore ? { ...whole, proposed, outcomeWords: words } : whole;
}

/** The title of a resolution may have become an item, which may be closed to the public, so its text is then left out. */
function withText({ decision: motion }: Row, { decision: text }: Row, { headings }: DecisionContext): Decision {
  if (spansIn(headings, { start: motion.end, end: text.start + 1 }).length > 0) return motion;
  return { ...motion, operative: [...(motion.operative ?? []), ...passagesOf(text).map((span) => hull([span]))] };
}

/** The later words are the decision, and the motion is its operative text. */
function restated({ motion: put, decision: motion }: Row, result: Decision, isNext: boolean): Decision {
  const proposed = result.proposed === 'unknown' ? motion.proposed : result.proposed;
  const isApart = !isNext || put.settlements.some(({ end }) => result.start - end > maxLinkDistance / 2);
  return isApart
    ? { ...motion, proposed }
    : { ...result, proposed, operative: passagesOf(motion).map((span) => hull([span])) };
}

/** "~Ek moved to buy a truck.~ Holm moved to table it. That failed.": only the text under a label quotes them all. */
function withoutOtherMotions(row: Row, motions: readonly Motion[], context: DecisionContext): Row {
  const { motion, decision } = row;
  const { segmented } = context.rules;
  const others = motions.filter(
    (each) => each !== motion && each.rank !== 'main' && each.form === 'moved' && isInText(each, decision),
  );
  const isOwnText = motion.form === 'moved' && !isFormal(decision) && !context.isAdapted;
  const isUpheld = others.every((each) => each.rank === 'undoing' && fateOf(each) === 'lost');
  if (others.length === 0 || !(isOwnText || isUpheld)) return row;
  const cuts = others.map((each) => hull(extentOf(each)));
  const passages = passagesOf(decision).flatMap((each) => outside(each, cuts, segmented.layout.text));
  const before = passages.filter(({ end }) => end <= hull(cuts).start);
  if (before.length === 0) return row;
  const proposed = outcomeIn(segmented, before)?.outcome ?? 'adopted';
  return { motion, decision: { ...decision, ...hull(before), passages: before, proposed } };
}

/** A motion that is put again has the amendments of its first wording, which gets no row. */
function withAmendments(row: Row, motions: readonly Motion[]): Row {
  const { motion, decision } = row;
  const isAmended =
    !motion.isSubstitute &&
    motions.some(({ isReplaced }) => isReplaced) &&
    motions.some((each) => each.parent === motion && each.rank === 'amendment' && fateOf(each) === 'carried');
  return isAmended && decision.proposed === 'adopted'
    ? { motion, decision: { ...decision, proposed: 'adopted-amended' } }
    : row;
}

/** "~The main motion was carried.~" keeps where that motion was put, for the search for its operative text. */
function withMotionWords({ motion, decision }: Row, { rules }: DecisionContext): Decision {
  const words = motion.form === 'moved' ? motion.words : motion.suggestion;
  const isUnnamed =
    words && overlap(words, decision) === 0 && (motion.form !== 'moved' || refersBack(decision, rules.segmented));
  return isUnnamed && !decision.operative ? { ...decision, motionWords: words } : decision;
}

/** Such a motion has no row, because the row of another says what came of it. */
function isPartOfAnother({ motion, decision }: Row, rows: readonly Row[], context: DecisionContext): boolean {
  const { rank, form, parent } = motion;
  const fate = fateOf(motion);
  // "The sale was approved. A motion to reconsider failed."
  if (rank === 'undoing')
    return fate !== 'carried' && motion.settlements.length > 0 && rows.some((each) => each.motion === parent);
  // "~An amendment was lost.~ The council approved the fee."
  if (rank !== 'main') {
    const isAside = rank === 'amendment' || fate === 'lost';
    const isReported = isAside && form === 'stated' && !voteOf(motion) && !decision.candidate?.verdict;
    // "Holm suggested an amendment.", and nothing more is heard of it.
    if (form === 'suggested' && !fate && rows.some((each) => each.motion === parent))
      return follows(context, motionConventions.amendment);
    const next = rows.find((each) => each.decision.start >= decision.end);
    const isMain = parent ? rows.some((each) => each.motion === parent) : carried.has(next?.decision.proposed);
    return isReported && isMain && follows(context, motionConventions.amendment);
  }
  // "~Ek moved to buy a truck.~ Holm moved to table it. Carried."
  const endsIt = (each: Motion): boolean =>
    each.parent === motion && setsAside(each.rank) && fateOf(each) === 'carried';
  return motion.isReplaced || (form === 'moved' && !fate && rows.some((each) => endsIt(each.motion)));
}
