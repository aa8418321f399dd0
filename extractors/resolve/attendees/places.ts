// Constraints on where in the minutes the attendees are named.

import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { regionAt } from '../../annotations/regions.ts';
import { indexAfter, spansIn } from '../../annotations/spans.ts';
import { eraOf } from '../../assemble/era.ts';
import { remarksIn } from '../../parse/people/remarks.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import { accepted, isAccepted, sourced, type Tagging } from '../../sources/tagger/decode/choice.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The probability that a name needs if it continues a list. */
const minListed = 0.2;
/** The same after "and" at the end of a roster. */
const minJoined = 0.1;
/** The share of an enumeration that gives the rest its status. */
const minMajority = 2 / 3;

/** "Resolved that ~Ann Holm~ and ~Bo Ek~ be a committee": only the meeting's own officers attend by being chosen. */
export function mentionIsNoAttendance(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const decisions = accepted(tagging, 'decision');
  return readings.filter(
    (each) =>
      each.entry ||
      each.status !== 'present' ||
      !['member', 'unknown'].includes(each.office) ||
      spansIn(decisions, each).length === 0,
  );
}

/** "~Bo Ek~ is on holiday": in an item, a clause that tells of an absence makes nobody present. */
export function absenceIsNoPresence(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { layout, lexicon } = tagging.rules.segmented;
  const from = accepted(tagging, 'heading')[0]?.end ?? Infinity;
  return readings.filter(({ entry, status, start, end }) => {
    if (entry || status !== 'present' || start < from) return true;
    const clause = /^(?: \p{Ll}{1,20}){2,5}(?=[.,;])/u.exec(layout.text.slice(end, end + 106))?.[0] ?? '';
    const remarks = remarksIn(layout.text, { start: end, end: end + clause.length }, lexicon);
    return remarks.length === 0 || remarks.some(({ meaning }) => meaning !== 'absent' && meaning !== 'excused');
  });
}

/** "Holm, ~Ek~, Lund": a doubtful name next to others of a list is one of them. */
export function listHasNoGaps(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { candidates, rules } = tagging;
  const { text } = rules.segmented.layout;
  const { and } = rules.segmented.lexicon.language.general;
  const continues = (before: Attendee, { start, end, probability }: Candidate): boolean => {
    const gap = text.slice(before.end, start);
    if (/^[,\n] ?$|^,\n$/u.test(gap)) return probability >= minListed;
    const isFullName = /^\p{Lu}.{1,40} \p{Lu}/u.test(text.slice(start, end)) && /^[.\n]/u.test(text.charAt(end));
    const isInRoster = regionAt(tagging, 'roster', before) !== undefined;
    return isInRoster && isFullName && probability >= minJoined && and.some((word) => gap === ` ${word} `);
  };
  const all = [...readings];
  // Old minutes put a person's village after the comma.
  if (eraOf(rules) === 'old') return all;
  for (const each of candidates) {
    if (each.role !== 'attendee' || isAccepted(each) || spansIn(all, each).length > 0) continue;
    const at = indexAfter(all, each.start);
    const before = all[at - 1];
    if (before && !before.entry && continues(before, each))
      all.splice(at, 0, {
        ...before,
        ...sourced(each),
        candidate: each,
        office: before.office === 'member' ? 'member' : 'unknown',
      });
  }
  return all;
}

/** In old minutes, those present are named above the business. Later names sign, speak or are appointed. */
export function attendanceOpensMinutes(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const from = accepted(tagging, 'heading')[1]?.start ?? Infinity;
  if (eraOf(tagging.rules) !== 'old') return readings;
  return readings.filter(({ entry, start, status }) => entry || start < from || status !== 'present');
}

/** "Holm, Ek and ~Lund~ Apologies were …": names in one enumeration share their status, unless a remark follows. */
export function enumerationSharesStatus(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  return readings.map((each, i) => {
    const before = readings[i - 1];
    if (
      !before ||
      each.entry ||
      before.status === each.status ||
      !/^(?:\.|\s\p{Lu})/u.test(layout.text.slice(each.end, each.end + 2))
    )
      return each;
    return lexicon.language.general.and.includes(folded.slice(before.end, each.start).trim())
      ? { ...each, status: before.status }
      : each;
  });
}

/** "Holm (A), ~Ek~ (B), Lund (A)": inside an enumeration, a name without a remark has the status of the majority. */
export function majorityGivesStatus(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const {
    layout: { text },
    lexicon,
  } = segmented;
  const runs: Attendee[][] = [[]];
  for (const [i, each] of readings.entries()) {
    const gap = { start: each.end, end: readings[i + 1]?.start ?? each.end };
    const isPlain = /^(?: \(\p{Lu}[^():]{0,30}\))?, $/u.test(text.slice(gap.start, gap.end));
    if (isPlain && !each.entry && remarksIn(text, gap, lexicon).length === 0) runs.at(-1)?.push(each);
    else runs.push([each], []);
  }
  return runs.flatMap((run) => {
    const [status] =
      [...Map.groupBy(run, (each) => each.status)].find(([, { length }]) => length > minMajority * run.length) ?? [];
    return run.map((each) => (status && status !== each.status ? { ...each, status } : each));
  });
}
