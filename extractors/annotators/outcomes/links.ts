// Links each verdict to the points that it answers. Each point becomes one proposal, with what it asks.
//
//   2. that the trips be refused   3. that the club get £900        Points 2-3: Approved.
//   ~~~~~~~~~~~~~~~~~~~~~~~~~~~~   ~~~~~~~~~~~~~~~~~~~~~~~~~        one verdict, two proposals

import { type Ask, type Proposal, passing } from '#extractors/annotations/proposal.ts';
import { factSpan, sharedLength } from '#extractors/annotations/spans.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { spansOfPoints } from '#extractors/assemble/details/points.ts';
import { referenceIn } from '#extractors/assemble/details/reference.ts';
import { cuesIn, detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { askOf } from '#extractors/parse/asks/asks.ts';
import { isOperative, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { listedClause } from '#extractors/parse/verdicts/meaning.ts';
import { isOnWhole, type PointVerdict } from '#extractors/parse/verdicts/verdicts.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { isFinal } from '../superiors.ts';
import type { Answer } from './answers.ts';
import { contrary } from './refusals.ts';

export interface Link {
  readonly verdict: PointVerdict;
  /** One for each of its points, or one without words if they were not found. */
  readonly proposals: readonly Proposal[];
}

/** Only in this language have the models learned from enough councils to overrule the readers. */
const bestLearned = 'da';

export function isLearned({ draft, found }: Answer): boolean {
  return draft.segmented.language === bestLearned && found.every(({ source }) => source !== 'profile');
}

/** A point belongs to one verdict: the first that disposes of it. */
export function pointLinks(verdicts: readonly PointVerdict[], answer: Answer): Link[] {
  const { draft, points: all, item, recommendation } = answer;
  const [lead] = verdicts;
  const isRest = (each: PointVerdict): boolean =>
    each.points === 'rest' && each.clause !== undefined && (each !== lead || onlyAnswers(each.clause, draft));
  const rest = verdicts.findLast(isRest);
  const keysOf = ({ points }: PointVerdict): string[] =>
    points === 'rest' ? [] : points.map((each) => `${each.number} ${each.part}`);
  const named = verdicts.filter((each, i) => {
    const taken = verdicts.flatMap((other, at) => (other.clause && (at < i || !each.clause) ? keysOf(other) : []));
    // Beside a verdict on all points, "Ad 2: …" only adds a remark.
    return keysOf(each).some((key) => !taken.includes(key)) && !(rest && !each.clause && !each.isException);
  });
  const spansOf = ({ points }: PointVerdict): Span[] => (points === 'rest' ? [] : spansOfPoints(points, all, draft));
  const isDifferent = new Set(verdicts.map(({ clause }) => clause?.meaning)).has('recommended');
  return verdicts.flatMap((verdict): Link[] => {
    if (verdict !== rest && !named.includes(verdict)) return [];
    const { clause } = verdict;
    const refused = named.filter(
      (each) => each !== verdict && (verdict === rest || !passing.has(each.clause?.meaning)),
    );
    const barred = verdict === rest || passing.has(clause?.meaning) ? refused.flatMap(spansOf) : [];
    const points = (verdict === rest ? all : spansOf(verdict)).filter((each) => sharedLength([each], barred) === 0);
    const reading = clause?.meaning ?? unstated(verdict, answer);
    // A clerk who writes "recommended" of one point means "approved" of another.
    const said = { reading, isFinal: isDifferent || isFinal([verdict], recommendation, item, draft) };
    return [{ verdict, proposals: proposalsOf(points, clause, said, answer) }];
  });
}

/** What a point asks counts only if the clause does no more than agree or disagree. "Refused." may follow a proposal to refuse. */
export function proposalsOf(
  points: readonly Span[],
  clause: Span | undefined,
  said: Proposal,
  answer: Answer,
): Proposal[] {
  const { segmented } = answer.draft;
  const answers =
    clause !== undefined &&
    (passing.has(said.reading)
      ? onlyAnswers(clause, answer.draft) && !namesMatter(clause, answer.draft)
      : isOnWhole(clause, segmented) && hasCue(resultMatchers(segmented.lexicon).negations, segmented.folded, clause));
  const proposals = points.map((point) => ({
    ...said,
    words: [point],
    number: answer.points.findIndex((each) => overlaps(each, point)) + 1,
    asks: answers ? askAt(point, answer) : undefined,
  }));
  return proposals.length > 0 ? proposals : [said];
}

/** The lead-in may ask for all points: "It is recommended to refuse: 1. … 2. …". The word lists are sure only of refusals. */
function askAt(point: Span, answer: Answer): Ask {
  const { layout, lexicon } = answer.draft.segmented;
  const [[list = point], [first = point]] = [answer.recommendation, answer.points];
  const lead = sentencesOf(answer.draft, [{ start: list.start, end: Math.max(list.start, first.start) }])
    .map((each) => sliceOf(layout.text, each))
    .findLast((each) => each.includes(':'));
  const ask = askOf(sliceOf(layout.text, point), lexicon);
  if (ask === 'do' && lead && askOf(lead, lexicon) === 'refuse') return 'refuse';
  // Among other points, a delay or a referral is a step in the plan that is adopted.
  const isOnMatter = ask === 'note' || answer.points.length === 1;
  return ask === 'refuse' || (isLearned(answer) && isOnMatter) ? ask : 'do';
}

/** It has no matter of its own: "Indstillingen tiltrådt.", "Godkendt med bemærkning om …", unlike "Godkendt, at …". */
export function onlyAnswers(clause: Span, draft: Draft): boolean {
  const { folded, lexicon } = draft.segmented;
  if (hasCue(contrary(lexicon), folded, clause)) return false;
  if (hasCue(detailWords(lexicon).recommendations, folded, clause) || referenceIn([clause], draft) !== null)
    return true;
  const words = outcomeIn(draft.segmented, [clause])?.span;
  if (!words || wordCount(folded, clause.start, words.start) > 1) return false;
  const { details, general } = lexicon.language;
  const [, comma, next] = /^([,:])?\s(\p{L}{1,20})/u.exec(folded.slice(words.end, clause.end)) ?? [];
  const [, second = ''] = folded.slice(words.start, words.end).split(' ', 2);
  if (next === undefined || details.remarks.includes(second)) return true;
  return comma ? !general.that.includes(next) : details.remarks.includes(next);
}

/** "~Ansøgningen~ imødekommes." grants it, whatever was recommended, unlike "Udvalget tiltrådte." */
function namesMatter(clause: Span, draft: Draft): boolean {
  const { segmented } = draft;
  const subject = { start: clause.start, end: outcomeIn(segmented, [clause])?.span.start ?? clause.start };
  const { recommendations, superiors } = detailWords(segmented.lexicon);
  if (wordCount(segmented.folded, subject.start, subject.end) === 0 || referenceIn([clause], draft) !== null)
    return false;
  return !hasCue(recommendations, segmented.folded, clause) && !hasCue(superiors, segmented.folded, subject);
}

/** Without a verdict, its vote decides, or else the word lists, or words that order something. */
function unstated(verdict: PointVerdict, { item, draft: { segmented } }: Answer): Outcome {
  if (verdict.isException) return 'unknown';
  const { result } = item.votes.findLast((each) => overlaps(factSpan(each), verdict)) ?? {};
  if (result === 'fail') return 'rejected';
  if (result) return result === 'pass' && verdict.lostMotions.length === 0 ? 'adopted' : 'unknown';
  const [first] = verdict.clauses;
  const [effect] = first ? cuesIn(resultMatchers(segmented.lexicon).effects, segmented.folded, first) : [];
  const listed = effect?.meaning ?? (first && listedClause(first, segmented).meaning);
  if (listed === 'rejected' || listed === 'postponed') return listed;
  return !verdict.clauses.some((each) => each.mayRefuse) && isOperative(segmented, [verdict]) ? 'adopted' : 'unknown';
}
