// Scores the decisions, items, attachments and spending of one file.
import type { Outcome } from '#schemas/record.ts';
import type { FileKey } from './key.ts';
import {
  agrees,
  isOptional,
  minShare,
  pairByRank,
  type ReadDecision,
  rowName,
  shareIn,
  sharesOf,
  wordsOf,
} from './matching.ts';
import { type Finding, finding } from './scores.ts';

export interface ReadName {
  readonly text: string;
  readonly page: number;
}

export interface ReadAmount {
  readonly value: number;
  readonly counted: number;
  readonly unknown: number;
}

export interface ReadBusiness {
  readonly decisions: readonly ReadDecision[];
  readonly items: readonly ReadName[];
  readonly attachments: readonly ReadName[];
  readonly amounts: readonly ReadAmount[];
}

/** A key leaves these out, and they never count as false. */
export const neutralOutcomes: readonly Outcome[] = ['noted', 'no-decision', 'unknown'];

/** A title or name is right if its first words have this share of the key's. */
const nameMatch = { words: 25, share: 2 / 3 };

/** The share by which a sum may differ from the key's. */
export const sumTolerance = 0.01;

export function checkBusiness(key: FileKey, read: ReadBusiness): Finding[] {
  return [
    ...checkDecisions(key, read.decisions),
    ...(key.items ? checkNames('items', key.items, read.items) : []),
    ...(key.attachments ? checkNames('attachments', key.attachments, read.attachments) : []),
    ...(key.spent ? checkSpending(key.spent, read.amounts) : []),
  ];
}

function checkDecisions({ decisions: wanted, optional }: FileKey, rows: readonly ReadDecision[]): Finding[] {
  if (!wanted) return [];
  const shares = sharesOf(wanted, rows);
  const rowOf = pairByRank(wanted, rows, (decision, row, key, at) => {
    const { whole, own } = shares(key, at);
    return whole >= minShare ? [whole, agrees(decision, row), own] : null;
  });
  const keyed = wanted.map((decision, key) => {
    // One quotation may hold several decisions.
    const row = rows[rowOf.get(key) ?? rows.findIndex((_, at) => shares(key, at).own >= minShare)];
    if (!row) return finding('decisions', 'missed', key, decision.words);
    if (agrees(decision, row)) return finding('decisions', 'right', key, decision.words);
    const verdict = row.outcome === 'unknown' ? 'missed' : 'wrong';
    return finding('decisions', verdict, key, decision.words, `${decision.outcome}, not ${row.outcome}`);
  });
  const extra = unpaired(rows, rowOf).filter(
    (row) => !neutralOutcomes.includes(row.outcome) && !isOptional(row, optional),
  );
  return [...keyed, ...extra.map((row) => finding('decisions', 'false', rowName(row), row.outcome, row.text))];
}

function checkNames(measure: 'items' | 'attachments', wanted: readonly string[], rows: readonly ReadName[]): Finding[] {
  const starts = rows.map(({ text }) => wordsOf(text.trim().split(/\s+/u).slice(0, nameMatch.words).join(' ')));
  const rowOf = pairByRank(wanted.map(wordsOf), starts, (words, start) => {
    const share = shareIn(words, start);
    return share >= nameMatch.share ? [share, -start.size] : null;
  });
  return [
    ...wanted.map((name, key) => finding(measure, rowOf.has(key) ? 'right' : 'missed', key, name)),
    ...unpaired(rows, rowOf).map((row) => finding(measure, 'false', rowName(row), row.text)),
  ];
}

/** A total that is too low counts half if an amount is marked unknown. */
function checkSpending([low, high]: readonly [number, number], amounts: readonly ReadAmount[]): Finding[] {
  const total = amounts.reduce((sum, { value, counted }) => sum + (counted ? value : 0), 0);
  if (high === 0 && total === 0) return [];
  const tooLow = amounts.some(({ unknown }) => unknown) ? 'half' : 'missed';
  const verdict = total > (1 + sumTolerance) * high ? 'false' : total >= (1 - sumTolerance) * low ? 'right' : tooLow;
  return [finding('spending', verdict, 'total', `${total.toFixed(2)}, and the key has ${low} to ${high}`)];
}

function unpaired<Row>(rows: readonly Row[], rowOf: ReadonlyMap<number, number>): Row[] {
  const paired = new Set(rowOf.values());
  return rows.filter((_, at) => !paired.has(at));
}
