// Merges motions with a later resolution that restates them.
//
//   Mr Ek moved that “the council is asked to endorse the pay policy”. The motion was carried.        ← restated below
//   RESOLVED that the council endorses the pay policy.

import { type Lexicon, perLexicon } from '../../../../languages/lexicon.ts';
import { decisionMatchers } from '../../../../parse/decisions/matchers.ts';
import { decisionThresholds as t } from '../../../../parse/decisions/thresholds.ts';
import type { VoteFacts } from '../../../../parse/votes/vote-facts.ts';
import { joinedFacts } from '../../../../parse/votes/vote-facts.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { findPhrases, hasPhrase, listMatcher } from '../../../../text/phrases/matcher.ts';
import type { Span } from '../../../../text/span.ts';
import type { DecisionCandidate } from './candidate.ts';
import { startOf } from './candidate.ts';
import type { Matter } from './matters.ts';

/** Removes restated motions and transfers their votes to the resolution. */
export function restatedJoined(
  candidates: readonly DecisionCandidate[],
  segmented: Segmented,
): readonly DecisionCandidate[] {
  if (!candidates.some(({ matter }) => matter.kind === 'motion')) return candidates;
  let kept: DecisionCandidate[] = [];
  for (const candidate of candidates) {
    const { matter } = candidate;
    const repeated = matter.kind === 'resolution' ? restatedMotions(kept, matter, segmented) : [];
    const votes = repeated.flatMap(({ matter: { vote, earlier } }) => [...earlier, vote]);
    if (repeated.length > 0) kept = kept.filter((other) => !repeated.includes(other));
    kept.push(repeated.length > 0 ? { ...candidate, matter: withVotes(matter, votes) } : candidate);
  }
  return kept;
}

function restatedMotions(
  before: readonly DecisionCandidate[],
  { texts }: Matter,
  segmented: Segmented,
): readonly DecisionCandidate[] {
  const motions = before.filter(({ matter }) => matter.kind === 'motion');
  if (motions.length === 0) return motions;
  const resolved = wordsOf(texts, segmented);
  return motions.filter(({ matter }) => says(matter, resolved, segmented));
}

function withVotes(matter: Matter, votes: readonly VoteFacts[]): Matter {
  const last = matter.vote.held ? matter.vote : (votes.at(-1) ?? matter.vote);
  const before = votes.filter((vote) => vote.held && vote !== last);
  return { ...matter, vote: last, earlier: [...before, ...matter.earlier] };
}

/** Most words of the shorter occur in the longer. */
function says({ texts }: Matter, resolved: ReadonlySet<string>, segmented: Segmented): boolean {
  const moved = wordsOf(texts, segmented);
  const [less, more] = moved.size < resolved.size ? [moved, resolved] : [resolved, moved];
  const shared = Array.from(less).filter((word) => more.has(word)).length;
  return less.size >= t.restatedWords && shared >= t.restatedShare * less.size;
}

function wordsOf(texts: readonly Span[], { folded }: Segmented): ReadonlySet<string> {
  return new Set(texts.flatMap(({ start, end }) => folded.slice(start, end).match(/\p{L}{4,}/gu) ?? []));
}

const resolutionWords = perLexicon(({ language }: Lexicon) => listMatcher(language.decisions.numberLabels));

/** "BE IT RESOLVED that …" / "Ek moved to approve the resolution. The motion failed.": the motion is the vote on it. */
export function movedResolutionsJoined(
  candidates: readonly DecisionCandidate[],
  segmented: Segmented,
): DecisionCandidate[] {
  const out: DecisionCandidate[] = [];
  const refers = ({ start, end }: Span): boolean =>
    hasPhrase(resolutionWords(segmented.lexicon), segmented.folded.slice(start, end));
  for (const candidate of candidates) {
    const last = out.at(-1);
    const { kind, texts, vote } = candidate.matter;
    const isVote =
      kind === 'motion' &&
      vote.held &&
      texts.some(refers) &&
      findPhrases(
        decisionMatchers(segmented.lexicon).outcomes,
        segmented.folded.slice(texts[0]?.start, texts[0]?.end),
      ).some(({ meaning }) => meaning === 'adopted');
    if (last?.matter.kind === 'resolution' && !last.matter.vote.held && isVote)
      out[out.length - 1] = { ...last, matter: { ...last.matter, vote } };
    else out.push(candidate);
  }
  return out;
}

/** "Approval of the chair. / For 15, against 0 / Ek is elected unanimously.": the last sentence announces the counted vote. */
export function announcementsJoined(
  candidates: readonly DecisionCandidate[],
  { folded }: Segmented,
): DecisionCandidate[] {
  const out: DecisionCandidate[] = [];
  for (const candidate of candidates) {
    const last = out.at(-1)?.matter;
    const { kind, vote } = candidate.matter;
    const end = Math.max(0, ...(last?.vote.spans ?? []).map((span) => span.end));
    const isCounted = last?.kind === 'bare' && last.vote.result === null && last.vote.counts.yes !== null;
    const announces = kind === 'formal' && vote.result !== null && vote.counts.yes === null;
    if (isCounted && announces && !/\p{L}/u.test(folded.slice(end, startOf(candidate))))
      out[out.length - 1] = { ...candidate, matter: { ...candidate.matter, vote: joinedFacts(last.vote, vote) } };
    else out.push(candidate);
  }
  return out;
}
