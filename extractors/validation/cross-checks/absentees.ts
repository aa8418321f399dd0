// Finds the absences that the rest of the record contradicts.

import { firstOffset, withinLine } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { personFinder } from '#extractors/parse/people/person-finder.ts';
import { presidingIn } from '#extractors/parse/people/presiding.ts';
import { signaturesIn } from '#extractors/parse/people/signatures.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Attendance } from '#schemas/record.ts';
import { isAway, minListed } from './voters.ts';

type Facts = Pick<MinutesFacts, 'attendance' | 'items' | 'segmented'>;

const matchersOf = perLexicon(({ language: { attendance, presence } }) => ({
  offices: listMatcher(attendance.meetingOffices.flatMap(([, phrases]) => phrases)),
  standing: listMatcher(presence.standingOffices),
  absences: listMatcher(presence.absences.flatMap(([, phrases]) => phrases)),
}));

/** Each of them with the warning that says why. */
export function doubtedAbsentees(facts: Facts): Map<Attendance, string> {
  const absent = facts.attendance.filter(isAway);
  if (absent.length === 0) return new Map();
  if (isUnattended(facts))
    return new Map(
      absent.map((each) => [each, `${each.name} is listed as ${each.status}, but so is everybody at this meeting.`]),
    );
  const [personId, acts] = [personFinder(facts.attendance), actsIn(facts)];
  return new Map(
    absent.flatMap((person) => {
      const found = acts.find(({ name }) => name !== null && personId(name) === person.id);
      return found ? [[person, `${person.name} ${found.act}, but is listed as ${person.status}.`] as const] : [];
    }),
  );
}

/** What is only done in person. Someone may be elected to a standing office while away, but not to one of this meeting. */
function actsIn({ items, segmented }: Facts): { name: string | null; act: string }[] {
  const { offices, standing } = matchersOf(segmented.lexicon);
  const elected = items
    .slice(0, t.openingItems)
    .flatMap(({ decisions }) => decisions.flatMap((each) => each.elected ?? []));
  return [
    ...presidingIn(segmented).map((name) => ({ name, act: 'presides' })),
    ...items.flatMap(({ votes }) =>
      votes.flatMap(({ mover, seconder }) => [
        { name: mover, act: 'moves a motion' },
        { name: seconder, act: 'seconds a motion' },
      ]),
    ),
    ...elected.flatMap(({ name, office }) =>
      office && wholeIn(offices, fold(office)) && !wholeIn(standing, fold(office))
        ? { name, act: 'is elected to an office of this meeting' }
        : [],
    ),
    ...signaturesIn(segmented).flatMap(({ name, office }) =>
      office === 'presiding' ? [] : { name, act: 'signs the minutes' },
    ),
  ];
}

/**
 * The meeting decides things, and all whom it names are away. Many minutes list only the absentees, so the words that
 * lead to the first name, or follow it in its line, must also speak of presence.
 */
function isUnattended({ attendance, items, segmented: { layout, folded, lexicon } }: Facts): boolean {
  const decides = items.some(({ decisions }) => decisions.length > 0);
  if (!decides || attendance.length < minListed || !attendance.every(isAway)) return false;
  const start = firstOffset(attendance[0]?.evidence ?? []);
  const line = withinLine(layout.text, { start, end: start }, t.nameReach);
  const lead = line.start < start ? line : withinLine(layout.text, { start: start - 2, end: start - 2 }, t.nameReach);
  const words = folded.slice(lead.start, line.end);
  const parts = findPhrases(matchersOf(lexicon).absences, words).reduce(
    (rest, { start, end }) => rest.slice(0, start) + ' '.repeat(end - start) + rest.slice(end),
    words,
  );
  const isCounted = /\d|:.{1,200}:/u.test(words) || hasPhrase(decisionMatchers(lexicon).everybody, words);
  return !isCounted && statesPresence(parts, lexicon);
}
