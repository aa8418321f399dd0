// Parses a text unit into a statement: its kind and its vote facts.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { countsIn } from '../votes/counts.ts';
import type { Tally } from '../votes/labelled-lists.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { noVote, type Reading, type VoteFacts, voteFactsIn } from '../votes/vote-facts.ts';
import { isQuestion } from './deciding.ts';
import { kindOf } from './kinds.ts';
import type { Source, Statement, StatementKind } from './statements.ts';
import type { Unit } from './units.ts';

/** Given a unit with the tallies that begin in it, returns what it states. */
export function statementOf(source: Source, unit: Unit, tallies: readonly Tally[]): Statement {
  const { text, folded, lexicon } = source;
  const kind = kindOf(source, unit, tallies);
  const decides = kind !== 'soft' && kind !== 'other';
  const counted = decides || reportsVotes(unit, lexicon);
  const soft = !counted && kind === 'soft' && !hasPhrase(voteMatchers(lexicon).majorities, unit.folded, unit.keys);
  const discussion = !counted && kind === 'other';
  const silent = discussion || soft || isQuestion(unit);
  const movers = !discussion && kind !== 'tally';
  const reading: Reading = { movers, verdicts: verdicts(kind), tallies, keys: unit.keys };
  const vote = silent && tallies.length === 0 ? noVote : voteFactsIn(text, folded, unit, lexicon, reading);
  // "Vote on the plan: approved, with the votes against of Ek." is no tally of the matter before it.
  const isDecision =
    kind === 'tally' && tallies.length === 0 && vote.ballots.length > 0 && hasLabelledVerdict(unit, lexicon);
  return { kind: isDecision ? 'formal' : kind, unit, vote: withSpeaker(vote, unit, kind, lexicon), spoken: false };
}

function hasLabelledVerdict({ folded, keys }: Unit, lexicon: Lexicon): boolean {
  return findPhrases(decisionMatchers(lexicon).bare, folded, keys).some(({ start }) => folded[start - 2] === ':');
}

/** Keyword index of the vote phrases, because most sentences contain none. */
const voteWords = perLexicon((lexicon: Lexicon) => {
  const { majorities, spoken, shares, counts } = voteMatchers(lexicon);
  const matchers: readonly PhraseMatcher<unknown>[] = [majorities, spoken, shares, counts];
  return new PhraseIndex(matchers.flatMap(({ phrases }) => phrases));
});

/** "(B) stemte imod.", "Ek fik 9 stemmer og Holm 7.", "Der stemte 8 for og 14 imod.": a sentence of its own beside a decision. */
function reportsVotes(unit: Unit, lexicon: Lexicon): boolean {
  const { folded, keys } = unit;
  if (!voteWords(lexicon).hasCandidate(keys) && !/\d/u.test(folded)) return false;
  const { spoken, shares } = voteMatchers(lexicon);
  if (isMajorityLine(unit, lexicon)) return true;
  if (hasPhrase(spoken, folded, keys) || hasPhrase(shares, folded, keys)) return true;
  const counts = countsIn(folded, 0, lexicon, keys)?.counts;
  return counts !== undefined && counts.yes !== null && counts.no !== null;
}

/** "met algemene stemmen": a separate line that states only the majority. */
export function isMajorityLine({ first, last, folded, keys }: Unit, lexicon: Lexicon): boolean {
  if (!first || !last) return false;
  const end = folded.replace(/[\s.,:;]{1,3}$/u, '').length;
  const found = findPhrases(voteMatchers(lexicon).majorities, folded, keys);
  return found.some((match) => match.start <= t.majorityLead && match.end >= end);
}

function verdicts(kind: StatementKind): Reading['verdicts'] {
  if (kind === 'result' || kind === 'verdict' || kind === 'seconding') return 'anywhere';
  return kind === 'motion' ? 'closing' : 'none';
}

/**
 * "Councillor Ek: I move that …" is moved by the speaker, not by someone named later: "I move to grant the
 * request made by Lund".
 */
function withSpeaker(vote: VoteFacts, unit: Unit, kind: StatementKind, lexicon: Lexicon): VoteFacts {
  if (kind !== 'motion') return vote;
  const [first] = findPhrases(voteMatchers(lexicon).firstPerson, unit.folded, unit.keys);
  if (!first) return vote;
  const named = vote.mover && vote.mover.start > unit.start + first.end + t.ofMover ? null : vote.mover;
  return { ...vote, mover: named ?? unit.speaker };
}
