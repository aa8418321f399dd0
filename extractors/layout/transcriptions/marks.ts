// The words of a transcription → the words that its writer meant, without the transcriber's marks.
//
//   9ᵗʰ Mar[ch]   be <del>refused</del> granted   Maͤrz   re ¬        [page 2]
//   9th March     be granted                      März   re¬

import { readWords } from '#extractors/judgement/scan-layer.ts';
import { ignoredMarks, notations, notSupplied } from '#extractors/languages/notations.ts';
import type { PageModel, Word } from '#schemas/pages.ts';
import { type MarkedWord, right, round } from '../model.ts';

const raisedLetters = /[\u02B0-\u02B8\u02E1-\u02E3\u1D2C-\u1DBF\u2071\u207F]/gu;
/** Most documents have none of these characters. */
const anyMark = /[[<{⟦〚~_„¬⸗‗^\p{Lm}\p{M}]|^[-=]{3}/u;

/** By offset: the mark that a character stands in, and whether it is part of the notation itself. */
type Roles = Map<number, { readonly mark: MarkedWord['mark']; readonly isDropped: boolean }>;

/** Struck words and page marks keep their place, and get a `mark`. A notation may run over lines and pages. */
export function withoutMarks(pages: readonly PageModel[]): readonly PageModel[] {
  if (!pages.some(({ words }) => words.some(({ text }) => anyMark.test(text)))) return pages;
  const words = pages.flatMap(readWords);
  const text = words.map((word, i) => word.text + (isBeside(word, words[i + 1]) ? ' ' : '\n')).join('');
  const roles = rolesIn(text);
  const notes = new Set(text.match(/^\[\d{1,3}\](?= )/gmu));
  const changed = new Map<Word, MarkedWord[]>();
  let end = -1;
  for (const [i, word] of words.entries()) {
    const start = end + 1;
    end = start + word.text.length;
    if (!roles.has(start) && !anyMark.test(word.text)) continue;
    const before = words[i - 1];
    const isLast = text[end] === '\n';
    const broken = before && (changed.get(before) ?? [before]);
    if (isLast && broken && /^[\p{L}\]] [¬⸗‗]$/u.test(text.slice(start - 2, end)))
      changed
        .set(word, [])
        .set(before, [...broken.slice(0, -1), ...broken.slice(-1).map((last) => joined(last, word))]);
    else {
      const parts = partsOf(word, start, roles).map((part) => ({ ...part, text: readingOf(part.text, notes) }));
      changed.set(word, isLast || text[start - 1] === '\n' ? parts.map((part) => withBreak(part, text, start)) : parts);
    }
  }
  return pages.map((page) =>
    page.words.some((word) => changed.has(word))
      ? { ...page, words: page.words.flatMap((word) => changed.get(word) ?? word) }
      : page,
  );
}

const isBeside = ({ baseline, box }: Word, next: Word | undefined): boolean =>
  next !== undefined && Math.abs(next.baseline - baseline) < box[3] / 3;

function rolesIn(text: string): Roles {
  const roles: Roles = new Map();
  for (const [mark, pattern] of notations)
    for (const { 0: whole, index, indices } of text.matchAll(pattern)) {
      const [from, to] = indices?.[1] ?? [0, Infinity];
      for (let at = index; at < index + whole.length; at++)
        if (!roles.has(at)) roles.set(at, { mark, isDropped: at < from || at >= to || text[at] === '\u0336' });
    }
  for (const { 0: whole, index } of text.matchAll(ignoredMarks))
    for (let at = index; at < index + whole.length; at++) roles.set(at, { mark: roles.get(at)?.mark, isDropped: true });
  return roles;
}

/** `£<s>19</s>14` is `£14` and a struck `19`. A part that is all notation keeps its text, so that no word is empty. */
function partsOf(word: Word, start: number, roles: Roles): MarkedWord[] {
  const [x, y, width, height] = word.box;
  const advance = width / word.text.length;
  const offsets = Array.from({ length: word.text.length }, (_, at) => at);
  return Array.from(
    Map.groupBy(offsets, (at) => roles.get(start + at)?.mark),
    ([mark, own]): MarkedWord => {
      const [from = 0, to = 0] = [own[0], own.at(-1)];
      const spell = (some: readonly number[]): string => some.map((at) => word.text[at]).join('');
      return {
        ...word,
        text: spell(own.filter((at) => !roles.get(start + at)?.isDropped)) || spell(own),
        transcribed: spell(own),
        box: [round(x + from * advance), y, round((to + 1 - from) * advance), height],
        ...(mark && { mark }),
      };
    },
  );
}

/** `notes` are the numbers of footnotes, whose references look like supplied digits. */
function readingOf(text: string, notes: ReadonlySet<string>): string {
  const hasLetters = /^[("“„]?(?:[\p{L}\p{M}\d'’-]|\[\p{L}{1,12}\??\]){2,50}[^\p{L}\p{N}]{0,3}$/u;
  const isSupplied = text.includes('[') && !notSupplied.test(text);
  return (isSupplied && hasLetters.test(text) ? text.replace(/\[(\p{L}{1,12})\??\]/gu, '$1') : text)
    .replace(/(?<=(?<!\d)\d{1,3})\[(\d{1,2})\]|\[(\d{1,3})\](?=\d)/gu, (all, last, first) =>
      notes.has(all) ? all : (last ?? first),
    )
    .replace(/(?<=[\p{L}\p{N}]\.?)\^(\p{Ll}{1,4})(?:\^|(?![\p{L}\p{N}]))/gu, '$1')
    .replace(raisedLetters, (letter) => letter.normalize('NFKC'))
    .replace(/[aou]\u0364/giu, (vowel) => `${vowel[0]}\u0308`.normalize())
    .replace(/([mn])[\u0304\u0305]/gu, '$1$1');
}

/** `„` and `_` break a word only at the end of a line, and may be repeated on the next. */
function withBreak(word: MarkedWord, text: string, start: number): MarkedWord {
  const isRepeated = /^\p{L}([„_])\n\1\p{Ll}/u.test(text.slice(Math.max(0, start - 3), start + 2));
  const end = start + (word.transcribed?.length ?? 0);
  const isBroken = /^(?:„\n|_\n_?\p{Ll})/u.test(text.slice(end - 1, end + 3)) && /\p{L}[„_]$/u.test(word.text);
  const rest = isRepeated ? `¬${word.text.slice(1)}` : word.text;
  return { ...word, text: isBroken ? `${rest.slice(0, -1)}¬` : rest };
}

function joined(word: MarkedWord, mark: Word): MarkedWord {
  const [x, y, , height] = word.box;
  const transcribed = `${word.transcribed ?? word.text} ${mark.text}`;
  return { ...word, text: word.text + mark.text, transcribed, box: [x, y, round(right(mark.box) - x), height] };
}
