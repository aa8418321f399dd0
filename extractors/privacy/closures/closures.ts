// Determines which items of a record are closed to the public, and why.

import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { FurnitureKind, Layout } from '#extractors/layout/model.ts';
import { confirmedContents } from '#extractors/layout/outline/outline.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { type Finding, Findings } from './findings.ts';
import { scanHeader, scanStamps } from './header-closures.ts';
import { scanItem } from './item-closures.ts';
import { applyLegends, withoutLegends } from './marked-items.ts';
import { type Scanned, type Source, type Stamp, sourceOf } from './source.ts';

type ScannedFacts = Pick<MinutesFacts, 'segmented' | 'closings'>;

interface RecordScan<Record> {
  readonly record: Record & { closures: Closure[] };
  /** By item id: the offset after which its text is that of the open meeting again. */
  readonly sessionEnds: ReadonlyMap<string, number>;
}

/** Adds `closures` to a new record and sets `public` on the items that they cover. */
export function withClosures<Record extends Scanned>(
  record: Record,
  facts: ScannedFacts,
): Record & { closures: Closure[] } {
  return scanRecord(record, facts).record;
}

/** The same record, and where its closed sessions end. */
export function scanRecord<Record extends Scanned>(
  record: Record,
  { segmented, closings }: ScannedFacts,
): RecordScan<Record> {
  const { layout } = segmented;
  const printed = { stamps: stampsOf(layout), listed: listedIn(segmented), layout, closings };
  const { found, open, ends } = scan({ ...sourceOf(record, layout.text), ...printed });
  const closed = new Set(found.flatMap(({ items }) => items));
  const suspected = new Set(found.flatMap(({ suspectedItems }) => suspectedItems));
  const marked = {
    ...record,
    items: record.items.map((item) => {
      if (closed.has(item.id)) return { ...item, public: false };
      return open.has(item.id) && !suspected.has(item.id) ? { ...item, public: item.public ?? true } : item;
    }),
    closures: found.map(({ span, ...closure }) => ({
      ...closure,
      evidence: span ? evidenceOf(layout, span, 'closure') : [],
    })),
  };
  return { record: marked, sessionEnds: found.some(({ scope }) => scope === 'document') ? new Map() : ends };
}

/** The closures of a stored record. Records from 0.1.0 list none, so theirs are detected now. */
export function closuresOf(record: MinutesRecord, text: string | null): Closure[] {
  return (
    record.closures ??
    scan(sourceOf(record, text)).found.map(({ span: _span, ...closure }) => ({ ...closure, evidence: [] }))
  );
}

function listedIn({ items, layout }: Segmented): Map<string, Span | undefined> {
  const rowOf = ({ title }: ItemSegment): Span | undefined =>
    confirmedContents(layout).find(({ row, printed }) => row && overlaps(printed ?? row.title, title))?.row?.title;
  return new Map(items.flatMap((item) => (item.isListed ? [[item.id, rowOf(item)] as const] : [])));
}

/** Furniture that speaks of the text on its own page, not of the whole document. */
const notes: ReadonlySet<FurnitureKind> = new Set([
  'footnote',
  'struck',
  'comment',
  'translation',
  'table-header',
  'enclosure',
]);

function stampsOf(layout: Layout): Stamp[] {
  const { slice } = layout.info;
  // After a volume's cover and index, the meeting's own first page counts as the first.
  const opening = slice?.indexPages.length ? layout.blocks[0]?.lines[0]?.page : undefined;
  const outside = [...(slice?.cover ?? []).map((text) => ({ text, page: null })), ...(slice?.sharedStamps ?? [])];
  const own = layout.furniture.map(({ kind, line: { text, page, words } }) => ({
    text,
    page: layout.origins[page === opening && !notes.has(kind) ? 0 : page - 1]?.page ?? page,
    span: { start: words[0]?.start ?? 0, end: words.at(-1)?.end ?? 0 },
    isNote: notes.has(kind),
  }));
  return [...own, ...outside.map((stamp) => ({ ...stamp, span: { start: 0, end: 0 }, isNote: false }))];
}

function scan(printed: Source): { found: Finding[]; open: ReadonlySet<string>; ends: ReadonlyMap<string, number> } {
  const { source, legends } = withoutLegends(printed);
  const findings = new Findings();
  scanHeader(source, findings);
  for (const entry of source.items) scanItem(source, entry, findings);
  applyLegends(source, legends, findings);
  scanStamps(source, findings);
  const found = findings.all
    .filter(
      (finding) =>
        finding === findings.active ||
        finding === findings.note ||
        finding.scope === 'document' ||
        finding.items.length + finding.suspectedItems.length > 0,
    )
    .map((finding) => {
      const items = new Set(finding.scope === 'document' ? source.record.items.map(({ id }) => id) : finding.items);
      return { ...finding, items: [...items], suspectedItems: [...new Set(finding.suspectedItems).difference(items)] };
    });
  return { found, open: findings.open, ends: findings.sessionEnds };
}
