// Recognises the date for which a rescheduled meeting was first called.
//
//   (Rescheduled from Tuesday, March 5, 2019)
//   March 5, 2019, postponed to March 12, 2019
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { type HeadDate, headDatesIn } from './printed-dates.ts';
import { meetingThresholds as t } from './thresholds.ts';

const matchers = perLexicon(({ language: { meeting } }) => ({
  from: listMatcher(meeting.rescheduledFrom),
  to: listMatcher(meeting.rescheduledTo),
}));

/** Whether the words around a date say that the meeting was moved away from it. */
export function isSuperseded(segmented: Segmented, date: HeadDate): boolean {
  const before = segmented.folded.slice(Math.max(0, date.span.start - t.dateContext), date.span.start);
  const leads = findPhrases(matchers(segmented.lexicon).from, before);
  return (
    leads.some(({ end }) => isFiller(segmented, before.slice(end))) || replacementOf(segmented, date) !== undefined
  );
}

/** The new date, where it directly follows the original one. */
export function replacementOf(segmented: Segmented, { span, month, day }: HeadDate): HeadDate | undefined {
  const { folded, lexicon } = segmented;
  const after = folded.slice(span.end, span.end + t.dateContext);
  return findPhrases(matchers(lexicon).to, after)
    .filter(({ start }) => isFiller(segmented, after.slice(0, start)))
    .flatMap(({ end }) => {
      const start = span.end + end;
      const [next] = headDatesIn(segmented, { start, end: start + t.dateContext }, false);
      return next && isFiller(segmented, folded.slice(start, next.span.start)) ? [next] : [];
    })
    .find((next) => next.month !== month || next.day !== day);
}

/** Only punctuation, articles, prepositions and a weekday, which may be inflected. */
function isFiller({ lexicon }: Segmented, text: string): boolean {
  const weekdays = [...meetingMatchers(lexicon).weekdays.keys()];
  const words = text.match(/\p{L}[\p{L}-]{0,30}/gu) ?? [];
  const others = words.filter((word) => !weekdays.some((day) => day.length > 3 && word.startsWith(day.slice(0, -2))));
  return !/\d/u.test(text) && others.length <= 3 && others.every((word) => word.length <= 3);
}
