// Joins votes with their counts, movers and seconders.

import {
  type AttendeeAnnotation,
  countedOptions,
  type HeadingAnnotation,
  type VoteAnnotation,
  type VotePart,
} from '../../annotations/annotation.ts';
import { indexAfter, overlap, spansIn } from '../../annotations/spans.ts';
import { perLexicon } from '../../languages/lexicon.ts';
import { countAt } from '../../parse/votes/vote-text.ts';
import type { Segmented } from '../../segment/model.ts';
import { bestValue, type Candidate } from '../../sources/tagger/decode/candidates.ts';
import {
  accepted,
  type Outlined,
  sameVerdict,
  sourced,
  type Tagging,
  unquoted,
} from '../../sources/tagger/decode/choice.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import type { Verdict } from '../../sources/tagger/verdicts.ts';
import { listMatcher, wholeIn } from '../../text/phrases/matcher.ts';
import type { Span } from '../../text/span.ts';
import { constrained, type Reading, type Resolved } from '../constraints.ts';

export interface VoteContext extends Outlined {
  readonly attendees: readonly AttendeeAnnotation[];
}

/** From this many ballots on, the rules have read a roll call. */
const minBallots = 3;

/** The network does not see which column a mark is in. */
function isCountedVote({ vote }: Verdict): boolean {
  return typeof vote?.counts.no === 'number' || (vote?.ballots.length ?? 0) >= minBallots;
}

export function resolveVotes(context: VoteContext): Resolved<VoteAnnotation> {
  return constrained(proposedVotes(context), { rulesStateResult }, context);
}

/** "The motion was lost.": the rules have followed the motion to its result. */
function rulesStateResult(votes: readonly Reading<VoteAnnotation>[]): Reading<VoteAnnotation>[] {
  return votes.map((vote) => {
    const result = (['fail', 'tied'] as const).find((each) => each === vote.candidate?.verdict?.result);
    return result && result !== vote.result ? { ...vote, result } : vote;
  });
}

function proposedVotes(tagging: Outlined): Reading<VoteAnnotation>[] {
  const { headings } = tagging;
  const { segmented } = tagging.rules;
  const counts = countedOptions.map((part) => ({ part, spans: accepted(tagging, part) }));
  const proposers = (['mover', 'seconder'] as const).map((part) => ({ part, spans: accepted(tagging, part) }));
  return withoutRepeats(tagging, headings).map((vote, i, all) => {
    const heading = headings[indexAfter(headings, vote.start) - 1];
    const next = Math.min(all[i + 1]?.start ?? Infinity, headings[indexAfter(headings, vote.end)]?.from ?? Infinity);
    const since = { start: Math.max(all[i - 1]?.end ?? 0, heading?.from ?? 0), end: vote.end };
    const ruled = vote.agreement > 0 ? vote.verdict?.vote : undefined;
    const parts: Partial<Record<VotePart, Span>> = {};
    // The parsers of the rules are more exact, so the tagger only adds what they lack.
    for (const { part, spans } of counts) {
      const span = spansIn(spans, vote).find(
        (each) => countAt(segmented, each) !== null && !Object.values(parts).some((used) => overlap(used, each) > 0),
      );
      if (span && !isCounted(part, countAt(segmented, span), ruled)) parts[part] = { start: span.start, end: span.end };
    }
    for (const { part, spans } of proposers) {
      const span = spansIn(spans, since).at(-1);
      if (span && span.end <= next && !ruled?.parts?.[part]) parts[part] = { start: span.start, end: span.end };
    }
    const [yes, no] = [parts.yes, parts.no].map((span) => span && countAt(segmented, span));
    const { value } = bestValue(attributes.result.values, vote.values.result);
    const isOutvoted = typeof yes === 'number' && typeof no === 'number' && yes < no;
    const result = isOutvoted ? 'fail' : value === 'unstated' ? null : (value ?? null);
    return { ...sourced(vote, sameVerdict(vote)?.entry), candidate: vote, role: 'vote', result, parts };
  });
}

/** "Moved by Ek, seconded by Holm. … Carried." may give two candidates. They are joined if the rules read one vote. */
function withoutRepeats(tagging: Tagging, headings: readonly HeadingAnnotation[]): Candidate[] {
  const votes: Candidate[] = [];
  for (const vote of unquoted(tagging, 'vote', isCountedVote)) {
    if (isOnlyLabel(vote, tagging.rules.segmented)) continue;
    const last = votes.at(-1);
    if (
      last?.verdict &&
      last.verdict === vote.verdict &&
      indexAfter(headings, last.start) === indexAfter(headings, vote.start)
    )
      votes.splice(-1, 1, { ...vote, start: last.start, probability: Math.max(last.probability, vote.probability) });
    else votes.push(vote);
  }
  return votes;
}

/** The rules have this option, or have given a number other than 0 to another option. */
function isCounted(option: (typeof countedOptions)[number], count: number | null, ruled: Verdict['vote']): boolean {
  return (
    ruled !== undefined &&
    (ruled.counts[option] !== null || (count !== 0 && Object.values(ruled.counts).includes(count)))
  );
}

const labels = perLexicon(({ language: { votes } }) => listMatcher([...votes.headings, ...votes.tallyLeads]));

/** "Afstemning:" announces a vote, and is not one more. */
function isOnlyLabel({ start, end, agreement }: Candidate, { folded, lexicon }: Segmented): boolean {
  return agreement === 0 && wholeIn(labels(lexicon), folded.slice(start, end).replace(/ ?:$/u, '')) !== null;
}
