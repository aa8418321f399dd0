// Collects the facts of a vote from its sentences: result, majority, method, movers, counts and ballots.

import type { NamedVote } from '#extractors/annotations/annotation.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { VoteMajority, VoteMethod, VoteResult } from '#extractors/languages/word-lists/vote-words.ts';
import { findPhrases, firstPhrase, hasPhrase, type PhraseMatch } from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import { onlyWordsMotion } from '../decisions/motion-wording.ts';
import { isEmptyField } from '../empty-fields.ts';
import { countsIn, filledIn, noCounts, type VoteCounts } from './counts.ts';
import type { Tally } from './labelled-lists.ts';
import { voteMatchers } from './matchers.ts';
import { type Movers, moversIn, nobody } from './movers.ts';
import { countedAs } from './options.ts';
import { proseVoters } from './prose-voters.ts';
import type { VoterList } from './voters.ts';

export interface VoteFacts extends Movers {
  /** Where only movers and seconders are named. */
  readonly moverSpans: readonly Span[];
  /** Where its sentences say how the vote went: result, majority, method and numbers. */
  readonly tellingSpans: readonly Span[];
  /** The text reports a vote, not just a mover. */
  readonly held: boolean;
  readonly result: VoteResult | null;
  readonly resultSpan: Span | null;
  readonly majority: VoteMajority | null;
  readonly method: VoteMethod | null;
  readonly counts: VoteCounts;
  /** The counts are those of the winning and the losing side, as if the matter was carried. */
  readonly sided: boolean;
  /** See `FoundCounts`. */
  readonly alternative?: VoteCounts | undefined;
  readonly ballots: readonly NamedVote[];
}

export const noVote: VoteFacts = {
  ...nobody,
  moverSpans: [],
  tellingSpans: [],
  held: false,
  result: null,
  resultSpan: null,
  majority: null,
  method: null,
  counts: noCounts,
  sided: false,
  ballots: [],
};

/** Movers are read only from a sentence that moves, seconds or does both. */
export interface Reading {
  readonly movers: boolean;
  /** A lone "carried" is its result: anywhere in a sentence about the vote, at the end of a motion. */
  readonly verdicts: 'anywhere' | 'closing' | 'none';
  /** Lists and roll calls found in it. */
  readonly tallies: readonly Tally[];
  /** Keys of the sentence's words: see text/phrases/word-keys.ts. */
  readonly keys: WordKeys;
}

/** The vote facts of one sentence. */
export function voteFactsIn(
  text: string,
  folded: string,
  sentence: Span,
  lexicon: Lexicon,
  reading: Reading,
): VoteFacts {
  const matchers = voteMatchers(lexicon);
  const inside = folded.slice(sentence.start, sentence.end);
  const { keys } = reading;
  const reported = resultIn(sliceOf(text, sentence), inside, reading, lexicon);
  const numbers = countsIn(inside, sentence.start, lexicon, keys);
  const majority = firstPhrase(matchers.majorities, inside, keys);
  const listed = reading.tallies.flatMap((tally) => tally.ballots);
  const counts = reading.tallies.reduce((sum, tally) => filledIn(sum, tally.counts), numbers?.counts ?? noCounts);
  const method = firstPhrase(matchers.methods, inside, keys);
  const held =
    reported !== null ||
    (method !== null && method.meaning !== 'consent') ||
    hasPhrase(matchers.held, inside, keys) ||
    hasPhrase(matchers.shares, inside, keys) ||
    majority !== null ||
    numbers !== null ||
    listed.length > 0 ||
    hasNumbers(counts);
  const printed = [reported, majority, method, ...findPhrases(matchers.verdicts, inside, keys)];
  const within = printed.flatMap((match) => (match && !match.phrase.includes('…') ? [placedIn(match, sentence)] : []));
  const movers = reading.movers ? moversIn(text, folded, sentence, lexicon, keys) : nobody;
  return {
    mover: movers.mover,
    seconder: movers.seconder,
    moverSpans: movers.spans,
    tellingSpans: [...within, ...(numbers?.spans ?? [])],
    spans: [...(held ? [sentence] : movers.spans), ...reading.tallies.map((tally) => tally.span)],
    held,
    result: reported?.meaning ?? null,
    resultSpan: reported ? placedIn(reported, sentence) : null,
    majority: majority?.meaning ?? null,
    method: method?.meaning ?? null,
    counts,
    sided: numbers?.sided ?? false,
    alternative: numbers?.alternative,
    ballots:
      !held || isTally(sentence, reading)
        ? listed
        : withUnlisted(listed, proseVoters({ ...sentence, text, folded, lexicon, keys, counts }), counts),
  };
}

/** Beside a list, the sentence only adds the voters of another option, and only if they match its count. */
function withUnlisted(
  listed: readonly NamedVote[],
  prose: readonly VoterList[],
  counts: VoteCounts,
): readonly NamedVote[] {
  const spoken = prose.flatMap(({ ballots }) => ballots);
  if (listed.length === 0) return spoken;
  const free = spoken.filter(
    (vote) => !listed.some(({ option, name }) => option === vote.option || overlaps(name, vote.name)),
  );
  const sides = Map.groupBy(free, ({ option }) => countedAs(option));
  return [...listed, ...[...sides].flatMap(([key, votes]) => (key && counts[key] === votes.length ? votes : []))];
}

/** The head of a table of votes names no voters. */
function isTally({ start, end }: Span, { tallies }: Reading): boolean {
  return tallies.some(({ span }) => span.start <= start && end <= span.end);
}

/** "… that the plan be approved" is the wording of a motion, not its result. */
function resultIn(printed: string, inside: string, reading: Reading, lexicon: Lexicon): PhraseMatch<VoteResult> | null {
  const { results, beside, wordings } = voteMatchers(lexicon);
  const isResult = (match: PhraseMatch<VoteResult> | null): boolean =>
    match !== null &&
    !(match.meaning === 'fail' && onlyWordsMotion(match, inside, lexicon)) &&
    !isEmptyField(printed, match.end, lexicon) &&
    !findPhrases(wordings, inside, reading.keys).some(
      ({ start, end }) => start < match.end - 1 && match.end - 1 <= end,
    );
  const find = (matcher: typeof results) => findPhrases(matcher, inside, reading.keys).find(isResult);
  return find(results) ?? find(beside) ?? [verdictIn(inside, reading, lexicon)].find(isResult) ?? null;
}

function verdictIn(inside: string, { verdicts, keys }: Reading, lexicon: Lexicon): PhraseMatch<VoteResult> | null {
  if (verdicts === 'none') return null;
  const found = findPhrases(voteMatchers(lexicon).verdicts, inside, keys);
  const closing = inside.replace(/[\s.!)]{1,4}$/u, '').length;
  return (verdicts === 'anywhere' ? found[0] : found.find((match) => match.end === closing)) ?? null;
}

export function namesSupporters({ ballots }: Pick<VoteFacts, 'ballots'>): boolean {
  return ballots.some(({ option }) => option === 'yes');
}

function hasNumbers(counts: VoteCounts): boolean {
  return counts.yes !== null || counts.no !== null;
}

/** Merges the facts of two sentences: the first value of each field wins, and ballots are concatenated. */
export function joinedFacts(a: VoteFacts, b: VoteFacts): VoteFacts {
  const known = new Set(a.ballots.map((ballot) => ballot.name.start));
  return {
    mover: a.mover ?? b.mover,
    seconder: a.seconder ?? b.seconder,
    moverSpans: [...a.moverSpans, ...b.moverSpans],
    tellingSpans: [...a.tellingSpans, ...b.tellingSpans],
    spans: [...a.spans, ...b.spans],
    held: a.held || b.held,
    result: a.result ?? b.result,
    resultSpan: a.resultSpan ?? b.resultSpan,
    majority: a.majority ?? b.majority,
    method: a.method ?? b.method,
    counts: filledIn(a.counts, b.counts),
    sided: hasNumbers(a.counts) ? a.sided : b.sided,
    alternative: hasNumbers(a.counts) ? a.alternative : b.alternative,
    ballots: [...a.ballots, ...b.ballots.filter((ballot) => !known.has(ballot.name.start))],
  };
}
