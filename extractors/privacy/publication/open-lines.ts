// Decides which printed lines of a meeting are public. If anything is closed, only lines known to be open are.

import { overlap } from '#extractors/annotations/spans.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { pdfPageOf } from '#extractors/layout/geometry/logical-pages.ts';
import type { FurnitureKind, Layout, Line } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import type { ClosedParts } from './closed-parts.ts';
import type { Remark } from './closed-remarks.ts';
import { contentsLines } from './contents-lines.ts';

export interface OpenLines {
  /** Something is closed, so whatever has no words may be closed too. */
  readonly hasClosed: boolean;
  readonly lines: ReadonlySet<Line>;
  /** The open item to which a line belongs. */
  readonly items: ReadonlyMap<Line, Item>;
}

/** A volume's index describes its other meetings, and comments are no part of the minutes. */
const neverOpen: ReadonlySet<FurnitureKind> = new Set(['index', 'comment']);
/** These belong to the text of their own page. */
const pageNotes: ReadonlySet<FurnitureKind> = new Set(['footnote', 'margin', 'struck', 'table-header', 'watermark']);
/** Words of a label such as "Members present:". */
const maxLabelWords = 3;

export const lineSpan = ({ words }: Line): Span => ({ start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 });
const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/\P{L}/gu, '');

/** `open` is the record without its closed parts. */
export function openLinesOf(
  record: MinutesRecord,
  open: MinutesRecord,
  { isClosed, withheldItems, hasClosed }: ClosedParts,
  remarks: readonly Remark[],
  layout: Layout,
): OpenLines {
  const items = new Map(open.items.flatMap((item) => itemLines(layout, item).map((line) => [line, item] as const)));
  if (!hasClosed && remarks.length === 0) {
    const excluded = layout.furniture.filter(({ kind }) => neverOpen.has(kind)).map(({ line }) => line);
    return { hasClosed: false, lines: new Set(layout.lines).difference(new Set(excluded)), items };
  }
  const closed = closedLines(record, open, isClosed, layout);
  const contents = contentsLines(layout, open, withheldItems).filter((line) => isHarmless(line, open));
  // A remark may share its line with a public fact, such as the starting time, or with the start of an item.
  const telling = remarks.flatMap((remark) => (remark.isBare ? [] : linesIn(layout, remark)));
  const body = new Set([...items.keys(), ...headerLines(open, layout), ...contents]).difference(
    new Set([...closed, ...telling]),
  );
  const furniture = openFurniture(layout, body, closed).filter((line) => isHarmless(line, record));
  return { hasClosed: true, lines: new Set([...body, ...furniture]), items };
}

function itemLines(layout: Layout, item: Item): Line[] {
  const facts = [item, ...item.sections, ...item.decisions, ...item.votes, ...item.attachments];
  const spans = facts.flatMap(({ evidence }) => evidence).filter(({ end }) => end <= layout.bodyEnd);
  // Evidence leaves out an item's number, its case number and the headings of its sections.
  const start = item.evidence[0]?.start ?? Infinity;
  const end = item.sections.flatMap(({ evidence }) => evidence).reduce((last, span) => Math.max(last, span.end), start);
  return [...spans, ...(end <= layout.bodyEnd ? [{ start, end }] : [])].flatMap((span) => linesIn(layout, span));
}

/** The lines of withheld items, of the sections and attachments that the view drops, and of attached closed pages. */
function closedLines(
  record: MinutesRecord,
  open: MinutesRecord,
  isClosed: ClosedParts['isClosed'],
  layout: Layout,
): Set<Line> {
  const partsOf = ({ items, attachments }: MinutesRecord) => [
    ...attachments,
    ...items.flatMap((item) => [item, ...item.sections, ...item.attachments]),
  ];
  const keyOf = (part: ReturnType<typeof partsOf>[number]): string =>
    'id' in part ? part.id : JSON.stringify(part.evidence);
  const kept = new Set(partsOf(open).map(keyOf));
  const dropped = partsOf(record).filter((part) => !kept.has(keyOf(part)));
  const appended = dropped.flatMap((part) => ('appended' in part && part.appended) || []);
  const lines = layout.lines.filter((line) => {
    const [span, page] = [lineSpan(line), pdfPageOf(layout, line.page)];
    if (appended.some(({ pageStart, pageEnd }) => pageStart <= page && page <= pageEnd)) return true;
    if (span.start >= layout.bodyEnd) return record.review?.closedText.some((text) => overlap(text, span) > 0);
    return line.words.some(({ start, end }) => isClosed({ start, end, page }));
  });
  return new Set([...lines, ...dropped.flatMap(({ evidence }) => evidence.flatMap((span) => linesIn(layout, span)))]);
}

/** Lines with public facts of the meeting, and the labels before them. */
function headerLines(open: MinutesRecord, layout: Layout): Line[] {
  const { meeting, attendance, attendanceChanges, attachments } = open;
  const cleared = new Set(Object.entries(meeting).flatMap(([field, value]) => (value === null ? field : [])));
  const evidence = [
    ...Object.entries(meeting.evidence).flatMap(([field, list]) => (cleared.has(field) ? [] : (list ?? []))),
    ...attendance.flatMap((person) => person.evidence.slice(0, 1)),
    ...[...attendanceChanges, ...attachments].flatMap((fact) => fact.evidence),
  ];
  const known = new Set(attendance.flatMap(({ verbatim }) => verbatim.split(' ').map(lettersOf)));
  // Further lines about a person may be agenda entries, so they must say nothing new.
  const mentions = attendance
    .flatMap((person) => person.evidence.flatMap((span) => linesIn(layout, span)))
    .filter(({ words }) => words.every(({ word }) => known.has(lettersOf(word.text))));
  const facts = new Set([...evidence.flatMap((span) => linesIn(layout, span)), ...mentions]);
  const body = layout.blocks.flatMap(({ lines }) => lines);
  return body.filter((line, index) => {
    const isFact = (offset: number): boolean => facts.has(body[index + offset] ?? line);
    const isShort = line.words.length <= maxLabelWords && !/\d/u.test(line.text);
    // Without a colon, a short line after a hidden one may be the end of an agenda entry.
    const isLabel =
      isShort && (line.text.endsWith(':') ? isFact(1) || isFact(2) : isFact(1) && (index === 0 || isFact(-1)));
    return (facts.has(line) || isLabel) && isHarmless(line, open);
  });
}

function isHarmless({ text }: Line, { language }: MinutesRecord): boolean {
  const signal = signalOf(text, language, 'meta');
  return signal === null || signal.bare || isOpening(signal);
}

/** A running header may name the item of its page, so it must also be on a page without closed business. */
function openFurniture(layout: Layout, body: ReadonlySet<Line>, closed: ReadonlySet<Line>): Line[] {
  const pagesOf = (lines: Iterable<Line>): Set<number> => new Set(Array.from(lines, ({ page }) => page));
  const hidden = layout.blocks.flatMap(({ lines }) => lines).filter((line) => !body.has(line));
  const withoutClosed = pagesOf(body).difference(pagesOf(closed));
  const allOpen = withoutClosed.difference(pagesOf(hidden));
  const running = layout.furniture.filter(({ kind, line }) => kind === 'running-line' && withoutClosed.has(line.page));
  const texts = new Set(running.map(({ line }) => lettersOf(line.text)));
  return layout.furniture
    .filter(({ kind, line }) => {
      if (kind === 'running-line') return texts.has(lettersOf(line.text));
      return kind === 'page-number' || (pageNotes.has(kind) && allOpen.has(line.page));
    })
    .map(({ line }) => line)
    .filter((line) => !closed.has(line));
}
