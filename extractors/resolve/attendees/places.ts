// Constraints on where in the minutes the attendees are named.

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { regionAt } from '#extractors/annotations/regions.ts';
import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { namesIn } from '#extractors/languages/names/names.ts';
import { rowAt, tableAt } from '#extractors/layout/tables/table-view.ts';
import { titleOf } from '#extractors/parse/people/entries.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { markIn } from '#extractors/rules/attendance/tables/grid-marks.ts';
import type { Candidate } from '#extractors/tagger/decode/candidates.ts';
import { accepted, isAccepted, sourced, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** The probability that a name needs if it continues a list. */
const minListed = 0.2;
/** The probability that a name needs if it follows "and" at the end of an attendance list. */
const minJoined = 0.1;
/** Characters before a name that show what it is. */
const leadLength = 80;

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

/**
 * "~Bo Ek~ is on sick leave": a clause in an item that reports an absence does not make anyone present.
 * This error would be harmful, because attendees are not offered for protection as private people.
 */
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

/** "President ⇥ ~Bo Ek~" in an item, after President Holm has opened the meeting: the table lists candidates or successors. */
export function successorIsNoAttendee(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { layout, folded } = segmented;
  const [chair, ...others] = readings.filter(({ office }) => office === 'chair');
  const from = accepted(tagging, 'heading')[0]?.end ?? Infinity;
  const title = fold(titleOf(chair?.entry, segmented) ?? '');
  const tables = others.flatMap((each) => {
    const [own] = each.start > from ? spansIn(layout.blocks, each) : [];
    const [label] = own?.cell ? rowAt(layout, own) : [];
    return own && label && sliceOf(folded, label).replace(/:$/u, '') === title ? hull(tableAt(layout, own)) : [];
  });
  return readings.filter((each) => each === chair || !tables.some((table) => overlaps(table, each)));
}

const placeWords = perLexicon(({ language }) => listMatcher([...language.privacy.streets, ...language.meeting.places]));

/** "na Avenida Dr. ~Rui Lopes~", "o Pavilhão ~Rui Lopes~": a street or a building is named after a person. */
export function placeIsNoPerson(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  return readings.filter(({ entry, start }) => {
    const before = entry ? '' : segmented.layout.text.slice(Math.max(0, start - leadLength), start);
    const [, noun] = /(?<!\p{L})\p{Ll}{1,3} (\p{Lu}\p{Ll}{2,20}) (?:\p{Lu}\p{Ll}{1,4}\.? )?$/u.exec(before) ?? [];
    return !noun || !wholeIn(placeWords(segmented.lexicon), fold(noun));
  });
}

/** "Member ⇥ Proxy⏎~Bo Ek~ ⇥ Ann": whoever has given a proxy is excused. */
export function proxyGiverIsExcused(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  return readings.map((each) => {
    const [own] = each.status === 'present' ? spansIn(layout.blocks, each) : [];
    if (!own?.cell) return each;
    const head = tableAt(layout, own).find(
      (block) => block.cell?.row === 0 && wholeIn(proxyHeads(lexicon), sliceOf(folded, block)),
    );
    const holder = head && rowAt(layout, own).find((block) => block.cell?.column === head.cell?.column);
    if (!holder || holder.start <= own.start || markIn(sliceOf(layout.text, holder), lexicon)) return each;
    const isGiven =
      namesIn(layout.text, holder, lexicon).length === 1 && !statesPresence(sliceOf(folded, holder), lexicon);
    return isGiven ? { ...each, status: 'excused' } : each;
  });
}

const proxyHeads = perLexicon(({ language }) => listMatcher(language.presence.proxies));
