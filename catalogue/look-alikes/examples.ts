// Turns the corrections of a meeting into examples: what was printed, how it was read, and what the reviewer changed.

import type { DatabaseSync } from 'node:sqlite';
import { isDeepStrictEqual } from 'node:util';
import type { LoggedCorrection } from '#extractors/annotators/corrections/log.ts';
import { changedValues } from '#extractors/assemble/typed-values.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { FactValues, Target } from '#schemas/edits/correction.ts';
import { type LookAlike, type Reading, reading } from '#schemas/edits/look-alikes.ts';
import type { SumChange } from '#schemas/edits/sum-change.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { DisputeRow } from '../tables/documents.ts';
import { comparedRoles } from './facts.ts';
import { aroundAmount } from './wording.ts';

export interface Example extends Pick<LookAlike, 'document' | 'role' | 'text' | 'title' | 'op' | 'before' | 'values'> {
  /** For a decided dispute, its key in the catalogue. */
  readonly recurrence?: string | null;
  /** As for a place. */
  readonly setting?: string | null;
}

/** All that a reviewer did to one fact. `number` is that of the latest correction. */
export interface FactChange extends Target {
  readonly op: 'add' | 'set' | 'delete';
  readonly isVerdict?: true;
  readonly number: number;
}

/** Adding a decision and then choosing its outcome is one change. */
export function factChanges(log: readonly LoggedCorrection[]): FactChange[] {
  const byFact = new Map<string, FactChange>();
  for (const { number, changes } of log)
    for (const change of changes) {
      if (change.op === 'sum')
        byFact.set(JSON.stringify([change.anchors[0], change.value]), asFactChange(change, number));
      if (change.op !== 'add' && change.op !== 'set' && change.op !== 'delete') continue;
      const key = JSON.stringify([change.role, change.anchors[0]?.page, change.anchors[0]?.box]);
      const earlier = change.op === 'set' ? byFact.get(key) : undefined;
      const values = change.values && { ...earlier?.values, ...change.values };
      byFact.set(key, { ...change, op: change.op, ...earlier, values, number });
    }
  return [...byFact.values()];
}

/** A verdict on a sum is an example for other amounts, like a change to the list of its decision. */
export function asFactChange({ decision = [], value, currency, kind, before }: SumChange, number: number): FactChange {
  return {
    op: 'set',
    role: 'decision',
    anchors: decision,
    before,
    values: { amounts: [{ value, currency, kind }] },
    number,
    isVerdict: true,
  };
}

export const quoteOf = ({ anchors }: Pick<Target, 'anchors'>): string => anchors.map(({ quote }) => quote).join(' ');

const anyValues = reading.strip();
/** Only the kind of an amount is copied, and not that of a decision. */
export const readingOf = ({ kind, ...others }: FactValues = {}): Reading =>
  anyValues.parse(reading.shape.kind.safeParse(kind).data ? { ...others, kind } : others);

/** Empty if the change cannot be copied, such as a retyped title. */
export function examplesOf(db: DatabaseSync, document: string, change: FactChange): Example[] {
  const { op, role, anchors, before = {}, values } = change;
  const [anchor] = anchors;
  if (!anchor) return [];
  const title = rowAt<{ title: string }>(db, 'SELECT * FROM items WHERE meeting = ?', document, anchor)?.title ?? null;
  const text = before.text ?? before.title ?? before.name ?? quoteOf(change);
  const example = { document, role, text, title, before: readingOf(before), values: {} };
  const decided = decidedDispute(db, document, change, anchor);
  if (decided) return [{ ...example, ...decided }];
  if (!comparedRoles.includes(role)) return [];
  if (op !== 'set') return [{ ...example, op, values: readingOf(values) }];
  const changed = changedValues(before, values);
  if (change.isVerdict) return amountExamples(db, { ...example, op }, before, values ?? {});
  const query = `SELECT d.page, d.box, (SELECT group_concat(DISTINCT v.result) FROM json_each(d.votes) j
    JOIN votes v ON v.id = j.value) AS setting FROM decisions d JOIN items i ON i.id = d.item WHERE i.meeting = ?`;
  const setting = (role === 'decision' && rowAt<Example>(db, query, document, anchor)?.setting) || null;
  if (Object.keys(changed).length === 0) return [{ ...example, op: 'accept', setting }];
  const own = { ...example, op, setting, values: readingOf(changed) };
  return [...(Object.keys(own.values).length > 0 ? [own] : []), ...amountExamples(db, own, before, changed)];
}

/** Points by which the boxes of one line can differ. */
const lineTolerance = 4;

/** The last row of a meeting that starts on or above the anchor's line. */
function rowAt<Row>(db: DatabaseSync, query: string, document: string, { page, box }: Anchor): Row | undefined {
  const sql = `SELECT * FROM (${query}) WHERE (page, box ->> 1) <= (?, ?) ORDER BY page DESC, box ->> 1 DESC LIMIT 1`;
  return rowsOf<Row>(db, sql, document, page, box[1] + lineTolerance)[0];
}

/** A decided dispute is stored as an ordinary change that has the values of one reader. */
function decidedDispute(
  db: DatabaseSync,
  document: string,
  change: FactChange,
  { page, box }: Anchor,
): Pick<Example, 'op' | 'recurrence'> | null {
  const query = `SELECT * FROM disputes WHERE document = ? AND role = ? AND decided AND page = ? AND abs((box ->> 1) - ?) < ?
    ORDER BY abs((box ->> 0) - ?)`;
  const [dispute] = rowsOf<DisputeRow>(db, query, document, change.role, page, box[1], lineTolerance, box[0]);
  if (!dispute || (change.role === 'attendee' && !dispute.text?.includes(change.before?.name ?? ''))) return null;
  const op = (['model', 'tagger'] as const).find((reader) =>
    isDeepStrictEqual(JSON.parse(dispute[reader] ?? 'null'), change.values ?? null),
  );
  return op ? { op, recurrence: dispute.recurrence } : null;
}

function amountExamples(db: DatabaseSync, decision: Example, before: FactValues, changed: FactValues): Example[] {
  const printed = [before, ...(before.operative ?? [])].map(({ text }) => text).join('\n');
  const query = `SELECT a.verbatim FROM amounts a JOIN decisions d ON d.id = a.decision JOIN items i ON i.id = d.item
    WHERE i.meeting = ?1 AND d.text IN (?2, ?2 || ' …') AND a.value = ?3 UNION ALL SELECT a.verbatim FROM item_amounts a
    JOIN decisions d ON d.item = a.item JOIN items i ON i.id = d.item WHERE i.meeting = ?1 AND d.text IN (?2, ?2 || ' …') AND a.value = ?3`;
  return (changed.amounts ?? []).flatMap(({ value, kind }): Example[] => {
    const earlier = before.amounts?.find((amount) => amount.value === value);
    const [row] = rowsOf<{ verbatim: string }>(db, query, decision.document, decision.text, value);
    if (!kind || !earlier || earlier.kind === kind || !row) return [];
    const text = aroundAmount(printed, row.verbatim);
    return [
      {
        ...decision,
        role: 'amount',
        text,
        setting: decision.text,
        before: { kind: earlier.kind ?? 'other' },
        values: { kind },
      },
    ];
  });
}
