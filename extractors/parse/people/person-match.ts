// Scores whether two names refer to one person, by full name, partial name, surname, first name or initials.
//
//   Anna Q. Dahl · Anna Dahl · A Q Dahl · Dahl · Anna · AQD

import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { nameParticles, nameSuffixes } from '#extractors/text/international.ts';
import { normaliseName } from '#extractors/text/normalisation.ts';
import { withinOneEdit } from '#extractors/text/similarity.ts';

/** Similarity ranks; only the order matters. */
export const fits = { same: 5, some: 4, initials: 3, surname: 2, first: 1, not: 0 } as const;

export interface NameKey {
  readonly tokens: readonly string[];
  /** `AQD` printed with the name, lower case. */
  readonly initials: string | null;
  /** The printed name is nothing but initials. */
  readonly bare: boolean;
  /** Distinguishes namesakes: the first letter of "Jr." or "sen.", or a Roman numeral. */
  readonly suffix: string | null;
}

/** The comparison key of a name without titles. */
export function nameKey(name: string, initials: string | null = null): NameKey {
  const words = name.split(/[\s.,]+/u).filter((word) => word !== '');
  const last = normaliseName(words.at(-1) ?? '');
  const isSuffix = words.length > 1 && nameSuffixes.has(last);
  const suffix = isSuffix ? last.replace(/^([js])\p{L}{1,5}$/u, '$1') : null;
  const tokens = (isSuffix ? words.slice(0, -1) : words)
    .filter((word) => /^\p{Lu}$/u.test(word) || !nameParticles.has(normaliseName(word)))
    .map(normaliseName)
    .filter((token) => token !== '');
  return { tokens, suffix, initials: initials?.toLowerCase() ?? null, bare: /^\p{Lu}{2,4}$/u.test(name) };
}

/** The similarity rank of two names. */
export function nameMatchRank(one: NameKey, other: NameKey): number {
  const rank = rankOf(one, other);
  if (rank === fits.not || (one.suffix && other.suffix && one.suffix !== other.suffix)) return fits.not;
  const sameSuffix = one.suffix === other.suffix && (one.suffix !== null || rank === fits.same);
  const sameSurname = one.tokens.at(-1) === other.tokens.at(-1);
  return rank + tieBreak * (Number(sameSuffix) + Number(sameSurname));
}

/** Added for an equal suffix or an exactly equal surname ("Hansen" beside "Hanson"); too small to change the rank. */
const tieBreak = 0.25;

function rankOf(one: NameKey, other: NameKey): number {
  if (one.bare !== other.bare) return one.bare ? initialsFit(one, other) : initialsFit(other, one);
  const [few, many] =
    one.tokens.length <= other.tokens.length ? [one.tokens, other.tokens] : [other.tokens, one.tokens];
  if (few.length === 0) return fits.not;
  if (few.length === 1) return oneWordFit(few[0] ?? '', many);
  const all = few.every((token) => many.some((candidate) => alike(token, candidate)));
  if (all) return few.length === many.length ? fits.same : fits.some;
  return initialedFit(initialsFirst(few), initialsFirst(many)) ? fits.initials : fits.not;
}

/** "Holm, J. O." in the order "J. O. Holm". */
function initialsFirst(tokens: readonly string[]): readonly string[] {
  const end = tokens.findLastIndex(({ length }) => length > 1) + 1;
  return [...tokens.slice(end), ...tokens.slice(0, end)];
}

function oneWordFit(word: string, many: readonly string[]): number {
  if (many.length === 1) return alike(word, many[0] ?? '') ? fits.same : fits.not;
  if (alike(word, many.at(-1) ?? '')) return fits.surname;
  if (alike(word, many.slice(-2).join('')) || alike(word, many.slice(-2)[0] ?? ''))
    return many.length > 2 ? fits.first : firstFit(word, many);
  return firstFit(word, many);
}

function firstFit(word: string, many: readonly string[]): number {
  return word.length > 1 && word === many[0] ? fits.first : fits.not;
}

/** `J O Holm` and `Jane Holm`: one surname, and first names that begin alike where one of them is a letter. */
function initialedFit(few: readonly string[], many: readonly string[]): boolean {
  if (!alike(few.at(-1) ?? '', many.at(-1) ?? '')) return false;
  const [a, b] = [few[0] ?? '', many[0] ?? ''];
  return a[0] === b[0] && (a.length === 1 || b.length === 1);
}

/** Bare initials against a name: those printed with it, else the first letters of its words. */
function initialsFit(bare: NameKey, named: NameKey): number {
  const letters = bare.tokens[0] ?? '';
  if (named.initials === letters) return fits.same;
  if (named.initials !== null || named.tokens.length < 2) return fits.not;
  return named.tokens.map((token) => token[0]).join('') === letters ? fits.initials : fits.not;
}

/** Equal, or within edit distance 1 if long enough. */
function alike(one: string, other: string): boolean {
  if (one === other) return true;
  return (
    one.length >= t.minFuzzyLength &&
    other.length >= t.minFuzzyLength &&
    one[0] === other[0] &&
    withinOneEdit(one, other)
  );
}

/** The index of the unique best match; null if there is none or a tie. */
export function bestFit(keys: readonly NameKey[], name: NameKey): number | null {
  let best: number = fits.not;
  let found: number | null = null;
  keys.forEach((key, index) => {
    const score = nameMatchRank(key, name);
    if (score === fits.not || score < best) return;
    found = score > best ? index : null;
    best = score;
  });
  return found;
}
