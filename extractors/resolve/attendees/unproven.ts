// Requires words for the presence of those who are named in a sentence beside the roll.
//
//   All were present except Ann Holm and⏎~Bo Ek~.        ~Ann Holm~ and ~Bo Ek~ were abroad.
//   one list has one status                              nothing says that they came
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { spansIn } from '../../annotations/spans.ts';
import { statesPresence } from '../../languages/attendance/labels.ts';
import type { SourceText } from '../../outline/model.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { absencesIn } from '../../parse/people/absences.ts';
import type { Tagging } from '../../tagger/decode/choice.ts';
import { fold } from '../../text/folding.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Letters of "were", "did" or "var". */
const maxAuxiliary = 4;

const isAway = ({ status }: Attendee): boolean => status === 'absent' || status === 'excused';
const isGuessed = ({ entry, status }: Attendee): boolean => !entry && (status === 'present' || status === 'partial');

export function presenceHasWords(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented, reading } = tagging.rules;
  if (tagging.isAdapted) return readings;
  const roll = reading.mentions.find(({ status, of }) => status === 'present' && of !== 'roster');
  const { sentences } = openingIn(tagging);
  const statuses = new Map<Attendee, Attendee['status']>();
  for (const list of listsAmong(readings, segmented)) {
    const [first, last] = [list[0], list.at(-1)];
    const [sentence] = last ? spansIn(sentences, nameSpanOf(last)) : [];
    if (!first || !last || !sentence) continue;
    const lead = segmented.folded.slice(sentence.start, first.start);
    const said = segmented.layout.text.slice(nameSpanOf(last).end, sentence.end);
    const set = (people: readonly Attendee[], status: Attendee['status']): void => {
      for (const each of people) statuses.set(each, status);
    };
    if (said === '.' && isAway(first)) set(list.filter(isGuessed), first.status);
    // "Ann Holm was absent, as was ~Bo Ek~."
    else if (said === '.' && !lead.includes(':') && reportsOnlyAbsence(sentence, segmented))
      set(list.filter(isGuessed), 'unknown');
    if (lead.includes(':') || !/^ \p{Ll}{2}/u.test(said) || list.some(isAway)) continue;
    const followsPresence = statesPresence(lead, segmented.lexicon);
    const saysPresent = statesPresence(fold(said), segmented.lexicon);
    const verb = deniedVerb(said, segmented);
    // Only an auxiliary or a repeated verb refers back to the presence, unlike "Bo Ek ~stemte~ ikke."
    const refersBack = verb !== undefined && (verb.length <= maxAuxiliary || lead.split(' ').includes(verb));
    if (verb !== undefined && (saysPresent || (followsPresence && refersBack))) set(list, 'absent');
    else if (list.length > 1 && roll && roll.person.span.end <= first.start && !followsPresence) {
      const isOpen = list.every((each) => isGuessed(each) && each.office === 'member');
      if (isOpen && !saysPresent) set(list, 'unknown');
    }
  }
  return readings.map((each) => {
    const status = statuses.get(each);
    return status ? { ...each, status } : each;
  });
}

function reportsOnlyAbsence(sentence: Span, source: SourceText): boolean {
  const isReported = absencesIn(sentence, source).some(
    ({ status, bracket, people }) => status !== 'partial' && !bracket && people.length > 0,
  );
  return isReported && !statesPresence(sliceOf(source.folded, sentence), source.lexicon);
}

/** A verb and its negation are all that is said: "Ann Holm was present; Bo Ek ~was not.~", "Bo Ek ~deltog ikke.~" */
function deniedVerb(said: string, { lexicon }: SourceText): string | undefined {
  const [, verb = '', last] = /^ (\p{Ll}{2,20}) (\p{Ll}{2,20})\.$/u.exec(said) ?? [];
  return last !== undefined && hasPhrase(resultMatchers(lexicon).negations, last) ? fold(verb) : undefined;
}

/** Names with only a comma or "and" between them, and perhaps a title. The name after "and" is the last. */
function listsAmong(readings: readonly Attendee[], { layout, lexicon }: SourceText): Attendee[][] {
  const lists: Attendee[][] = [];
  let isOpen = false;
  for (const each of readings) {
    const previous = lists.at(-1)?.at(-1);
    const gap = previous ? layout.text.slice(nameSpanOf(previous).end, nameSpanOf(each).start) : '';
    const [, comma, word = ''] = /^(,?)\s(?:(\p{Ll}{1,6}|&)\s)?(?:\p{Lu}[\p{L}.]{1,20} ){0,2}$/u.exec(gap) ?? [];
    const isLast = word === '&' || lexicon.language.general.and.includes(word);
    const isJoined: boolean = isOpen && (isLast || (comma === ',' && word === ''));
    if (isJoined) lists.at(-1)?.push(each);
    else lists.push([each]);
    isOpen = !(isJoined && isLast);
  }
  return lists;
}
