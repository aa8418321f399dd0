// Checks the readers' decisions against a verdict on the whole recommendation, and changes only what contradicts it.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { outcomeOf } from '#extractors/annotations/outcome-table.ts';
import { carried, dropped, passing } from '#extractors/annotations/proposal.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { barredBy } from '#extractors/annotations/regions.ts';
import { factSpan, hull, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { partsIn } from '#extractors/parse/decisions/parts.ts';
import { actOf } from '#extractors/parse/decisions/refusal.ts';
import { isVerdict } from '#extractors/parse/verdicts/meaning.ts';
import { referencesIn } from '#extractors/parse/verdicts/references.ts';
import type { PointVerdict } from '#extractors/parse/verdicts/verdicts.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { isFinal } from '../superiors.ts';
import type { Answer } from './answers.ts';
import { isLearned, onlyAnswers, proposalsOf } from './links.ts';
import { minSure, outcomesOf, rowOf, runsOf, stepsOf } from './rows.ts';

const groupOf = (outcome: string | undefined): string | undefined =>
  carried.has(outcome) ? 'adopted' : outcome === 'returned' ? 'referred' : outcome;

/** Undefined if the readers' decisions stand. */
export function wholeRows(verdict: PointVerdict, answer: Answer): readonly DecisionAnnotation[] | undefined {
  const { draft, item, found, points, recommendation } = answer;
  const { clause, lostMotions } = verdict;
  if (!clause || barredBy(draft.regions ?? [], 'decision', clause))
    return isLearned(answer) ? doubted(verdict, answer) : undefined;
  const host = found.find((each) => overlaps(each, clause));
  const said = { reading: clause.meaning, isFinal: isFinal([clause], recommendation, item, draft) };
  const isAgreed = host !== undefined && agrees(host, verdict, outcomeOf(said).outcome, answer);
  const read = isAgreed && passing.has(said.reading) && passing.has(host.outcome) ? host.outcome : undefined;
  const answers = onlyAnswers(clause, draft);
  const isOnOther = followsOther(clause, answer) || hasOwnPoints(clause, answer);
  const hasPoints = answers && points.length > 0 && !isOnOther;
  const proposals = proposalsOf(hasPoints ? points : [], clause, read ? { reading: read } : said, answer);
  const isDivided = outcomesOf({ verdict, proposals }).size > 1;
  const [{ outcome, reason } = outcomeOf(said)] = proposals.map(outcomeOf);
  if (!isLearned(answer) && !(isDivided && (isAgreed || host?.proposal?.asks === 'refuse'))) return undefined;
  const isAsked = reason !== 'reader' && reason !== 'superiorConfirms';
  // The readers know what another body has advised.
  const isFollowed = isOnOther && passing.has(said.reading) && host?.proposal?.asks === 'refuse';
  const isRight = !isDivided && (isAsked ? groupOf(host?.outcome) === groupOf(outcome) : isAgreed || isFollowed);
  const isLost = (each: Span): boolean => sharedLength([each], lostMotions) > 0;
  // A reader who has quoted a lost motion with the verdict may have taken its result.
  const isSure = clause.chance >= minSure || (host?.outcome === 'rejected' && isLost(host));
  const isQuoted = hasPoints && (passing.has(said.reading) || said.reading === 'rejected');
  if (host && (isRight || !isSure)) {
    const isUnsure = passing.has(host.outcome) && clause.mayRefuse;
    const quoted = item.decisions.find((each) => overlaps(factSpan(each), host))?.operative?.map(factSpan) ?? [];
    // A second lead-in may have cut the list in two.
    const isBare = quoted.every(
      (each) => sharedLength([each], recommendation) === 0 && sharedLength([each], points) > 0,
    );
    const lacks = isBare && isQuoted && groupOf(host.outcome) === groupOf(outcome);
    const checked = found.map((each): DecisionAnnotation => {
      if (each !== host)
        return isLost(each) && each.outcome === 'rejected' && !each.kind ? { ...each, kind: 'step' } : each;
      if (!isUnsure && !lacks) return each;
      return {
        ...each,
        ...(isUnsure && { doubtful: true }),
        ...(lacks && { operative: points, answer: hull([clause]) }),
      };
    });
    return checked.some((each, i) => each !== found[i]) ? checked : undefined;
  }
  const others = found.filter((each) => each !== host && !isLost(each));
  const isFound = others.length > 0 && (!answers || others.some((each) => groupOf(each.outcome) === groupOf(outcome)));
  if (!isSure || (!host && isFound)) return undefined;
  // The text of the other decisions, and their votes, are not its own.
  const start = Math.max(verdict.start, ...others.flatMap(({ end }) => (end <= clause.start ? end : [])));
  const end = Math.min(verdict.end, ...others.flatMap((each) => (each.start >= clause.end ? each.start : [])));
  const rows = runsOf([{ verdict: { ...verdict, start, end }, proposals }]).map((run) => {
    const own = run.flatMap((link) => link.proposals.flatMap(({ words = [] }) => words));
    return rowOf(run, isQuoted ? own : undefined, { ...answer, found: host ? [host] : [] });
  });
  return [...others, ...stepsOf([verdict], answer), ...rows];
}

/** "The club is invited to the next meeting.": where the model sees no verdict, a refusal or postponement is uncertain. */
function doubted({ clause }: PointVerdict, { found }: Answer): DecisionAnnotation[] | undefined {
  const isGuessed = ({ outcome, reason }: DecisionAnnotation): boolean =>
    !clause && reason === 'reader' && (outcome === 'rejected' || outcome === 'postponed');
  return found.some(isGuessed)
    ? found.map((each) => (isGuessed(each) ? { ...each, doubtful: true } : each))
    : undefined;
}

/** The decision prints a revised recommendation, and agrees to that. */
function hasOwnPoints({ end }: Span, { text, draft }: Answer): boolean {
  return partsIn(draft.segmented, [{ start: text.start, end }]).length > 1;
}

/** "Godkendt som anbefalet af Økonomiudvalget", where that committee did not pass the recommendation. */
function followsOther(clause: Span, { item, draft: { segmented } }: Answer): boolean {
  const words = textKey(sliceOf(segmented.layout.text, clause));
  return item.history.some(
    (each) =>
      each.body && words.includes(textKey(each.body)) && dropped.has(outcomeIn(segmented, [factSpan(each)])?.outcome),
  );
}

/** The readers know more than one sentence: who decides, why an item was dropped, and what the verb after "decided to" does. */
function agrees(
  host: DecisionAnnotation,
  { clause, clauses: all }: PointVerdict,
  outcome: Outcome,
  { draft }: Answer,
): boolean {
  const { segmented } = draft;
  const { folded, lexicon } = segmented;
  const read = groupOf(host.outcome);
  if (read === groupOf(outcome) || !clause || host.proposal?.wording === 'lapses') return true;
  const clauses = spansIn(all, host);
  const isStated = clauses.some((each) => isVerdict(each) && groupOf(each.meaning) === read);
  // "Taget til efterretning. Udvalget besluttede at …", "Punkt 4 udgår. Dagsordenen godkendt."
  if (clause.meaning === 'noted') return (carried.has(read) && clause.mainEnd === undefined) || isStated;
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
  const isListed = groupOf(outcomeIn(segmented, [{ ...clause, end: clause.mainEnd ?? clause.end }])?.outcome) === read;
  const isRefused = host.proposal?.asks === 'refuse' && !onlyAnswers(clause, draft) && clauses.length === 1;
  return carried.has(clause.meaning) && (read === 'recommended' || isListed || isRefused);
}
