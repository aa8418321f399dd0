// Finds who was elected to a meeting office, presided or took the minutes.
//
//   Som dirigent blev valgt Bo Ek.   ·   The meeting was called to order by Supervisor Lund.

import { officesIn, roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { type CueMatch, type CueMatcher, cueMatcher, findCues } from '#extractors/parse/people/cues.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { peopleAtEnd, peopleBeside, personAtEnd } from '#extractors/parse/people/name-ends.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AttendanceRole } from '#schemas/record.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { officesElected } from './meeting-offices.ts';

interface OfficeWords {
  readonly elections: CueMatcher<AttendanceRole>;
  readonly tasks: CueMatcher<AttendanceRole>;
  readonly elected: CueMatcher<null>;
}

const wordsOf = perLexicon((lexicon): OfficeWords => {
  const { elections, tasks, elected, meetingOffices } = lexicon.language.attendance;
  const rows = meetingOffices.map(
    ([role, offices]) =>
      [role, elections.map((phrase) => phrase.replace('{office}', `(${offices.join('|')})`))] as const,
  );
  return {
    elections: cueMatcher(rows, '{name}'),
    tasks: cueMatcher(tasks, '{name}'),
    elected: cueMatcher(
      [[null, elected.map((phrase) => (phrase.includes('{name}') ? phrase : `{name} ${phrase}`))]],
      '{name}',
    ),
  };
});

/** Given paragraphs, returns who was elected to an office of the meeting, led it or wrote its minutes. */
export function officeHolders(zone: readonly ZoneBlock[], segmented: Segmented, firstList: number): Mention[] {
  const { layout, lexicon } = segmented;
  const words = wordsOf(lexicon);
  const held = new Set<string>();
  let before: Sentence | null = null;
  return zone.flatMap((block) =>
    sentencesIn(layout.text, block, lexicon).flatMap((sentence) => {
      const found = [...holders(words.elections, sentence, segmented), ...holders(words.tasks, sentence, segmented)];
      const elected =
        found.length || !block.item ? found : underElection(block.item, sentence, before, held, segmented);
      before = { span: sentence, item: block.item, stated: elected.length > 0 };
      return elected.map(({ person, role }) => mentionOf(person, role, lexicon, layout.text, firstList));
    }),
  );
}

interface Sentence {
  readonly span: Span;
  readonly item: ItemSegment | null;
  /** It named holders itself. */
  readonly stated: boolean;
}

interface Holder {
  readonly person: NameSpan;
  readonly role: AttendanceRole;
}

function holders(matcher: CueMatcher<AttendanceRole>, sentence: Span, segmented: Segmented): Holder[] {
  return findCues(matcher, segmented.folded, sentence).flatMap((match) =>
    peopleAt(match, match.meaning, segmented).map((person) => ({ person, role: match.meaning })),
  );
}

/** Offices that are held by one person; the others may be several people's. */
const single: ReadonlySet<AttendanceRole> = new Set(['chair', 'secretary']);

/** The people beside the cue's words. */
function peopleAt(
  { people, side }: CueMatch<unknown>,
  role: AttendanceRole,
  { layout, lexicon }: Segmented,
): NameSpan[] {
  const { text } = layout;
  if (side === 'right') {
    const region = { start: Math.max(people.start, people.end - t.nameReach), end: people.end };
    const beside = peopleBeside(text, region, side, lexicon);
    if (!single.has(role) || areJoined(text, beside, lexicon)) return beside;
    const person = personAtEnd(text, region, lexicon);
    return person ? [person] : [];
  }
  const region = { start: people.start, end: Math.min(people.end, people.start + t.nameReach) };
  const beside = peopleBeside(text, region, side, lexicon);
  const between = text.slice(region.start, beside[0]?.span.start ?? region.start);
  // "Ann Holm (in the chair) Bo Ek": words in brackets belong to the name before them.
  if (!/^[\s,:("“–-]{0,4}$/u.test(between) || text[region.start] === ')') return [];
  // "The Chairman ~welcomed~ Cllr Ek": between two titles, an unknown word is a verb.
  const lead = text.slice(Math.max(0, region.start - t.nameReach), beside[0]?.nameSpan.start ?? 0);
  const [, office = '', word = ''] = /(\p{L}{4,20}) (\p{Ll}{4,30}) (?:\p{Lu}\S{0,20} ){1,2}$/u.exec(lead) ?? [];
  const isOffice = (printed: string): boolean => officesIn(printed.toLowerCase(), lexicon).length > 0;
  if (isOffice(office) && text.startsWith(word, beside[0]?.span.start) && !isOffice(word)) return [];
  return single.has(role) ? beside.slice(0, 1) : beside;
}

/** "Bo Ek and Anna Holm": the last two are named together. */
function areJoined(text: string, people: readonly NameSpan[], lexicon: Lexicon): boolean {
  const [one, other] = people.slice(-2);
  const between = one && other ? text.slice(one.span.end, other.span.start).trim().toLowerCase() : '';
  return lexicon.language.general.and.some((word) => word === between);
}

/** Under "Valg af dirigent": who "blev valgt" first holds the office that the heading names first. */
function underElection(
  item: ItemSegment,
  sentence: Span,
  before: Sentence | null,
  held: Set<string>,
  segmented: Segmented,
): Holder[] {
  const roles = sentence.start < item.heading.end ? [] : officesElected(segmented, item);
  const [role] = roles;
  const key = `${item.id} ${role}`;
  if (!role || held.has(key)) return [];
  const matches = findCues(wordsOf(segmented.lexicon).elected, segmented.folded, sentence);
  const named = matches.map((match) => peopleAt(match, role, segmented)).find(({ length }) => length > 0);
  const isOne = new Set(roles).size === 1;
  const proposed = isOne && matches.length > 0 ? proposedIn(before, item, role, segmented) : [];
  const people = named ?? (isOne && matches.length === 0 ? onlyNames(sentence, segmented) : proposed);
  if (people.length > 0 && (single.has(role) || !named)) held.add(key);
  return people.map((person) => ({ person, role }));
}

/** `Decision: Ann Holm and Bo Ek`: nothing but full names. */
function onlyNames(sentence: Span, { layout: { text }, lexicon }: Segmented): NameSpan[] {
  const parts = listParts(text, sentence, lexicon);
  const people = parts.flatMap((part) => (part.kind === 'person' && part.person.name.includes(' ') ? part.person : []));
  return people.length === parts.length ? people : [];
}

/** "Styret foreslår Bo Ek." above "Valgt ved akklamasjon.": who is named at the end of the sentence before. */
function proposedIn(
  before: Sentence | null,
  item: ItemSegment,
  role: AttendanceRole,
  { layout: { text }, lexicon }: Segmented,
): NameSpan[] {
  if (!before || before.stated || before.item !== item || before.span.start < item.heading.end) return [];
  const end = before.span.end - (text[before.span.end - 1] === '.' ? 1 : 0);
  const people = peopleAtEnd(text, { start: before.span.start, end }, lexicon);
  const whole = people.filter(({ name }) => name.includes(' '));
  return role === 'chair' && whole.length > 1 ? [] : whole;
}

function mentionOf(person: NameSpan, role: AttendanceRole, lexicon: Lexicon, text: string, list: number): Mention {
  const titles = person.titles.map((span) => sliceOf(text, span));
  const { presiding } = roleInfoOf(titles, 'people', lexicon);
  return {
    person,
    status: 'present',
    listed: 'present',
    of: 'people',
    roleInfo: { role, explicit: true, presiding },
    substituteFor: null,
    remarks: [],
    list: list + person.span.start,
    rule: 'office-holder',
    confidence: attendanceConfidence.task,
  };
}
