// Extracts arrivals, departures and recusals from sentences.
//
//   Bo Ek forlod mødet kl. 20.20 under behandling af punkt 4.       (arrived at 7.01pm)

import { disjoint, itemSpan } from '#extractors/annotations/spans.ts';
import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { Move } from '#extractors/languages/word-lists/presence-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Block } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { findTimes } from '#extractors/text/times.ts';
import type { AttendanceChange } from '#schemas/record.ts';
import { itemReferenceIn } from '../items/item-references.ts';
import { candidateBlocks } from './candidate-blocks.ts';
import { type Clause, remarkClauses, sentenceClauses, statesInterest } from './clauses.ts';
import { type CueMatch, cueMatcher, findCues } from './cues.ts';
import type { Mention } from './mentions.ts';
import { isInBracket, peopleBeside, personAtEnd } from './name-ends.ts';
import { isAboutVote, occasionOf } from './occasions.ts';
import { fits, nameKey, nameMatchRank } from './person-match.ts';

/** An attendance change not yet matched to an attendee and to items. */
export interface Movement extends Clause {
  readonly person: NameSpan;
  /** The name and all that is said of the person here. */
  readonly span: Span;
  /** The text before the clause, which may name its item. */
  readonly lead: Span;
  /** It is printed in a list, so the item around it says nothing. */
  readonly isRemark?: boolean;
  /** "Bo Ek returned" says that he arrived only if he has left. He may also return to a question. */
  readonly needsDeparture?: boolean;
}

type Cue = Move | 'return';

const moveOf = (cue: Cue): Move => (cue === 'return' ? 'arrival' : cue);

const matcherOf = perLexicon(({ language: { presence, attendance } }) =>
  cueMatcher<Cue>(
    [...presence.changes, ...attendance.changes, ['return', presence.returns.map((words) => `{name} ${words}`)]],
    '{name}',
  ),
);
const timingsOf = perLexicon(({ language }) => phraseMatcher(language.attendance.timing));

/**
 * Returns all attendance changes stated in sentences. `passages` are the opening spans, split so that
 * sentences do not cross labels.
 */
export function movementsOf(segmented: Segmented, passages: readonly (Span & { readonly block: Block })[]): Movement[] {
  const opening = new Set(passages.map(({ block }) => block));
  const later = candidateBlocks(segmented, matcherOf(segmented.lexicon)).filter((block) => !opening.has(block));
  return [...passages, ...later].flatMap((stretch) =>
    sentencesIn(segmented.layout.text, stretch, segmented.lexicon).flatMap((sentence) =>
      movementsIn(sentence, segmented).flatMap((each) => withGrounds(each, segmented)),
    ),
  );
}

/**
 * A recusal needs a conflict of interest, in its item or where the minutes name the person elsewhere. Without one, the
 * person has only missed the item. Not to take part in a vote is no change of attendance at all.
 */
function withGrounds(movement: Movement, segmented: Segmented): Movement[] {
  const { change, person, span } = movement;
  if (change !== 'recusal' && change !== 'missed') return [movement];
  const { layout, items } = segmented;
  const item = items.findLast(({ heading }) => heading.start <= span.start);
  const surname = person.name.split(' ').at(-1) ?? '';
  const isNear = (block: Block): boolean =>
    (item && overlaps(itemSpan(item), block)) || layout.text.slice(block.start, block.end).includes(surname);
  if (layout.blocks.some((block) => isNear(block) && statesInterest(block, segmented))) return [movement];
  return change === 'recusal' || isAboutVote(sliceOf(segmented.folded, span), segmented.lexicon)
    ? []
    : [{ ...movement, change: 'absence' }];
}

/** Without the words for a return that are said of someone who is not away. */
export function withoutFalseReturns(movements: readonly Movement[]): Movement[] {
  const printed = movements.toSorted((a, b) => a.words.start - b.words.start);
  return movements.filter(({ needsDeparture, person, span }) => {
    const isOwn = (other: Movement): boolean =>
      nameMatchRank(nameKey(other.person.name), nameKey(person.name)) >= fits.surname;
    const last = needsDeparture
      ? printed.findLast((other) => other.span.start < span.start && isOwn(other))
      : undefined;
    return !needsDeparture || (last !== undefined && last.change !== 'arrival' && last.change !== 'attended');
  });
}

/** Changes in the header identify attendees even if no list names them. */
export function headMentions(movements: readonly Movement[], { head }: Segmented, firstList: number): Mention[] {
  return movements
    .filter(
      ({ person, change }) =>
        ['arrival', 'departure', 'missed'].includes(change) &&
        person.span.start < head.end &&
        (person.name.includes(' ') || person.titles.length > 0),
    )
    .map(({ person }) => ({
      person,
      status: 'partial',
      listed: 'present',
      of: 'people',
      roleInfo: { role: 'member', explicit: false, presiding: false },
      substituteFor: null,
      remarks: [],
      list: firstList + person.span.start,
      rule: 'attendance-change',
      confidence: attendanceConfidence.sentence,
    }));
}

function movementsIn(sentence: Span, segmented: Segmented): Movement[] {
  const { layout, folded, lexicon } = segmented;
  const printed = sliceOf(folded, sentence);
  const found = findCues(matcherOf(lexicon), folded, sentence)
    .flatMap((match) => peopleAt(match, segmented).map((person) => ({ person, match })))
    .filter(
      (each, _, all) =>
        !all.some((other) => other.person.span.start === each.person.span.start && precedes(other.match, each.match)),
    )
    .filter(({ person }, i, all) => i === all.findIndex((other) => other.person.span.start === person.span.start))
    .filter(
      ({ person }) =>
        occasionOf(person.nameSpan, segmented) !== 'meeting' || findTimes(printed)[0] || timingIn(printed, lexicon),
    );
  return found.flatMap(({ person, match }) => {
    const span = { start: person.span.start, end: Math.min(sentence.end, person.span.start + t.changeReach) };
    const cueEnd = match.side === 'left' ? person.nameSpan.end : match.whole.end;
    // The words end with their bracket, or where another person's begin.
    const bracket = isInBracket(layout.text, { start: span.start, end: cueEnd })
      ? layout.text.indexOf(')', cueEnd)
      : -1;
    const ends = [bracket, ...found.map((other) => other.person.span.start)].filter((end) => end >= cueEnd);
    const words = { start: person.nameSpan.end, end: Math.min(span.end, ...ends) };
    // "After item 3, Bo Ek left."
    const first = Math.min(...found.map((other) => (other.match === match ? other.person.span.start : Infinity)));
    const opens =
      /^[^:()]{0,50}$/u.test(layout.text.slice(sentence.start, first)) &&
      found.every((other) => other.person.span.start >= first);
    const lead = { start: opens ? sentence.start : first, end: first };
    const clauses = sentenceClauses(
      { start: words.start, end: cueEnd, meaning: moveOf(match.meaning) },
      words,
      segmented,
    );
    const needsDeparture = match.meaning === 'return';
    return clauses.map((clause, i) => ({
      ...clause,
      person,
      span,
      needsDeparture,
      lead: clauses[i - 1]?.words ?? lead,
    }));
  });
}

/** "Bo Ek left and returned": the second cue begins a clause of the first. */
const precedes = (one: CueMatch<Cue>, other: CueMatch<Cue>): boolean =>
  one.side === 'right' &&
  one.meaning !== 'return' &&
  one.people.end < other.people.end &&
  (moveOf(one.meaning) === 'arrival') !== (moveOf(other.meaning) === 'arrival');

/** The people beside the words; in a bracket they are about the last name before it. */
function peopleAt({ people, side }: CueMatch<Cue>, { layout, lexicon }: Segmented): NameSpan[] {
  const { text } = layout;
  if (side === 'right' && isInBracket(text, people)) {
    const bracket =
      people.start + Math.max(...['(', '['].map((symbol) => text.slice(people.start, people.end).lastIndexOf(symbol)));
    const person =
      personAtEnd(text, { start: people.start, end: bracket }, lexicon) ??
      personAtEnd(text, { start: bracket + 1, end: people.end }, lexicon);
    return person ? [person] : [];
  }
  const beside = peopleBeside(text, side === 'right' ? afterList(layout, people) : people, side, lexicon);
  const last = beside.at(-1);
  const after = text.slice(last?.nameSpan.end ?? people.end, people.end).replace(/^ \(\p{Lu}\p{L}{0,5}\)/u, '');
  const clause = last && side === 'right' && /\p{L}/u.test(after);
  return side === 'left' ? beside.slice(0, 1) : clause ? [last] : beside;
}

/**
 * Only the last line, if a list ends above it without a full stop:
 *
 *     Staff: Ann Holm, clerk; Per Dam, treasurer
 *     ~Ida Lund~ left at 9.15 pm.
 */
function afterList(layout: Segmented['layout'], people: Span): Span {
  const start = linesIn(layout, people).at(-1)?.words[0]?.start ?? people.start;
  const isList = /[:;]/u.test(layout.text.slice(people.start, start));
  return isList && start < people.end ? { start, end: people.end } : people;
}

export function timingIn(folded: string, lexicon: Lexicon): AttendanceChange['timing'] {
  return findPhrases(timingsOf(lexicon), folded).sort((a, b) => a.start - b.start)[0]?.meaning ?? null;
}

/** Movements from remarks such as "(arrived at 6:17)" and "(items 1 to 4)". */
export function remarkedMovements(mentions: readonly Mention[], segmented: Segmented): Movement[] {
  return mentions.flatMap(({ person, remarks, listed }) => {
    const others = [...person.remarks, ...person.titles].filter((span) =>
      itemReferenceIn(sliceOf(segmented.folded, span), segmented.lexicon),
    );
    return disjoint([...remarks.map(({ span }) => span), ...others]).flatMap((remark) => {
      const span = { start: person.span.start, end: Math.max(person.span.end, remark.end) };
      return remarkClauses(remark, listed === 'absent' || listed === 'excused', segmented).map((clause) => ({
        ...clause,
        person,
        span,
        lead: { ...remark, end: clause.words.start },
        isRemark: true,
      }));
    });
  });
}
