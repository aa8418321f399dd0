// Extends a deciding statement to the passage that forms the decision text.
//
//   It was moved by Ek that: "The board adopts …"       Til bestyrelsen blev valgt:  • Ek  • Holm
//                             ^^^^^^^^^^^^^^^^^^^       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^    ^^    ^^^^

import type { Segmented } from '#extractors/outline/model.ts';
import { isOnAnother, rankNamedIn, rankOfMotion } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers, matchesExcept } from '#extractors/parse/decisions/matchers.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { listBelow } from '#extractors/parse/statements/lists.ts';
import {
  leadsOn,
  ownWords,
  quotedInside,
  wordsBefore,
  wordsBeforeMover,
  wordsBelow,
} from '#extractors/parse/statements/motions.ts';
import type { Passage, Statement } from '#extractors/parse/statements/statements.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { moverPairAt } from '#extractors/parse/votes/mover-pairs.ts';
import { moversIn } from '#extractors/parse/votes/movers.ts';
import { namedMotion } from '#extractors/parse/votes/named-motions.ts';
import { joinedFacts, noVote, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Matter, MatterText, Proposal } from '../matters/matters.ts';
import { belowCapitals } from '../zones/capital-labels.ts';
import { withAntecedent } from './antecedents.ts';
import { resolutionText } from './resolutions.ts';

/** Returns the passage operations for one text. Statements consumed by a passage are marked as taken. */
export function passages(segmented: Segmented, statements: readonly Statement[]): MatterText {
  const taken = new Set<number>();
  const textOf = (statement: Statement, at: number): readonly Span[] => {
    const grown =
      wordsBeforeMover(segmented.layout.text, statement) ?? growth[statement.kind]?.(segmented, statements, at);
    for (const index of grown?.takes ?? []) taken.add(index);
    return belowCapitals(segmented.layout.text, grown?.texts ?? [statement.unit]);
  };
  const { formal, bare, void: exclusions } = decisionMatchers(segmented.lexicon);
  return {
    textOf,
    taken,
    ...tallyAhead(),
    confirms: ({ unit }) =>
      matchesExcept(formal, exclusions, unit.folded, unit.keys).length > 0 ||
      (unit.first && matchesExcept(bare, exclusions, unit.folded, unit.keys).some(({ start }) => start === 0)),
    worded: (statement) => ownWords(segmented, statement) > t.moverWords,
    carries: ({ unit }) => hasPhrase(voteMatchers(segmented.lexicon).carried, unit.folded, unit.keys),
    leadsOn: (at, mayResolve) =>
      leadsOn(segmented, statements, at) ||
      (mayResolve === true && statements.find(({ kind }, i) => i > at && kind !== 'seconding')?.kind === 'resolution'),
    proposal: (at) => proposalBefore(segmented, statements[at - 1]),
    repeats: (texts, list) => repeats(segmented.folded, texts, list),
    related: (texts, unit) => related(segmented.folded, texts, unit),
    isOnAnother: (texts, statement) => namesAnother(segmented, texts, statement),
    runsInto: (matter, { unit }) => runsInto(segmented, matter, unit),
  };
}

function namesAnother({ folded, lexicon }: Segmented, texts: readonly Span[], { unit, vote }: Statement): boolean {
  const motion = texts.map((span) => sliceOf(folded, span)).join(' ');
  if (vote.result !== null && isOnAnother(motion, unit.folded, lexicon)) return true;
  return rankNamedIn(unit.folded, lexicon) === 'main' && rankOfMotion(motion, lexicon) === 'amendment';
}

/** Holds a tally that precedes its decision. */
function tallyAhead(): Pick<MatterText, 'keep' | 'pending' | 'hasPending'> {
  let kept = noVote;
  const keep = (vote: VoteFacts) => {
    kept = joinedFacts(kept, vote);
  };
  const pending = () => {
    const vote = kept;
    kept = noVote;
    return vote;
  };
  return { keep, pending, hasPending: () => kept.counts.yes !== null || kept.ballots.length > 0 };
}

/** "Cllr Ek proposed that the limit be extended.": discussion, unless it is seconded. */
function proposalBefore({ layout, folded, lexicon }: Segmented, before: Statement | undefined): Proposal | null {
  if (before?.kind !== 'other') return null;
  const { mover, spans } = moversIn(layout.text, folded, before.unit, lexicon, before.unit.keys);
  return mover ? { unit: before.unit, vote: { ...noVote, mover, moverSpans: spans, spans } } : null;
}

type Growth = (segmented: Segmented, statements: readonly Statement[], at: number) => Passage | null;

const growth: Readonly<Partial<Record<Statement['kind'], Growth>>> = {
  motion: (segmented, statements, at) => {
    const { text } = segmented.layout;
    const unit = statements[at]?.unit;
    const named = unit && namedMotion(text, unit, segmented.lexicon);
    if (named) return { texts: [named.words], takes: [] };
    const quoted = quotedInside(text, statements, at);
    const inside = quoted && decidesBefore(segmented, statements[at], quoted) ? null : quoted;
    return inside ?? wordsBefore(segmented, statements, at) ?? wordsBelow(segmented, statements, at);
  },
  seconding: ({ layout, folded, lexicon }, statements, at) => {
    const [before, statement] = [statements[at - 1], statements[at]];
    const alone = statement && moverPairAt(layout.text, folded, statement.unit, lexicon) !== null;
    return alone && before?.kind === 'other' ? { texts: [before.unit], takes: [] } : null;
  },
  formal: (segmented, statements, at) => listBelow(statements, at) ?? withAntecedent(segmented, statements, at),
  soft: (segmented, statements, at) => listBelow(statements, at) ?? withAntecedent(segmented, statements, at),
  bare: (segmented, statements, at) =>
    listBelow(statements, at) ?? withAntecedent(segmented, statements, at) ?? wholeLine(segmented, statements, at),
  resolution: ({ lexicon }, statements, at) => resolutionText(statements, at, decisionMatchers(lexicon).resolutions),
};

/** "On motion of Ek the board deferred: "The lease"": what is quoted is what the sentence decides on, not the motion. */
function decidesBefore({ lexicon }: Segmented, statement: Statement | undefined, { texts }: Passage): boolean {
  const { formal, void: exclusions } = decisionMatchers(lexicon);
  const [quoted] = texts;
  if (!statement || !quoted) return false;
  const { unit } = statement;
  return matchesExcept(formal, exclusions, unit.folded, unit.keys).some(({ end }) => unit.start + end <= quoted.start);
}

/** "Vedtaget – stort flertal. Optællingen blev accepteret.": the line with the outcome, where all of it decides. */
function wholeLine(segmented: Segmented, statements: readonly Statement[], at: number): Passage | null {
  const unit = statements[at]?.unit;
  if (!unit?.first || unit.last) return null;
  const end = statements.findIndex((statement, i) => i > at && statement.unit.first);
  const rest = statements.slice(at + 1, end < 0 ? undefined : end);
  const words = rest.reduce((sum, statement) => sum + statement.unit.words, unit.words);
  if (!rest.length || words > t.lineWords || !rest.every((statement) => statesOutcome(segmented, statement)))
    return null;
  return { texts: [unit, ...rest.map((statement) => statement.unit)], takes: rest.map((_, i) => at + 1 + i) };
}

/** A sentence that states an outcome or a vote. */
function statesOutcome({ lexicon }: Segmented, { kind, unit }: Statement): boolean {
  if (kind === 'seconding') return false;
  return kind !== 'other' || hasPhrase(decisionMatchers(lexicon).outcomes, unit.folded, unit.keys);
}

/** The directly preceding resolution ends with a semicolon or comma. */
function runsInto({ folded }: Segmented, { kind, texts }: Matter, unit: Span): boolean {
  const last = texts.at(-1);
  if ((kind !== 'formal' && kind !== 'bare') || !last) return false;
  return (
    /[;,]\s{0,2}$/u.test(folded.slice(last.start, last.end)) && folded.slice(last.end, unit.start).trim().length <= 2
  );
}

/** Two sentences share a content word: "approve the minutes" – "the minutes were approved". */
function related(folded: string, texts: readonly Span[], unit: Span): boolean {
  const known = new Set(texts.flatMap((span) => contentWords(folded, span)));
  return contentWords(folded, unit).some((word) => known.has(word));
}

/** "Holm, omval 1 år" above "att välja Holm": many of the words of the list are repeated. */
function repeats(folded: string, texts: readonly Span[], list: readonly Span[]): boolean {
  const wordsIn = (spans: readonly Span[]) =>
    spans.flatMap(({ start, end }) => folded.slice(start, end).match(/\p{L}{2,}/gu) ?? []);
  const known = new Set(wordsIn(texts));
  const words = wordsIn(list);
  return words.filter((word) => known.has(word)).length >= t.repeatedShare * words.length;
}

function contentWords(folded: string, { start, end }: Span): string[] {
  const words = folded.slice(start, end).match(/\p{L}+/gu) ?? [];
  return words.filter((word) => word.length >= t.contentWordLength);
}
