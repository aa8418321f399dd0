// Recognises the words of a header's title and labels that look like names.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { withinLine } from '#extractors/annotations/spans.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/**
 * "~Place~ of keeping ⇥ Town Hall": the line opens with the label of a field that lists nobody. The label's second line
 * follows the value in the text: "~Signing~ ⇥ Town Hall⏎place and time". A label of one word may be a name too.
 */
export function opensOtherField({ start }: Span, { layout: { text }, lexicon }: Segmented): boolean {
  if (text[start - 1] !== '\n') return false;
  const [line = '', below = ''] = text.slice(start, start + 4 * t.labelCharacters).split('\n', 2);
  const [cell = '', value] = line.split('\t');
  const words = fold(value ? `${cell} ${below.split('\t')[0]}` : cell).split(' ', t.labelWords);
  return words.some((_, i) => i > 0 && labelOf(words.slice(0, i + 1).join(' '), lexicon, false)?.kind === 'stop');
}

/** "MINUTES ~Children~ and Families Committee", in a language whose word for minutes also labels their writer. */
export function isInTitle(attendee: AttendeeAnnotation, { layout, folded, lexicon, head }: Segmented): boolean {
  const name = attendee.entry?.nameSpan ?? attendee;
  if (attendee.office !== 'secretary' || name.start >= head.end || layout.text[name.start - 1] !== ' ') return false;
  const line = withinLine(layout.text, name, t.labelCharacters);
  const goesOn = /^[^(]{0,4}[\p{L}\d]/u.test(folded.slice(name.end, line.end));
  return goesOn && wholeIn(meetingMatchers(lexicon).titleWords, folded.slice(line.start, name.start - 1)) !== null;
}
