// Finds the sentences that say whether the meeting has a quorum.
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findDates } from '#extractors/text/dates.ts';
import { findPhrases, firstPhrase, hasPhrase, listMatcher, openingOf } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import { resultMatchers } from '../decisions/rulings.ts';

/** Characters at the start of the minutes that name the body. */
const titleLength = 150;
/** The same for its date. */
const headerLength = 400;
/** Characters after a missing quorum in which the minutes say what follows from it. */
export const consequenceReach = 300;

const meetingWords = perLexicon(({ language }) => listMatcher(language.meeting.meetings));

/** The span is the sentence. */
export interface QuorumStatement extends Span {
  readonly met: boolean;
  readonly words: Span;
}

/** In printed order. A condition is no statement, and nor is the missing quorum of another meeting, of a single matter or of the first minutes. */
export function quorumStatements(range: Span, segmented: Segmented): QuorumStatement[] {
  const { layout, folded, lexicon } = segmented;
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
    const words = placedIn(found, sentence);
    const isElsewhere = (): boolean =>
      isAside || namesOtherDay(text, found, segmented) || isMadeUp(sentence, words, segmented);
    return !met && isElsewhere() ? [] : { ...sentence, met, words };
  });
}

/** "The meeting on 7 May had no quorum.", in minutes whose title gives another day. The date of the summons is none. */
function namesOtherDay(sentence: string, statement: Span, { folded, lexicon }: Segmented): boolean {
  const [own] = findDates(folded.slice(0, headerLength), lexicon.calendar);
  const meetings = findPhrases(meetingWords(lexicon), sentence);
  return findDates(sentence.slice(0, statement.end), lexicon.calendar).some(
    ({ day, month, start }) =>
      own &&
      (day !== own.day || month !== own.month) &&
      (start > statement.start || meetings.some(({ end }) => end <= start && wordCount(sentence, end, start) <= 1)),
  );
}

/** "There was no quorum until Ek arrived.", "… so it was held at the second call.", unless the minutes say that nothing was done. */
function isMadeUp(sentence: Span, statement: Span, { layout, folded, lexicon }: Segmented): boolean {
  const { laterQuorums, arrivals, nobody, noBusiness } = regionMatchers(lexicon);
  if (hasPhrase(noBusiness, folded.slice(sentence.start, sentence.end + consequenceReach))) return false;
  const paragraph = hull(spansIn(layout.blocks, sentence));
  const rest = folded.slice(statement.end, Math.min(paragraph.end, sentence.end + consequenceReach));
  if (hasPhrase(meetingMatchers(lexicon).closed, rest)) return false;
  // "No other member arrived."
  const arrival = firstPhrase(arrivals, rest);
  const clause =
    arrival &&
    rest
      .slice(0, arrival.end)
      .split(/[.,;] (?=\p{L}{2})/u)
      .at(-1);
  return (clause ? !hasPhrase(nobody, clause) : false) || hasPhrase(laterQuorums, sliceOf(folded, sentence));
}
