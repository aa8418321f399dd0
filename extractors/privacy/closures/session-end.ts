// Recognises the end of a closed session in words that the phrases of `signalOf` lack or take for a closure.
//
//   That we resume to an open public meeting. Carried.
//   The board moved out of closed session at 8:40 pm.

import { detailWords } from '../../assemble/details/words.ts';
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { accessPhrases, lexiconFor } from '../../parse/closures/phrases.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, type PhraseMatcher, phraseMatcher } from '../../text/phrases/matcher.ts';
import { clockTime } from './announcements.ts';

/** Characters that leave room for a date, but not for business. */
const maxDateLength = 40;
/** Characters from the name of the session to the end of a remark about attendance. */
const maxRemarkLength = 60;
/** Characters of a sentence that only gives a time, a seconder or a result. */
const maxResultLength = 32;
/** Sentences after a statement that may give its result, whatever they are about. */
const adjacentSentences = 3;

const failures = perLexicon(({ language: { votes, decisions } }) =>
  listMatcher(
    [...votes.verdicts, ...votes.beside, ...decisions.outcomes].flatMap(([result, list]) =>
      ['fail', 'rejected', 'withdrawn'].includes(result) ? list : [],
    ),
  ),
);

const successes = perLexicon(({ language: { votes } }) =>
  listMatcher([...votes.verdicts, ...votes.beside].flatMap(([result, list]) => (result === 'pass' ? list : []))),
);

const movements = perLexicon(({ language }) => phraseMatcher(language.attendance.changes));

/** The offset of the statement, or null if there is none, or the sentence closes the meeting again. */
export function resumptionIn(sentence: string): number | null {
  const folded = fold(sentence);
  const matches = findPhrases(accessPhrases('resumptions'), folded);
  const has = (list: 'hypothetical' | 'expected' | 'later' | 'mentions' | 'negatives', text: string): boolean =>
    hasPhrase(accessPhrases(list), text);
  if (matches.length === 0 || has('hypothetical', folded) || has('expected', folded)) return null;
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

/**
 * Whether the session may have gone on despite the statement at the offset `at`. A motion holds unless it is said to
 * fail. A request or a plan holds only if it is said to pass.
 *
 *   Quill moved to reconvene in open session. The motion died for lack of a second.
 *   Quill asked to reconvene in open session.
 */
export function isEndInDoubt(sentence: string, at: number, following: readonly string[], language: string): boolean {
  const lexicon = lexiconFor(language);
  const { motions, moving } = detailWords(lexicon);
  const [statement, later] = [fold(sentence), following.map(fold)];
  const isShort = (text: string): boolean => text.length <= maxResultLength;
  const hasFailure = (text: string): boolean => hasPhrase(failures(lexicon), text);
  if (leading(later.slice(0, adjacentSentences), isShort).some(hasFailure)) return true;

  const precedes = (phrases: PhraseMatcher<unknown>): boolean =>
    findPhrases(phrases, statement).some(({ start }) => start <= at);
  const isRequest = precedes(accessPhrases('requests')) && !hasPhrase(accessPhrases('granted'), statement);
  const isMotion = precedes(motions) || precedes(moving);
  if (!isRequest && !isMotion) return false;
  const isDenied = (text: string): boolean => hasPhrase(accessPhrases('hypothetical'), text);
  if (hasFailure(statement) || isDenied(statement)) return true;
  if (isMotion && statesSuccess(statement, lexicon)) return false;

  const isResult = (text: string): boolean => isShort(text) || (isMotion && hasPhrase(motions, text));
  const isMoved = (text: string): boolean => isMotion && hasPhrase(moving, text);
  const adjacent = leading(later.slice(0, adjacentSentences), (text) => isResult(text) || isMoved(text));
  let wasDenied = false;
  for (const text of adjacent) {
    if (hasFailure(text)) return true;
    // After "The board did not agree", only the result of a motion can still be about this one.
    if (statesSuccess(text, lexicon) && (!wasDenied || hasPhrase(motions, text))) return false;
    wasDenied ||= isDenied(text);
  }
  if (wasDenied || isRequest || hasPhrase(accessPhrases('objections'), statement.slice(at))) return true;
  // A debate or a roll call may come between the motion and its result.
  const remote = leading(later.slice(adjacent.length), (text) => !isMoved(text)).filter(isResult);
  return leading(remote, (text) => hasFailure(text) || !statesSuccess(text, lexicon)).some(hasFailure);
}

/** "The motion passed, with Lund not voting", but not "It was not approved". */
function statesSuccess(folded: string, lexicon: Lexicon): boolean {
  const denials = findPhrases(accessPhrases('hypothetical'), folded);
  return [...findPhrases(successes(lexicon), folded), ...findPhrases(accessPhrases('granted'), folded)].some(
    ({ end }) => denials.every(({ start }) => start >= end),
  );
}

/** The sentences before the first one that fails the test. */
function leading(sentences: readonly string[], test: (sentence: string) => boolean): readonly string[] {
  const end = sentences.findIndex((sentence) => !test(sentence));
  return end < 0 ? sentences : sentences.slice(0, end);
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
