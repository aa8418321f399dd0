// Compiles the access phrases. Those of all languages apply to every document, because a wrongly detected language
// must not publish closed business. Only the short markers depend on the language.

import { type PhraseMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { fallbackLexicon, lexicons } from '../languages.ts';
import type { Lexicon } from '../lexicon.ts';
import type { AccessWords } from '../word-lists/access-words.ts';

export type PhraseKind = keyof AccessWords | 'openMarkers';

const matchers = new Map<string, PhraseMatcher<PhraseKind>>();

function cached(key: string, rows: () => [PhraseKind, string[]][]): PhraseMatcher<PhraseKind> {
  return matchers.getOrInsertComputed(key, () => phraseMatcher(rows()));
}

function rowOf(kind: keyof AccessWords): [PhraseKind, string[]] {
  return [kind, lexicons.flatMap(({ language }) => language.access[kind] ?? [])];
}

/** One list, merged over all languages. */
export function accessPhrases(kind: keyof AccessWords): PhraseMatcher<PhraseKind> {
  return cached(kind, () => [rowOf(kind)]);
}

export function lexiconFor(code: string): Lexicon {
  return lexicons.find(({ language }) => language.code === code.split('-')[0]) ?? fallbackLexicon;
}

const triggers: readonly (keyof AccessWords)[] = [
  'itemMarkers',
  'closedParts',
  'numberedParts',
  'openParts',
  'mentions',
  'recesses',
  'wholeDocument',
  'closing',
  'reopening',
];

/** Every phrase that can open or close something in a document of the given language. */
export function triggerPhrases(code: string): PhraseMatcher<PhraseKind> {
  return cached(code, () => {
    const languages = (code === 'und' ? lexicons : [lexiconFor(code)]).map(({ language }) => language);
    const markers = [...languages, fallbackLexicon.language].flatMap(({ items, access }) =>
      [...items.closed, ...access.markers].filter((marker) => !access.ambiguous.includes(marker.replace(':', ''))),
    );
    return [
      ...triggers.map(rowOf),
      ['mentions', rowOf('restrictions')[1]],
      ['markers', [...new Set(markers)]],
      ['ambiguous', languages.flatMap(({ access }) => access.ambiguous)],
      ['openMarkers', languages.flatMap(({ items }) => items.open)],
    ];
  });
}

/** Markers that are printed as a label: "Lukket:". */
export const closedLabels: ReadonlySet<string> = new Set(
  lexicons.flatMap(({ language }) => language.items.closed.filter((marker) => marker.endsWith(':'))),
);
