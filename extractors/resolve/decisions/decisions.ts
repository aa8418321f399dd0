// Joins passages, and motions with their results, into decisions.

import type { Outcome } from '../../../schemas/record.ts';
import type { DecisionAnnotation, HeadingAnnotation, VoteAnnotation } from '../../annotations/annotation.ts';
import { hull, indexAfter, sharedLength, spansIn } from '../../annotations/spans.ts';
import { maxLinkDistance } from '../../assemble/placement.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { voteMatchers } from '../../parse/votes/matchers.ts';
import type { Segmented } from '../../segment/model.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import { type Outlined, sameVerdict, sourced, type Tagging, unquoted } from '../../sources/tagger/decode/choice.ts';
import { thresholds } from '../../sources/tagger/decode/settings.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { constrained, type Reading, type Resolved } from '../constraints.ts';
import { withOperative } from './operative.ts';
import { isDropped, likelyOutcome, outcomeOf } from './outcomes.ts';

/** Characters before and in a sentence that only reports the result of the proposal before it. */
const maxResultGap = 3;
const maxResultLength = 80;

/** Characters before the words of a motion in which it is said to be moved. */
const moverReach = 30;

interface Joined {
  readonly candidate: Candidate;
  readonly passages: Span[];
  /** A later candidate that says what became of this motion. */
  result?: Candidate;
}

export function resolveDecisions(
  context: Outlined & { votes: readonly VoteAnnotation[] },
): Resolved<DecisionAnnotation> {
  const { headings, votes } = context;
  return constrained(withOperative(decisionsOf(context, headings, votes), headings, context), {}, context);
}

function decisionsOf(
  tagging: Tagging,
  headings: readonly HeadingAnnotation[],
  votes: readonly VoteAnnotation[],
): Reading<DecisionAnnotation>[] {
  const { segmented } = tagging.rules;
  let previous: Outcome | undefined;
  return joined(tagging, headings).flatMap(({ candidate, passages, result }, i, all) => {
    const span = hull(passages);
    const end = Math.min(
      span.end + maxLinkDistance,
      all[i + 1]?.candidate.start ?? Infinity,
      headings[indexAfter(headings, span.end)]?.from ?? Infinity,
    );
    const own = spansIn(votes, { start: span.start, end });
    if (!candidate.verdict && !result && own.length === 0 && isOnlyProposed(span, segmented)) return [];
    const outcome =
      (isDitto(span, segmented) && previous) ||
      outcomeOf(result ?? candidate, result ? [result] : passages, own, segmented);
    previous = outcome;
    return { ...sourced(candidate, span), role: 'decision', outcome, ...(passages.length > 1 && { passages }) };
  });
}

function joined(tagging: Tagging, headings: readonly HeadingAnnotation[]): Joined[] {
  const { segmented } = tagging.rules;
  const found: Joined[] = [];
  for (const candidate of unquoted(
    tagging,
    'decision',
    ({ outcome }) => outcome === 'rejected' || outcome === 'withdrawn',
  )) {
    const span = withinItem(extentOf(candidate, segmented.layout.text), headings, segmented.layout.text);
    const last = found.at(-1);
    const before = hull(last?.passages ?? []);
    if (span.start < before.end) continue;
    if (!last || indexAfter(headings, before.start) !== indexAfter(headings, span.start))
      found.push({ candidate, passages: [span] });
    else if (isResultOf(last.candidate, candidate, segmented)) {
      if (candidate.agreement > 0) last.passages.push(span);
      if (isDropped(candidate.verdict?.outcome ?? likelyOutcome(candidate, [span], segmented))) last.result = candidate;
    } else if ((candidate.values.passage?.[1] ?? 0) > thresholds.furtherPassage) last.passages.push(span);
    else found.push({ candidate, passages: [span] });
  }
  return found;
}

/** Nothing but ditto marks, or words for them. */
function isDitto(span: Span, { folded, lexicon }: Segmented): boolean {
  const words = sliceOf(folded, span).split(/[\s"„“”〃'’‘.,–—-]/u);
  return words.every((word) => word === '' || lexicon.language.historical.dittos.includes(word));
}

/** "The chair proposes to buy two benches.", and nothing that decides it. */
function isOnlyProposed(span: Span, segmented: Segmented): boolean {
  const { layout, folded, lexicon } = segmented;
  const { proposing, formal, soft } = decisionMatchers(lexicon);
  const text = folded.slice(span.start, span.end);
  const decides = hasPhrase(formal, text) || hasPhrase(soft, text);
  return hasPhrase(proposing, text) && !decides && sentencesIn(layout.text, span, lexicon).length === 1;
}

/** "Ek moved that the plan be approved. The motion was lost." is one decision. */
function isResultOf(motion: Candidate, next: Candidate, segmented: Segmented): boolean {
  const { verdict } = motion;
  if (verdict && verdict === next.verdict)
    return isDropped(verdict.outcome) || sharedLength(verdict.related ?? [], [next]) > 0;
  const isUndecided = verdict === undefined || verdict.outcome === 'unknown';
  const { folded, lexicon } = segmented;
  return (
    isUndecided &&
    next.start - motion.end <= maxResultGap &&
    next.end - next.start <= maxResultLength &&
    [decisionMatchers(lexicon).proposing, voteMatchers(lexicon).moving].some((words) =>
      hasPhrase<unknown>(words, folded.slice(Math.max(0, motion.start - moverReach), motion.end)),
    ) &&
    !isDropped(likelyOutcome(motion, [motion], segmented)) &&
    isDropped(likelyOutcome(next, [next], segmented))
  );
}

/** A candidate that breaks off within a decision of the rules, as after "(a) …;", takes all of it. */
function extentOf(candidate: Candidate, text: string): Span {
  const { verdict, end, agreement } = candidate;
  const breaksOff = verdict && agreement > 0 && end < verdict.end && /[;,:]/u.test(text.slice(end - 1, end + 1));
  return (
    sameVerdict(candidate)?.entry ??
    (breaksOff || (verdict?.rule === 'decision-label' && agreement >= 0.5) ? verdict.entry : candidate)
  );
}

/** A decision ends before the next heading, whose text may be closed to the public. Its own heading may lie in it. */
function withinItem({ start, end }: Span, headings: readonly HeadingAnnotation[], text: string): Span {
  const at = indexAfter(headings, start);
  const next = headings.slice(at, at + 2).find(({ from }) => from > start);
  return next && next.from < end
    ? { start, end: start + text.slice(start, next.from).trimEnd().length }
    : { start, end };
}
