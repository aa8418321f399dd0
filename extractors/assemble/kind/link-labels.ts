// Reads the words of a link or the title of a web page, in any language: "Referater 2024", "Agenda, 12 March 2024".

import { lexicons } from '../../languages/languages.ts';
import { findDates } from '../../text/dates.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase } from '../../text/phrases/matcher.ts';
import { kindMatchers } from './matchers.ts';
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

function kindOfWords(words: string): LabelKind {
  // The word lists have the singular, and a list is headed by the plural.
  const forms = [
    words,
    words.replaceAll(/(?<=\p{L}{3})\p{L}(?!\p{L})/gu, ''),
    words.replaceAll(/(?<=\p{L}{5})\p{L}{2}(?!\p{L})/gu, ''),
  ];
  const text = forms.join(' | ');
  const matchers = lexicons.map(kindMatchers);
  const titles = matchers.flatMap((each) => findPhrases(each.titles, text).map(({ meaning }) => meaning));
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
