// Extends a reported absence over all names that are listed with it, also across the end of a line or page.
//
//   ~Ann Holm~, the treasurer, ~Bo Ek~, and⏎Ida Lund were absent.        Apologies came from Ann Holm,⏎~Bo Ek~ and ~Ida Lund~.
import type { AttendeeAnnotation } from '../../annotations/annotation.ts';
import { indexAfter } from '../../annotations/spans.ts';
import { labelOf, statesPresence } from '../../languages/attendance/labels.ts';
import type { Segmented, SourceText } from '../../outline/model.ts';
import { neither } from '../../parse/empty-fields.ts';
import { type Absence, absencesIn } from '../../parse/people/absences.ts';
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
  const set = (people: readonly Attendee[], from: readonly string[], to: Attendee['status']): void => {
    for (const each of people) if (from.includes(each.status)) statuses.set(each, to);
  };
  for (const sentence of openingIn(tagging).paragraphs.flatMap((block) => sentencesIn(layout.text, block, lexicon))) {
    const denial = firstPhrase(neither(lexicon), sliceOf(folded, sentence))?.start ?? -1;
    const denied = { start: sentence.start + denial, end: sentence.end };
    // "Neither Ann Holm nor Bo Ek was present."
    if (denial >= 0 && statesPresence(sliceOf(folded, denied), lexicon))
      set(within(denied.start, denied.end), ['present'], 'absent');
    for (const absence of absencesIn(sentence, segmented)) {
      const { status, bracket, cue } = absence;
      if (status === 'partial' || bracket || occasionOf(cue, segmented)) continue;
      const list = presentListAbove(cue, readings, segmented);
      if (list) set(within(list.start, list.end), [status], 'present');
      set(list ? within(list.end, cue.start) : listOf(absence, readings, segmented), ['present'], status);
    }
  }
  return readings.map((each) => {
    const status = statuses.get(each);
    return status ? { ...each, status } : each;
  });
}

/** "~Present: Ann Holm, Bo Ek~⏎Ida Lund and Dan Friis were absent.": in one paragraph, the list ends where a line lacks its comma. */
function presentListAbove(
  cue: Span,
  readings: readonly Attendee[],
  { layout, folded, lexicon }: Segmented,
): Span | undefined {
  const own = indexAfter(layout.blocks, cue.start);
  const [above, last] = [layout.blocks[own - 1], layout.blocks[own]];
  const goesOn =
    above &&
    [',', ...lexicon.language.general.and].some((each) => folded.endsWith(each === ',' ? each : ` ${each}`, above.end));
  const block = goesOn ? above : last;
  const [label = '', rest, more] = block ? folded.slice(block.start, cue.start).split(':') : [];
  const listed = rest === undefined || more !== undefined ? null : labelOf(label, lexicon, true);
  if (!block || listed?.kind !== 'list' || listed.status !== 'present') return undefined;
  const end = block.lines
    .map(({ words }) => words[0]?.start ?? 0)
    .findLast(
      (start) =>
        start > block.start + label.length + 2 &&
        start < cue.start &&
        /(?:\p{Lu}\p{L}{1,30}|\)) \p{Lu}$/u.test(layout.text.slice(Math.max(0, start - maxGap), start + 1)) &&
        !readings.some((each) => nameSpanOf(each).start < start && start < nameSpanOf(each).end),
    );
  return end && isOneClause({ start: end, end: cue.start - 1 }, { layout, folded, lexicon })
    ? { start: block.start, end }
    : undefined;
}

/** Nobody, if the names may as well go on a list of those present. */
function listOf({ cue, people }: Absence, readings: readonly Attendee[], segmented: Segmented): Attendee[] {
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
    // The line may also end between the last name and its verb.
    const isSubject =
      start === cue.start && /^\n(?:\p{Ll}{1,20} ){0,3}(?=\p{Ll})/u.test(layout.text.slice(gap.start, start + 1));
    if (!(start === cue.start ? isSubject && isOneClause(gap, segmented) : isJoined(gap))) break;
    listed.push(each);
    start = nameSpanOf(each).start;
  }
  return opensSentence(start, segmented) ? listed : [];
}

/** No sentence ends in it, and it has no label, cell or word of presence. */
function isOneClause({ start, end }: Span, { layout, folded, lexicon }: SourceText): boolean {
  const text = `name${layout.text.slice(start, end + 1).replaceAll('\n', ' ')}`;
  const isOne = sentencesIn(text, { start: 0, end: text.length }, lexicon).length === 1;
  return isOne && !/[:\t]/u.test(text) && !statesPresence(folded.slice(start, end), lexicon);
}

/** No label or word of presence leads to the name, in its sentence or as the line above it. */
function opensSentence(start: number, { layout: { text }, folded, lexicon }: Segmented): boolean {
  const from = Math.max(0, start - 2 * maxGap);
  const [above, own] = sentencesIn(text, { start: from, end: start + 1 }, lexicon).slice(-2);
  if (!above || !own) return false;
  const [label, lead] = [sliceOf(folded, above), folded.slice(own.start, start)];
  const isLabel = /[:,;]$/u.test(label) || labelOf(label, lexicon, false) !== null;
  const opensLine = text[own.start - 1] !== '\t' && !isLabel;
  return opensLine && !lead.includes(':') && !statesPresence(lead, lexicon);
}
