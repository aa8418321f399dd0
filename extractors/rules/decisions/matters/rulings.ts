// Reads a ruling beside a vote as part of that vote, because it overrides a simple majority.
//
//   Ek moved to adopt the rules. For 4, against 2. The motion did not obtain the majority required.

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Ruling } from '#extractors/languages/word-lists/result-words.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isDefeat, resultMatchers, rulingIn } from '#extractors/parse/decisions/rulings.ts';
import { lacksSubject } from '#extractors/parse/decisions/subjectless.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { countsIn } from '#extractors/parse/votes/counts.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { joinedFacts, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { firstPhrase, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { type DecisionCandidate, startOf } from './candidate.ts';
import { hasVoteDetails, type Matter } from './matters.ts';

/** Returns the candidates with their rulings. One that only states the ruling on the previous one is merged into it. */
export function withRulings(
  candidates: readonly DecisionCandidate[],
  item: ItemSegment,
  segmented: Segmented,
): DecisionCandidate[] {
  const out: DecisionCandidate[] = [];
  for (let i = 0; i < candidates.length; i++) {
    const [candidate, next, afterNext] = candidates.slice(i, i + 3);
    if (!candidate) continue;
    const merges = next !== undefined && isOnlyRuling(next, segmented) && isProposal(candidate, segmented);
    const following = merges ? afterNext : next;
    const span = { start: startOf(candidate), end: following ? startOf(following) : item.body.end };
    const found = rulingOn(candidate, span, segmented);
    const isMerged = merges && found !== null && found.span.start >= startOf(next);
    const vote = isMerged ? joinedFacts(candidate.matter.vote, next.matter.vote) : candidate.matter.vote;
    out.push(
      found
        ? {
            ...candidate,
            matter: withResult({ ...candidate.matter, vote: withRulingCounts(vote, found, segmented) }, found),
          }
        : candidate,
    );
    if (isMerged) i++;
  }
  return out;
}

interface FoundRuling {
  readonly ruling: Ruling;
  readonly span: Span;
  readonly sentence?: Span;
}

/** "The proposal fell, with two in favour and four against.": the ruling may be the only report of the vote. */
function withRulingCounts(
  vote: VoteFacts,
  { ruling, sentence }: FoundRuling,
  { folded, lexicon }: Segmented,
): VoteFacts {
  if (vote.held || !sentence || !isDefeat(ruling)) return vote;
  const printed = folded.slice(sentence.start, sentence.end);
  const found = countsIn(printed, sentence.start, lexicon, wordKeys(printed));
  return found
    ? { ...vote, held: true, counts: found.counts, sided: found.sided, spans: [...vote.spans, sentence] }
    : vote;
}

function isOnlyRuling({ matter: { kind, texts } }: DecisionCandidate, { folded, lexicon }: Segmented): boolean {
  return kind !== 'motion' && texts.every(({ start, end }) => rulingIn(folded.slice(start, end), lexicon) !== null);
}

/** Whether the text may be only what was put to the meeting. */
function isProposal(
  { labelled, matter: { kind, texts, vote } }: DecisionCandidate,
  { folded, lexicon }: Segmented,
): boolean {
  const proposes = ({ start, end }: Span): boolean =>
    hasPhrase(decisionMatchers(lexicon).proposing, folded.slice(start, end));
  return (
    labelled ||
    kind === 'motion' ||
    kind === 'resolution' ||
    vote.counts.yes !== null ||
    vote.mover !== null ||
    texts.some(proposes)
  );
}

function rulingOn(candidate: DecisionCandidate, span: Span, segmented: Segmented): FoundRuling | null {
  const { layout, folded, lexicon } = segmented;
  const { texts, vote, open } = candidate.matter;
  const all = sentencesIn(layout.text, span, lexicon);
  const end = Math.max(...[...texts, ...vote.spans].map((part) => part.end));
  const reach = open ? all.length : isProposal(candidate, segmented) ? t.reach : 0;
  const sentences = all.slice(0, all.filter(({ start }) => start < end).length + reach);
  const printed = sentences.map((sentence) => folded.slice(sentence.start, sentence.end));
  const matches = printed.map((sentence) => rulingIn(sentence, lexicon));
  const at = matches.findLastIndex((match) => match !== null);
  const [match, sentence] = [matches[at], sentences[at]];
  if (!match || !sentence)
    return missedThreshold(vote, sentences, segmented) ?? deniedAfterTally(vote, sentences, segmented);
  // After "voted against that", the rest of the sentence is the wording of the motion.
  const lastWord = printed[at]?.slice(0, match.end).split(' ').at(-1) ?? '';
  const rest = lexicon.language.results.operativeOpenings.includes(lastWord) ? '' : printed[at]?.slice(match.end);
  const others = [...printed.slice(0, at), rest ?? '', ...printed.slice(at + 1)];
  if (hasRival(printed.slice(0, at + 1), lexicon)) return null;
  if (match.meaning !== 'casting-for' && others.some((other, i) => isCarried(other, i >= at, lexicon))) return null;
  const short = match.meaning === 'lost' ? missedThreshold(vote, sentences, segmented) : null;
  const reason = matches.find((other) => other !== null && other.meaning !== 'lost');
  const ruling =
    match.meaning === 'lost' && reason && reason.meaning !== 'casting-for' ? reason.meaning : match.meaning;
  return {
    ruling: short?.ruling ?? ruling,
    sentence,
    span: { start: sentence.start + match.start, end: sentence.start + match.end },
  };
}

/** Whether an amendment or another proposal follows the first sentence, so that the ruling may be on that. */
function hasRival([first = '', ...later]: readonly string[], lexicon: Lexicon): boolean {
  const { amendments } = resultMatchers(lexicon);
  const rivals = [
    decisionMatchers(lexicon).proposing,
    voteMatchers(lexicon).moving,
    ...(hasPhrase(amendments, first) ? [] : [amendments]),
  ];
  const restarts = (sentence: string): boolean =>
    hasPhrase(voteMatchers(lexicon).motions, sentence) &&
    hasPhrase(decisionMatchers(lexicon).outcomes, sentence) &&
    !rulingIn(sentence, lexicon);
  return later.some((sentence) => rivals.some((matcher) => hasPhrase(matcher, sentence)) || restarts(sentence));
}

/** Whether a sentence reports an adoption. Before the ruling it must also report a vote or be in the past tense, or it may be the wording. */
function isCarried(sentence: string, isAfter: boolean, lexicon: Lexicon): boolean {
  const { results, beside, motions, moving } = voteMatchers(lexicon);
  const { bare, formal, outcomes, proposing } = decisionMatchers(lexicon);
  if (rulingIn(sentence, lexicon) || hasPhrase(motions, sentence) || hasPhrase(moving, sentence)) return false;
  if (firstPhrase(results, sentence)?.meaning === 'pass') return true;
  const outcome = firstPhrase(outcomes, sentence)?.meaning;
  if (!outcome || outcome === 'rejected' || !(hasPhrase(bare, sentence) || hasPhrase(formal, sentence))) return false;
  const isReport =
    lacksSubject(sentence, lexicon) ||
    (hasPhrase(resultMatchers(lexicon).past, sentence) && !hasPhrase(proposing, sentence));
  return isAfter || isReport || firstPhrase(beside, sentence)?.meaning === 'pass';
}

/** "A two-thirds majority was required. For 4, against 3.", unless it is declared carried. */
function missedThreshold(
  { counts: { yes, no }, result, tellingSpans }: VoteFacts,
  sentences: readonly Span[],
  { folded, lexicon }: Segmented,
): FoundRuling | null {
  if (result === 'pass' || yes === null || no === null) return null;
  for (const { start, end } of sentences.filter(
    ({ end }, i) => i > 0 || (result === null && tellingSpans.some((span) => span.start < end)),
  )) {
    const match = firstPhrase(resultMatchers(lexicon).thresholds, folded.slice(start, end));
    if (match && yes / (yes + no) < match.meaning) return { ruling: 'short', span: { start, end } };
  }
  return null;
}

/** "For 4, against 2. As five votes were needed, the levy was not approved.": the sentence after bare counts. */
function deniedAfterTally(
  { counts, result, spans }: VoteFacts,
  sentences: readonly Span[],
  segmented: Segmented,
): FoundRuling | null {
  const { folded, lexicon } = segmented;
  const next = sentences.find(({ start }) => spans.every(({ end }) => end <= start));
  if (result !== null || counts.yes === null || !counts.no || !next) return null;
  const printed = folded.slice(next.start, next.end);
  const found = outcomeIn(segmented, [next]);
  if (
    found?.outcome !== 'rejected' ||
    hasRival(['', printed], lexicon) ||
    hasPhrase(decisionMatchers(lexicon).reported, printed)
  )
    return null;
  // After a motion to refuse, the sentence only repeats what was carried.
  if (outcomeIn(segmented, sentences.slice(0, 1))?.outcome === 'rejected') return null;
  return hasPhrase(resultMatchers(lexicon).negations, folded.slice(found.span.start, found.span.end))
    ? { ruling: 'lost', span: found.span }
    : null;
}

const majorities: Partial<Record<Ruling, VoteFacts['majority']>> = {
  short: 'qualified',
  'casting-against': 'casting-vote',
  'casting-for': 'casting-vote',
};

function withResult(matter: Matter, { ruling, span }: FoundRuling): Matter {
  const { vote } = matter;
  if (ruling === 'unseconded' || ruling === 'withdrawn')
    return hasVoteDetails(vote) ? matter : { ...matter, vote: { ...vote, held: false } };
  const { yes, no } = vote.counts;
  const isSimple = ruling === 'short' && (yes ?? 0) <= (no ?? 0);
  const majority = (isSimple ? null : majorities[ruling]) ?? vote.majority;
  const isTie = ruling === 'lost' && vote.result === 'tied';
  const defeat = isTie ? 'tied' : 'fail';
  const result = isDefeat(ruling) ? defeat : 'pass';
  const resultSpan = vote.result === result ? vote.resultSpan : span;
  const held = vote.held || matter.kind === 'motion';
  const sided = vote.sided && ruling !== 'short';
  return {
    ...matter,
    open: false,
    vote: { ...vote, held, result, resultSpan, majority, sided, spans: [...vote.spans, span] },
  };
}
