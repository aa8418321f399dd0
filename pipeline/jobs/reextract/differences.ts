// Compares two records of a document and lists the facts that were added, removed or altered.
import type { MinutesRecord } from '#schemas/record.ts';
import { type Entry, type Facts, factsOf, type ItemFacts, type Plain } from './facts.ts';
import { type Keys, paired } from './pairing.ts';

/** What kind of thing changed. */
export type FactKind =
  | 'document'
  | 'meeting'
  | 'attendance'
  | 'change'
  | 'item'
  | 'section'
  | 'decision'
  | 'vote'
  | 'attachment'
  | 'history'
  | 'referral'
  | 'action';

export interface Difference {
  readonly change: 'added' | 'removed' | 'altered';
  readonly kind: FactKind;
  /** Number and title of the enclosing item; null for document-level facts. */
  readonly item: string | null;
  /** Identifies the fact by its name, title or text. */
  readonly what: string;
  /** Name of the field that was altered, null for whole facts. */
  readonly field: string | null;
  readonly before: Plain;
  readonly after: Plain;
}

/** Compares the meetings of one file by id. One that only one side has is a single difference. */
export function differencesInFile(before: readonly MinutesRecord[], after: readonly MinutesRecord[]): Difference[] {
  const whole = (change: 'added' | 'removed', { meeting, file }: MinutesRecord): Difference => {
    const what = `${meeting.date ?? 'no date'}, page ${file.part?.firstPage ?? 1}`;
    return { change, kind: 'meeting', item: null, what, field: null, before: null, after: null };
  };
  const old = new Map(before.map((record) => [record.id, record]));
  const changes = after.flatMap((record) => {
    const earlier = old.get(record.id);
    old.delete(record.id);
    return earlier ? differencesBetween(earlier, record) : whole('added', record);
  });
  return [...changes, ...Array.from(old.values(), (record) => whole('removed', record))];
}

/** Evidence, confidence and positional ids are ignored. */
export function differencesBetween(before: MinutesRecord, after: MinutesRecord): Difference[] {
  const [old, now] = [factsOf(before), factsOf(after)];
  return [
    ...altered('document', null, 'document', old.document, now.document),
    ...altered('meeting', null, 'meeting', old.meeting, now.meeting),
    ...listDifferences('attendance', null, ['name'], old.attendance, now.attendance),
    ...listDifferences('change', null, ['verbatim'], old.changes, now.changes),
    ...itemDifferences(old, now),
    ...listDifferences('attachment', null, ['name', 'reference'], old.attachments, now.attachments),
  ];
}

const itemKeys: Keys<ItemFacts> = [
  ({ own }) => JSON.stringify([own.number, own.title]),
  ({ own }) => (own.number === null ? null : JSON.stringify(own.number)),
  ({ own }) => JSON.stringify(own.title),
];

function itemDifferences(old: Facts, now: Facts): Difference[] {
  return paired(old.items, now.items, itemKeys).flatMap(([before, after]) => {
    const item = titleOf((after ?? before)?.own ?? {});
    if (before === null) return after === null ? [] : [whole('added', 'item', item, null, after.own)];
    if (after === null) return [whole('removed', 'item', item, before.own, null)];
    return [...altered('item', item, item, before.own, after.own), ...withinItem(item, before, after)];
  });
}

function withinItem(item: string, before: ItemFacts, after: ItemFacts): Difference[] {
  return [
    ...listDifferences('section', item, ['role', 'heading'], before.sections, after.sections),
    ...listDifferences('decision', item, ['text'], before.decisions, after.decisions),
    ...listDifferences('vote', item, ['motion', 'counts'], before.votes, after.votes),
    ...listDifferences('attachment', item, ['name', 'reference'], before.attachments, after.attachments),
    ...listDifferences('history', item, ['text'], before.history, after.history),
    ...listDifferences('referral', item, ['text'], before.referrals, after.referrals),
    ...listDifferences('action', item, ['text'], before.actions, after.actions),
  ];
}

/** Pairs list entries by all key fields, then by the first key field, then by position. */
export function listDifferences(
  kind: FactKind,
  item: string | null,
  fields: readonly [string, ...string[]],
  before: readonly Entry[],
  after: readonly Entry[],
): Difference[] {
  const [first] = fields;
  const keys: Keys<Entry> = [
    (entry) => JSON.stringify(fields.map((field) => entry[field] ?? null)),
    (entry) => JSON.stringify(entry[first] ?? null),
  ];
  return paired(before, after, keys).flatMap(([old, now]) => {
    const what = textOf((now ?? old)?.[first] ?? null) || kind;
    if (old === null) return [whole('added', kind, what, null, now, item)];
    if (now === null) return [whole('removed', kind, what, old, null, item)];
    return altered(kind, item, what, old, now);
  });
}

function whole(
  change: 'added' | 'removed',
  kind: FactKind,
  what: string,
  before: Plain,
  after: Plain,
  item: string | null = null,
): Difference {
  return { change, kind, item, what, field: null, before, after };
}

function altered(kind: FactKind, item: string | null, what: string, before: Entry, after: Entry): Difference[] {
  const fields = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...fields].flatMap((field): Difference[] => {
    const [old, now] = [before[field] ?? null, after[field] ?? null];
    if (JSON.stringify(old) === JSON.stringify(now)) return [];
    return [{ change: 'altered', kind, item, what, field, before: old, after: now }];
  });
}

function titleOf({ number, title }: Entry): string {
  return [number, title].filter((part) => typeof part === 'string').join(' ');
}

function textOf(value: Plain): string {
  return typeof value === 'string' ? value : '';
}
