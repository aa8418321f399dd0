// Tells whether a decision that minutebook reports stands for one of a key.
import { hash } from 'node:crypto';
import type { Outcome } from '#schemas/record.ts';
import type { KeyedDecision } from './key.ts';

export interface ReadDecision {
  readonly title: string;
  readonly text: string;
  readonly operative: string | null;
  readonly outcome: Outcome;
  readonly page: number;
}

/** The share of a key's words that a decision must have. */
export const minShare = 0.75;

/** A key has fewer outcomes than a record. */
const broader: Partial<Record<Outcome, readonly Outcome[]>> = {
  'adopted-amended': ['adopted'],
  elected: ['adopted'],
  noted: ['adopted'],
  recommended: ['adopted', 'referred'],
  returned: ['referred'],
};

/** In lowercase, and without diacritics. */
export function wordsOf(text: string): Set<string> {
  const plain = text.toLowerCase().replaceAll('ß', 'ss').normalize('NFKD').replaceAll(/\p{M}/gu, '');
  return new Set(plain.match(/[\p{L}\p{N}]+/gu));
}

export function shareIn(words: ReadonlySet<string>, text: ReadonlySet<string>): number {
  return words.intersection(text).size / (words.size || 1);
}

/** For each decision of the key and each row, the share of the key's words that the row has with and without its title. */
export function sharesOf(
  wanted: readonly KeyedDecision[],
  rows: readonly ReadDecision[],
): (key: number, row: number) => { whole: number; own: number } {
  const keys = wanted.map(({ words }) => wordsOf(words));
  const own = rows.map(({ text, operative }) => wordsOf(`${text} ${operative ?? ''}`));
  const whole = rows.map(({ title }, at) => wordsOf(title).union(own[at] ?? new Set<string>()));
  const share = (key: number, text: Set<string> = new Set()): number => shareIn(keys[key] ?? new Set(), text);
  return (key, row) => ({ whole: share(key, whole[row]), own: share(key, own[row]) });
}

export function agrees({ outcome }: KeyedDecision, row: ReadDecision): boolean {
  return outcome === row.outcome || (broader[row.outcome]?.includes(outcome) ?? false);
}

export function isOptional({ text }: ReadDecision, optional: readonly string[] = []): boolean {
  return optional.some((each) => wordsOf(each).isSubsetOf(wordsOf(text)));
}

/**
 * Gives each entry of a key at most one row, and returns the rows' indexes by the entries' indexes. `rank` is null for a
 * pair that does not fit. Higher ranks are paired first, compared by their first differing value.
 */
export function pairByRank<Entry, Row>(
  entries: readonly Entry[],
  rows: readonly Row[],
  rank: (entry: Entry, row: Row, key: number, at: number) => readonly (number | boolean)[] | null,
): Map<number, number> {
  const pairs = entries.flatMap((entry, key) =>
    rows.flatMap((row, at) => {
      const ranks = rank(entry, row, key, at)?.map(Number);
      return ranks ? [{ key, at, ranks }] : [];
    }),
  );
  pairs.sort((a, b) => a.ranks.map((value, place) => (b.ranks[place] ?? 0) - value).find(Boolean) ?? 0);
  const [rowOf, taken] = [new Map<number, number>(), new Set<number>()];
  for (const { key, at } of pairs) {
    if (rowOf.has(key) || taken.has(at)) continue;
    rowOf.set(key, at);
    taken.add(at);
  }
  return rowOf;
}

/** Names a reported fact without its text, so that the name can be committed. */
export function rowName({ page, text }: { readonly page: number; readonly text: string }): string {
  return `p${page}-${hash('sha256', [...wordsOf(text)].join(' ')).slice(0, 4)}`;
}
