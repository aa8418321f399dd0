// Detects heading candidates that only report a vote result or introduce a tally.
//
//   MOTION CARRIED.      Roll call vote as follows: Ek, yes; Lund, yes      AGAINST: 12      Nay:  1 - Holm
//   ABSTENTIONS ⇥ 2 (Ek ; Holm)
//   Motion Carried Unanimously, By All Members Present      MOTION CARRIED (3 to 2)
//   Point 2 carried unanimously.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { BallotOption } from '#extractors/languages/word-lists/vote-words.ts';
import { longestAt, type PhraseMatcher, phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Candidate } from './heading.ts';

const matchers = perLexicon(({ language: { votes } }: Lexicon) => ({
  results: phraseMatcher(votes.results),
  leads: phraseMatcher([['lead', votes.tallyLeads]]),
  verdicts: phraseMatcher(votes.verdicts),
  options: phraseMatcher(votes.options),
  beside: phraseMatcher(votes.beside),
}));

/** Maximum length of such a line, in characters. */
const longest = 60;

/**
 * Returns the candidates that are entirely a vote line, or whose number is a vote count. A standard agenda
 * title ("Roll call") introduces a tally only as an unstyled run-in.
 */
export function votesAsHeadings(folded: string, lexicon: Lexicon, candidates: readonly Candidate[]): Set<Candidate> {
  const { results, verdicts, leads, options, beside } = matchers(lexicon);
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
      statesResult(bare, results) ||
      ((plain || !standardTitle) && wholeIn(leads, bare) !== null)
    );
  };
  return new Set(candidates.filter(isVote));
}

/** `Ayes: Ek, Holm, Lund (3); Nays: (0)`: an option, a colon and any number of voters. */
function listsVoters(bare: string, options: PhraseMatcher<BallotOption>): boolean {
  const label = /^\p{L}[\p{L} ]{1,20}(?=:\s)/u.exec(bare)?.[0];
  const option = label === undefined ? null : wholeIn(options, label);
  return option?.meaning === 'yes' || option?.meaning === 'no';
}

/** A result alone, or followed by voters or counts. */
function statesResult(bare: string, results: PhraseMatcher<unknown>): boolean {
  if (wholeIn(results, bare) !== null) return true;
  const end = longestAt(results, bare, 0, bare.length);
  return end > 0 && /^\s?[,;(–-]|^\s\d{1,4}(?:\D|$)/u.test(bare.slice(end));
}
