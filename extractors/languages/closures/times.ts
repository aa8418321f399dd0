// Tells a time of day from a date or the number of a room, in the words around a marker of closed business.
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { meetingMatchers } from '../matchers/meeting.ts';
import { lexiconFor } from './phrases.ts';

const date = /(?<![\d.:])\d{1,2}[./-] ?\d{1,2}[./-] ?(?:19|20)?\d\d(?![.:]?\d)/gu;
/** "4:30", "4 pm", "16.30" and "at 4.30", but not "room 2.14". */
const time = /\d:[0-5]\d(?!\d)|\d ?[ap]\.?m\b|(?:(?<![\d.])(?:[01]\d|2[0-3])|(?<!\p{L})\p{L}{1,2} \d)\.[0-5]\d(?!\d)/u;

export function namesTime(folded: string, language: string): boolean {
  const text = folded.replace(date, ' ');
  return time.test(text) || hasPhrase(meetingMatchers(lexiconFor(language)).clocks, text);
}
