// Chooses and weighs the words of a search for partial matches. The website gets the source text of these functions,
// so each may use only its arguments and what browsers have.

/** The words of one language that say little about a subject, in lowercase. */
export interface MinorWords {
  /** Stop words and question words, also without their accents. */
  readonly ignored: readonly string[];
  /** Words that all minutes use: "motion", "council". */
  readonly common: readonly string[];
}

export interface SoughtWord {
  /** Index of its group in the query. */
  readonly group: number;
  /** As typed, without punctuation or an elided article. */
  readonly text: string;
  /** True if an article or ending was cut off, so that the group's own terms no longer apply. */
  readonly isShortened: boolean;
  /** A match needs every `required` phrase, or without one a `main` word. A `common` word only adds to its weight. */
  readonly role: 'required' | 'main' | 'common';
}

/**
 * Given each group of a query as typed, returns those that count. The stop words are those of the minutes' language, and
 * of a language in which the query is clearly written. Not all apply, since German "war" is an English noun.
 */
export function soughtWords(
  typed: readonly string[],
  language: string,
  lists: Readonly<Record<string, MinorWords>>,
  stemOf: (word: string) => string,
): SoughtWord[] {
  // Related languages share many stop words, so another one must lead by this many.
  const clearLead = 2;
  const lower = (text: string): string => text.toLowerCase().replaceAll('’', "'");
  const wordsIn = (text: string): string[] => lower(text).match(/[\p{L}\p{N}\p{M}]+/gu) ?? [];
  const withoutPunctuation = (text: string): string =>
    /[\p{L}\p{N}](?:.{0,999}[\p{L}\p{N}\p{M}*])?/su.exec(text)?.[0] ?? '';
  const all = [...new Set(typed.flatMap(wordsIn))].filter((word) => word.length > 1);
  const countIn = (code: string): number => all.filter((word) => lists[code]?.ignored.includes(word)).length;
  const asked = Object.keys(lists).reduce((best, code) => (countIn(code) > countIn(best) ? code : best), language);
  const own = [language, ...(countIn(asked) >= countIn(language) + clearLead ? [asked] : [])];
  const ignored = new Set(own.flatMap((code) => lists[code]?.ignored ?? []));
  const common = new Set(own.flatMap((code) => lists[code]?.common ?? []).map((word) => stemOf(word)));
  const isIgnored = (text: string): boolean =>
    !text.endsWith('*') &&
    (ignored.has(lower(text)) || wordsIn(text).every((word) => ignored.has(word) || /^\p{L}$/u.test(word)));
  // "IT budget" and "Plan B", but not "A roof" or "did I".
  const hasLowercase = typed.some((piece) => /\p{Ll}/u.test(piece));
  const isLabel = (text: string, group: number): boolean =>
    hasLowercase && /^\p{Lu}{1,3}$/u.test(text) && (text.length > 1 || (group > 0 && text !== 'I'));

  const sought = typed.flatMap((piece, group): SoughtWord[] => {
    if (piece.includes('"')) return [{ group, text: piece, isShortened: false, role: 'required' }];
    const whole = withoutPunctuation(piece);
    if (isLabel(whole, group)) return [{ group, text: whole, isShortened: false, role: 'main' }];
    if (isIgnored(whole)) return [];
    // "l'école" and "clerk's", but not the alternatives of an OR.
    const parts = /\s/.test(whole) ? [whole] : whole.split(/['’]/);
    const isKept = (part: string): boolean => !isIgnored(part);
    const kept = parts.slice(parts.findIndex(isKept), parts.findLastIndex(isKept) + 1);
    const isShortened = kept.length < parts.length;
    // What is left is parsed again, where a leading hyphen would exclude it.
    const text = isShortened ? withoutPunctuation(kept.join("'")) : whole;
    return [{ group, text, isShortened, role: common.has(stemOf(lower(text))) ? 'common' : 'main' }];
  });
  const distinct = sought.filter(({ text }, at) => sought.findIndex((one) => lower(one.text) === lower(text)) === at);
  const hasSubject = distinct.some(({ role }) => role !== 'common');
  return hasSubject ? distinct : distinct.map((word) => ({ ...word, role: 'main' }));
}

/**
 * Given the entries that have each word, and the number of all entries, returns the partial matches. Each has a factor
 * for its BM25 score, which is 1 if it has every word and falls most for the lack of a rare one.
 */
export function partialMatches<Id>(
  words: readonly { readonly role: SoughtWord['role']; readonly entries: ReadonlySet<Id> }[],
  entryCount: number,
): Map<Id, number> {
  // As much as a word that half of the entries have, however rare it is in this archive.
  const commonWeight = Math.log(2);
  const required = words.filter(({ role }) => role === 'required');
  const weights = new Map<Id, number>();
  for (const { entries } of required.length > 0 ? required.slice(0, 1) : words.filter(({ role }) => role === 'main'))
    for (const id of entries) if (required.every((phrase) => phrase.entries.has(id))) weights.set(id, 0);
  let total = 0;
  for (const { role, entries } of words) {
    if (entries.size === 0) continue;
    const weight = role === 'common' ? commonWeight : Math.log(1 + entryCount / entries.size);
    total += weight;
    for (const id of entries) {
      const sum = weights.get(id);
      if (sum !== undefined) weights.set(id, sum + weight);
    }
  }
  // Squared, because BM25 alone lets one word in a short title outweigh several in a text.
  for (const [id, sum] of weights) weights.set(id, (sum / total) ** 2);
  return weights;
}
