// Chooses and weighs the words of a search for partial matches. The website gets the source text of these functions,
// so each may use only its arguments and what browsers have.

/** The words of one language that say little about a subject, in lowercase. */
export interface MinorWords {
  /** Stop words and question words, also without their accents. */
  readonly ignored: readonly string[];
  /** Those of them that are never a name: "when". */
  readonly questions: readonly string[];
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
  findMarked: typeof markedByCapitals,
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
    !/^\p{Lu}(?:[./&-]\p{Lu}){1,9}$/u.test(text) &&
    (ignored.has(lower(text)) || wordsIn(text).every((word) => ignored.has(word) || /^\p{L}$/u.test(word)));
  const withoutGenitive = (text: string): string => text.replace(/['’]s$/iu, '');
  const questions = new Set(own.flatMap((code) => lists[code]?.questions ?? []));
  const kindOf = (text: string): TypedWord['kind'] => {
    if (!isIgnored(text)) return 'subject';
    if (questions.has(lower(text))) return 'question';
    return text.length === 1 && !ignored.has(lower(text)) ? 'letter' : 'stop';
  };
  const marked = findMarked(
    typed.map((piece) => {
      const text = withoutGenitive(withoutPunctuation(piece));
      return { piece, text, kind: piece.includes('"') ? 'subject' : kindOf(text) };
    }),
  );

  const sought = typed.flatMap((piece, group): SoughtWord[] => {
    if (piece.includes('"')) return [{ group, text: piece, isShortened: false, role: 'required' }];
    const whole = withoutPunctuation(piece);
    const name = withoutGenitive(whole);
    // The index has no capitals, so most of what matches "May" is "may", and is no result by itself.
    if (marked[group]) return [{ group, text: name, isShortened: name !== whole, role: 'common' }];
    if (isIgnored(whole)) return [];
    // "l'école" and "clerk's", but not the alternatives of an OR.
    const parts = /\s/.test(whole) ? [whole] : whole.split(/['’]/);
    const isKept = (part: string): boolean => !isIgnored(part);
    const kept = parts.slice(parts.findIndex(isKept), parts.findLastIndex(isKept) + 1);
    // What is left is parsed again, where a leading hyphen would exclude it and a star alone is an error.
    const rest = withoutPunctuation(kept.join("'"));
    const isShortened = kept.length < parts.length && rest !== '';
    const text = isShortened ? rest : whole;
    return [{ group, text, isShortened, role: common.has(stemOf(lower(text))) ? 'common' : 'main' }];
  });
  const distinct = sought.filter(({ text }, at) => sought.findIndex((one) => lower(one.text) === lower(text)) === at);
  if (distinct.some(({ role }) => role !== 'common')) return distinct;
  const areAllMarked = distinct.every(({ group }) => marked[group]);
  return distinct.map((word) => (areAllMarked || !marked[word.group] ? { ...word, role: 'main' } : word));
}

interface TypedWord {
  /** With its punctuation. */
  readonly piece: string;
  readonly text: string;
  /** A `letter` stands alone and is no stop word. */
  readonly kind: 'subject' | 'stop' | 'question' | 'letter';
}

/**
 * Says of each word whether it would be ignored, but has capitals that make it a name, an abbreviation or a label:
 * "May fair", "IT budget", "plan B". The capitals of a sentence's start, of Title Case and of ALL CAPS say less.
 */
export function markedByCapitals(words: readonly TypedWord[]): boolean[] {
  const count = (pattern: RegExp): number => words.filter(({ text }) => pattern.test(text)).length;
  const startsSmall = (word: TypedWord | undefined): boolean => /^\p{Ll}/u.test(word?.text ?? '');
  const isAllCaps = count(/^\p{Lu}{2,99}$/u) > count(/\p{Ll}/u);
  const isSentenceCase = words.some((word) => word.kind === 'subject' && startsSmall(word));
  const isKeywords = words.filter(({ kind }) => kind !== 'subject').length === 1;
  const isQuestion = words.some(({ piece }) => piece.includes('?'));
  return words.map(({ text, kind }, at) => {
    if (kind === 'subject' || !/^\p{Lu}\p{L}{0,99}$/u.test(text)) return false;
    if (!isAllCaps && /^\p{Lu}{2,99}$/u.test(text)) return true;
    if (kind === 'question') return false;
    const [before, isLast] = [words[at - 1], at === words.length - 1];
    if (text.length === 1 && (isLast || (kind === 'letter' && text !== 'A' && text !== 'I'))) return true;
    const startsSentence = before === undefined || /[?!:]$|^\p{Ll}.{0,99}\.$/u.test(before.piece);
    if (startsSentence) return text.length > 1 && isKeywords && !isQuestion;
    // The English and Danish pronoun is always a capital.
    if (text === 'I') return isKeywords && isSentenceCase;
    return isSentenceCase || startsSmall(before) || (isKeywords && isLast);
  });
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
