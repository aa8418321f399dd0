// Finds the people in a block of signatures, where nothing but a space may separate two names.
//
//   Niels Holm  Formand
//   Ant. Jensen Herman Madsen Ole Lund

import { mayBeName } from '#extractors/languages/names/name-gaps.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';

type Word = Span & { readonly text: string };

/** Letters at the end of a surname that others tend to share. */
const endingLetters = 3;

/** Empty unless each line of the selection holds only full names and offices. */
export function signersIn({ layout, lexicon }: Segmented, selection: Span): Span[] {
  const { text } = layout;
  if (/[,;:&()]|\p{L}-\s/u.test(sliceOf(text, selection))) return [];
  const isOffice = (span: Span): boolean => listParts(text, span, lexicon).every(({ kind }) => kind === 'title');
  const lines = layout.lines.flatMap(({ words }) => {
    const [start, end] = [
      Math.max(selection.start, words[0]?.start ?? 0),
      Math.min(selection.end, words.at(-1)?.end ?? 0),
    ];
    const own = Array.from(text.slice(start, end).matchAll(/\S{1,200}/gu), ({ 0: word, index }) => ({
      text: word,
      start: start + index,
      end: start + index + word.length,
    }));
    // An office may follow the name, or have an article.
    const office = own.findIndex(
      (_, i) => own.slice(i).some(isOffice) && own.slice(i).every((word) => isOffice(word) || word.text.length < 3),
    );
    const names = office < 0 ? own : own.slice(0, office);
    return names.length > 0 ? [names] : [];
  });
  const isNames = (words: Word[]): boolean =>
    words.length > 1 && words.every((word) => mayBeName(word.text) && !/\d/u.test(word.text));
  if (!lines.every(isNames)) return [];
  const endings = new Set(lines.map((words) => words.at(-1)?.text.replace(/\.$/u, '').slice(-endingLetters)));
  const isPaired = lines.length > 1 && !lexicon.language.attendance.twoSurnames;
  return lines.flatMap((words) => {
    const people: Span[] = [];
    let first = 0;
    for (const [i, word] of words.entries()) {
      const left = words.length - i - 1;
      const isSurname = i > first && /^\p{Lu}[\p{L}-]{2,40}$/u.test(word.text);
      const endsPair = isPaired && i === first + 1 && left % 2 === 0 && !words[i + 1]?.text.endsWith('.');
      if (left > 0 && !(left > 1 && isSurname && (endsPair || endings.has(word.text.slice(-endingLetters))))) continue;
      people.push({ start: words[first]?.start ?? word.start, end: word.end });
      first = i + 1;
    }
    return people;
  });
}
