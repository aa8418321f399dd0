// Builds the attendance from annotations. Title, party and organisation are read from the entry around each name.
//
//   Present: Cllr Ann Holm (Green), Bo Ek (substitute for Ida Lund)
//                 ^^^^^^^^          ^^^^^
import type { Attendance } from '../../schemas/record.ts';
import { type AttendeeAnnotation, ruleOf } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { textKey } from '../annotations/quotes.ts';
import { byStart, factSpan, hull, overlap, withinLine } from '../annotations/spans.ts';
import { personFinder } from '../parse/people/person-finder.ts';
import { remarksIn } from '../parse/people/remarks.ts';
import { isFormOfAddress, roleInfoOf } from '../parse/people/roles.ts';
import type { Segmented } from '../segment/model.ts';
import { fold } from '../text/folding.ts';
import { type NameSpan, namesIn } from '../text/names/names.ts';
import { evidenceOf, type Span, sliceOf } from '../text/span.ts';
import { buildFacts, type Known } from './build.ts';
import type { Annotated } from './draft.ts';
import { valuesOf } from './typed-values.ts';

export interface People {
  readonly attendance: Attendance[];
  /** One for each person. */
  readonly origins: readonly AttendeeAnnotation[];
  readonly personId: (name: string) => string | null;
  /** The new id of a person of the rules; null if they are gone. */
  readonly newId: (id: string | null) => string | null;
  /** Nobody was added, removed, moved or renamed. */
  readonly isUnchanged: boolean;
}

/** Characters on either side of a name that may belong to its entry. */
const entryReach = 120;

export function buildAttendance({ reading, annotations }: Annotated, segmented: Segmented): People {
  const names = merge(annotations, 'attendee').sort(byStart);
  const replaced = new Map<string, string>();
  const built = buildFacts<'attendee', Attendance>(annotations, {
    role: 'attendee',
    ruled: ({ parsed }) => parsed,
    parse(annotation, known) {
      const { status, office: role, confidence } = annotation;
      if (known?.isSame) return { ...known.fact, status, role, confidence };
      const { person, absent } = personAt(annotation, known, names, segmented);
      if (absent) replaced.set(person.id, absent);
      return person;
    },
    valuesOf: valuesOf.attendee,
    retype: Object.assign,
  });
  // The rules order people by their first mention. Keeping that order where nobody is added keeps their ids.
  if (built.every(({ fact, lineage }) => fact.id.startsWith('p') && !lineage.some(isListed)))
    built.sort((a, b) => Number(a.fact.id.slice(1)) - Number(b.fact.id.slice(1)));
  const ids = new Map<string | null, string>(built.map(({ fact }, i) => [fact.id, `p${i + 1}`]));
  const newId = (id: string | null): string | null => ids.get(id) ?? null;
  const people = built.map(({ fact }, i) => ({ ...fact, id: `p${i + 1}` }));
  const isUnchanged =
    built.length === reading.attendance.length &&
    built.every(({ fact }, i) => fact.id === people[i]?.id && fact.name === reading.attendance[i]?.name);
  const personId = isUnchanged ? reading.context.personId : personFinder(people);
  const attendance = people.map((person, i) => {
    const absent = replaced.get(built[i]?.fact.id ?? '');
    const id = newId(person.substituteFor) ?? (absent ? personId(absent) : null);
    return { ...person, substituteFor: id === person.id ? null : id };
  });
  return { attendance, origins: built.map(({ annotation }) => annotation), personId, newId, isUnchanged };
}

/** A review states the order of the people. */
function isListed({ source, inOrder }: AttendeeAnnotation): boolean {
  return source === 'correction' && inOrder === true;
}

/** The name in a span, without the titles and party that it may include. */
export function nameAt(span: Span, { layout, lexicon }: Segmented): string {
  const [first, second] = namesIn(layout.text, span, lexicon);
  return first && !second ? first.name : sliceOf(layout.text, span);
}

/** `absent` is the name of the person for whom this one substitutes. `names` are all attendees, in printed order. */
function personAt(
  annotation: AttendeeAnnotation,
  known: Known<Attendance> | undefined,
  names: readonly Span[],
  segmented: Segmented,
): { person: Attendance; absent: string | undefined } {
  const { layout, lexicon } = segmented;
  const { status, office: role, confidence } = annotation;
  const others = names.filter((other) => overlap(other, annotation) === 0);
  const entry = entryAround(annotation, others, segmented);
  const isWhole = entry && entry.nameSpan.start === annotation.start && entry.nameSpan.end === annotation.end;
  const name = isWhole ? entry.name : nameAt(annotation, segmented);
  const near = known?.fact;
  const remarks = entry?.remarks.flatMap((remark) => remarksIn(layout.text, remark, lexicon)) ?? [];
  const absent = remarks.find(({ named }) => named)?.named?.name;
  if (near && isSameName(near.name, name)) return { person: { ...near, status, role, confidence }, absent };

  // The rules may have taken two people for one.
  const own = near && !others.some((other) => overlap(other, factSpan(near)) > 0) ? near : undefined;
  const span = hull([annotation, ...(entry ? [entry.span] : []), ...(own?.evidence ?? [])]);
  const titles = (entry?.titles ?? [])
    .filter((title) => overlap(title, annotation) === 0 || !name.includes(sliceOf(layout.text, title)))
    .map((title) => sliceOf(layout.text, title))
    .filter((title) => !isFormOfAddress(fold(title), lexicon));
  const person = {
    id: near?.id ?? `at ${annotation.start}`,
    name,
    verbatim: sliceOf(layout.text, span),
    party: own?.party ?? entry?.party ?? null,
    organization: own?.organization ?? entry?.organization ?? null,
    role,
    title: own?.title ?? (titles.join(', ') || officeAfter(annotation, others, segmented)),
    status,
    substituteFor: own?.substituteFor ?? null,
    confidence,
    evidence: evidenceOf(layout, span, ruleOf(annotation)),
  };
  return { person, absent };
}

/** The same words in any order, since a surname may be printed first. */
function isSameName(one: string, other: string): boolean {
  const [a, b] = [one, other].map((name) => textKey(name).split(' ').sort().join());
  return a === b;
}

/** The rest of the line, up to the next name. */
function textAfter(name: Span, others: readonly Span[], text: string): Span {
  const next = others.find((other) => other.start >= name.end)?.start ?? Infinity;
  return { start: name.end, end: Math.min(next, withinLine(text, name, entryReach).end) };
}

/** An office in a later cell of the row, which is no part of the entry. */
function officeAfter(name: Span, others: readonly Span[], { layout, lexicon }: Segmented): string | null {
  const { start, end } = textAfter(name, others, layout.text);
  const cells = layout.text.slice(start, end).split('\t').slice(1);
  const isOffice = (cell: string): boolean =>
    !cell.includes(':') && !isFormOfAddress(fold(cell), lexicon) && roleInfoOf([cell], 'people', lexicon).explicit;
  return cells.map((cell) => cell.trim()).find(isOffice) ?? null;
}

/** Parses the line as a list, first whole and then only between the neighbouring names. */
function entryAround(name: Span, others: readonly Span[], { layout, lexicon }: Segmented): NameSpan | undefined {
  const { text } = layout;
  const { start, end } = withinLine(text, name, entryReach);
  const label = text.slice(start, name.start).lastIndexOf(':');
  for (const range of [{ start: start + label + 1, end }, hull([name, textAfter(name, others, text)]), name]) {
    const [entry, second] = namesIn(text, range, lexicon).filter(({ nameSpan }) => overlap(nameSpan, name) > 0);
    if (entry && !second && !others.some((other) => overlap(other, entry.span) > 0)) return entry;
  }
  return undefined;
}
