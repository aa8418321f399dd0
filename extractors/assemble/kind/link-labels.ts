// Reads the words of a link or the title of a web page, in any language: "Referater 2024", "Agenda, 12 March 2024".

import { lexicons } from '#extractors/languages/languages.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { kindMatchers, type Title } from './matchers.ts';
import { isOfMinutes } from './title.ts';

type LabelKind = 'minutes' | 'agenda' | 'meeting' | null;

/** The rows of a list repeat their words. */
const kinds = new Map<string, LabelKind>();
const maxKept = 10_000;

export function kindOfLabel(label: string): LabelKind {
  const words = fold(label.replaceAll(/(?<=\p{Ll})(?=\p{Lu})|\P{L}{1,300}/gu, ' ')).trim();
  if (kinds.size > maxKept) kinds.clear();
  if (!kinds.has(words)) kinds.set(words, kindOfWords(words));
  return kinds.get(words) ?? null;
}

/** The word lists have the singular, and a list is headed by the plural. */
const withSingulars = (words: string): string =>
  [
    words,
    words.replaceAll(/(?<=\p{L}{3})\p{L}(?!\p{L})/gu, ''),
    words.replaceAll(/(?<=\p{L}{5})\p{L}{2}(?!\p{L})/gu, ''),
  ].join(' | ');

const titlesIn = (text: string): Title[] =>
  lexicons.flatMap((lexicon) => findPhrases(kindMatchers(lexicon).titles, text).map(({ meaning }) => meaning));

/** "Newsletters", "Budget 2024". */
export const isPaperLabel = (label: string): boolean =>
  kindOfLabel(label) === null && titlesIn(withSingulars(fold(label))).includes('other');

function kindOfWords(words: string): LabelKind {
  const text = withSingulars(words);
  const matchers = lexicons.map(kindMatchers);
  const titles = titlesIn(text);
  if (titles.some(isOfMinutes)) return 'minutes';
  if (titles.includes('agenda')) return 'agenda';
  return matchers.some(({ sittings }) => hasPhrase(sittings, text)) ? 'meeting' : null;
}

/** Its first whole date. */
export function dateInLabel(label: string): { readonly iso: string; readonly text: string } | null {
  if (!/\d\d/.test(label)) return null;
  const folded = fold(label);
  for (const { calendar } of lexicons) {
    const [date] = findDates(folded, calendar);
    if (date?.iso) return { iso: date.iso, text: label.slice(date.start, date.end) };
  }
  return null;
}

const linkMatchers = perLexicon(({ language: { kinds, meeting } }) => ({
  bodies: listMatcher(
    meeting.names.flatMap(([role, phrases]) => (role === 'opens' || role === 'closes' ? [] : phrases)),
  ),
  archives: listMatcher(kinds.archives),
  more: listMatcher(kinds.more),
}));

/** "Archive", "Older entries", "Tidligere år". */
export const isArchiveLabel = (label: string): boolean =>
  lexicons.some((lexicon) => hasPhrase(linkMatchers(lexicon).archives, fold(label)));

/** "Load more", "Vis flere", "Next page", but not "Read more". */
export function isMoreLabel(label: string): boolean {
  const words = fold(label.slice(0, 60).replaceAll(/\P{L}{1,60}/gu, ' ')).trim();
  return lexicons.some((lexicon) =>
    findPhrases(linkMatchers(lexicon).more, words).some(({ start, end }) => start === 0 && end === words.length),
  );
}

/** The words of each body's name: "Archive of the Planning Committee" → [[planning, committee]]. */
export function bodiesInLabel(label: string): string[][] {
  const text = fold(label.slice(0, 150));
  // "Byggnadsnämnden" has an ending that the word lists lack.
  const forms = [
    text,
    text.replaceAll(/(?<=\p{L}{6})e[nt](?!\p{L})/gu, '  '),
    text.replaceAll(/(?<=\p{L}{6})[nst](?!\p{L})/gu, ' '),
  ];
  const spans = [...new Set(forms)].flatMap((form) =>
    lexicons.flatMap((lexicon) => findPhrases(linkMatchers(lexicon).bodies, form)),
  );
  const names = spans.map(({ start, end }) => {
    const before = /\p{L}{1,40} $/u.exec(text.slice(0, start))?.[0] ?? '';
    const after = /^ (?:\p{L}{1,3}[ ']){1,2}\p{L}{4,40}/u.exec(text.slice(end))?.[0] ?? '';
    const words = (before + text.slice(start, end) + after).match(/\p{L}{4,60}/gu) ?? [];
    return words.filter((word) => !kindOfLabel(word) && !isArchiveLabel(word)).join(' ');
  });
  return [...new Set(names)].filter(Boolean).map((name) => name.split(' '));
}

const months = new Map<string, boolean>();

/** Its words of three letters or more, without months. */
export function wordsInLabel(label: string): string[] {
  if (months.size > maxKept) months.clear();
  return (fold(label).match(/\p{L}{3,60}/gu) ?? []).filter((word) => {
    if (!months.has(word))
      months.set(word, dateInLabel(`12 ${word} 2020, 12. ${word} 2020, 12 de ${word} de 2020`) !== null);
    return !months.get(word);
  });
}
