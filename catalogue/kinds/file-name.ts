// Reads what the name of a file says about its kind: "2024-03-12_Agenda.pdf", "BoardMin0312.doc".
import { kindMatchers } from '#extractors/assemble/kind/matchers.ts';
import { titlesIn } from '#extractors/assemble/kind/title.ts';
import { fallbackLexicon, lexiconFor } from '#extractors/languages/languages.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { hasSettledKind } from '#pipeline/stages/edits/kept-kind.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';

/** Null if it says nothing, or names an appendix to minutes. */
export function namedKind({ file, language }: Pick<MinutesRecord, 'file' | 'language'>): DocumentKind | null {
  const stem = file.name.normalize('NFC').replace(/\.[a-z\d]{2,5}$/iu, '');
  return titledKind(stem.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' '), language);
}

export function titledKind(title: string, language: MinutesRecord['language']): DocumentKind | null {
  const words = fold(title.replaceAll(/\P{L}+/gu, ' ')).trim();
  const lexicons = [...new Set([lexiconFor(language), fallbackLexicon])];
  const titles = lexicons.flatMap((lexicon) => titlesIn(words, lexicon));
  const isMinutes =
    titles.some((title) => title === 'minutes' || title === 'decision-list') ||
    lexicons.some((lexicon) => hasPhrase(kindMatchers(lexicon).abbreviations, words));
  if (isMinutes) return titles[0] === 'other' ? null : 'minutes';
  return titles.some((title) => title !== 'other') ? 'agenda' : titles[0] === 'other' ? 'other' : null;
}

/** False if the catalogue is sure to give the document the kind of its record. */
export function mayBeMisjudged(record: MinutesRecord): boolean {
  if (hasSettledKind(record)) return false;
  return isPaperKind(record.documentKind) || record.attendance.length < 2 || isPaperKind(namedKind(record));
}
