// Finds closures outside the items: in the document header, the printed agenda and the page furniture.
//
//   Lukket referat            ← header: closes the document
//   Lukkede punkter           ← agenda: closes the items listed below it
//   5. Salg af grund

import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import { statementsIn } from '#extractors/parse/closures/statements.ts';
import { fold } from '#extractors/text/folding.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Findings } from './findings.ts';
import { referencedItems } from './item-references.ts';
import { isTimeInVenue, noteAround } from './other-meeting.ts';
import { isEndInDoubt, resumptionIn } from './session-end.ts';
import type { ScannedItem, Source } from './source.ts';
import { taggedSignal } from './tagged-signals.ts';

/** Characters of a title that identify its agenda entry. */
const titlePrefix = 30;
const entryNumber = /^(?:[\p{L}§]{1,12}\.? ?)?(\d{1,4}(?:[./]\d{1,4})?)[.):]?(?: |$)/u;

const pageNumber = /(?:\t|[ .]{3,200})\d{1,4}$/u;

export function scanHeader(source: Source, findings: Findings): void {
  const lines = Array.from(source.text.slice(0, source.header.end).matchAll(/[^\n]{1,2000}/gu), (match) => ({
    start: match.index,
    end: match.index + match[0].length,
    folded: fold(match[0]),
  }));
  const titles = source.record.items.map((item) => ({ item, prefix: fold(item.title).slice(0, titlePrefix) }));
  const rows = source.record.items.flatMap((item) => {
    const row = source.listed?.get(item.id);
    return row ? { ...row, item } : [];
  });
  const rowsIn = (line: Span): typeof rows => rows.filter((row) => overlaps(row, line));
  const titled = lines.map(({ folded, ...line }) => {
    if (rowsIn(line).length > 0) return rowsIn(line).map(({ item }) => item);
    const entry = folded.replace(entryNumber, '');
    const isListed = (prefix: string): boolean =>
      entry === folded ? entry.slice(0, titlePrefix) === prefix : entry.includes(prefix);
    return titles.filter(({ prefix }) => isListed(prefix)).map(({ item }) => item);
  });
  const first = titled.findIndex((items) => items.length > 0);
  const last =
    first < 0 ? -1 : lines.findLastIndex(({ folded }, index) => titled[index]?.length || entryNumber.test(folded));
  let beforeAgenda = findings.active;
  for (const [index, line] of lines.entries()) {
    if (index === first) beforeAgenda = findings.active;
    const number = entryNumber.exec(line.folded)?.[1];
    const numbered = source.record.items.filter((item) => item.number === number);
    if (rowsIn(line).length > 0) for (const row of rowsIn(line)) scanRow(source, row, row.item.id, findings);
    else if (index > last && last >= 0 && isEmptyGroup(source, line, titled.flat(), findings))
      findings.add('part', line, [], itemsAfter(source, titled.flat()));
    else if (index < first || index > last) scanHeaderLine(source, line, findings);
    else scanAgendaLine(source, line, numbered.length === 1 ? numbered : (titled[index] ?? []), findings);
    if (index !== last) continue;
    // The agenda's groups end with it. A closure of the whole document goes on.
    findings.active = beforeAgenda?.scope === 'document' ? beforeAgenda : null;
    findings.inOpenPart = false;
  }
  // Contents that mark some entries as closed call the others open. One without a number would else continue the closed one.
  const marked = new Set(findings.all.flatMap(({ scope, items }) => (scope === 'item' ? items : [])));
  if (rows.some(({ item }) => marked.has(item.id)))
    for (const { item } of rows) if (item.parent === null && item.number === null) findings.open.add(item.id);
}

/**
 * True if a line below the agenda is a closed heading of it without entries: it has a page
 * number, or the minutes go on with the items that the agenda lists as open.
 */
function isEmptyGroup(
  { record, text, header }: Source,
  span: Span,
  listed: readonly ScannedItem[],
  findings: Findings,
): boolean {
  // Further lines may be closed titles without numbers.
  if (/\p{L}/u.test(text.slice(span.end, header.end))) return false;
  const line = text.slice(span.start, span.end);
  const heading = line.replace(pageNumber, '');
  const signal = signalOf(heading, record.language, 'title');
  if (signal?.kind !== 'closed-part' || !signal.bare || findings.active !== null) return false;
  const [first] = record.items;
  if (!first || !listed.includes(first) || 2 * new Set(listed).size <= record.items.length) return false;
  return heading !== line || findings.open.has(first.id);
}

/** The agenda may leave out the titles of closed items. */
function itemsAfter({ record: { items } }: Source, listed: readonly ScannedItem[]): string[] {
  const last = items.findLastIndex((item) => listed.includes(item));
  return items.slice(last + 1).flatMap(({ id, parent }) => (parent === null ? id : []));
}

function scanHeaderLine(source: Source, line: Span, findings: Findings): void {
  const { record, text } = source;
  for (const span of statementsIn(text, line, lexiconFor(record.language))) {
    const sentence = sliceOf(text, span);
    const tagged = taggedSignal(source, span);
    // Wording about one item closes nothing here unless it names that item.
    const isPlaced = tagged !== null && (tagged.kind !== 'item-marker' || referencedItems(sentence, record).length > 0);
    const listed = signalOf(sentence, record.language, 'meta');
    const signal = listed ?? (isPlaced ? tagged : null);
    const resumption = findings.active?.scope === 'session' ? resumptionIn(sentence) : null;
    const end = resumption ?? (signal?.kind === 'reopening' ? signal.at : null);
    if (end !== null) {
      const following = text.slice(span.end, line.end).split(/(?<=\.) /u);
      if (!isEndInDoubt(sentence, end, following, record.language)) findings.reopen();
      continue;
    }
    if (signal === null || isColumnTitle(sentence, text.slice(line.start, line.end))) continue;
    if (isTimeInVenue(source, span, listed)) continue;
    if (isOpening(signal)) {
      if (signal.kind !== 'open-marker' || findings.active === null) findings.reopen();
      continue;
    }
    const items = referencedItems(sentence, record);
    // "Jens Krog deltog ikke i den lukkede del" is about a person, not about the document.
    const isRemark =
      signal.kind === 'mention' && record.attendance.some(({ name }) => sentence.slice(0, signal.at).includes(name));
    const isInNote =
      findings.note?.span && overlaps(findings.note.span, span) && (listed?.kind ?? 'mention') === 'mention';
    const note = items.length === 0 && !findings.note && !findings.active && noteAround(source, line, span, listed);
    if (items.length > 0) findings.add('item', span, items);
    else if (note) {
      const before = source.items.filter(({ heading }) => heading.end < note.end).map(({ item }) => item.id);
      findings.note = findings.add('part', note, [], before);
    } else if (isInNote) continue;
    else if (signal.kind === 'whole-document') findings.add('document', span);
    else if (!isRemark) findings.close(signal.kind === 'closing' ? 'session' : 'document', span);
  }
}

/** "Saksnr | Innhold | Lukket" */
function isColumnTitle(cell: string, row: string): boolean {
  return row.split('\t').length > 2 && !/[\d:]/u.test(row) && wholeIn(accessPhrases('ambiguous'), fold(cell)) !== null;
}

/** A mark on a row of the contents is about that item, even if its heading lacks the mark. */
function scanRow({ text, record }: Source, { start, end }: Span, id: string, findings: Findings): void {
  const signal = signalOf(text.slice(start, end), record.language, 'title');
  findings.enter(id);
  if (signal === null || signal.kind === 'closing') return;
  if (isOpening(signal)) findings.reopen();
  else if (signal.kind === 'mention') findings.add('item', { start, end }, [], [id]);
  else findings.add('item', { start, end }, [id]);
}

function scanAgendaLine(source: Source, line: Span, items: readonly ScannedItem[], findings: Findings): void {
  const text = sliceOf(source.text, line);
  const signal = signalOf(text, source.record.language, 'title');
  const isEntry = items.length > 0 || entryNumber.test(text);
  const ids = items.map(({ id }) => id);
  for (const id of ids) findings.enter(id);
  if (signal === null) return;
  if (isOpening(signal)) findings.reopen();
  else if (!isEntry) findings.close('part', line);
  else if (signal.kind !== 'closing') findings.add('item', line, [], [...ids, ...referencedItems(text, source.record)]);
}

/** A stamp closes the items on its pages, or the document if it is on the first page or its page is unknown. */
export function scanStamps({ record, stamps }: Source, findings: Findings): void {
  for (const [text, copies] of Map.groupBy(stamps, (stamp) => stamp.text)) {
    const signal = signalOf(text, record.language, 'title');
    if (signal === null || isOpening(signal)) continue;
    const firstPage = record.extraction.pages[0]?.number ?? 1;
    const pages = copies.map(({ page }) => page ?? firstPage);
    const items = record.items.filter((item) => pages.some((page) => item.pageStart <= page && page <= item.pageEnd));
    findings.add(
      pages.includes(firstPage) && !copies[0]?.isNote ? 'document' : 'part',
      copies[0]?.span ?? null,
      items.map(({ id }) => id),
    );
  }
}
