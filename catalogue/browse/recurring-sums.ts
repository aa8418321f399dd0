// Finds the unconfirmed sums with the same words and item title as one of them, so that one answer settles them all.
//
//   Approved the bills of March in the amount of $212,400.16.      Approved the bills of May in the amount of $98,020.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { type LookAlike, lookAlike } from '#schemas/edits/look-alikes.ts';
import { rowsOf } from '../check-up/rows.ts';
import { aroundAmount, fixedWords, wordingOf } from '../look-alikes/wording.ts';
import { largestQuery, type SumRow, sumRows, totalOf } from './largest-sums.ts';
import { typedText } from './parameters.ts';

/** Fewer words do not say what a sum is for. */
const minWords = 3;

export const recurringSumsQuery = largestQuery
  .pick({ organization: true, body: true, year: true, from: true, until: true, currency: true })
  .extend({ id: typedText.describe('of one of the largest sums') });

export const recurringSums = z.object({
  total: z.number(),
  lookAlikes: z
    .array(lookAlike)
    .describe(
      'largest first, the sum itself included. Posted to /v1/look-alikes, they are counted; with the `kind` `other`, left out',
    ),
});
export type RecurringSums = z.infer<typeof recurringSums>;

interface Setting extends Pick<LookAlike, 'name' | 'textSha256'> {
  readonly id: string;
  readonly language: string;
}

/** Closed items and reviewed meetings are left out, because look-alikes never change them. */
export function listRecurringSums(db: DatabaseSync, query: z.infer<typeof recurringSumsQuery>): RecurringSums {
  const open = sumRows(db, query).filter(({ isConfirmed, start }) => !isConfirmed && start !== null);
  const example = open.find(({ id }) => id === query.id);
  const peers = open.filter(({ status, reason }) => status === example?.status && reason === example.reason);
  // Its kind is not what keeps such a sum out, so setting that would change nothing.
  if (example?.reason && !['other', 'part', 'income', 'fee'].includes(example.reason))
    return { total: 0, lookAlikes: [] };
  const byId = <Row extends { id: string }>(sql: string, ids: readonly string[]): Map<string, Row> =>
    new Map(rowsOf<Row>(db, sql, JSON.stringify([...new Set(ids)])).map((row) => [row.id, row]));
  const settings = byId<Setting>(
    `SELECT i.id, d.name, d.text_sha256 AS textSha256, d.language FROM items i JOIN documents d ON d.id = i.meeting
      WHERE i.id IN (SELECT value FROM json_each(?)) AND NOT i.closed AND d.review <> 'reviewed'`,
    peers.map(({ item }) => item),
  );
  const decisions = byId<{ id: string; text: string; hasTwin: number }>(
    `SELECT a.id, concat_ws(char(10), x.text, x.operative) AS text,
        EXISTS (SELECT 1 FROM amounts b WHERE b.decision = a.decision AND b.verbatim = a.verbatim AND b.id <> a.id) AS hasTwin
      FROM amounts a JOIN decisions x ON x.id = a.decision WHERE a.id IN (SELECT value FROM json_each(?))`,
    peers.map(({ id }) => id),
  );
  const textOf = ({ id, line, title, verbatim }: SumRow): string =>
    aroundAmount(`${decisions.get(id)?.text ?? line}\n${title}`, verbatim);
  const wordingAt = (row: SumRow, text: string): string => wordingOf(text, settings.get(row.item)?.language ?? 'und');
  // The words around a sum are often a formula, such as "not to exceed", so the title must say the same too.
  const keyOf = (row: SumRow): string | null => {
    const wording = wordingAt(row, textOf(row));
    // If a decision prints one figure twice, the words may be those of the other sum.
    if (!settings.has(row.item) || decisions.get(row.id)?.hasTwin || fixedWords(wording).length < minWords) return null;
    return JSON.stringify([wording, wordingAt(row, row.title), row.value < 0]);
  };
  const key = example && keyOf(example);
  const same = key ? peers.filter((row) => keyOf(row) === key) : [];
  const lookAlikes = same.flatMap((row): LookAlike[] => {
    const { document, date, title, start, end, status, reason } = row;
    const setting = settings.get(row.item);
    if (!setting) return [];
    const id = hash('sha256', row.id).slice(0, 12);
    const place = {
      document,
      name: setting.name,
      textSha256: setting.textSha256,
      date,
      title,
      start: start ?? 0,
      end: end ?? 0,
    };
    const kind = status === 'counted' ? 'expenditure' : reason === 'income' || reason === 'fee' ? reason : 'other';
    const before = status === 'outside' ? {} : ({ kind } as const);
    return [
      {
        id,
        ...place,
        role: 'amount',
        text: textOf(row),
        before,
        op: 'add',
        values: { kind: 'expenditure' },
        sure: true,
      },
    ];
  });
  return { total: totalOf(same), lookAlikes };
}
