// Merges motions with a later resolution that restates them.
//
//   Mr Ek moved that “the council is asked to endorse the pay policy”. The motion was carried.        ← restated below
//   RESOLVED that the council endorses the pay policy.
import type { Segmented } from '../../../segment/model.ts';
import type { Span } from '../../../text/span.ts';
import type { VoteFacts } from '../../votes/vote-facts.ts';
import { decisionThresholds as t } from '../thresholds.ts';
import type { DecisionCandidate } from './candidate.ts';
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
