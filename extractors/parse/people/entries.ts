// Parses the entry around an attendee's name: titles, party, organisation and remarks.
//
//   Present: Cllr Ann Holm (Green), Bo Ek (substitute for Ida Lund)
//                 ^^^^^^^^          ^^^^^
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, overlap, sameSpan, withinLine } from '#extractors/annotations/spans.ts';
import { isFormOfAddress, roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import { namesIn, partsAt, peopleOf } from '#extractors/languages/names/names.ts';
import { unwrapped } from '#extractors/languages/names/wrapped-names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf, trimmed } from '#extractors/text/span.ts';
import { personFinder } from './person-finder.ts';
import { beforeRemark } from './remarks.ts';

/** Characters on either side of a name that may belong to its entry. */
const entryReach = 120;

const isEntryOf = (entry: NameSpan, attendee: Span): boolean =>
  sameSpan(entry.sharesName ? entry.nameSpan : entry.span, attendee);

export function nameOf(attendee: AttendeeAnnotation, { layout, lexicon }: Segmented): string {
  if (attendee.entry && isEntryOf(attendee.entry, attendee)) return attendee.entry.name;
  const [first, second] =
    attendee.source === 'correction'
      ? peopleOf(partsAt(unwrapped(layout.text, attendee), 0, lexicon))
      : namesIn(layout.text, attendee, lexicon);
  return first && !second ? first.name : sliceOf(layout.text, attendee);
}

/** Resolves a printed name to one of the attendees. */
export function attendeeFinder(
  attendees: readonly AttendeeAnnotation[],
  segmented: Segmented,
): (name: string) => AttendeeAnnotation | undefined {
  const find = personFinder(
    attendees.map((each, i) => {
      const verbatim = sliceOf(segmented.layout.text, each.entry?.span ?? each);
      return { id: `${i}`, name: nameOf(each, segmented), verbatim, title: titleOf(each.entry, segmented) };
    }),
  );
  return (name) => attendees[Number(find(name) ?? -1)];
}

/** The entry of an attendee. `others` are the other attendees, in printed order. */
export function entryOf(attendee: AttendeeAnnotation, others: readonly Span[], segmented: Segmented): NameSpan {
  const { entry: listed } = attendee;
  if (listed && isEntryOf(listed, attendee)) return listed;
  const near = entryAround(attendee, others, segmented);
  const name = near && sameSpan(near.nameSpan, attendee) ? near.name : nameOf(attendee, segmented);
  if (listed && isSameName(listed.name, name)) return listed;
  const isInName = (title: Span): boolean =>
    overlap(title, attendee) > 0 && name.includes(sliceOf(segmented.layout.text, title));
  const titles = (titleOf(listed, segmented) ? listed : near)?.titles.filter((title) => !isInName(title)) ?? [];
  return {
    name,
    nameSpan: attendee,
    span: hull([attendee, near?.span ?? attendee, listed?.span ?? attendee]),
    titles: titleOf({ titles }, segmented) ? titles : officeAfter(attendee, others, segmented),
    remarks: near?.remarks ?? [],
    party: listed?.party ?? near?.party ?? null,
    organization: listed?.organization ?? near?.organization ?? null,
    initials: null,
  };
}

/** Without forms of address, and without remarks on when or whether the person came. */
export function titleOf(entry: Pick<NameSpan, 'titles'> | undefined, { layout, lexicon }: Segmented): string | null {
  const titles = (entry?.titles ?? []).map((title) => beforeRemark(sliceOf(layout.text, title), lexicon));
  return titles.filter((title) => title !== '' && !isFormOfAddress(fold(title), lexicon)).join(', ') || null;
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
function officeAfter(name: Span, others: readonly Span[], { layout, lexicon }: Segmented): Span[] {
  const { start, end } = textAfter(name, others, layout.text);
  const office = [...layout.text.slice(start, end).matchAll(/\t([^\t]{1,120})/gu)].find(
    ([, cell = '']) =>
      !cell.includes(':') &&
      !isFormOfAddress(fold(cell.trim()), lexicon) &&
      roleInfoOf([cell.trim()], 'people', lexicon).explicit,
  );
  return office
    ? [trimmed(layout.text, { start: start + office.index, end: start + office.index + office[0].length })]
    : [];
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
