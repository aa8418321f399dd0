// Finds a note that its own item is left out of some copy, whatever the words between the two halves.
//
//   7. Restancer (udelades i det referat, der sendes til beboerne)
//                 ^ omission     ^ copy

import { findPhrases, hasPhrase, listMatcher, type PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { lexicons } from '../languages.ts';
import { accessPhrases } from './phrases.ts';

/** A note is in brackets, or follows a dash or colon. A sentence may be one note. */
const notePattern = /(?:^|[([]| - |: )((?:(?! - |: )[^()[\]]){1,300})/gu;
/** A verb such as "is" may come before the omission. More words say that something else is omitted. */
const lead = /^[\s*]{0,3}(?:\p{L}{1,4} )?$/u;

let matchers: Record<'omissions' | 'copies', PhraseMatcher<true>> | undefined;

const matcherOf = (list: 'omissions' | 'copies'): PhraseMatcher<true> =>
  listMatcher(lexicons.flatMap(({ language }) => language.privacy[list]));

/** The offset of the note, or null. What is set off from a title can only be about its item, so any word order will do. */
export function omissionNoteIn(folded: string, isTitle: boolean): number | null {
  matchers ??= { omissions: matcherOf('omissions'), copies: matcherOf('copies') };
  const { omissions, copies } = matchers;
  const keys = wordKeys(folded);
  if (!hasPhrase(omissions, folded, keys) || !hasPhrase(copies, folded, keys)) return null;
  for (const { 0: whole, 1: note = '', index } of folded.matchAll(notePattern)) {
    const isAboutItem = ({ start }: { start: number }): boolean =>
      (isTitle && whole !== note) ||
      lead.test(note.slice(0, start)) ||
      findPhrases(accessPhrases('thisItem'), note).some(
        (item) => item.start === 0 && lead.test(note.slice(item.end, start)),
      );
    if (hasPhrase(copies, note) && findPhrases(omissions, note).some(isAboutItem)) return index;
  }
  return null;
}
