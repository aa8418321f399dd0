// Recognises the end of a closed session in words that the phrases of `signalOf` lack or take for a closure.
//
//   That we resume to an open public meeting. Carried.
//   The board moved out of closed session at 8:40 pm.

import { detailWords } from '#extractors/assemble/details/words.ts';
import { blanked } from '#extractors/languages/closures/harmless.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { countsIn, filledIn, noCounts, type VoteCounts } from '#extractors/parse/votes/counts.ts';
import { fold } from '#extractors/text/folding.ts';
import {
  findPhrases,
  hasPhrase,
  listMatcher,
  openingOf,
  type PhraseMatcher,
  phraseMatcher,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { findTimes } from '#extractors/text/times.ts';
import { clockTime } from './announcements.ts';

/** Characters that leave room for a date, but not for business. */
const maxDateLength = 40;
/** Characters from the name of the session to the end of a remark about attendance. */
const maxRemarkLength = 60;
/** Characters of a sentence that only gives a time, a seconder or a result. */
const maxResultLength = 32;
/** Sentences after a statement that may give its result, whatever they are about. */
const adjacentSentences = 3;

/** Two figures at the end of a sentence: "(2-3)", "Result: 2/3", "Vote: 2 to 3". The second has one digit, unlike a time. */
const closingPair = /(?:(?<![\d./-])(\d{1,2}) ?[-/:] ?|(?:^\p{L}{1,20}|:) (\d{1,2}) \p{L}{2,3} )(\d)\)?\.?$/u;

const phrasesFor = (rows: readonly (readonly [string, readonly string[]])[], ...meanings: string[]): string[] =>
  rows.flatMap(([meaning, list]) => (meanings.includes(meaning) ? list : []));

const failures = perLexicon(({ language: { votes, decisions } }) =>
  listMatcher(phrasesFor([...votes.verdicts, ...votes.beside, ...decisions.outcomes], 'fail', 'rejected', 'withdrawn')),
);

const successes = perLexicon(({ language: { votes } }) =>
  listMatcher(phrasesFor([...votes.verdicts, ...votes.beside], 'pass')),
);

/** Also the words of a decision without a vote. Within a motion, those may only say what it proposes. */
export const approvals = perLexicon(({ language: { votes, decisions } }) =>
  listMatcher(phrasesFor([...votes.verdicts, ...votes.beside, ...decisions.outcomes], 'pass', 'adopted')),
);

const seconding = perLexicon(({ language: { votes } }) =>
  listMatcher([...votes.seconderBefore, ...votes.seconderAfter]),
);

const support = perLexicon(({ language: { votes } }) =>
  listMatcher([...votes.seconderBefore, ...votes.seconderAfter, ...phrasesFor(votes.options, 'yes')]),
);

const dissent = perLexicon(({ language: { votes } }) => listMatcher(phrasesFor(votes.options, 'no')));

const castingVotes = perLexicon(({ language: { votes } }) => listMatcher(phrasesFor(votes.majorities, 'casting-vote')));

const majorities = perLexicon(({ language: { votes } }) =>
  listMatcher(phrasesFor(votes.majorities, 'majority', 'qualified')),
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
 * "Entered 9:02 a.m. ~Exited 9:13 a.m.~": only a word for the start and one for the end stand before two times, so they
 * are nobody else's. The sentence `before` it may give the first, also as that of the closure itself.
 */
export function isTimedEnd(sentence: string, before: string): boolean {
  const [earlier, own] = [fold(before), fold(sentence)];
  const folded = findTimes(own).length > 1 ? own : `${earlier} ${own}`;
  const [start, end, more] = findTimes(folded);
  if (!start || !end || more || end.start < folded.length - own.length || /\p{L}{4}/u.test(folded.slice(end.end)))
    return false;
  const says = (list: 'starts' | 'ends', words: string): boolean =>
    wholeIn(accessPhrases(list), words.replaceAll(/^\P{L}{1,4}|[\s:–-]{1,4}$/gu, '')) !== null;
  const isClosure = folded !== own && hasPhrase(accessPhrases('closing'), earlier);
  return (
    (isClosure || says('starts', folded.slice(0, start.start))) && says('ends', folded.slice(start.end, end.start))
  );
}

/**
 * Whether the session may have gone on despite the statement at the offset `at`. A request or a plan holds only if it
 * is said to pass. So does a motion, unless only formalities follow it. Nothing holds that is put off.
 *
 *   Quill asked to reconvene in open session.
 *   Quill moved to reconvene in open session. The board voted against doing so.
 *   The board agreed to reconvene in open session after the hearing.
 */
export function isEndInDoubt(sentence: string, at: number, following: readonly string[], language: string): boolean {
  const lexicon = lexiconFor(language);
  const { motions, moving, deciding } = detailWords(lexicon);
  const [statement, later] = [fold(sentence), following.map(fold).filter((text) => text.trim() !== '')];
  const hasFailure = (text: string): boolean => hasPhrase(failures(lexicon), text);
  if (leading(later.slice(0, adjacentSentences), isShort).some(hasFailure)) return true;

  const precedes = (phrases: PhraseMatcher<unknown>): boolean =>
    findPhrases(phrases, statement).some(({ start }) => start <= at);
  const hasReservation = hasPhrase(accessPhrases('reservations'), statement.slice(at));
  const granted = accessPhrases('granted');
  const isGranted = hasReservation ? precedes(granted) : hasPhrase(granted, statement);
  const isRequest = precedes(accessPhrases('requests')) && !isGranted;
  const isMotion = precedes(motions) || precedes(moving);
  if (!isRequest && !isMotion) return hasReservation && precedes(deciding);
  if (hasReservation || hasFailure(statement) || hasPhrase(accessPhrases('hypothetical'), statement)) return true;
  if (isMotion && successIn(statement, successes(lexicon)) !== null) return false;
  if (precedes(moving) && hasRival(statement, later, lexicon)) return true;
  const result = resultIn(statement, later, isMotion, lexicon);
  return result === 'doubtful' || (result === 'unstated' && isRequest);
}

/** Another motion follows before this one is even seconded, so a result may be that of the other. */
function hasRival(statement: string, [next = '']: readonly string[], lexicon: Lexicon): boolean {
  const isSeconded = [statement, next].some((text) => hasPhrase(seconding(lexicon), text));
  return !isSeconded && hasPhrase(detailWords(lexicon).moving, next);
}

/** What the sentences after a motion or a request say of it. */
function resultIn(
  statement: string,
  later: readonly string[],
  isMotion: boolean,
  lexicon: Lexicon,
): 'pass' | 'doubtful' | 'unstated' {
  const { motions, moving, opposing } = detailWords(lexicon);
  let isInterrupted = false;
  for (const [index, text] of later.entries()) {
    const earlier = later.slice(0, index);
    const isOutvoted = lacksMajority(statement, earlier, lexicon);
    const isMoved = hasPhrase(moving, text);
    const namesMotion = isMotion && hasPhrase(motions, text);
    const isFormal = isMotion && (isMoved || isFormality(text, lexicon));
    if ((isInterrupted || isOutvoted) && isMoved) return 'doubtful';
    const isResult = isShort(text) || namesMotion || isFormal;
    if (isResult && hasPhrase(failures(lexicon), text)) return 'doubtful';
    const success = isResult ? successIn(text, approvals(lexicon)) : null;
    const objections: PhraseMatcher<unknown>[] = [
      accessPhrases('hypothetical'),
      accessPhrases('reservations'),
      ...(isFormal ? [] : [opposing]),
    ];
    isInterrupted ||= objections.some((phrases) => hasPhrase(phrases, text));
    // After a debate or a refusal, "The offer was approved" is about something else, unlike "Carried".
    const isOwnResult =
      namesMotion || (openingOf(approvals(lexicon), text) && !approvesOther(statement, earlier, text, lexicon));
    // "Noes: C, D, E. Approved the offer" is one sentence, as "E." may be an initial.
    const [votes, result] = [text.slice(0, success ?? 0), text.slice(success ?? 0)];
    if (!namesMotion && hasDissent(votes, lexicon)) {
      const all = [...earlier, votes];
      const [subject] = /(?<=\. )\p{L}[^.:]{0,80}$/u.exec(votes) ?? [];
      const hasOwnSubject = subject !== undefined && !openingOf(approvals(lexicon), subject + result);
      if (hasOwnSubject ? lacksMajority(statement, all, lexicon) : approvesOther(statement, all, result, lexicon))
        return 'doubtful';
    }
    if (success !== null && (isOwnResult || !(isInterrupted || isOutvoted))) return 'pass';
    isInterrupted ||= !isFormal;
  }
  return isInterrupted || lacksMajority(statement, later, lexicon) ? 'doubtful' : 'unstated';
}

/** "Ayes 2, Nays 3." Also if there are votes against, and the two sides are not given in figures. */
function lacksMajority(statement: string, later: readonly string[], lexicon: Lexicon): boolean {
  const { yes, no } = firstCounts([statement, ...later], lexicon);
  if (no === null) return yes === 0 || later.some((text) => hasDissent(text, lexicon));
  return no > 0 && (yes ?? 0) <= no;
}

/**
 * "Approved the offer" after a vote that may have been lost. A tie is lost, unless the `result` names a casting vote.
 * Names do not show which side won, as they may be those of parties, so the result must say it: "Carried by majority".
 */
function approvesOther(statement: string, earlier: readonly string[], result: string, lexicon: Lexicon): boolean {
  const opening = openingOf(approvals(lexicon), result);
  const rest = opening ? result.slice(opening.endAt(result, 0)).trim() : '';
  if (!/\p{L}/u.test(rest)) return false;
  const { yes, no } = firstCounts([statement, ...earlier], lexicon);
  const hasCastingVote = hasPhrase(castingVotes(lexicon), result);
  if (yes !== null && no !== null) return yes < no || (yes === no && !hasCastingVote);
  const isOnlyResult = wholeIn(approvals(lexicon), rest.replace(/\.$/u, '')) !== null;
  const isWon = hasCastingVote || isOnlyResult || isOnlyManner(rest, lexicon);
  return yes === 0 || (!isWon && lacksMajority(statement, earlier, lexicon));
}

/** "by majority vote", unlike "by majority the offer". A method, such as a ballot, may itself be what was agreed. */
function isOnlyManner(folded: string, lexicon: Lexicon): boolean {
  const { general, votes } = lexicon.language;
  const found = findPhrases(majorities(lexicon), folded);
  const others = blanked(folded, found).match(/[\p{L}\p{N}]+/gu) ?? [];
  const isFiller = (word: string): boolean => general.functionWords.includes(word) || votes.counters.includes(word);
  return found.length > 0 && others.every(isFiller);
}

const firstCounts = (sentences: readonly string[], lexicon: Lexicon): VoteCounts =>
  sentences.map((folded) => tallyIn(folded, lexicon)).reduce(filledIn, noCounts);

/** "Nays: Ode", unlike "Nays: None" and "none opposed". */
function hasDissent(folded: string, lexicon: Lexicon): boolean {
  return findPhrases(dissent(lexicon), folded).some(({ start, end }) => {
    const [, voter = ''] =
      /^ ?[:-] ?\(?([\p{L}/]+|-)/u.exec(folded.slice(end)) ?? /(\p{L}{1,20}) $/u.exec(folded.slice(0, start)) ?? [];
    return !lexicon.language.general.none.includes(voter);
  });
}

function tallyIn(folded: string, lexicon: Lexicon): VoteCounts {
  const [, dashed, yes = dashed, no] = closingPair.exec(folded) ?? [];
  const pair = yes === undefined ? noCounts : { ...noCounts, yes: Number(yes), no: Number(no) };
  return countsIn(folded, 0, lexicon, wordKeys(folded))?.counts ?? pair;
}

/** "Seconded by Ode.", "Ayes: Quill, Ode.", "Vote 5-0.", "All in favor." */
function isFormality(folded: string, lexicon: Lexicon): boolean {
  if (/^[\p{L} -]{2,24}:/u.test(folded)) return true;
  return isShort(folded) && (/\d/u.test(folded) || hasPhrase(support(lexicon), folded));
}

function isShort(sentence: string): boolean {
  return sentence.length <= maxResultLength;
}

/**
 * The offset of the first phrase that no denial precedes: "The motion passed, with Lund not voting". A denial that is
 * the last word also applies to the rest of its clause: "Det godkendte rådet ikke".
 */
function successIn(folded: string, phrases: PhraseMatcher<unknown>): number | null {
  const denials = findPhrases(accessPhrases('hypothetical'), folded);
  const lastDenial = denials.find(({ end }) => !/[\p{L}\p{N}]/u.test(folded.slice(end)));
  const isDenied = (end: number): boolean =>
    denials.some(({ start }) => start < end) ||
    (lastDenial !== undefined && !/[,;]/u.test(folded.slice(end, lastDenial.start)));
  const starts = [...findPhrases(phrases, folded), ...findPhrases(accessPhrases('granted'), folded)].flatMap(
    ({ start, end }) => (isDenied(end) ? [] : start),
  );
  return starts.length > 0 ? Math.min(...starts) : null;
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
