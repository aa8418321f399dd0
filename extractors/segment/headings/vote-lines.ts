// Detects heading candidates that only report a vote result or introduce a tally.
//
//   MOTION CARRIED.      Roll call vote as follows: Ek, yes; Lund, yes      AGAINST: 12      Nay:  1 - Holm
//   ABSTENTIONS ⇥ 2 (Ek ; Holm)
//   Motion Carried Unanimously, By All Members Present      MOTION CARRIED (3 to 2)
//   MOTION TO ACCEPT THE GIFT – J. LUND      SECONDED: A. EK      ACCEPTED: UNANIMOUS      Point 2 carried unanimously.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import type { BallotOption } from '../../languages/vote-words.ts';
import {
  findPhrases,
  hasPhrase,
  longestAt,
  type PhraseBook,
  phraseBook,
  startsWithPhrase,
  wholeIn,
} from '../../text/phrase.ts';
import { segmentThresholds as t } from '../thresholds.ts';
import type { Candidate } from './heading.ts';

const matchers = perLexicon(({ language: { votes } }: Lexicon) => ({
  results: phraseBook(votes.results),
  leads: phraseBook([['lead', votes.tallyLeads]]),
  verdicts: phraseBook(votes.verdicts),
  options: phraseBook(votes.options),
  motions: phraseBook([['motion', votes.motions]]),
  seconders: phraseBook([['seconder', [...votes.seconderBefore, ...votes.seconderAfter]]]),
  beside: phraseBook(votes.beside),
}));

/** Maximum length of such a line, in characters. */
const longest = 60;

/**
 * Returns the candidates that are entirely a vote line, or whose number is a vote count. A standard agenda
 * title ("Roll call") introduces a tally only as an unstyled run-in.
 */
export function votesAsHeadings(folded: string, lexicon: Lexicon, candidates: readonly Candidate[]): Set<Candidate> {
  const { results, verdicts, leads, options, beside } = matchers(lexicon);
  const numbered = candidates.filter(({ mark }) => mark !== null).length >= t.minHeadings;
  const isVote = ({ mark, number, title, heading, standardTitle, runIn, style }: Candidate): boolean => {
    const bare = folded.slice(title.start, title.end).replace(/[\s:.!]{1,9}$/u, '');
    if (mark !== null) {
      const worded = mark.word !== '' && mark.close === '' && bare.length <= longest;
      if (worded && longestAt(beside, bare, 0, bare.length) > 0) return true;
      if (mark.close !== '-' && (mark.close !== '' || !bare.startsWith('('))) return false;
      const start = number?.start ?? heading.start;
      const [, option, sign] = /(\p{L}{2,20})(:?)\s{1,3}$/u.exec(folded.slice(Math.max(0, start - 24), start)) ?? [];
      return (mark.close === '' || sign === ':') && option !== undefined && wholeIn(options, option) !== null;
    }
    if (listsVoters(bare, options)) return true;
    if (bare.length > longest) return false;
    const counted = /^(.{2,50}?)\s?\(\d{1,3}\)$/u.exec(bare)?.[1];
    if (counted && wholeIn(options, counted) !== null) return true;
    if (wholeIn(options, bare) !== null && /^\s?:?\s?\d{1,4}(?!\d)/u.test(folded.slice(title.end, title.end + 8)))
      return true;
    const plain = runIn && !style.caps && !style.bold && !style.underlined;
    return (
      wholeIn(verdicts, bare) !== null ||
      (numbered && style.caps && endsDecided(bare, verdicts)) ||
      statesResult(bare, results) ||
      ((plain || !standardTitle) && wholeIn(leads, bare) !== null)
    );
  };
  return new Set([...candidates.filter(isVote), ...secondedMotions(folded, lexicon, candidates)]);
}

/** `Ayes: Ek, Holm, Lund (3); Nays: (0)`: an option, a colon and any number of voters. */
function listsVoters(bare: string, options: PhraseBook<BallotOption>): boolean {
  const label = /^\p{L}[\p{L} ]{1,20}(?=:\s)/u.exec(bare)?.[0];
  const option = label === undefined ? null : wholeIn(options, label);
  return option?.meaning === 'yes' || option?.meaning === 'no';
}

/** Maximum distance from the start of a motion to its seconder, in characters. */
const secondedWithin = 240;

/** Numbered sentences that each put a motion which is seconded: `5.2 On motion of A. Ek, seconded by B. Lund, the board …`. */
export function numberedMotions(folded: string, lexicon: Lexicon, candidates: readonly Candidate[]): Set<Candidate> {
  const { motions, seconders } = matchers(lexicon);
  const isMotion = ({ mark, title }: Candidate) => {
    if (!mark) return false;
    const opening = folded.slice(title.start, title.start + secondedWithin / 2);
    return hasPhrase(seconders, opening) && startsWithPhrase(motions, opening) !== null;
  };
  return new Set(candidates.filter(isMotion));
}

/** Plain headings that put a motion which is seconded right below, where enough others head the items. */
function secondedMotions(folded: string, lexicon: Lexicon, candidates: readonly Candidate[]): Candidate[] {
  const { motions, seconders } = matchers(lexicon);
  const plain = candidates.filter(({ mark, runIn }) => mark === null && !runIn);
  const found = plain.filter(
    ({ title }) =>
      startsWithPhrase(motions, folded.slice(title.start, title.end)) !== null &&
      hasPhrase(seconders, folded.slice(title.start, title.start + secondedWithin)),
  );
  const heads = plain.filter((one) => one.standardTitle && !found.includes(one));
  if (found.length === 0 || heads.length < t.minHeadings) return [];
  const seconds = plain.filter(
    ({ title }) => startsWithPhrase(seconders, folded.slice(title.start, title.end)) !== null,
  );
  return [...found, ...seconds];
}

/** `NEW COURSES APPROVED`, `MINUTES APPROVED AS CORRECTED`: an uppercase decision between numbered items. */
function endsDecided(bare: string, verdicts: PhraseBook<unknown>): boolean {
  return findPhrases(verdicts, bare).some(
    ({ start, end }) => start > 0 && /^(?:\s\p{L}{2,3}\s.{3,30})?$/u.test(bare.slice(end)),
  );
}

/** A result alone, or followed by voters or counts. */
function statesResult(bare: string, results: PhraseBook<unknown>): boolean {
  if (wholeIn(results, bare) !== null) return true;
  const end = longestAt(results, bare, 0, bare.length);
  return end > 0 && /^\s?[,;(–-]|^\s\d{1,4}(?:\D|$)/u.test(bare.slice(end));
}
