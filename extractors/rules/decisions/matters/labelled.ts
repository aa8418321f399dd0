// Builds a matter from the text under a decision label, excluding separate tallies and attendance.
//
//   Beslutning: Godkendt. (B) stemte imod. ~Fraværende: Ek.~

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { numberIn } from '#extractors/parse/decisions/numbers.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { isMajorityLine } from '#extractors/parse/statements/parse-statement.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { noVote, type VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import {
  hasPhrase,
  listMatcher,
  type PhraseMatcher,
  startsWithPhrase,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { overlaps } from '#extractors/text/span.ts';
import type { Matter } from './matters.ts';
import { roundsOf } from './rounds.ts';

/**
 * The matter under one label, or null if it is empty. Statements from `textEnd` onwards contribute only to
 * the vote.
 */
export function labelledMatter(
  statements: readonly Statement[],
  attendance: readonly Span[],
  { layout, lexicon }: Segmented,
  textEnd = Infinity,
): Matter | null {
  const ours = beforeClosing(statements, lexicon).filter(
    ({ unit }) => unit.start < textEnd && !attendance.some((span) => overlaps(span, unit)),
  );
  const own = beforeAftermath(beforeVoting(ours, lexicon), lexicon);
  const worded = own.filter(
    (statement, i) =>
      isText(statement) &&
      !isMajorityLine(statement.unit, lexicon) &&
      !isNumberOnly(statement, lexicon) &&
      !(i > 0 && (isNumbersLine(statement) || isVoteLine(statement, lexicon) || isPointer(statement, lexicon))),
  );
  // "The proposal to buy a pump was put to the vote.", followed only by the counts.
  const isPut = (unit: Statement['unit']): boolean =>
    unit === own[0]?.unit &&
    unit.words > t.majorityWords &&
    /^\D{1,400}\.$/u.test(unit.folded) &&
    own.some(isCountedLine);
  const texts = (
    worded.length > 0 ? worded : own.filter(({ unit }) => statesOutcome(unit, lexicon) || isPut(unit))
  ).map(({ unit }) => unit);
  if (!texts.length) return null;
  const numbered = own.find((statement) => isNumberOnly(statement, lexicon))?.unit;
  const rounds = roundsOf(
    statements.map(({ vote }) => vote),
    layout.text,
  );
  const stated = rounds.at(-1) ?? noVote;
  const vote = worded.length === 0 && isVerdictOnly(statements, stated) ? noVote : stated;
  return {
    kind: 'resolution',
    deciding: null,
    texts,
    vote,
    earlier: rounds.slice(0, -1),
    open: false,
    worded: true,
    ...(numbered && { numbered }),
    at: statements.length,
  };
}

/** Drops the meeting's closing sentence from the last item. */
function beforeClosing(statements: readonly Statement[], lexicon: Lexicon): readonly Statement[] {
  const end = statements.findIndex(({ unit }, i) => i > 0 && unit.first && hasPhrase(closings(lexicon), unit.folded));
  return end < 0 ? statements : statements.slice(0, end);
}

const closings = perLexicon(({ language }: Lexicon) => listMatcher(language.meeting.closed));

/**
 * Drops text after the vote counts, unless it is itself a decision:
 *
 *     That the item lie on the table.  /  CARRIED 4/2  /  ~Cr Ek asked that his vote be recorded.~
 */
function beforeAftermath(statements: readonly Statement[], lexicon: Lexicon): readonly Statement[] {
  const last = statements.findLastIndex(isCountedLine);
  const [decided, after] = [statements.slice(0, last + 1), statements.slice(last + 1)];
  const isDiscussion = after.every(({ kind, unit }) => kind === 'other' && !statesOutcome(unit, lexicon));
  return isDiscussion && decided.some(isText) ? decided : statements;
}

/**
 * "De motie wordt aangenomen.  /  Stemuitslag  /  ~voor 74% CDA (5), …~": text under a vote heading belongs
 * to the vote.
 */
function beforeVoting(statements: readonly Statement[], lexicon: Lexicon): readonly Statement[] {
  const at = statements.findIndex(
    ({ unit }, i) => i > 0 && unit.first && unit.last && isWhole(headings, unit, lexicon),
  );
  return at < 0 ? statements : statements.slice(0, at);
}

const headings = (lexicon: Lexicon) => voteMatchers(lexicon).headings;

/** Whether a line is exactly one phrase, ignoring trailing punctuation. */
function isWhole(
  matcher: (lexicon: Lexicon) => PhraseMatcher<unknown>,
  { folded }: Statement['unit'],
  lexicon: Lexicon,
) {
  return wholeIn(matcher(lexicon), folded.replace(/[\s.,:;]{1,3}$/u, '')) !== null;
}

/** "CARRIED 4/2", "Stemmen voor: 7, tegen: 5": a line of its own with the numbers of the vote. */
function isCountedLine({ kind, unit, vote }: Statement): boolean {
  const numbered = vote.counts.yes !== null || vote.counts.no !== null;
  return numbered && unit.first && (kind === 'tally' || kind === 'result' || kind === 'verdict');
}

/** "Resolution 4184": a line of its own after the label, "COUNCIL DECISION  Res: 4184". */
function isNumberOnly({ unit }: Statement, lexicon: Lexicon): boolean {
  const number = unit.first ? numberIn(unit.folded, { start: 0, end: unit.folded.length }, lexicon) : null;
  return number !== null && unit.words <= t.numberWords && number.end >= unit.folded.trimEnd().length - 1;
}

/** "Approved unanimously.", "Aprobada por 7 votos a favor.": a result that is the only text under the label. */
function statesOutcome({ folded, keys }: Statement['unit'], lexicon: Lexicon): boolean {
  return hasPhrase(decisionMatchers(lexicon).outcomes, folded, keys);
}

/** "Approved.": an outcome alone does not imply that a vote was held. */
function isVerdictOnly(statements: readonly Statement[], { majority, counts, ballots, mover }: VoteFacts): boolean {
  const counted = counts.yes !== null || counts.no !== null || ballots.length > 0;
  return !counted && majority === null && mover === null && statements.every(({ kind }) => kind === 'verdict');
}

/** "Bilaga 1.": a line of its own that names an attachment by its number. */
function isPointer({ unit }: Statement, lexicon: Lexicon): boolean {
  return unit.first && isWhole(pointers, unit, lexicon);
}

const pointers = perLexicon(({ language }: Lexicon) => listMatcher(language.attachments.mentions));

/** "7 voix pour, 2 voix contre": a line with only vote counts. */
function isNumbersLine({ unit, vote }: Statement): boolean {
  const stated = vote.counts.yes !== null || vote.counts.no !== null;
  return stated && unit.first && unit.words <= t.numberLineWords && /^\W{0,3}\d/u.test(unit.folded);
}

/**
 * "Enstemmig vedtatt", "Vedtatt mot 3 stemmer (Ek, Holm og Lund)": a separate line that reports the vote on
 * the decision above.
 */
function isVoteLine({ unit, vote }: Statement, lexicon: Lexicon): boolean {
  const stated = vote.majority !== null || vote.counts.yes !== null || vote.counts.no !== null;
  if (!stated || !unit.first || !unit.last || unit.words > t.numberLineWords) return false;
  return startsWithPhrase(decisionMatchers(lexicon).bare, unit.folded) !== null;
}

/** Separate results, tallies and mover lines belong to the vote, not to the decision text. */
function isText({ kind, unit, vote }: Statement): boolean {
  if (!unit.first && !unit.labelled && kind === 'tally') return true;
  if (kind === 'tally' || kind === 'seconding') return false;
  if (kind === 'result' || kind === 'verdict') return false;
  return !(kind === 'motion' && vote.spans.length > 0 && unit.words <= t.mereMover);
}
