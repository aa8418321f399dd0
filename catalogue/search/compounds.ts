// Finds the derivations of a word, and the compounds that contain it in languages with closed compounds.

import type { DatabaseSync } from 'node:sqlite';
import { settingsByCode } from '#languages/compiled/settings.ts';
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';
import { foldWord } from './folding.ts';
import { searchLimits } from './limits.ts';
import { stemOf } from './stems.ts';

/** Linking elements: `spildevand|s|kloakering`. */
const linkingElements: Readonly<Record<string, readonly string[]>> = Object.fromEntries(
  settingsByCode.flatMap(({ code, search }) =>
    search.linkingElements ? [[code, ['', ...search.linkingElements]]] : [],
  ),
);

const suffixesOf = memoised((language) =>
  wordList('derivations', language).map((suffix) => foldWord(suffix, language)),
);

const frequentPartsOf = memoised((language) => {
  const words = wordList('compoundParts', language).map((word) => foldWord(word, language));
  return new Set(words.flatMap((word) => [word, stemOf(word, language)]));
});

/** Finds compounds in the vocabulary. */
export type FindCompounds = (word: string, language: string) => string[];

/**
 * Given a folded word, finds words of that language that contain it (or its stem) and whose other parts are
 * words of their own: `spildevandskloakering` for `kloakering`, but not `transport` for `sport`. For a long
 * word the other parts are not checked.
 */
export function compoundFinder(db: DatabaseSync): FindCompounds {
  const holding = db.prepare(
    `SELECT w.word FROM search_fragments f JOIN search_words w ON w.key = f.rowid
      WHERE f.word MATCH ? AND w.language = ? ORDER BY w.items DESC, w.word LIMIT ?`,
  );
  const exists = db.prepare('SELECT 1 AS found FROM search_words WHERE language = ? AND word = ?');
  const anyWord = db.prepare('SELECT 1 AS found FROM search_words WHERE language = ? LIMIT 1');
  return (word, language) => {
    const joining = linkingElements[language] ?? [];
    const stem = stemOf(word, language);
    const core = word.startsWith(stem) && stem.length >= searchLimits.compoundLetters ? stem : word;
    const frequent = frequentPartsOf(language);
    const isFrequent = frequent.has(word) || frequent.has(stem);
    if ((core.length < searchLimits.compoundLetters && !isFrequent) || anyWord.get(language) === undefined) return [];
    const isCertain = core.length >= searchLimits.compoundCertain;
    const isWord = (part: string): boolean =>
      part.length >= searchLimits.compoundRest &&
      (isCertain || frequent.has(part) || exists.get(language, part) !== undefined);
    const rows = holding.all(`"${core}"`, language, searchLimits.compoundCandidates);
    const derived = suffixesOf(language).map((suffix) => core + suffix);
    const parts: Parts = { derived, word, stem, core, language, joining, isFrequent, isWord };
    return rows
      .map((row) => String(row.word))
      .filter((candidate) => isFirstPart(candidate, parts) || isCompound(candidate, parts));
  };
}

/**
 * The reverse, for an index that is built before the query is known. Given a folded word, returns the later `parts` that a
 * word of any length may begin, and the `endings` that only a long word may begin, because their start is a guess.
 */
export function partFinder(
  vocabulary: ReadonlySet<string>,
  language: string,
): (word: string) => { parts: string[]; endings: string[] } {
  const { compoundRest, compoundLetters, unknownPart, derivationCertain } = searchLimits;
  const [joining, frequent] = [linkingElements[language] ?? [], frequentPartsOf(language)];
  const isWord = (part: string): boolean => part.length >= compoundRest && (frequent.has(part) || vocabulary.has(part));
  const stem = memoised((word) => stemOf(word, language));
  return (word) => {
    const [parts, endings]: [string[], string[]] = [[], []];
    if (joining.length === 0 || /\d/.test(word)) return { parts, endings };
    for (let at = compoundRest; at <= word.length - compoundRest; at++) {
      const [head, tail] = [word.slice(0, at), word.slice(at)];
      if (tail.length >= compoundLetters) endings.push(tail);
      if (frequent.has(stem(tail))) parts.push(stem(tail));
      if (endsAsPart(head, { joining, isWord })) {
        const short = tail.slice(0, compoundRest);
        if (tail.length >= compoundLetters) parts.push(tail);
        if (frequent.has(short) && beginsWith(tail, { word: short, core: short, joining, isWord })) parts.push(short);
      } else if (at >= unknownPart)
        for (const suffix of suffixesOf(language)) {
          const end = tail.indexOf(suffix, derivationCertain - suffix.length);
          if (end > 0) parts.push(tail.slice(0, end));
        }
    }
    return { parts, endings };
  };
}

interface Parts {
  /** The word with each derivational suffix. */
  readonly derived: readonly string[];
  readonly word: string;
  readonly stem: string;
  readonly core: string;
  readonly language: string;
  readonly joining: readonly string[];
  /** The word is listed as a frequent part of compounds. */
  readonly isFrequent: boolean;
  isWord(part: string): boolean;
}

function isCompound(candidate: string, parts: Parts): boolean {
  for (let at = candidate.indexOf(parts.core); at >= 0; at = candidate.indexOf(parts.core, at + 1)) {
    const [head, tail] = [candidate.slice(0, at), candidate.slice(at)];
    if (isDerivation(head, tail, parts)) return true;
    const isLast = stemOf(tail, parts.language) === parts.stem;
    if (isLast && isLastPart(head, parts)) return true;
    if (
      head === '' ? !isLast && beginsWith(tail, parts) : endsAsPart(head, parts) && (isLast || beginsWith(tail, parts))
    )
      return true;
  }
  return false;
}

/** `kloakering`, `separat|kloakering` and `kloakeringsplan` for `kloak`. */
function isDerivation(head: string, tail: string, parts: Parts): boolean {
  const form = parts.derived.find((derived) => tail.startsWith(derived));
  if (form === undefined) return false;
  if (head === '' || endsAsPart(head, parts)) return true;
  return (
    parts.joining.length > 0 && head.length >= searchLimits.unknownPart && form.length >= searchLimits.derivationCertain
  );
}

/** `kloakledning` for `kloak`, even if no item has `ledning` on its own. */
function isFirstPart(candidate: string, { word, joining }: Parts): boolean {
  const shorter = Math.min(word.length, candidate.length - word.length);
  return joining.length > 0 && candidate.startsWith(word) && shorter >= searchLimits.unknownPart;
}

/** `Eriken|brücke` and `Rad|weg`: the first part is often a name, or a word that no item has on its own. */
function isLastPart(head: string, { word, joining, isFrequent }: Parts): boolean {
  if (isFrequent) return head.length >= searchLimits.compoundRest;
  return (
    joining.length > 0 && word.length >= searchLimits.lastPartLetters && head.length >= searchLimits.unknownFirstPart
  );
}

/** `spildevands`: a word with an optional linking element. */
function endsAsPart(head: string, { joining, isWord }: Pick<Parts, 'joining' | 'isWord'>): boolean {
  return joining.some((joint) => head.endsWith(joint) && isWord(head.slice(0, head.length - joint.length)));
}

/** `kloakeringsplan`: the word, a linking element and another word. */
function beginsWith(
  tail: string,
  { word, core, joining, isWord }: Pick<Parts, 'word' | 'core' | 'joining' | 'isWord'>,
): boolean {
  return [word, core].some((form) =>
    joining.some((joint) => tail.startsWith(form + joint) && isWord(tail.slice(form.length + joint.length))),
  );
}
