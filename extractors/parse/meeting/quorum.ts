// Finds the sentences that say whether the meeting has a quorum.
import { hull } from '../../annotations/spans.ts';
import { meetingMatchers } from '../../languages/matchers/meeting.ts';
import { regionMatchers } from '../../languages/matchers/regions.ts';
import type { Segmented } from '../../outline/model.ts';
import { findDates } from '../../text/dates.ts';
import { findPhrases, firstPhrase, hasPhrase, openingOf } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { placedIn, type Span, sliceOf } from '../../text/span.ts';
import { resultMatchers } from '../decisions/rulings.ts';

/** Characters at the start of the minutes that name the body. */
const titleLength = 150;
/** The same for its date. */
const headerLength = 400;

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
  return sentencesIn(layout.text, range, lexicon).flatMap((sentence, i, all) => {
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
    const [next = sentence] = all.slice(i + 1, i + 2).filter(({ start }) => layout.text[start - 1] !== '\n');
    const isElsewhere = (): boolean =>
      isAside ||
      namesOtherDay(text.slice(0, found.end), segmented) ||
      isMadeUp(words, hull([sentence, next]), segmented);
    return !met && isElsewhere() ? [] : { ...sentence, met, words };
  });
}

/** "The meeting on 7 May had no quorum.", in minutes whose title gives another day. */
function namesOtherDay(lead: string, { folded, lexicon }: Segmented): boolean {
  const own = findDates(folded.slice(0, headerLength), lexicon.calendar)[0];
  return findDates(lead, lexicon.calendar).some(({ day, month }) => own && (day !== own.day || month !== own.month));
}

/** "There was no quorum until Ek arrived.", "… so it was held at the second call.", unless the meeting then ends. */
function isMadeUp(words: Span, passage: Span, { folded, lexicon }: Segmented): boolean {
  const { laterQuorums, arrivals, noBusiness } = regionMatchers(lexicon);
  const text = sliceOf(folded, passage);
  const arrival = findPhrases(arrivals, text).find(({ end }) => passage.start + end > words.end);
  const cue = arrival ?? firstPhrase(laterQuorums, text);
  if (!cue) return false;
  return ![noBusiness, meetingMatchers(lexicon).closed].some((each) => hasPhrase<unknown>(each, text.slice(cue.start)));
}
