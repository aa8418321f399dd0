// Gives each page that OCR has read its tokens and the dictionary of its language.
import type { PageModel } from '#schemas/pages.ts';
import { languageOf } from '../judgement/judgement.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { memoised } from '../text/memoised.ts';
import { type Dictionary, dictionaryOf, type WordLists } from './dictionary.ts';
import { isNonWord } from './non-words.ts';
import { type Token, tokensOf } from './tokens.ts';

export interface ScannedPage {
  readonly page: PageModel;
  readonly tokens: readonly Token[];
  /** Null if its language is unknown. */
  readonly dictionary: Dictionary | null;
}

/** Returns a reader for the pages of one document. It loads no word list for a page without OCR. */
export function scannedPageReader(pages: readonly PageModel[], lists: WordLists): (page: PageModel) => ScannedPage {
  const ofDocument = memoised(languageOf);
  const dictionaryFor = memoised((lexicon: Lexicon) => {
    const list = lists(lexicon.language.code);
    return list && dictionaryOf(lexicon, list);
  });
  return (page) => {
    const tokens = tokensOf(page);
    if (tokens.length === 0) return { page, tokens, dictionary: null };
    // A worn page may seem to be in another language, and an appendix may be.
    const guesses = new Set([ofDocument(pages), languageOf([page])]);
    const [best] = [...guesses]
      .flatMap((lexicon) => (lexicon && dictionaryFor(lexicon)) ?? [])
      .map((dictionary) => ({ dictionary, unknown: tokens.filter((token) => isNonWord(token, dictionary)).length }))
      .sort((one, other) => one.unknown - other.unknown);
    return { page, tokens, dictionary: best?.dictionary ?? null };
  };
}
