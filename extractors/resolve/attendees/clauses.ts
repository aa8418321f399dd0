// Gives all names of a list in a sentence the status that their clause proves. Presence is no default.
//
//   ~Ann Holm~ and ~Bo Ek~ did not take part.      It was attended by Ida Lund, but not by ~Bo Ek~.      ~Bo Ek~ was in Rome.
//   absent                                         absent                                                unknown
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { byStart, disjoint, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isNegated } from '#extractors/parse/empty-fields.ts';
import { absencesIn } from '#extractors/parse/people/absences.ts';
import { attendeeFinder, nameOf } from '#extractors/parse/people/entries.ts';
import { occasionOf } from '#extractors/parse/people/occasions.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, isAccepted, sourced, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { genitiveEnd } from './absentees.ts';
import { endsWith, type Finding, findingOf, isAway, mayReportAbsence, presenceMatchers } from './clause-findings.ts';
import { type Coordination, coordinationsIn, isProse, rejoined } from './coordinations.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';
import { repeatedNames } from './repeated-names.ts';

type Attendee = Reading<AttendeeAnnotation>;

interface Clause {
  readonly list: Coordination;
  readonly sentence: Span;
  readonly finding: Finding;
  /** No other names follow in the sentence. */
  readonly isLast: boolean;
}

/** The probability that a rejected name needs. */
const minDoubted = 0.1;
/** Letters up to which an auxiliary or a negation may also be a name: "Kan", "Noch". */
const maxNameLike = 5;

export function clauseGivesStatus(proposed: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const readings = proposed.flatMap((each) => withoutCue(each, segmented));
  const doubted = doubtedNames(readings, tagging);
  const sentences = rejoined(openingIn(tagging).sentences, segmented).filter(
    (sentence) => !sliceOf(segmented.layout.text, sentence).includes('\t'),
  );
  const prose = sentences.filter((sentence) => isProse(sentence, segmented));
  const owners = repeatedNames(prose, readings, segmented);
  const mayBeRoster = !readings.some((each) => isUnlistedAbsentee(each, readings, segmented));
  const names = [...readings, ...doubted, ...owners.keys()].sort(byStart);
  const clauses: Clause[] = [];
  let previous: Finding | undefined;
  for (const sentence of sentences) {
    const lists = coordinationsIn(sentence, names, segmented);
    if (lists.length === 0) previous = undefined;
    const findings = lists.map((list) => {
      previous = findingOf(list, sentence, previous, segmented);
      return previous;
    });
    // An absence that no clause accounts for may be that of anyone in the sentence.
    const last = lists.at(-1);
    const isOpen =
      last !== undefined &&
      findings.every((each) => each === 'listed' || each === 'silent') &&
      mayReportAbsence(sentence, last, segmented) &&
      !lists.some((list) => occasionOf(list, segmented));
    for (const [at, list] of lists.entries()) {
      const doubt = list.people.length > 1 || lists.length > 1 ? 'doubted' : 'denied';
      const finding = isOpen ? doubt : (findings[at] ?? 'listed');
      clauses.push({ list, sentence, finding, isLast: list === last });
    }
  }
  const isStated = statedElsewhere(clauses, readings, owners, tagging);
  const statuses = new Map<Attendee, Attendee['status']>();
  for (const clause of clauses)
    for (const each of clause.list.people) {
      const owner = owners.get(each);
      if (owner && !mayBeRoster) continue;
      const isProved = (): boolean => isStated(owner ?? each, clause.sentence);
      const status = owner
        ? statusOfListed(clause, owner, isProved, tagging)
        : statusIn(clause, each, isProved, tagging);
      if (status && !isAway(statuses.get(owner ?? each))) statuses.set(owner ?? each, status);
    }
  return [...readings, ...doubted.filter((each) => isAway(statuses.get(each)))].map((each) => {
    const status = statuses.get(each) ?? each.status;
    const end = Math.min(each.end, (!each.entry && genitiveEnd(each, segmented)) || each.end);
    return status === each.status ? each : { ...each, status, end };
  });
}

/** A list of the members has its absentees too. One who is first named apart from it shows that it lists those present. */
function isUnlistedAbsentee(each: Attendee, readings: readonly Attendee[], segmented: Segmented): boolean {
  if (!isAway(each.status) || each.office === 'guest' || each.office === 'staff') return false;
  const surname = nameOf(each, segmented).split(' ').at(-1) ?? '';
  const [block = each] = spansIn(segmented.layout.blocks, each);
  const isInList = spansIn(readings, block).some(({ status }) => status === 'present');
  return !isInList && segmented.layout.text.indexOf(surname) >= each.start;
}

/** "~Missing~ were Ann Holm and Bo Ek", "~Neither~ Ann Holm": the first word of a sentence looks like a name. */
function withoutCue(each: Attendee, { folded, lexicon }: Segmented): Attendee[] {
  const { away, links } = presenceMatchers(lexicon);
  const words = sliceOf(folded, each);
  const [first = '', ...rest] = words.split(' ');
  const isLong = first.length > maxNameLike;
  const isCue = isLong && (isNegated(first, lexicon) || lexicon.language.presence.auxiliaries.includes(first));
  if ([away, links].some((cues) => wholeIn(cues, words)) || (isCue && rest.length === 0)) return [];
  return [isCue && !each.entry ? { ...each, start: each.start + first.length + 1 } : each];
}

/** Returns a test of whether a label, or another sentence than the given one, says that an attendee was present. */
function statedElsewhere(
  clauses: readonly Clause[],
  readings: readonly Attendee[],
  owners: ReadonlyMap<Attendee, Attendee>,
  { rules: { segmented, reading } }: Tagging,
): (attendee: Attendee, sentence: Span) => boolean {
  let places: Map<unknown, { readonly span?: Span }[]> | undefined;
  const gather = (): NonNullable<typeof places> => {
    const find = attendeeFinder(readings, segmented);
    const stated = [
      ...clauses.flatMap(({ list, finding }) =>
        finding === 'present' || finding === 'attended'
          ? list.people.map((span) => ({ who: owners.get(span) ?? span, span }))
          : [],
      ),
      // Whoever presides is present, whatever else that sentence says.
      ...reading.mentions.flatMap(({ person, status, of, rule }) =>
        of === 'roster' || isAway(status)
          ? []
          : { who: find(person.name), ...(rule !== 'office-holder' && { span: person.nameSpan }) },
      ),
    ];
    return Map.groupBy(stated, ({ who }) => who);
  };
  return (attendee, sentence) => {
    places ??= gather();
    return places.get(attendee)?.some(({ span }) => !span || !overlaps(span, sentence)) ?? false;
  };
}

/** For someone whom the clause names again. A list of the members says who should have come, and not who did. */
function statusOfListed(
  { list, sentence, finding }: Clause,
  owner: Attendee,
  isProved: () => boolean,
  tagging: Tagging,
): Attendee['status'] | undefined {
  // Above the business, what is denied of several members at once is their attendance.
  const isDenied =
    finding === 'denied' && list.people.length > 1 && sentence.end <= (accepted(tagging, 'heading')[0]?.start ?? 0);
  if (owner.status !== 'present' || !(isAway(finding) || finding === 'doubted' || isDenied) || isProved())
    return undefined;
  // "will be away ~in April~"
  const { folded, lexicon } = tagging.rules.segmented;
  const words = sliceOf(folded, list.predicate).split(/\P{L}/u);
  return isAway(finding) && !words.some((word) => lexicon.calendar.months.has(word)) ? finding : 'unknown';
}

/** For someone who is known from the clause itself. */
function statusIn(
  { list, sentence, finding, isLast }: Clause,
  each: Attendee,
  isProved: () => boolean,
  tagging: Tagging,
): Attendee['status'] | undefined {
  const { segmented, reading } = tagging.rules;
  if (finding === 'attended' && isAway(each.status)) return 'present';
  if (finding === 'absent' && !each.entry && each.status === 'excused' && !hasExcuse(sentence, tagging)) return finding;
  // "Apologies came from Bo Ek, while Ida Lund came late": the rules may take her clause for a remark on him.
  const isOthers =
    each.status === 'partial' && list.predicate.end === list.end && each === list.people.at(-1) && !isLast;
  if (each.entry ? each.status !== 'present' && !isOthers : isAway(each.status) || each.status === 'substituted')
    return undefined;
  if (isAway(finding)) return finding;
  if (finding === 'doubted' && isProse(sentence, segmented) && !isProved()) return 'unknown';
  const isGuessed = !each.entry && (each.office === 'member' || each.office === 'unknown');
  const roll = reading.mentions.find(({ status, of }) => status === 'present' && of !== 'roster');
  const isBesideRoll = !tagging.isAdapted && roll !== undefined && roll.person.span.end <= list.start;
  const isUnproved = finding === 'doubted' || finding === 'denied' || (finding === 'silent' && isBesideRoll);
  return isGuessed && isUnproved ? 'unknown' : undefined;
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
