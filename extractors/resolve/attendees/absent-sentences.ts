// Extends a reported absence over all names that are listed with it, also across the end of a line or page.
//
//   ~Ann Holm~, the treasurer, ~Bo Ek~, and⏎Ida Lund were absent.        Apologies came from Ann Holm,⏎~Bo Ek~ and ~Ida Lund~.
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { statesPresence } from '../../languages/attendance/labels.ts';
import type { Segmented, SourceText } from '../../outline/model.ts';
import { neither } from '../../parse/empty-fields.ts';
import { type Absence, absencesIn } from '../../parse/people/absences.ts';
import { opensSentence, type Sentence } from '../../parse/people/list-ends.ts';
import { occasionOf } from '../../parse/people/occasions.ts';
import type { Tagging } from '../../tagger/decode/choice.ts';
import { firstPhrase } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters between two names of a list, with room for an office and a title. */
const maxGap = 70;

export function absenceCoversList(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { layout, folded, lexicon } = segmented;
  const statuses = new Map<Attendee, Attendee['status']>();
  const within = (start: number, end: number): Attendee[] =>
    readings.filter((each) => start <= nameSpanOf(each).start && nameSpanOf(each).end <= end);
  const set = (people: readonly Attendee[], to: Attendee['status']): void => {
    for (const each of people) if (each.status === 'present') statuses.set(each, to);
  };
  const { sentences } = openingIn(tagging);
  for (const [at, sentence] of sentences.entries()) {
    const denial = firstPhrase(neither(lexicon), sliceOf(folded, sentence))?.start ?? -1;
    const goesOn = /(?:,| \p{Ll}{2,6})\n$/u.test(layout.text.slice(Math.max(0, sentence.end - 7), sentence.end + 1));
    const denied = { start: sentence.start + denial, end: ((goesOn && sentences[at + 1]) || sentence).end };
    // "Neither Ann Holm nor Bo Ek was present."
    if (denial >= 0 && statesPresence(sliceOf(folded, denied), lexicon))
      set(within(denied.start, denied.end), 'absent');
    for (const absence of absencesIn(sentence, segmented)) {
      const { status, bracket, cue } = absence;
      if (status === 'partial' || bracket || occasionOf(cue, segmented)) continue;
      set(listOf(absence, sentence, readings, segmented), status);
    }
  }
  return readings.map((each) => {
    const status = statuses.get(each);
    return status ? { ...each, status } : each;
  });
}

/** Nobody, if the names may as well go on a list of those present. */
function listOf(
  { cue, people }: Absence,
  sentence: Sentence,
  readings: readonly Attendee[],
  segmented: Segmented,
): Attendee[] {
  const { layout, lexicon } = segmented;
  const { and } = lexicon.language.general;
  const [first, last] = [people[0]?.nameSpan ?? cue, people.at(-1)?.nameSpan ?? cue];
  const isJoined = (gap: Span): boolean => {
    const text = layout.text.slice(gap.start, gap.end).replaceAll(/\([^()]{0,60}\)/gu, '');
    const [word] = /^\s\p{Ll}+/u.exec(text) ?? [];
    const isVerb = word && ![...and, ...lexicon.language.details.prepositions].includes(word.trim());
    const isListed = /[,;&]/u.test(text) || text.split(/\s/u).some((each) => and.includes(each));
    return gap.end - gap.start <= maxGap && isListed && !isVerb && isOneClause(gap, segmented);
  };
  const listed: Attendee[] = [];
  if (first.start > cue.start) {
    for (const each of readings.filter((other) => nameSpanOf(other).start >= last.end)) {
      const [name, previous] = [nameSpanOf(each), listed.at(-1)];
      const gap = { start: previous ? nameSpanOf(previous).end : last.end, end: name.start };
      const [, next = and[0] ?? ''] = /^ (\p{Ll}+)/u.exec(layout.text.slice(name.end, name.end + maxGap)) ?? [];
      // "…, and Bo Ek took the chair."
      if (!isJoined(gap) || !and.includes(next)) break;
      listed.push(each);
    }
    return listed;
  }
  let { start } = first;
  for (const each of readings.filter((other) => nameSpanOf(other).end <= first.start).reverse()) {
    const gap = { start: nameSpanOf(each).end, end: start };
    if (sentence.endsList && gap.start < sentence.start) break;
    // The line may also end between the last name and its verb.
    const isSubject =
      start === cue.start && /^\n(?:\p{Ll}{1,20} ){0,3}(?=\p{Ll})/u.test(layout.text.slice(gap.start, start + 1));
    if (!(start === cue.start ? isSubject && isOneClause(gap, segmented) : isJoined(gap))) break;
    listed.push(each);
    start = nameSpanOf(each).start;
  }
  return sentence.endsList || opensSentence(start, segmented) ? listed : [];
}

/** No sentence ends in it, and it has no label, cell or word of presence. */
function isOneClause({ start, end }: Span, { layout, folded, lexicon }: SourceText): boolean {
  const text = `name${layout.text.slice(start, end + 1).replaceAll('\n', ' ')}`;
  const isOne = sentencesIn(text, { start: 0, end: text.length }, lexicon).length === 1;
  return isOne && !/[:\t]/u.test(text) && !statesPresence(folded.slice(start, end), lexicon);
}
