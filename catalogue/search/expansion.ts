// Expands query terms to FTS5 expressions and to the words to highlight.
import type { DatabaseSync } from 'node:sqlite';
import { compoundFinder } from './compounds.ts';
import { foldingLanguages, foldingsFor, foldWord } from './folding.ts';
import { searchLimits } from './limits.ts';
import type { Query, Term } from './query-syntax.ts';
import { irregularForms, otherSpellings } from './spellings.ts';
import { stemmedLanguages, stemOf } from './stems.ts';

/** The expansion of one term. */
export interface Expansion {
  readonly term: Term;
  /** Words that are the term or a form of it. */
  readonly forms: ReadonlySet<string>;
  /** Compounds that contain the term. */
  readonly compounds: ReadonlySet<string>;
  /** False for a word that no item has in any form. */
  readonly isKnown: boolean;
}

export interface ExpandedQuery extends Pick<Query, 'typed'> {
  readonly wanted: readonly (readonly Expansion[])[];
  /** For MATCH: forms only, and with compounds. Both are made of letters, digits and generated operators. */
  readonly narrow: string;
  readonly wide: string;
  /** For MATCH: any excluded term. Empty if there is none. */
  readonly unwanted: string;
}

/** Languages searched when there is no language filter. */
const allLanguages: readonly string[] = [...new Set([...stemmedLanguages, ...foldingLanguages])];

export function expandQuery(db: DatabaseSync, query: Query, language: string | null): ExpandedQuery {
  const expand = expander(db, language === null ? allLanguages : [language]);
  const wanted = query.wanted.map((terms) => terms.map(expand));
  const unwanted = anyOf(query.excluded.map(expand), false);
  const without = unwanted === '' ? '' : ` NOT (${unwanted})`;
  const all = (withCompounds: boolean): string =>
    wanted.map((group) => `(${anyOf(group, withCompounds)})`).join(' AND ');
  return {
    wanted,
    typed: query.typed,
    narrow: `(${all(false)})${without}`,
    wide: `(${all(true)})${without}`,
    unwanted,
  };
}

/** The FTS5 expression that matches any of the terms. */
export function anyOf(terms: readonly Expansion[], withCompounds: boolean): string {
  return terms.map((term) => expressionOf(term, withCompounds)).join(' OR ');
}

function expander(db: DatabaseSync, languages: readonly string[]): (term: Term) => Expansion {
  const formsOf = db.prepare(
    `SELECT word FROM search_words WHERE language = ?1 AND (stem = ?2 OR stem = ?3 OR word = ?2)
      ORDER BY items DESC, word LIMIT ?4`,
  );
  const findCompounds = compoundFinder(db);
  return (term) => {
    const forms = new Set<string>();
    const compounds = new Set<string>();
    const [word = ''] = term.words;
    if (term.kind !== 'word') return { term, forms, compounds, isKnown: true };
    let isKnown = false;
    for (const language of languages) {
      const typed = [...foldingsFor(word, language)];
      for (const folded of typed) forms.add(folded);
      const spellings = [...typed, ...otherSpellings(foldWord(word, language), language)];
      const irregular = irregularForms(foldWord(word, language), language);
      for (const folded of [...spellings, ...irregular]) {
        const stem = spellings.includes(folded) ? stemOf(folded, language) : folded;
        // Some words are over-stemmed: `budget` has `budg`, `budgettet` has `budget`. So a stem may be the
        // word itself.
        const found = formsOf.all(language, stem, folded, searchLimits.wordsPerTerm);
        isKnown ||= found.length > 0;
        for (const row of found) forms.add(String(row.word));
        for (const compound of findCompounds(folded, language)) compounds.add(compound);
      }
    }
    return { term, forms, compounds: compounds.difference(forms), isKnown: isKnown || compounds.size > 0 };
  };
}

/** Words are quoted and alphanumeric, so user input never becomes FTS5 syntax. */
function expressionOf({ term, forms, compounds }: Expansion, withCompounds: boolean): string {
  if (term.kind === 'word') {
    const words = [...forms, ...(withCompounds ? compounds : [])].slice(0, searchLimits.wordsPerTerm);
    return words.map((word) => `"${word}"`).join(' OR ');
  }
  const star = term.kind === 'prefix' ? ' *' : '';
  return [...phrasesOf(term)].map((phrase) => `"${phrase}"${star}`).join(' OR ');
}

/** The phrase under each language's folding, and with each long number also as separate groups of digits. */
export function phrasesOf({ words }: Term): ReadonlySet<string> {
  const grouped = words.map((word) =>
    /^[1-9]\d{3,17}$/.test(word) ? word.replaceAll(/\B(?=(?:\d{3}){1,5}$)/g, ' ') : word,
  );
  const variants = [
    words,
    grouped,
    ...grouped.flatMap((word, at) => (word === words[at] ? [] : [words.with(at, word)])),
  ];
  return new Set(
    variants.flatMap((variant) =>
      foldingLanguages.map((language) => variant.map((word) => foldWord(word, language)).join(' ')),
    ),
  );
}
