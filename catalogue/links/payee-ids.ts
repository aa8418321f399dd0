// Gives all spellings of a payee one id: "Holm & Sons, Inc." and "HOLM AND SONS" are `holmsons`.
import { payeeWords, withoutStops } from '#extractors/assemble/details/payees/words.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { fold, withoutAccents } from '#extractors/text/folding.ts';

/** Letters. A shorter word at the start of a name is more likely its initials than a legal form. */
const minLeadingForm = 3;

/** Only case, punctuation and the legal form are ignored, so that similar names stay apart. */
export function payeeIdOf(name: string, language: string): string | null {
  const lexicon = lexiconFor(language);
  const { forms } = payeeWords(lexicon);
  const { general, payees } = lexicon.language;
  const all =
    withoutStops(fold(name.normalize('NFC')).replaceAll(/(?<=\p{L}{2})\./gu, ' ')).match(/[\p{L}\p{N}/']{1,60}/gu) ??
    [];
  const words = all.filter((word) => !general.and.includes(word));
  const isLeading = (word: string): boolean =>
    payees.articles.includes(word) || (forms.has(word) && word.length >= minLeadingForm);
  const own = words.slice(
    words.findIndex((word) => !isLeading(word)),
    words.findLastIndex((word) => !forms.has(word)) + 1,
  );
  return withoutAccents((own.length > 0 ? own : all).join('').replaceAll(/[/']/gu, '')) || null;
}
