// The input of closure detection. It is built from a record, so that stored records can be checked without their PDF.

import type { ClosedAnnotation } from '#extractors/annotations/annotation.ts';
import type { EarlierAccess, Printed } from '#extractors/assemble/facts.ts';
import { borrowedTitleRule } from '#extractors/assemble/titles.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Attendance, Item, Meeting } from '#schemas/record.ts';

export interface ItemText {
  readonly item: ScannedItem;
  readonly heading: Span;
  /** Up to the next heading, so it includes part headings that belong to no item. */
  readonly body: Span;
  /** End of the text that the record holds for this item. */
  readonly contentEnd: number;
}

/** A running header, footer or watermark. */
export interface Stamp {
  readonly text: string;
  /** Null if unknown. */
  readonly page: number | null;
  readonly span: Span | null;
  /** A footnote or struck text, which concerns only its own page. */
  readonly isNote?: boolean;
}

/** The parts of a record that are examined. */
export interface Scanned {
  readonly language: string;
  readonly meeting?: Pick<Meeting, 'title' | 'body'>;
  readonly attendance: readonly Pick<Attendance, 'name'>[];
  readonly items: readonly ScannedItem[];
  readonly extraction: { readonly pages: readonly { readonly number: number }[] };
}

export interface ScannedItem
  extends Pick<Item, 'id' | 'number' | 'order' | 'parent' | 'title' | 'public' | 'closedReason'>,
    Pick<Item, 'sections' | 'pageStart' | 'pageEnd' | 'evidence'> {
  readonly decisions: readonly Printed[];
  readonly attachments: EarlierAccess['attachments'];
}

export interface Source {
  readonly record: Scanned;
  readonly text: string;
  readonly header: Span;
  readonly items: readonly ItemText[];
  readonly stamps: readonly Stamp[];
  readonly layout?: Layout;
  /** The ids of the items that the table of contents or the bookmarks list, each with its row of the contents. */
  readonly listed?: ReadonlyMap<string, Span | undefined>;
  readonly closings?: readonly ClosedAnnotation[];
}

/** Without the canonical text, only the texts in the record are examined. */
export function sourceOf(given: Scanned, text: string | null): Source {
  if (text === null || given.items.some(({ evidence }) => evidence.length === 0)) return fromRecord(given);
  const bodyEnd = text.includes('\f') ? text.indexOf('\f') : text.length;
  const record = { ...given, items: given.items.map((item) => withPrintedTitle(item, text)) };
  const headings = record.items
    .map((item) => ({ item, heading: { start: item.evidence[0]?.start ?? 0, end: endOf(item.evidence) } }))
    .sort((a, b) => a.heading.start - b.heading.start);
  const items = headings.map(({ item, heading }, index) => ({
    item,
    heading,
    body: { start: heading.end, end: Math.max(heading.end, headings[index + 1]?.heading.start ?? bodyEnd) },
    contentEnd: endOf([...item.sections, ...item.decisions, ...item.attachments].flatMap(({ evidence }) => evidence)),
  }));
  const stamps = [...new Set(text.slice(bodyEnd + 1).split(/[\n\t]/u))].map((line) => ({
    text: line,
    page: null,
    span: null,
  }));
  return { record, text, header: { start: 0, end: items[0]?.heading.start ?? bodyEnd }, items, stamps };
}

function endOf(spans: readonly Span[]): number {
  return spans.reduce((last, { end }) => Math.max(last, end), 0);
}

function fromRecord(record: Scanned): Source {
  let text = '';
  const append = (lines: readonly (string | null)[]): Span => {
    const start = text.length;
    text += `${lines.filter((line) => line !== null).join('\n')}\n`;
    return { start, end: text.length - 1 };
  };
  const header = append([record.meeting?.title ?? null, record.meeting?.body ?? null]);
  const items = record.items.map((item) => {
    const heading = append([item.title]);
    const body = append(item.sections.flatMap((section) => [section.heading, section.text]));
    return { item, heading, body, contentEnd: body.end };
  });
  return { record, text, header, items, stamps: [] };
}

/** Words that a title takes from the item's text are examined only as that text. */
function withPrintedTitle(item: Scanned['items'][number], text: string): Scanned['items'][number] {
  const evidence = item.evidence.filter(({ rule }) => rule !== borrowedTitleRule);
  if (evidence.length === item.evidence.length) return item;
  return { ...item, evidence, title: text.slice(evidence[0]?.start, endOf(evidence)) };
}
