// Closes the entries of an agenda that may announce closed business. An agenda may give an item another title and another
// number, so if its minutes withhold anything, only the entries that they show to be public stay so.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { paperKinds } from '#catalogue/links/papers/documents.ts';
import { specificStems } from '#catalogue/links/papers/matcher.ts';
import { keyWords, readName, stemsOf } from '#catalogue/links/papers/names.ts';
import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import { type Reason, withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { entryKey } from '#pipeline/stages/edits/added-corrections.ts';
import type { Item } from '#schemas/record.ts';
import { closedSince } from '../closures.ts';
import { keyOf, type Meeting, type Protection } from '../meeting.ts';
import { spanOf } from '../relation.ts';

/** By the id of each agenda of a meeting with closed business: the ids of the preferred documents of its minutes. */
export function minutesOfAgendas(db: DatabaseSync): Map<string, string[]> {
  const rows = rowsOf<{ agenda: string; minutes: string; closes: number }>(
    db,
    `WITH agendas AS (SELECT id, meeting_key FROM meetings JOIN documents USING (id) WHERE kind = 'agenda'
        UNION SELECT d.id, m.meeting_key FROM paper_links l JOIN documents d ON d.id = l.paper JOIN meetings m ON m.id = l.meeting
          WHERE d.kind = 'agenda' AND l.attachment IS NULL)
      SELECT a.id AS agenda, m.id AS minutes, o.is_closed OR o.withheld_items <> '[]' AS closes
        FROM agendas a JOIN meetings m USING (meeting_key) JOIN documents d ON d.id = m.id JOIN link_openings o ON o.document = m.id
        WHERE m.preferred AND d.kind NOT IN ${paperKinds} ORDER BY 1, 2`,
  );
  const groups = [...Map.groupBy(rows, ({ agenda }) => agenda)].filter(([, own]) => own.some(({ closes }) => closes));
  return new Map(groups.map(([agenda, own]) => [agenda, own.map(({ minutes }) => minutes)]));
}

interface Business {
  readonly source: Meeting;
  readonly item: Item;
  readonly reason: Reason | undefined;
  readonly title: ReadonlySet<string>;
  /** The stems of its title and its text. */
  readonly words: ReadonlySet<string>;
}

function businessOf(source: Meeting): Business[] {
  const { record, text } = source;
  const reasons = withheldItems(record, closuresOf(record, text));
  return record.items.map((item) => ({
    source,
    item,
    reason: reasons.get(item.id) ?? (record.supplied?.restricted ? 'closed-document' : undefined),
    title: stemsOf(keyWords(item.title)),
    words: stemsOf(keyWords(`${item.title} ${sliceOf(text, spanOf(item))}`)),
  }));
}

export function closedEntries(agenda: Meeting, minutes: readonly Meeting[]): Protection[] {
  const business = minutes.flatMap(businessOf);
  const closed = business.filter(({ reason }) => reason !== undefined);
  const [first] = closed;
  // Minutes that are wholly closed say nothing about the single entries.
  if (first === undefined || business.every(({ reason }) => reason === 'closed-document')) return [];
  const since =
    closed
      .map(({ source, item }) => closedSince(source, item.id))
      .sort()
      .at(-1) ?? '';
  const inherited = (...subject: unknown[]): Protection['inherited'] => ({
    document: first.source.record.id,
    key: entryKey(keyOf(...subject), since),
  });
  const entries = businessOf(agenda);
  const open = business.filter(({ reason }) => reason === undefined);
  const closedSubjects = closed.map(({ item }) => specificStems(readName(item.title), agenda.record.language));
  const shown = new Set<string | null>();
  for (const entry of entries) {
    const { id, parent, title } = entry.item;
    const subject = specificStems(readName(title), agenda.record.language);
    /** The share of their words that the titles have in common, or -1 if the item lacks a word of the entry's subject. */
    const overlap = (other: Business): number =>
      subject.isSubsetOf(other.words)
        ? entry.title.intersection(other.title).size / Math.max(1, entry.title.union(other.title).size)
        : -1;
    // Only a part of a public entry may be one that the minutes have under another title.
    const needed = Math.max(shown.has(parent) ? -1 : 0, ...closed.map(overlap).filter((share) => share > 0));
    const isAnnounced = closed.some(
      (other) => entry.title.size > 0 && entry.title.isSubsetOf(other.title) && other.item.number === entry.item.number,
    );
    // The entry of a closed item may have been read as more text of the one before it.
    const mentioned = closedSubjects.filter((stems) => stems.isSubsetOf(entry.words));
    const matches = (other: Business): boolean =>
      overlap(other) > needed && mentioned.every((stems) => stems.isSubsetOf(other.words));
    if (!isAnnounced && open.some(matches)) shown.add(id);
  }
  const opened = since === '' ? (agenda.record.review?.openedItems ?? []) : [];
  const doubtful = entries.filter(({ item }) => !shown.has(item.id));
  if (doubtful.length === 0 && entries.every(({ reason }) => reason === undefined)) {
    // The entry may not have been read as one.
    const text = ` ${keyWords(agenda.text).join(' ')} `;
    const printed = closed.find(
      ({ item }) =>
        entries.length === 0 ||
        (readName(item.title).subject !== '' && text.includes(` ${readName(item.title).words.join(' ')} `)),
    );
    return printed ? [{ inherited: inherited(), quote: printed.item.title, isUnplaced: true }] : [];
  }
  return doubtful
    .filter(({ item, reason }) => reason === undefined && !opened.includes(item.id))
    .map(({ item: { id, number, title } }) => ({
      inherited: inherited(id, title),
      quote: `${number ?? ''} ${title}`.trim(),
      closed: [id],
    }));
}
