// Parses a vote from its span and the motion before it.
//
//   Ek moved to sell the boat. Holm seconded. Motion carried 5-0.
//   ~~                         ~~~~           ^^^^^^^^^^^^^^^^^^^
import type { Vote } from '../../../schemas/record.ts';
import { countedOptions, type VoteAnnotation } from '../../annotations/annotation.ts';
import { itemIndexAt, overlap } from '../../annotations/spans.ts';
import type { Scope } from '../../assemble/draft.ts';
import type { Segmented } from '../../segment/model.ts';
import type { Span } from '../../text/span.ts';
import type { Statement } from '../statements/statements.ts';
import { statementsIn } from '../statements/text-statements.ts';
import { numberOf } from './counts.ts';
import { withProposer } from './proposers.ts';
import { joinedFacts, noVote, type VoteFacts } from './vote-facts.ts';
import { voteOf } from './votes.ts';

/** Sentences before a vote in which its motion is looked for. */
const motionReach = 4;

export interface ParsedVote {
  readonly vote: Vote;
  /** The numbers that the span prints, as opposed to those counted from names. */
  readonly printed: Vote['counts'];
}

/** `looksBack` is false where the motion and the movers are already known. */
export function voteInText(annotation: VoteAnnotation, scope: Scope, looksBack: boolean): ParsedVote {
  const { segmented, context } = scope;
  const { confidence, parts = {}, result = null } = annotation;
  const item = segmented.items[itemIndexAt(segmented, annotation.start)];
  const inside = statementsIn(annotation, segmented, context);
  const hasMotion = inside.some(({ kind }) => kind === 'motion');
  const lead = looksBack && item && !hasMotion ? motionBefore(annotation, item.body, scope) : [];
  const stated = joined(inside);
  const { mover, seconder } = joined([...inside, ...lead]);
  const moved = { ...stated, mover, seconder };
  const found = looksBack && item ? withProposer(moved, item, segmented) : moved;
  const counts = { ...found.counts };
  for (const option of countedOptions) if (parts[option]) counts[option] = countAt(segmented, parts[option]);
  const facts: VoteFacts = {
    ...found,
    counts,
    ballots: annotation.ballots ?? found.ballots,
    sided: found.sided && !parts.yes,
    mover: parts.mover ?? found.mover,
    seconder: parts.seconder ?? found.seconder,
    result: result ?? found.result,
    resultSpan: result === null || result === found.result ? found.resultSpan : null,
    spans: [annotation, ...Object.values(parts)],
  };
  const frame = {
    id: '',
    motion: motionIn([...lead, ...inside], segmented),
    stated: result,
    appliesTo: [],
    confidence,
  };
  return { vote: voteOf(segmented, facts, frame, context), printed: counts };
}

/** The first motion, with the next sentence if it ends in a colon. */
function motionIn(statements: readonly Statement[], { layout }: Segmented): Span[] {
  const at = statements.findIndex(({ kind }) => kind === 'motion');
  const units = at < 0 ? [] : statements.slice(at, at + 2).map(({ unit }) => unit);
  return units[0] && layout.text[units[0].end - 1] === ':' ? units : units.slice(0, 1);
}

function joined(statements: readonly Statement[]): VoteFacts {
  return statements.reduce((all, { vote }) => joinedFacts(all, vote), noVote);
}

/** The sentences from the last motion up to the vote, unless another vote lies between. */
function motionBefore(span: Span, body: Span, { segmented, context }: Scope): Statement[] {
  const before = statementsIn(body, segmented, context)
    .filter(({ unit }) => unit.start < span.start)
    .slice(-motionReach);
  const open = before.slice(before.findLastIndex(({ unit, vote }) => vote.held && overlap(unit, span) === 0) + 1);
  const motion = open.findLastIndex(({ kind }) => kind === 'motion');
  return open.slice(Math.max(0, motion));
}

/** A number of votes in digits or words. */
export function countAt({ folded, lexicon }: Segmented, { start, end }: Span): number | null {
  return numberOf(folded.slice(start, end), lexicon)?.value ?? null;
}
