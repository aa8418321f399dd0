// Checks the readers' decisions against a verdict on the whole recommendation, and changes only what contradicts it.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { carried, dropped, passing } from '#extractors/annotations/proposal.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { barredBy } from '#extractors/annotations/regions.ts';
import { factSpan, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { actOf } from '#extractors/parse/decisions/refusal.ts';
import { isVerdict } from '#extractors/parse/verdicts/meaning.ts';
import { referencesIn } from '#extractors/parse/verdicts/references.ts';
import { clausesIn, type Verdict } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { isFinal } from '../superiors.ts';
import { type Answering, answerOf, followsRefusal, minSure, onlyAnswers, stepsOf } from './answer.ts';

const groupOf = (outcome: string | undefined): string | undefined =>
  carried.has(outcome) ? 'adopted' : outcome === 'returned' ? 'referred' : outcome;

export function wholeDecisions(verdict: Verdict, answering: Answering): readonly DecisionAnnotation[] | undefined {
  const { draft, item, found, points, recommendation } = answering;
  const { clause, lostMotions } = verdict;
  if (!clause || barredBy(draft.regions ?? [], 'decision', clause)) return undefined;
  const host = found.find((each) => overlaps(each, clause));
  const answers = onlyAnswers(clause, draft);
  const isAdvice = carried.has(clause.meaning) && isFinal([clause], recommendation, item, draft) === false;
  const outcome: Outcome = followsRefusal(verdict, points, draft)
    ? 'rejected'
    : isAdvice
      ? 'recommended'
      : clause.meaning;
  const hasPoints = answers && points.length > 0 && !followsOther(clause, answering);
  const operative = hasPoints && (passing.has(outcome) || outcome === 'rejected') ? points : undefined;
  const isLost = (each: DecisionAnnotation): boolean => sharedLength([each], lostMotions) > 0;
  const others = found.filter((each) => each !== host && !isLost(each));
  const isSure = clause.chance >= minSure;
  const isRight = host !== undefined && agrees(host, verdict, outcome, answering);
  if (host && (isRight || !isSure)) {
    const isUnsure = passing.has(host.outcome) && clause.mayRefuse;
    const isBare = item.decisions.some((each) => draft.origins.get(each.id) === host && !each.operative);
    const lacks = isBare && operative && groupOf(host.outcome) === groupOf(outcome);
    const checked = found.map((each): DecisionAnnotation => {
      if (each !== host)
        return isLost(each) && each.outcome === 'rejected' && !each.kind ? { ...each, kind: 'step' } : each;
      if (!isUnsure && !lacks) return each;
      return { ...each, ...(isUnsure && { doubtful: true }), ...(lacks && { operative, answer: hull([clause]) }) };
    });
    return checked.some((each, i) => each !== found[i]) ? checked : undefined;
  }
  if (
    !isSure ||
    (!host && others.length > 0 && (!answers || others.some((each) => groupOf(each.outcome) === groupOf(outcome))))
  )
    return undefined;
  // The text of the other decisions, and their votes, are not its own.
  const start = Math.max(verdict.start, ...others.flatMap(({ end }) => (end <= clause.start ? end : [])));
  const end = Math.min(verdict.end, ...others.flatMap((each) => (each.start >= clause.end ? each.start : [])));
  const own = { ...answering, found: host ? [host] : [] };
  const answer = answerOf([{ ...verdict, start, end }], outcome, operative, own);
  return [...others, ...stepsOf([verdict], answering), answer];
}

/** "Godkendt som anbefalet af Økonomiudvalget", where that committee did not pass the recommendation. */
function followsOther(clause: Span, { item, draft: { segmented } }: Answering): boolean {
  const words = textKey(sliceOf(segmented.layout.text, clause));
  return item.history.some(
    (each) =>
      each.body && words.includes(textKey(each.body)) && dropped.has(outcomeIn(segmented, [factSpan(each)])?.outcome),
  );
}

/** The readers know more than one sentence: who decides, why an item was dropped, and what the verb after "decided to" does. */
function agrees(host: DecisionAnnotation, { clause }: Verdict, outcome: Outcome, { draft }: Answering): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
  const read = groupOf(host.outcome);
  if (read === groupOf(outcome) || !clause || host.proposal?.wording === 'lapses') return true;
  const clauses = clausesIn(host, segmented);
  const isStated = clauses.some((each) => isVerdict(each) && groupOf(each.meaning) === read);
  // "Taget til efterretning. Udvalget besluttede at …", "Punkt 4 udgår. Dagsordenen godkendt."
  if (clause.meaning === 'noted') return carried.has(read) || isStated;
  if (isStated && referencesIn(clause, segmented).length > 0) return true;
  // "Udvalget vedtog, at der ikke må parkeres" sets a rule, and refuses no request.
  const words = sliceOf(folded, clause);
  const hasClause = words.split(' ').some((word) => lexicon.language.general.that.includes(word));
  if (clause.meaning === 'rejected')
    return (
      passing.has(read) &&
      hasClause &&
      !onlyAnswers(clause, draft) &&
      actOf(words, lexicon) !== 'refusing' &&
      clauses[0]?.end === host.end
    );
  if (read === 'rejected' && hasCue(detailWords(lexicon).opposing, folded, clause)) return true;
  const isListed = groupOf(outcomeIn(segmented, [clause])?.outcome) === read;
  const isRefused = host.proposal?.asks === 'refuse' && !onlyAnswers(clause, draft) && clauses.length === 1;
  return carried.has(clause.meaning) && (read === 'recommended' || isListed || isRefused);
}
