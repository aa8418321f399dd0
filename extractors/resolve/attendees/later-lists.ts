// Checks the lists of names that follow the roll of members.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { byStart, spansIn } from '#extractors/annotations/spans.ts';
import {
  isForPublic,
  labelOf,
  partyLabel,
  statesManner,
  statesPresence,
} from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { followsTitle, isTitle } from '#extractors/parse/votes/names.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Paragraphs that make a roster a column. Fewer may be a sentence that welcomes guests. */
const minRows = 3;
/** Offices that the network gives to anyone in a column of names. */
const plainOffices: readonly Attendee['office'][] = ['member', 'staff', 'guest', 'unknown'];

/**
 * Once business has begun below the roll, a column of names lists speakers, petitioners or prize winners, unless a
 * label says that they attend. Neither is a single name under "Public comment" an attendee.
 */
export function laterListIsNoRoll(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const [first, ...later] = (tagging.regions ?? []).filter(({ kind }) => kind === 'roster');
  const roll = readings.filter((each) => each.entry && first && overlaps(first, each));
  if (tagging.isAdapted || !first || roll.length < t.minRollCallNames) return readings;
  const isHearing = (line: Span): boolean => isForPublic(sliceOf(segmented.folded, line), segmented.lexicon);
  const decided = accepted(tagging, 'decision').find(({ start }) => start > first.end)?.start ?? Infinity;
  const above = { start: first.end, end: Math.min(decided, later.at(-1)?.end ?? first.end) };
  const business = spansIn(segmented.layout.blocks, above).find(isHearing)?.start ?? decided;
  const columns = later.filter((roster) => {
    const name = readings.find((each) => overlaps(roster, each)) ?? roster;
    return spansIn(segmented.layout.blocks, roster).length >= minRows && leadOf(name, segmented) !== 'attendees';
  });
  const headings = accepted(tagging, 'heading');
  const isSpeaker = (name: Span): boolean => {
    const heading = headings.findLast(({ end }) => end <= name.start);
    return heading !== undefined && isHearing(heading) && leadOf(name, segmented) !== 'attendees';
  };
  return readings.filter((each) => {
    const { entry, start, status, office } = each;
    if (entry || start < business || status !== 'present') return true;
    // The network takes the first name of a list for the chair, but a real chair may open a hearing.
    if (office === 'chair') return !followsManner(each, segmented) || leadOf(each, segmented) !== 'speakers';
    if (!plainOffices.includes(office)) return true;
    return !columns.some((column) => overlaps(column, each)) && !isSpeaker(each);
  });
}

/** What the words before a name say of it: those in its own line and the one above, and a heading above those. */
function leadOf(name: Span, segmented: Segmented): 'speakers' | 'attendees' | null {
  const { lexicon } = segmented;
  const lines = linesBefore(name, segmented);
  const heads = lines.slice(-2).map((line) => line.split(':')[0] ?? '');
  const label = heads.findLast((head) => labelOf(head, lexicon, true)?.kind === 'list');
  if (label && !statesManner(label, lexicon)) return 'attendees';
  if (lines.slice(-3).some((line) => isForPublic(line, lexicon))) return 'speakers';
  return label ? 'attendees' : null;
}

/** "In person: ~Ann Holm~", or the same in two lines. */
function followsManner(name: Span, segmented: Segmented): boolean {
  const lines = linesBefore(name, segmented);
  return statesManner(lines.at(-1) || lines.at(-2) || '', segmented.lexicon);
}

/** Folded. The last is the start of the name's own line. */
function linesBefore({ start }: Span, { layout }: Segmented): string[] {
  return layout.text
    .slice(Math.max(0, start - t.nameReach), start)
    .split('\n')
    .map(fold);
}

/**
 * "Also present: Ida Lund⏎Remote attendance: ~Bo Ek~": the label may continue the list of members or that of guests,
 * unless it has more words, which say whose list it is.
 */
export function remoteListMayHoldGuests(readings: readonly Attendee[], { rules }: Tagging): readonly Attendee[] {
  const { segmented } = rules;
  const isOpenLabel = (name: Span): boolean => {
    const lines = linesBefore(name, segmented);
    const words = (lines.at(-1) || lines.at(-2) || '').split(':')[0] ?? '';
    const label = labelOf(words, segmented.lexicon, false);
    return label?.kind === 'list' && label.status === 'remote';
  };
  const doubted = new Set<Attendee>();
  let before: Attendee | undefined;
  let isInDoubt = false;
  for (const each of readings.toSorted(byStart)) {
    if (each.status !== 'remote') isInDoubt = false;
    else if (before?.status !== 'remote') isInDoubt = before?.office === 'guest' && isOpenLabel(each);
    if (isInDoubt && each.office === 'member' && each.entry?.titles.length === 0) doubted.add(each);
    before = each;
  }
  return readings.map((each) => (doubted.has(each) ? { ...each, office: 'unknown' } : each));
}

/**
 *     Present: Supervisor Holm, Councilman Ek, Councilman Lund
 *     Sign-in sheet: ~Per Dam~, ~Ida Berg~      <- the members have their own list
 */
export function unknownListHasNoMembers(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { segmented } = tagging.rules;
  const { layout, folded, lexicon } = segmented;
  const headOf = ({ start }: Span): string =>
    /^([^:]{1,40}?) ?:\s/u.exec(folded.slice(layout.text.lastIndexOf('\n', start) + 1, start))?.[1] ?? '';
  const lists = Map.groupBy(readings, headOf);
  const roll = [...lists].find(([head, names]) => names.length >= minRows && statesPresence(head, lexicon))?.[1];
  if (tagging.isAdapted || !roll?.[0]) return readings;
  const { start } = roll[0];
  return readings.map((each) => {
    const head = headOf(each);
    if (each.entry || each.office !== 'member' || each.status !== 'present' || each.start < start) return each;
    const isKnown =
      !/^\p{L}[\p{L} -]*$/u.test(head) ||
      labelOf(head, lexicon, true)?.kind === 'list' ||
      partyLabel(head, lexicon) ||
      remarksIn(head, { start: 0, end: head.length }, lexicon).length > 0 ||
      head.split(' ').some((word) => isTitle(word, lexicon)) ||
      followsTitle(layout.text, each, lexicon);
    return isKnown ? each : { ...each, office: 'unknown' };
  });
}
