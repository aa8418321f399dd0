// Gives all names of a list in a sentence the status that their clause proves. Presence is no default.
//
//   ~Ann Holm~ and ~Bo Ek~ did not take part.      It was attended by Ida Lund, but not by ~Bo Ek~.      ~Bo Ek~ was in Rome.
//   absent                                         absent                                                unknown
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { byStart, disjoint, overlapIndex } from '../../annotations/spans.ts';
import { nameWordsOf } from '../../languages/names/name-words.ts';
import { absencesIn } from '../../parse/people/absences.ts';
import { attendeeFinder } from '../../parse/people/entries.ts';
import type { Candidate } from '../../tagger/decode/candidates.ts';
import { isAccepted, sourced, type Tagging } from '../../tagger/decode/choice.ts';
import { fold } from '../../text/folding.ts';
import { hasPhrase, wholeIn } from '../../text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '../../text/span.ts';
import type { Reading } from '../constraints.ts';
import { endsWith, type Finding, findingOf, isAway, presenceMatchers } from './clause-findings.ts';
import { coordinationsIn, rejoined } from './coordinations.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The probability that a rejected name needs. */
const minDoubted = 0.1;

export function clauseGivesStatus(proposed: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented, reading } = tagging.rules;
  const { away, links } = presenceMatchers(segmented.lexicon);
  // "~Missing~ were Ann Holm and Bo Ek."
  const readings = proposed.filter(
    (each) => ![away, links].some((cues) => wholeIn(cues, sliceOf(segmented.folded, each))),
  );
  const doubted = doubtedNames(readings, tagging);
  const names = [...readings, ...doubted].sort(byStart);
  const roll = reading.mentions.find(({ status, of }) => status === 'present' && of !== 'roster');
  const statuses = new Map<Attendee, Attendee['status']>();
  let previous: Finding | undefined;
  for (const sentence of rejoined(openingIn(tagging).sentences, segmented)) {
    const lists = segmented.layout.text.slice(sentence.start, sentence.end).includes('\t')
      ? []
      : coordinationsIn(sentence, names, segmented);
    if (lists.length === 0) previous = undefined;
    for (const list of lists) {
      const finding = findingOf(list, sentence, previous, segmented);
      previous = finding;
      const isBesideRoll = !tagging.isAdapted && roll !== undefined && roll.person.span.end <= list.start;
      // "Apologies came from Bo Ek, while Ida Lund came late": the rules may take her clause for a remark on him.
      const isOthers = (each: Attendee): boolean =>
        each.status === 'partial' &&
        list.predicate.end === list.end &&
        each === list.people.at(-1) &&
        list !== lists.at(-1);
      for (const each of list.people) {
        if (finding === 'absent' && !each.entry && each.status === 'excused' && !hasExcuse(sentence, tagging))
          statuses.set(each, finding);
        if (finding === 'attended' && !each.entry && isAway(each.status)) statuses.set(each, 'present');
        if (
          each.entry
            ? each.status !== 'present' && !isOthers(each)
            : isAway(each.status) || each.status === 'substituted'
        )
          continue;
        const isGuessed = !each.entry && (each.office === 'member' || each.office === 'unknown');
        if (isAway(finding)) statuses.set(each, finding);
        else if (isGuessed && (finding === 'denied' || (finding === 'silent' && isBesideRoll)))
          statuses.set(each, 'unknown');
      }
    }
  }
  return [...readings, ...doubted.filter((each) => isAway(statuses.get(each)))].map((each) => {
    const status = statuses.get(each) ?? each.status;
    return status === each.status ? each : { ...each, status };
  });
}

/** The sentence, a bracket in it or the heading above it may give one. */
function hasExcuse(sentence: Span, tagging: Tagging): boolean {
  const { segmented } = tagging.rules;
  return (
    /[(:]/u.test(sliceOf(segmented.folded, sentence)) ||
    absencesIn(sentence, segmented).some(({ status }) => status === 'excused') ||
    openingIn(tagging).apologies.some((each) => overlaps(each, sentence))
  );
}

/** The full names that the network has considered in those sentences. A clause about an absence confirms them. */
function doubtedNames(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { segmented } = tagging.rules;
  const [find, takenAt] = [attendeeFinder(readings, segmented), overlapIndex(readings)];
  const isNew = (each: Candidate): boolean => {
    const name = sliceOf(segmented.layout.text, each);
    return (
      takenAt(each).length === 0 &&
      /^(?:\p{Lu}[\p{L}.'’-]{1,30} ){1,2}\p{Lu}[\p{L}'’-]{1,30}$/u.test(name) &&
      !find(name) &&
      !hasPhrase(nameWordsOf(segmented.lexicon).stops, fold(name))
    );
  };
  const candidates = tagging.candidates.filter(
    (each) => each.role === 'attendee' && each.probability >= minDoubted && !isAccepted(each) && isNew(each),
  );
  return disjoint(candidates).map((candidate) => ({
    ...sourced(candidate),
    candidate,
    role: 'attendee',
    status: 'unknown',
    office: 'member',
  }));
}

/** "Bo Ek was excused and was represented by ~Ida Lund~": she came. */
export function representativeAttends(
  readings: readonly Attendee[],
  { rules: { segmented } }: Tagging,
): readonly Attendee[] {
  const { representedBy } = presenceMatchers(segmented.lexicon);
  const follows = (each: Attendee, before: Attendee | undefined): boolean =>
    before !== undefined &&
    endsWith(representedBy, { start: nameSpanOf(before).end, end: nameSpanOf(each).start }, segmented);
  return readings.map((each, at) =>
    (isAway(each.status) || each.status === 'unknown') && follows(each, readings[at - 1])
      ? { ...each, status: 'present' }
      : each,
  );
}
