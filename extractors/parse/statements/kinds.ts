// Classifies a text unit by the first statement test that it passes.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Ruling } from '#extractors/languages/word-lists/result-words.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, firstPhrase, hasPhrase, type PhraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { overlaps } from '#extractors/text/span.ts';
import { decisionMatchers, matchesExcept } from '../decisions/matchers.ts';
import { isDefeat, resultMatchers, rulingIn } from '../decisions/rulings.ts';
import { decidesOnAll } from '../decisions/subjectless.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { countsIn } from '../votes/counts.ts';
import type { Tally } from '../votes/labelled-lists.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { moverPairAt } from '../votes/mover-pairs.ts';
import { moversIn } from '../votes/movers.ts';
import { namedMotion } from '../votes/named-motions.ts';
import { decides, isAboutThisMeeting, isQuestion } from './deciding.ts';
import { isQuotedMotion } from './motions.ts';
import { recommendsToAnother } from './own-recommendations.ts';
import type { Source, StatementKind } from './statements.ts';
import type { Unit } from './units.ts';

/** Given a unit and the tallies that begin in it, returns its kind. */
export function kindOf(source: Source, unit: Unit, tallies: readonly Tally[]): StatementKind {
  if (tallies.some((tally) => tally.span.start <= unit.start + t.tallyOpening)) return 'tally';
  if (isCountingLine(unit, source) || isVoteHeading(unit, source)) return 'tally';
  const applicable = phraseIndex(source.lexicon).hasCandidate(unit.keys) ? tests : structuralTests;
  const kind = applicable.find(([, passes]) => passes(unit, source))?.[0];
  return kind ?? (tallies.length > 0 ? 'tally' : 'other');
}

type Test = (unit: Unit, source: Source) => boolean;

/** Tests that need none of the indexed phrases. */
const structuralTests: readonly (readonly [StatementKind, Test])[] = [
  ['motion', isQuotedMotion],
  ['motion', (unit, { text, lexicon }) => namedMotion(text, unit, lexicon) !== null],
  ['other', isQuestion],
  ['seconding', isPairOfMovers],
  ['tally', isNumbers],
];

/** One index over the phrases of the other tests, because most units contain none. */
const phraseIndex = perLexicon((lexicon: Lexicon) => {
  const { resolutions, standing, closings, elected, formal, bare, openings, fragments, soft } =
    decisionMatchers(lexicon);
  const { dropped, motions, moving, seconderAfter, seconderBefore, results, verdicts, tallyLeads } =
    voteMatchers(lexicon);
  const decisive: readonly PhraseMatcher<unknown>[] = [
    resolutions,
    standing,
    closings,
    elected,
    formal,
    bare,
    openings,
    soft,
  ];
  const further = [fragments, dropped, motions, moving, seconderAfter, seconderBefore, results, verdicts, tallyLeads];
  return new PhraseIndex([...decisive, ...further, resultMatchers(lexicon).rulings].flatMap(({ phrases }) => phrases));
});

const tests: readonly (readonly [StatementKind, Test])[] = [
  ['resolution', beginsWithResolution],
  ['motion', isQuotedMotion],
  ['motion', (unit, { text, lexicon }) => namedMotion(text, unit, lexicon) !== null],
  ['dropped', (unit, { lexicon }) => has(voteMatchers(lexicon).dropped, unit)],
  ['tally', (unit, source) => opensTally(unit, source) && !isMotion(unit, source)],
  ['motion', isMotion],
  ['dropped', (unit, source) => isSeconding(unit, source) && rulingOf(unit, source) === 'unseconded'],
  ['seconding', isSeconding],
  ['seconding', isPairOfMovers],
  ['tally', (unit, source) => isQuestion(unit) && isTallyLead(unit, source)],
  ['other', isQuestion],
  ['standing', (unit, { lexicon }) => has(decisionMatchers(lexicon).standing, unit)],
  ['closing', (unit, { lexicon }) => has(decisionMatchers(lexicon).closings, unit)],
  ['result', isResult],
  ['elected', isElectedLine],
  ['formal', opensDecision],
  ['bare', isMereVerdict],
  ['formal', (unit, source) => decides(decisionMatchers(source.lexicon).formal, unit, source)],
  ['formal', decidesAround],
  ['formal', (unit, { lexicon, bodies }) => recommendsToAnother(unit, lexicon, bodies)],
  ['verdict', isVerdict],
  ['formal', (unit, source) => isDefeat(rulingOf(unit, source))],
  ['bare', isBare],
  ['soft', (unit, source) => decides(decisionMatchers(source.lexicon).soft, unit, source)],
  ['tally', (unit, source) => isTallyLead(unit, source) || isNumbers(unit, source)],
];

function rulingOf({ folded, keys }: Unit, { lexicon }: Source): Ruling | undefined {
  return rulingIn(folded, lexicon, keys)?.meaning;
}

function isVoteHeading({ folded, words }: Unit, { lexicon }: Source): boolean {
  return words === 1 && wholeIn(voteMatchers(lexicon).headings, folded.replace(/\s?:$/u, '')) !== null;
}

function has(matcher: PhraseMatcher<unknown>, unit: Unit): boolean {
  return hasPhrase(matcher, unit.folded, unit.keys);
}

function beginsWithResolution(unit: Unit, { lexicon }: Source): boolean {
  const found = findPhrases(decisionMatchers(lexicon).resolutions, unit.folded, unit.keys);
  return found.some((match) => match.start < t.resolutionLead);
}

/** A motion, or words of moving with the mover's name. */
function isMotion(unit: Unit, { text, folded, lexicon }: Source): boolean {
  const { motions, moving, noMotions, firstPerson } = voteMatchers(lexicon);
  if (matchesExcept(motions, noMotions, unit.folded, unit.keys).length > 0) return true;
  if (isSeconding(unit, { lexicon }) && namesBoth(unit, text, folded, lexicon)) return true;
  if (matchesExcept(moving, noMotions, unit.folded, unit.keys).length === 0) return false;
  return moversIn(text, folded, unit, lexicon, unit.keys).mover !== null || has(firstPerson, unit);
}

/** "Ms. Ek moved, and Mr. Holm seconded, approval of the agenda.": more than a second. */
function namesBoth(unit: Unit, text: string, folded: string, lexicon: Lexicon): boolean {
  if (moverPairAt(text, folded, unit, lexicon)) return false;
  const { mover, seconder } = moversIn(text, folded, unit, lexicon, unit.keys);
  return mover !== null && seconder !== null;
}

function isSeconding(unit: Unit, { lexicon }: Pick<Source, 'lexicon'>): boolean {
  const { seconderAfter, seconderBefore } = voteMatchers(lexicon);
  return has(seconderAfter, unit) || has(seconderBefore, unit);
}

/** "Ann Ek/Bo Holm. Carried": the names of both are all that is printed before the result. */
function isPairOfMovers(unit: Unit, { text, folded, lexicon }: Source): boolean {
  return unit.words <= t.resultWords && moverPairAt(text, folded, unit, lexicon) !== null;
}

function isResult(unit: Unit, { lexicon }: Source): boolean {
  return unit.words <= t.resultWords && has(voteMatchers(lexicon).results, unit);
}

/** "Carried.", "Passed 3-0." */
function isVerdict(unit: Unit, { lexicon }: Source): boolean {
  if (unit.words > t.fragmentWords) return false;
  const verdict = firstPhrase(voteMatchers(lexicon).verdicts, unit.folded, unit.keys);
  return verdict !== null && verdict.start <= 1;
}

/** "Vote.", "Roll call vote as follows", "the voting was as follows:". */
function isTallyLead(unit: Unit, { lexicon }: Source): boolean {
  if (unit.words > t.resultWords || has(voteMatchers(lexicon).shares, unit)) return false;
  if (wholeIn(voteMatchers(lexicon).headings, unit.folded.slice(0, endOf(unit))) !== null) return true;
  const found = findPhrases(voteMatchers(lexicon).tallyLeads, unit.folded, unit.keys);
  return found.some((match) => match.start < t.tallyLead || match.end >= endOf(unit));
}

/** "Upon roll call, members voted as follows:": its last words open the list of votes. */
function opensTally(unit: Unit, { lexicon }: Source): boolean {
  if (!unit.folded.endsWith(':') || unit.words > t.resultWords) return false;
  return findPhrases(voteMatchers(lexicon).tallyLeads, unit.folded, unit.keys).some(
    (match) => match.end >= endOf(unit),
  );
}

/** "8 medlemmer undlod at stemme.": a short line with numbers of votes. */
function isNumbers(unit: Unit, { lexicon }: Source): boolean {
  if (unit.words > t.resultWords || !/[\d:]/u.test(unit.folded)) return false;
  const found = countsIn(unit.folded, 0, lexicon, unit.keys);
  return found !== null && !isAside(unit.folded, found.spans);
}

/** "that Ann Ek be co-opted (4 votes to 2)": bracketed counts after a decision. */
function isAside(folded: string, counted: readonly Span[]): boolean {
  const opening = folded.lastIndexOf('(');
  return (
    counted.every(({ start }) => start > opening) && wordCount(folded.slice(0, Math.max(opening, 0))) > t.countingLabel
  );
}

/**
 * "Vote: For 5, against 3, abstained 0.": numbers of both sides, and beside them no more than a label. "12
 * pour" inside the count is a vote count, though beside a matter it states the outcome. "Forslaget ble
 * vedtatt med 23 mot 4 stemmer" decides.
 */
function isCountingLine(unit: Unit, { lexicon }: Source): boolean {
  if (unit.words > t.resultWords || !/\d/u.test(unit.folded)) return false;
  const { results, verdicts, headings } = voteMatchers(lexicon);
  const found = countsIn(unit.folded, 0, lexicon, unit.keys);
  if (!found || found.counts.yes === null || found.counts.no === null) return false;
  if (has(results, unit) || has(verdicts, unit)) return false;
  const { formal, outcomes } = decisionMatchers(lexicon);
  const isLabel = ({ start, end }: Span) =>
    wholeIn(headings, unit.folded.slice(start, end).replace(/\s?:$/u, '')) !== null;
  if (findPhrases(formal, unit.folded, unit.keys).some((words) => !isLabel(words))) return false;
  const stated = findPhrases(outcomes, unit.folded, unit.keys);
  if (stated.some((words) => !found.spans.some((counted) => overlaps(words, counted)))) return false;
  const rest = without(found.spans, unit.folded);
  return (rest.match(/\p{L}{2,}/gu) ?? []).length <= t.countingLabel;
}

function without(spans: readonly Span[], folded: string): string {
  return spans.toReversed().reduce((text, { start, end }) => `${text.slice(0, start)} ${text.slice(end)}`, folded);
}

/** "The plan was, with 12 votes for, 3 against and 2 abstentions, adopted.": the words around the numbers decide. */
function decidesAround(unit: Unit, source: Source): boolean {
  if (!/\d/u.test(unit.folded) && !has(voteMatchers(source.lexicon).held, unit)) return false;
  const counted = countsIn(unit.folded, 0, source.lexicon, unit.keys)?.spans ?? [];
  if (counted.length === 0) return false;
  const folded = without(counted, unit.folded).replaceAll(/\s{0,3}(?:[,;]\s{1,3}){1,4}/gu, ' ');
  const formal = decisionMatchers(source.lexicon).formal;
  return decides(formal, { ...unit, folded, keys: wordKeys(folded) }, source);
}

/**
 * "Bo Ek, A31  genvalgt": a line of its own that ends with a word of election and is not a sentence; "both
 * elected" names none.
 */
function isElectedLine(unit: Unit, { text, lexicon }: Source): boolean {
  if (!unit.first || unit.words > t.electedWords || unit.words < 2) return false;
  const { elected, formal } = decisionMatchers(lexicon);
  const found = findPhrases(elected, unit.folded, unit.keys);
  if (!found.some((match) => match.end === endOf(unit) && match.start > 0)) return false;
  const isRow = text.slice(unit.start, unit.end).includes('\t');
  return isRow || (!has(formal, unit) && !decidesOnAll(unit.folded, lexicon));
}

/** "AGREED that the bench be mended and that the clerk be asked to …": a sentence without a subject. */
function opensDecision(unit: Unit, { lexicon }: Source): boolean {
  const { openings, void: exclusions } = decisionMatchers(lexicon);
  return matchesExcept(openings, exclusions, unit.folded, unit.keys).some(({ start }) => start === 0);
}

/** `ADOPTÉ À L'UNANIMITÉ`: a separate line with the outcome and majority for the text above. */
function isMereVerdict(unit: Unit, { lexicon }: Source): boolean {
  if (!unit.first || !unit.last || unit.words > t.majorityWords) return false;
  const { bare, elected, void: exclusions } = decisionMatchers(lexicon);
  const begins = matchesExcept(bare, exclusions, unit.folded, unit.keys).some(({ start }) => start === 0);
  return begins && !has(elected, unit) && has(voteMatchers(lexicon).majorities, unit);
}

/** The deciding word begins a short line of its own, or ends a fragment: "Referatet godkendt." */
function isBare(unit: Unit, source: Source): boolean {
  const { bare, fragments, void: exclusions } = decisionMatchers(source.lexicon);
  const line = unit.words <= t.bareWords && !(unit.lowercase && !unit.first);
  if (line && matchesExcept(bare, exclusions, unit.folded, unit.keys).some((match) => match.start === 0)) return true;
  // "Members: Agreed", "Advice of the panel: Approved"
  const label =
    line && unit.first && !/\d/u.test(unit.folded) && !has(voteMatchers(source.lexicon).headings, unit)
      ? /^[\p{L} -]{2,30}: /u.exec(unit.folded)?.[0].length
      : undefined;
  if (label && matchesExcept(bare, exclusions, unit.folded, unit.keys).some(({ start }) => start === label))
    return true;
  if (unit.words > t.fragmentWords) return false;
  const found = matchesExcept(fragments, exclusions, unit.folded, unit.keys);
  return found.some((match) => match.end === endOf(unit) && isAboutThisMeeting(unit, match, source));
}

/** Where a unit's last word ends. */
function endOf({ folded }: Unit): number {
  return folded.replace(/[\s.:!)]{1,4}$/u, '').length;
}
