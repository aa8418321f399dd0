// Tells a sentence that decides from a question, a condition, and a report of another time or speaker.
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { findDates } from '#extractors/text/dates.ts';
import { findPhrases, hasPhrase, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { decisionMatchers, matchesExcept } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import type { Source } from './statements.ts';
import type { Unit } from './units.ts';

/** "All in favour?" is a question, not a result. */
export function isQuestion(unit: Unit): boolean {
  return unit.folded.endsWith('?');
}

/** A deciding phrase that no condition covers, in a sentence that is neither speech nor about another time. */
export function decides(matcher: PhraseMatcher<true>, unit: Unit, source: Source): boolean {
  const [first] = matchesExcept(matcher, decisionMatchers(source.lexicon).void, unit.folded, unit.keys);
  return first !== undefined && isAboutThisMeeting(unit, first, source);
}

export function isAboutThisMeeting(unit: Unit, deciding: Span, { lexicon, meetingDate }: Source): boolean {
  const { reported, otherTimes } = decisionMatchers(lexicon);
  if (findPhrases(reported, unit.folded, unit.keys).some((match) => match.end <= deciding.start)) return false;
  const times = findPhrases(otherTimes, unit.folded, unit.keys).filter((match) => !isOfMinutes(unit, match, lexicon));
  return !times.some((match) => match.start < deciding.end + t.timeReach) && !isOfOtherDay(unit, lexicon, meetingDate);
}

/** Whether a sentence is a question, a condition or a report of another time or speaker, and so decides nothing. */
export function isHypothetical(unit: Unit, source: Source): boolean {
  const { outcomes, formal, soft, void: exclusions } = decisionMatchers(source.lexicon);
  if (decides(formal, unit, source) || decides(soft, unit, source)) return false;
  const [stated] = findPhrases(outcomes, unit.folded, unit.keys).toSorted((a, b) => a.start - b.start);
  return (
    isQuestion(unit) ||
    (stated !== undefined &&
      (hasPhrase(exclusions, unit.folded, unit.keys) || !isAboutThisMeeting(unit, stated, source)))
  );
}

/** "The minutes of the last meeting": the time refers to the subject, not to the decision. */
function isOfMinutes({ folded, keys }: Unit, time: Span, lexicon: Lexicon): boolean {
  const papers = findPhrases(decisionMatchers(lexicon).papers, folded, keys);
  return papers.some(({ start, end }) => start < time.end && time.start - end < t.ofMinutes);
}

/** "On April 17, 2007, the Board approved …". */
function isOfOtherDay({ folded }: Unit, lexicon: Lexicon, meetingDate: string | null): boolean {
  const opening = folded.slice(0, t.dateReach);
  if (meetingDate === null || !/\d/u.test(opening)) return false;
  const [date] = findDates(opening, lexicon.calendar);
  return date !== undefined && date.start < t.openingDate && date.iso !== null && date.iso !== meetingDate;
}
