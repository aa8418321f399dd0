// Chooses the attendees.

import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { textKey } from '../../annotations/quotes.ts';
import { bestValue, type Candidate } from '../../sources/tagger/decode/candidates.ts';
import { acceptedOnce, sourced, type Tagging } from '../../sources/tagger/decode/choice.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import type { Verdict } from '../../sources/tagger/verdicts.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { constrained, type Reading, type Resolved } from '../constraints.ts';
import { absentListRunsOn } from './absent-lists.ts';

/** The rules that are seldom wrong. The network does not see which column a mark is in. */
const listRules: ReadonlySet<string> = new Set([
  'attendance-list',
  'item-participant',
  'office-holder',
  'substitution',
]);

function isListed({ rule, status }: Verdict): boolean {
  return listRules.has(rule) || (rule === 'attendance-grid' && (status === 'absent' || status === 'excused'));
}

export function resolveAttendees(tagging: Tagging): Resolved<AttendeeAnnotation> {
  return constrained(proposedAttendees(tagging), { rulesStateStatus, absentListRunsOn }, tagging);
}

/** "Absent: Ann Holm (chair)": a status or office other than the default comes from a label that the rules have read. */
function rulesStateStatus(readings: readonly Reading<AttendeeAnnotation>[]): Reading<AttendeeAnnotation>[] {
  return readings.map((each) => {
    const verdict = each.candidate?.verdict;
    const status = attributes.status.values.find((own) => own === verdict?.status && own !== 'unknown') ?? each.status;
    const office =
      attributes.office.values.find((own) => own === verdict?.office && own !== 'unknown' && own !== 'member') ??
      each.office;
    return status === each.status && office === each.office ? each : { ...each, status, office };
  });
}

function proposedAttendees(tagging: Tagging): Reading<AttendeeAnnotation>[] {
  const { text, bodyEnd } = tagging.rules.segmented.layout;
  const names = acceptedOnce(tagging, 'attendee', isListed).filter(
    ({ start, end }) => end <= bodyEnd && isLegible(text.slice(start, end), text.slice(end, end + 2)),
  );
  const wordsOf = (name: Span): string[] => textKey(sliceOf(text, name)).split(' ');
  const byWord = Map.groupBy(
    names.map(wordsOf).flatMap((words) => words.map((word) => ({ word, words }))),
    ({ word }) => word,
  );
  // "Holm" after "Ann Holm" is the same person.
  const isShortForm = (words: readonly string[]): boolean =>
    (byWord.get(words[0] ?? '') ?? []).some(
      (other) => other.words.length > words.length && words.every((word) => other.words.includes(word)),
    );
  return [...Map.groupBy(names, (name) => name.verdict ?? name).values()].flatMap((same) => {
    // The name parser knows where a name ends, unless it has taken two people for one.
    const isSeveral =
      same.length > 1 && same.every((name) => /^\p{Lu}\S{0,40} \p{Lu}\S{0,40}$/u.test(sliceOf(text, name)));
    const [best] = same.toSorted((a, b) => b.probability - a.probability);
    if (best?.verdict && !isSeveral && (wordsOf(best.verdict).length > 1 || wordsOf(best).length === 1))
      return [attendeeAt(best, best.verdict.entry)];
    return same
      .filter((name) => name.verdict || !isShortForm(wordsOf(name)))
      .map((name) => attendeeAt(name, wholeWords(name, text)));
  });
}

/** "Karl D?hl" is left out, and the rules report it as an entry that could not be read. */
function isLegible(name: string, after: string): boolean {
  return /\p{L}/u.test(name) && !/\p{L}[?#\uFFFD]\p{L}/u.test(name + after);
}

function attendeeAt(name: Candidate, span: Span): Reading<AttendeeAnnotation> {
  return {
    candidate: name,
    ...sourced(name, span),
    role: 'attendee',
    status: bestValue(attributes.status.values, name.values.status).value ?? 'unknown',
    office: bestValue(attributes.office.values, name.values.office).value ?? 'unknown',
  };
}

/** Extends a span over the rest of a hyphenated word at either end. */
function wholeWords({ start, end }: Span, text: string): Span {
  const before = /\p{L}{1,30}[-'’]$/u.exec(text.slice(Math.max(0, start - 31), start))?.[0] ?? '';
  const after = /^(?:[-'’]\p{Lu}\p{L}{1,30}){1,3}/u.exec(text.slice(end, end + 96))?.[0] ?? '';
  return { start: start - before.length, end: end + after.length };
}
