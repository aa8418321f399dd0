// Extends a deciding statement to the passage that forms the decision text.
//
//   It was moved by Ek that: "The board adopts …"       Til bestyrelsen blev valgt:  • Ek  • Holm
//                             ^^^^^^^^^^^^^^^^^^^       ^^^^^^^^^^^^^^^^^^^^^^^^^^^^    ^^    ^^^^
import type { Segmented } from '../../../segment/model.ts';
import { hasPhrase } from '../../../text/phrase.ts';
import type { Span } from '../../../text/span.ts';
import { voteBooks } from '../../votes/books.ts';
import { moverPairAt } from '../../votes/mover-pairs.ts';
import { moversIn } from '../../votes/movers.ts';
import { namedMotion } from '../../votes/named-motions.ts';
import { joinedFacts, noVote, type VoteFacts } from '../../votes/vote-facts.ts';
import type { MatterText, Proposal } from '../matters/matters.ts';
import { decisionMatchers, matchesExcept } from '../phrase-matchers.ts';
import type { Passage, Statement } from '../statements/statements.ts';
import { lacksSubject } from '../statements/subjectless.ts';
import { decisionThresholds as t } from '../thresholds.ts';
import { listBelow } from './lists.ts';
import { leadsOn, ownWords, quotedInside, quotedMotion, wordsBefore, wordsBeforeMover, wordsBelow } from './motions.ts';
import { resolutionText } from './resolutions.ts';

/** Returns the passage operations for one text. Statements consumed by a passage are marked as taken. */
export function passages(segmented: Segmented, statements: readonly Statement[]): MatterText {
  const taken = new Set<number>();
  const textOf = (statement: Statement, at: number): readonly Span[] => {
    const grown =
      wordsBeforeMover(segmented.layout.text, statement) ?? growth[statement.kind]?.(segmented, statements, at);
    for (const index of grown?.takes ?? []) taken.add(index);
    return grown?.texts ?? [statement.unit];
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
    subjectless: ({ unit }) => lacksSubject(unit.folded, segmented.lexicon),
    carries: ({ unit }) => hasPhrase(voteBooks(segmented.lexicon).carried, unit.folded, unit.keys),
    leadsOn: (at) => leadsOn(segmented, statements, at),
    proposal: (at) => proposalBefore(segmented, statements[at - 1]),
    related: (texts, unit) => related(segmented.folded, texts, unit),
  };
}

/** Holds a tally that precedes its decision. */
function tallyAhead(): Pick<MatterText, 'keep' | 'pending'> {
  let kept = noVote;
  const keep = (vote: VoteFacts) => {
    kept = joinedFacts(kept, vote);
  };
  const pending = () => {
    const vote = kept;
    kept = noVote;
    return vote;
  };
  return { keep, pending };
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
    return (
      inside ??
      quotedMotion(text, statements, at) ??
      wordsBefore(segmented, statements, at) ??
      wordsBelow(segmented, statements, at)
    );
  },
  seconding: ({ layout, folded, lexicon }, statements, at) => {
    const [before, statement] = [statements[at - 1], statements[at]];
    const alone = statement && moverPairAt(layout.text, folded, statement.unit, lexicon) !== null;
    return alone && before?.kind === 'other' ? { texts: [before.unit], takes: [] } : null;
  },
  formal: (_, statements, at) => listBelow(statements, at),
  soft: (_, statements, at) => listBelow(statements, at),
  bare: (_, statements, at) => listBelow(statements, at),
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

/** Two sentences share a content word: "approve the minutes" – "the minutes were approved". */
function related(folded: string, texts: readonly Span[], unit: Span): boolean {
  const known = new Set(texts.flatMap((span) => contentWords(folded, span)));
  return contentWords(folded, unit).some((word) => known.has(word));
}

function contentWords(folded: string, { start, end }: Span): string[] {
  const words = folded.slice(start, end).match(/\p{L}+/gu) ?? [];
  return words.filter((word) => word.length >= t.contentWordLength);
}
