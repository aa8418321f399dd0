// Finds the words that one reading of a text has and another lacks. Spacing, case and punctuation are ignored.
import type { Span } from './offsets.ts';

export interface TextWord extends Span {
  /** In lowercase, with its diacritics. */
  readonly key: string;
}

/** Words on each side that a change of spacing may join, as in a letter-spaced heading. */
const maxJoined = 40;

export function wordsIn(text: string): TextWord[] {
  return Array.from(text.matchAll(/[\p{L}\p{M}]{1,200}|\p{N}{1,200}/gu), ({ 0: word, index }) => ({
    start: index,
    end: index + word.length,
    key: word.normalize('NFKC').toLowerCase().replaceAll(' ', ''),
  }));
}

/** In any order. Each occurrence counts, so that a name is new in a complaint although it was in the attendance list before. */
export function addedWords<Word extends TextWord>(before: readonly string[], now: readonly Word[]): Word[] {
  const keys = now.map(({ key }) => key);
  const surplus = new Map<string, number>();
  const count = (key: string, by: number): void => void surplus.set(key, (surplus.get(key) ?? 0) + by);
  for (const key of keys) count(key, 1);
  for (const key of before) count(key, -1);
  const isSurplus = (key: string): boolean => (surplus.get(key) ?? 0) > 0;
  if (!keys.some(isSurplus)) return [];

  const missing = new Set(before.filter((key) => (surplus.get(key) ?? 0) < 0));
  const earlier = new Map(
    Array.from(runsOf(before, missing), ([from, to]) => [before.slice(from, to).join(''), before.slice(from, to)]),
  );
  const respaced = new Set<number>();
  for (const [from, to] of earlier.size > 0 ? runsOf(keys, new Set(keys.filter(isSurplus))) : []) {
    const run = keys.slice(from, to);
    const old = earlier.get(run.join(''));
    const isFree = old && run.every((_, i) => !respaced.has(from + i));
    if (!isFree || !run.every(isSurplus) || !old.every((key) => (surplus.get(key) ?? 0) < 0)) continue;
    for (const key of old) count(key, 1);
    for (const [i, key] of run.entries()) {
      count(key, -1);
      respaced.add(from + i);
    }
  }

  // Of several occurrences, the new ones are those with other neighbours than before.
  const pairs = new Set(before.map((key, i) => `${key} ${before[i + 1]}`));
  const familiarity = (i: number): number => [i - 1, i].filter((at) => pairs.has(`${keys[at]} ${keys[at + 1]}`)).length;
  const added = new Set<number>();
  const candidates = [...keys.keys()].filter((i) => !respaced.has(i) && isSurplus(keys[i] ?? ''));
  for (const i of candidates.sort((a, b) => familiarity(a) - familiarity(b))) {
    if (isSurplus(keys[i] ?? '')) added.add(i);
    count(keys[i] ?? '', -1);
  }
  return now.filter((_, i) => added.has(i));
}

/** Whether `now` has all the words of `before` in their order, perhaps with others between them. */
export function followInOrder(before: readonly string[], now: readonly string[]): boolean {
  let found = 0;
  for (let at = 0; at < now.length && found < before.length;) {
    const [own, other] = sameLetters(before, found, now, at);
    found += own;
    at += other || 1;
  }
  return found === before.length;
}

/** How many words from `from` and from `at` on spell the same, or none. Figures are never joined: 5.00 is not 500. */
function sameLetters(before: readonly string[], from: number, now: readonly string[], at: number): [number, number] {
  let [own, other, left, right] = [1, 1, before[from] ?? '', now[at] ?? ''];
  while (left !== right) {
    const isShorter = right.startsWith(left);
    const next = isShorter ? before[from + own++] : left.startsWith(right) && now[at + other++];
    if (!next || /\p{N}/u.test(left + next)) return [0, 0];
    if (isShorter) left += next;
    else right += next;
  }
  return [own, other];
}

/** The start and end of each run of adjacent words that are all `wanted`. */
function* runsOf(keys: readonly string[], wanted: ReadonlySet<string>): Generator<[number, number]> {
  for (const from of keys.keys())
    for (let to = from + 1; to <= from + maxJoined && wanted.has(keys[to - 1] ?? ''); to++) yield [from, to];
}
