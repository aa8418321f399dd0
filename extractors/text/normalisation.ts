// Removes differences of spelling before texts are compared. Unlike `fold`, this changes offsets.
import { plainLetters } from './international.ts';

/** `NFKD` also expands ligatures and superscripts. */
export function withoutDiacritics(text: string, form: 'NFD' | 'NFKD' = 'NFD'): string {
  return /[^ -~]/u.test(text) ? text.normalize(form).replace(/\p{M}/gu, '') : text;
}

/** Lowercase without diacritics and soft hyphens: `Sønderbæk Café` → `sonderbaek cafe`. */
export function normaliseText(text: string): string {
  return withoutDiacritics(text, 'NFKD')
    .toLowerCase()
    .replace(/[øæß\u00AD]/gu, plainLetter);
}

/** Also ignores what varies between spellings of a name: `O’Neil-Łuk` → `oneilluk`. */
export function normaliseName(name: string): string {
  return normaliseText(name).replace(/[đł\u200B'’‐-]/gu, plainLetter);
}

/** Joins the letters of a spaced title: `p r o t o k o l l` → `protokoll`. */
export function withoutLetterSpacing(text: string): string {
  return text.replace(/(?<!\S)\p{L}(?: \p{L}){3,40}(?![\p{L}\d'’])/gu, (letters) => letters.replaceAll(' ', ''));
}

function plainLetter(character: string): string {
  return plainLetters.get(character) ?? '';
}
