// Treats a paragraph above a line of vote counts as one deciding statement.
//
//   The club is granted 20 % of the costs. It must report on them.
//                                                                   8 : 3
import type { Segmented } from '#extractors/outline/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { lonePairIn } from '../votes/lone-pairs.ts';
import { joinedFacts } from '../votes/vote-facts.ts';
import type { Statement } from './statements.ts';

/** Merges the statements of each such paragraph. */
export function votedParagraphs(statements: readonly Statement[], segmented: Segmented): readonly Statement[] {
  const out: Statement[] = [];
  for (const [at, statement] of statements.entries()) {
    const isPair = lonePairIn(statement.unit.folded) !== null;
    const isAlone = !isPair && countsAlone(statement, out, statements[at + 1], segmented);
    const start = isPair ? startOfPassage(out) : out.length - (isAlone ? 1 : 0);
    const passage = out.splice(start);
    out.push(...(passage.length > 0 ? [asDecided(passage, segmented)] : []), statement);
  }
  return out;
}

/**
 * `11 votes pour / 1 abstention`: a line of numbers below text in which nothing else was moved or decided, or below a
 * proposal, whatever was decided before it.
 */
function countsAlone(
  { kind, unit, vote }: Statement,
  above: readonly Statement[],
  below: Statement | undefined,
  { lexicon }: Segmented,
): boolean {
  const last = above.at(-1);
  const { yes, no, abstain } = vote.counts;
  const counts = kind === 'tally' && yes !== null && (no !== null || abstain !== null) && vote.ballots.length === 0;
  if (!counts || !unit.first || !unit.last) return false;
  if (!last || /[:?]$/u.test(last.unit.folded) || last.unit.words < t.openSentence) return false;
  if (last.kind === 'other' && hasPhrase(decisionMatchers(lexicon).proposing, last.unit.folded, last.unit.keys))
    return below === undefined || below.kind === 'other';
  return above.every((other) => other.kind === 'other') && (below === undefined || below.kind === 'other');
}

/**
 * The start of the voted text: the last paragraph or, if it is long, its deciding sentence or else its last
 * one.
 */
function startOfPassage(statements: readonly Statement[]): number {
  const last = statements.at(-1);
  if (!last || !mayDecide.has(last.kind) || /[:?]$/u.test(last.unit.folded)) return statements.length;
  const start = statements.findLastIndex(({ unit }) => unit.first);
  const paragraph = statements.slice(start);
  if (paragraph.reduce((sum, { unit }) => sum + unit.words, 0) <= t.votedWords) return start;
  const deciding = paragraph.findIndex(({ kind }) => kind !== 'other');
  return deciding < 0 ? statements.length - 1 : start + deciding;
}

const mayDecide: ReadonlySet<Statement['kind']> = new Set(['other', 'formal', 'soft', 'bare', 'elected', 'resolution']);

function asDecided(passage: readonly Statement[], { folded }: Segmented): Statement {
  const [first, last] = [passage[0], passage.at(-1)];
  if (!first || !last) throw new Error('a passage without statements');
  const keys = wordKeysWithin(folded, first.unit.start, last.unit.end);
  const unit = { ...first.unit, end: last.unit.end, last: last.unit.last, folded: keys.folded, keys };
  const vote = passage.map((statement) => statement.vote).reduce(joinedFacts);
  return { kind: 'formal', unit: { ...unit, words: wordCount(keys.folded) }, vote, spoken: first.spoken };
}
