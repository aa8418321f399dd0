// Finds the sentences that say whether the meeting has a quorum.
import { regionMatchers } from '../../languages/matchers/regions.ts';
import type { Segmented } from '../../outline/model.ts';
import { findPhrases, firstPhrase, hasPhrase, openingOf } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { placedIn, type Span } from '../../text/span.ts';
import { resultMatchers } from '../decisions/rulings.ts';

/** Characters at the start of the minutes that name the body. */
const titleLength = 150;

/** The span is the sentence. */
export interface QuorumStatement extends Span {
  readonly met: boolean;
  readonly words: Span;
}

/** In printed order. A condition, or the missing quorum of another meeting or of a single matter, is no statement. */
export function quorumStatements(range: Span, { layout, folded, lexicon }: Segmented): QuorumStatement[] {
  const { quorum, otherQuorums, committees } = regionMatchers(lexicon);
  if (!hasPhrase(quorum, folded.slice(range.start, range.end))) return [];
  return sentencesIn(layout.text, range, lexicon).flatMap((sentence) => {
    const text = folded.slice(sentence.start, sentence.end);
    const found = firstPhrase(quorum, text);
    if (!found) return [];
    // "The council can not ~validly meet~."
    const isDenied = findPhrases(resultMatchers(lexicon).negations, text).some(({ end }) => end + 1 === found.start);
    const met = found.meaning === 'met' && !isDenied;
    // "There being no quorum, the minutes of the last meeting were not signed." is about this meeting.
    const clause = text.slice(0, found.end) + text.slice(found.end).split(/[,;]/u, 1).join();
    // "Ek reported that the planning commission did not have a quorum.", in minutes of no committee.
    const isOfCommittee = hasPhrase(committees, clause) && !hasPhrase(committees, folded.slice(0, titleLength));
    const isAside =
      isOfCommittee || hasPhrase(otherQuorums, clause) || openingOf(resultMatchers(lexicon).conditions, text) !== null;
    return isAside && !met ? [] : { ...sentence, met, words: placedIn(found, sentence) };
  });
}
