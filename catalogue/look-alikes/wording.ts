// Compares the wording of two places, apart from what a template leaves blank: figures, months and attendees' names.
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';

const blank = '0';

export const wordsOf = (text: string): string[] => fold(text).match(/[\p{L}\p{M}]+|\p{N}+/gu) ?? [];

/** "Alma Quill moved to pay £1,200 in June." → "0 moved to pay 0 in 0" */
export function wordingOf(text: string, language: string, names?: ReadonlySet<string>): string {
  const { months } = lexiconFor(language).calendar;
  return wordsOf(text)
    .map((word) => (/^\p{N}/u.test(word) || months.has(word) || names?.has(word) ? blank : word))
    .filter((word, i, all) => word !== blank || all[i - 1] !== blank)
    .join(' ');
}

export const fixedWords = (wording: string): string[] => wording.split(' ').filter((word) => word && word !== blank);

/** Returns the Dice coefficient of the words of two wordings, from 0 to 1. */
export function similarityTo(wording: string): (other: string) => number {
  const own = new Set(fixedWords(wording));
  return (other) => {
    const words = new Set(fixedWords(other));
    return (2 * own.intersection(words).size) / Math.max(1, own.size + words.size);
  };
}

/** The words on either side of each blank: "a gift of 0 from the club" → "of 0 from". */
export function besideBlanks(wording: string): string[] {
  return wording.split(' ').flatMap((word, i, all) => (word === blank ? [all[i - 1], word, all[i + 1]].join(' ') : []));
}

/** The words that say what an amount is for: those of its clause, within a few words on either side. */
export function aroundAmount(text: string, verbatim: string): string {
  const isInNumber = (start: number): boolean =>
    /[\d.,]/u.test(text.charAt(start - 1)) || /^[.,]?\d/u.test(text.slice(start + verbatim.length));
  let at = text.indexOf(verbatim);
  while (at >= 0 && at < text.length && isInNumber(at)) at = text.indexOf(verbatim, at + 1);
  if (at < 0) return verbatim;
  const clauseEnd = /[;\n•]|\.\s(?=\p{Lu})/u;
  const before = text.slice(0, at).split(clauseEnd).at(-1) ?? '';
  const [after = ''] = text.slice(at + verbatim.length).split(clauseEnd);
  return `${before.split(' ').slice(-9).join(' ')}${verbatim}${after.split(' ').slice(0, 5).join(' ')}`.trim();
}
