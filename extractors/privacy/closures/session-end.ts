// Recognises the end of a closed session in words that the phrases of `signalOf` lack or take for a closure.
//
//   That we resume to an open public meeting. Carried.
//   The board moved out of closed session at 8:40 pm.

import { detailWords } from '../../assemble/details/words.ts';
import { perLexicon } from '../../languages/lexicon.ts';
import { accessPhrases, lexiconFor } from '../../parse/closures/phrases.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, phraseMatcher } from '../../text/phrases/matcher.ts';
import { clockTime } from './announcements.ts';

/** Characters that leave room for a date, but not for business. */
const maxDateLength = 40;
/** Characters from the name of the session to the end of a remark about attendance. */
const maxRemarkLength = 60;
/** Characters of a sentence that only gives a time, a seconder or a result. */
const maxResultLength = 32;

const failures = perLexicon(({ language: { votes, decisions } }) =>
  listMatcher(
    [...votes.verdicts, ...votes.beside, ...decisions.outcomes].flatMap(([result, list]) =>
      ['fail', 'rejected', 'withdrawn'].includes(result) ? list : [],
    ),
  ),
);

const movements = perLexicon(({ language }) => phraseMatcher(language.attendance.changes));

/** The offset of the statement, or null if there is none, or the sentence closes the meeting again. */
export function resumptionIn(sentence: string, language: string): number | null {
  const folded = fold(sentence);
  const matches = findPhrases(accessPhrases('resumptions'), folded);
  const has = (list: 'hypothetical' | 'expected' | 'later' | 'mentions' | 'negatives', text: string): boolean =>
    hasPhrase(accessPhrases(list), text);
  if (matches.length === 0) return null;
  // "… returned to open session at 8:40, and will not act": a later clause does not undo what has its time.
  const [clause = ''] = folded.split(/[,;] /u, 1);
  const hasHappened =
    matches.some(({ end }) => clockTime.test(clause.slice(end))) &&
    !hasPhrase(detailWords(lexiconFor(language)).motions, folded) &&
    !hasPhrase(failures(lexiconFor(language)), folded);
  const stated = hasHappened ? clause : folded;
  if (has('hypothetical', stated) || has('expected', stated)) return null;
  const closings = findPhrases(accessPhrases('closing'), folded);
  const match = matches.find(({ end }) => closings.every((closing) => closing.end <= end));
  if (!match) return null;
  const rest = folded.slice(match.end);
  // "The non-public session resumed."
  const isNegated = has('negatives', /\p{L}{0,6}.$/u.exec(folded.slice(0, match.start))?.[0] ?? '');
  // A motion to close may also say that the meeting is to reopen. Only a time shows that it did.
  const isPlan = closings.some(({ end }) => end <= match.start) && !clockTime.test(rest);
  return isNegated || isPlan || has('later', rest) || has('mentions', rest) ? null : match.start;
}

/** True if the short sentences right after a motion to reopen say that it failed. */
export function isDefeated(following: readonly string[], language: string): boolean {
  const business = following.findIndex((sentence) => sentence.length > maxResultLength);
  return following
    .slice(0, business < 0 ? undefined : business)
    .some((sentence) => hasPhrase(failures(lexiconFor(language)), fold(sentence)));
}

/** "Ann Lee left the meeting during the closed session.", where `at` is the offset of its last words. */
export function isAttendanceRemark(sentence: string, at: number, language: string): boolean {
  return sentence.length - at <= maxRemarkLength && hasPhrase(movements(lexiconFor(language)), fold(sentence));
}

/** It begins with "No", unlike "Non-public items" and "Not for publication", whose phrase at `at` has the negation. */
export function isDenial(sentence: string, at: number, language: string): boolean {
  const [first] = /^\p{L}{2,12}(?= [\p{L} ]{1,80}\.?$)/u.exec(fold(sentence)) ?? [];
  if (first === undefined || at <= first.length || hasPhrase(accessPhrases('hypothetical'), first)) return false;
  return hasPhrase(accessPhrases('negatives'), first) || lexiconFor(language).language.general.none.includes(first);
}

/** The approval of closed minutes discloses nothing, unless the sentence goes on to say what they contain. */
export function approvesClosedMinutes(sentence: string): boolean {
  const folded = fold(sentence);
  return findPhrases(accessPhrases('minutesApproved'), folded).some(
    ({ start, end }) =>
      folded.length - end <= maxDateLength &&
      [folded.slice(0, start), folded.slice(end)].every(
        (rest) => !hasPhrase(accessPhrases('mentions'), rest) && !hasPhrase(accessPhrases('closedWords'), rest),
      ),
  );
}
