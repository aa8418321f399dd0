// Extracts the people named in attendance sentences.
//
//   Board members present were Trustee Holm, Trustee Ek and Supervisor Lund. Clerk Bay was also present.

import { hull } from '#extractors/annotations/spans.ts';
import { roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { ListOf, ListStatus } from '#extractors/languages/word-lists/attendance-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { absencesIn } from '#extractors/parse/people/absences.ts';
import { type CueMatch, cueMatcher, findCues } from '#extractors/parse/people/cues.ts';
import { attendanceSentences } from '#extractors/parse/people/list-ends.ts';
import type { Mention, Statements } from '#extractors/parse/people/mentions.ts';
import { isInBracket, peopleBeside } from '#extractors/parse/people/name-ends.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { spacePartCount } from '#extractors/text/characters.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import type { ZoneBlock } from '../chunks/zone.ts';

interface Meaning {
  readonly status: Exclude<ListStatus, 'same'>;
  readonly of: ListOf;
}

const matcherOf = perLexicon((lexicon) => {
  const { sentences, exceptions } = lexicon.language.attendance;
  const absent: readonly [Meaning, readonly string[]] = [{ status: 'absent', of: 'members' }, exceptions];
  return cueMatcher<Meaning>(
    [absent, ...sentences.map(([status, of, phrases]) => [{ status, of }, phrases] as const)],
    '{names}',
  );
});

/** Given paragraphs, returns the people that their sentences say were present or absent. */
export function statedPeople(zone: readonly ZoneBlock[], segmented: Segmented, firstList: number): Statements {
  const { layout } = segmented;
  const mentions: Mention[] = [];
  const spans: Span[] = [];
  for (const block of zone) {
    for (const sentence of attendanceSentences(block, segmented)) {
      const stated = peopleIn(sentence, segmented, firstList + mentions.length);
      const found = block.expected || isPlain(sentence, stated, layout.text) ? stated : [];
      mentions.push(...found);
      const [first] = found;
      if (first) spans.push(isAfterColon(layout.text, sentence) ? afterList(first, sentence) : sentence);
    }
  }
  return { mentions, spans };
}

/** The names are at or near the start of the sentence, not mentioned in passing. */
function isPlain(sentence: Span, stated: readonly Mention[], text: string): boolean {
  const first = stated[0]?.person.span.start ?? sentence.end;
  return (
    first - sentence.start <= 2 ||
    spacePartCount(sliceOf(text, { start: sentence.start, end: first })) <= t.plainLeadWords
  );
}

/** An absence in brackets is a remark on a list. */
function absenceCues(sentence: Span, segmented: Segmented): CueMatch<Meaning>[] {
  return absencesIn(sentence, segmented).flatMap(({ status, cue, bracket, people }) => {
    if (bracket || status === 'partial' || people.length === 0) return [];
    const names = hull(people.map(({ span }) => span));
    const side = names.start < cue.start ? 'right' : 'left';
    return { meaning: { status, of: 'members' }, people: names, side, whole: hull([names, cue]) };
  });
}

function peopleIn(sentence: Span, segmented: Segmented, firstList: number): Mention[] {
  const { layout, folded, lexicon } = segmented;
  const taken: Span[] = [];
  const mentions: Mention[] = [];
  for (const match of [...absenceCues(sentence, segmented), ...findCues(matcherOf(lexicon), folded, sentence)]) {
    const region = freeRegion(match, taken, layout.text);
    if (!region) continue;
    // In "Ek gives a proxy to Holm, Dam gives a proxy to Lund", Holm belongs to the first cue.
    const beside = peopleBeside(layout.text, region, match.side, lexicon);
    const isObject = (person: NameSpan): boolean =>
      match.side === 'right' &&
      region.start > match.people.start &&
      /^\s{0,2}(?:\p{Ll}{1,2}\s)?$/u.test(layout.text.slice(region.start, person.span.start)) &&
      /^[,;]/u.test(layout.text.slice(person.span.end)) &&
      person !== beside.at(-1);
    const named = beside.filter((person) => !isObject(person));
    const [first, last] = [named[0], named.at(-1)];
    if (!first || !last) continue;
    taken.push({ start: Math.min(first.span.start, cueStart(match)), end: Math.max(last.span.end, cueEnd(match)) });
    const list = firstList + taken.length;
    const stated = named.map((person) => mentionOf(person, match, sentence, segmented, list));
    mentions.push(
      ...(appliesToAll(stated) ? stated.map((mention) => ({ ...mention, status: 'excused' as const })) : stated),
    );
  }
  return mentions;
}

/** Text after a label: a list, possibly followed by a sentence. */
const isAfterColon = (text: string, { start }: Span): boolean =>
  /:\s{1,3}$/u.test(text.slice(Math.max(0, start - 4), start));

/** The sentence from its first matched person; earlier names belong to a list. */
function afterList({ person }: Mention, sentence: Span): Span {
  return { start: Math.max(sentence.start, person.span.start), end: sentence.end };
}

/** "except Bo Ek and Ida Lund, who had sent apologies": a remark after the last absentee applies to all. */
function appliesToAll(stated: readonly Mention[]): boolean {
  return stated.length > 1 && stated.at(-1)?.status === 'excused' && stated.every(({ listed }) => listed === 'absent');
}

/** Where the cue's own words begin and end. */
const cueStart = ({ side, people, whole }: CueMatch<Meaning>): number =>
  side === 'right' ? people.end : side === 'left' ? whole.start : people.start;
const cueEnd = ({ side, people, whole }: CueMatch<Meaning>): number => (side === 'left' ? people.start : whole.end);

/** The part of a cue's region that no earlier cue of the sentence has taken; null where the cue itself is taken. */
function freeRegion(match: CueMatch<Meaning>, taken: readonly Span[], text: string): Span | null {
  const [from, to] = [cueStart(match), cueEnd(match)];
  if (taken.some((span) => span.start < to && span.end > from)) return null;
  if (match.side === 'right' && isInBracket(text, match.people)) return null;
  // "* attended by video link" is a footnote to some of the names above it.
  if (match.side === 'right' && /\s[*†‡]{1,3}\s{0,2}$/u.test(text.slice(Math.max(0, from - 6), from))) return null;
  const start = Math.max(
    match.people.start,
    ...taken.filter((span) => span.end <= match.people.end).map((span) => span.end),
  );
  const end = Math.min(match.people.end, ...taken.filter((span) => span.start >= start).map((span) => span.start));
  return end > start ? { start, end } : null;
}

function mentionOf(
  person: NameSpan,
  match: CueMatch<Meaning>,
  sentence: Span,
  segmented: Segmented,
  list: number,
): Mention {
  const { layout, lexicon } = segmented;
  const { status, of } = match.meaning;
  const after = match.side === 'left' ? [] : remarksAfter(match, sentence, layout.text, lexicon);
  const own = person.remarks.flatMap((span) => remarksIn(layout.text, span, lexicon));
  const titles = [...person.titles, ...person.remarks].map((span) => sliceOf(layout.text, span));
  return {
    person,
    status: statusWith(status satisfies AttendanceStatus, [...own, ...after]),
    of,
    roleInfo: roleInfoOf(titles, of, lexicon),
    listed: status,
    substituteFor: null,
    remarks: own,
    list,
    rule: 'attendance-sentence',
    confidence: attendanceConfidence.sentence,
  };
}

/** "was present for this session": what follows the cue's words may narrow them. */
function remarksAfter(match: CueMatch<Meaning>, sentence: Span, text: string, lexicon: Lexicon) {
  const reach = text.slice(cueEnd(match), Math.min(sentence.end, cueEnd(match) + t.narrowingReach));
  // "…, while Bo Ek arrived late" is about someone else.
  const other = reach.search(/[,;] (?:\p{Ll}{2,8} )?\p{Lu}\S{1,20} \p{Lu}/u);
  const after = trimmed(text, { start: cueStart(match), end: cueEnd(match) + (other < 0 ? reach.length : other) });
  return remarksIn(text, after, lexicon).filter(
    ({ meaning }) => meaning === 'partial' || meaning === 'arrival' || meaning === 'departure',
  );
}
