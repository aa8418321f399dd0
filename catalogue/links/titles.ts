// Decides whether two titles name the same matter.
//
//   Demolishing the old footbridge (proposed by Cllr Quill)
//   Approval of the demolition of the old footbridge – second reading (continued from 4 June)

import { fold } from '#extractors/text/folding.ts';
import { termsOf } from '../facets/terms.ts';
import { memoised } from '../memoised.ts';
import { foldWord, tokensOf, wordsOf } from '../search/folding.ts';
import { stemOf, stopWordsOf } from '../search/stems.ts';
import { wordList } from '../word-lists.ts';
import { namesBody } from './bodies/name-similarity.ts';
import { namesMeasure } from './measures.ts';
import { readingsIn } from './readings.ts';
import { rules } from './rules.ts';

export interface Titled {
  readonly title: string;
  readonly language: string;
  /** 0 if it is known that the title names no reading. */
  readonly reading?: number | undefined;
}

/** A word's stem, then the word without each ending that it may have. Two forms of one word have one of these in common. */
type Word = readonly string[];

interface Subject {
  readonly words: readonly Word[];
  /** How many of them are outside brackets. */
  readonly core: number;
}

/** Letters that remain of a word without its ending. Two-letter endings need one more, or "lea|se" would be "lea|ve". */
const minRoot = 3;

const brackets = /\([^()]{0,200}\)?|\[[^[\]]{0,200}\]/gu;

const formsIn = memoised((language) => {
  const endings = ['', ...new Set(wordList('verbalEndings', language).map((ending) => foldWord(ending, language)))];
  return memoised((word): Word => {
    const roots = endings
      .filter((ending) => word.endsWith(ending) && word.length - ending.length >= minRoot + Number(ending.length === 2))
      .map((ending) => word.slice(0, word.length - ending.length));
    return /\d/u.test(word) ? [word] : [...new Set([stemOf(word, language), ...roots])];
  });
});

const listsIn = memoised((language) => {
  const folded = (words: readonly string[]): Set<string> => new Set(words.map((word) => foldWord(word, language)));
  const resumed = folded(wordList('resumed', language));
  const ignored = resumed.union(folded(stopWordsOf(language)));
  return { resumed, ignored, procedural: folded(wordList('procedural', language)) };
});

const subjectsIn = memoised((language) => {
  const { resumed, ignored, procedural } = listsIn(language);
  const isListed = (word: string): boolean => resumed.has(word) || procedural.has(word);
  /** A note says where the matter comes from. Outside brackets, it has only a date and words such as "meeting". */
  const withoutNote = (part: string): string => {
    if (!wordsOf(part, language).some((word) => resumed.has(word))) return part;
    const start = tokensOf(part, language).find(({ word }) => resumed.has(word))?.start;
    if (start === undefined) return part;
    if (/^[([]/u.test(part)) return '';
    const isNote = (text: string): boolean =>
      termsOf(text, language).every(({ word }) => isListed(foldWord(word, language))) &&
      !namesMeasure(fold(text), language);
    const head = part.slice(0, start).replace(/\d{1,2}\.\d{1,2}\.\d{2,4}/u, '');
    return isNote(part.slice(start)) ? head : part;
  };
  const wordsIn = (text: string): Word[] => {
    // A single letter may be all that tells two titles apart: "Hall A", "Hall B".
    const words = wordsOf(text, language).filter(
      (word, at, all) => !ignored.has(word) || (word.length === 1 && at === all.length - 1),
    );
    const specific = words.filter((word) => !procedural.has(word));
    // One word alone, such as "Budget", recurs with new matters.
    const kept = specific.length >= rules.specificTitle ? specific : words;
    return [...new Map(kept.map(formsIn(language)).map((word) => [word[0], word])).values()];
  };
  return memoised((title): Subject => {
    const text = readingsIn(fold(title), language)
      .reduceRight((rest, { start, end }) => rest.slice(0, start) + rest.slice(end), title)
      .split(/(?=[([])|(?<=[)\]:;])|\s[-–—]\s/u)
      .map(withoutNote)
      .join(' ');
    const [words, plain] = [wordsIn(text), text.replaceAll(brackets, ' ')];
    return { words, core: (plain === text ? words : wordsIn(plain)).length };
  });
});

const subjects = new WeakMap<Titled, Subject>();

export function subjectOf(item: Titled): Subject {
  return subjects.getOrInsertComputed(item, () => subjectsIn(item.language)(item.title));
}

function has({ words }: Subject, word: Word): boolean {
  return words.some((other) => other.some((form) => word.includes(form)));
}

function byLength(one: Titled, other: Titled): [shorter: Subject, longer: Subject] {
  const [own, others] = [subjectOf(one), subjectOf(other)];
  return own.words.length <= others.words.length ? [own, others] : [others, own];
}

/**
 * The share of the longer title's content words that the shorter one has, or 0 if they are different matters. A title
 * may gain or lose words, but not exchange one: "Sale of a plot in Elm Road" is not "Sale of a plot in Oak Road".
 */
export function titleMatch(one: Titled, other: Titled): number {
  const [{ words }, longer] = byLength(one, other);
  // A title that is specific without them may gain any number of words in brackets.
  const needed = Math.min(words.length, longer.core) >= rules.specificTitle ? longer.core : longer.words.length;
  const isMatch = words.length / needed >= rules.sameTitle && words.every((word) => has(longer, word));
  return isMatch ? words.length / longer.words.length : 0;
}

/** True if the titles confirm a number that both items print. Numbers and their `label` do not count. */
export function areRelated(one: Titled, other: Titled, label = ''): boolean {
  const [shorter, longer] = byLength(one, other);
  const words = wordsBeside(shorter, { title: label, language: one.language });
  return words.filter((word) => has(longer, word)).length >= rules.relatedTitle * words.length;
}

/** True if a title has nothing but numbers and their `label`. */
export const isBare = (item: Titled, label: string): boolean =>
  wordsBeside(subjectOf(item), { title: label, language: item.language }).length === 0;

function wordsBeside({ words }: Subject, label: Titled): Word[] {
  return words.filter((word) => !/\d/u.test(word[0] ?? '') && !has(subjectOf(label), word));
}

/** True if one title ends with the words that open the other: "Harbour mooring fees", "Mooring fees policy". */
export function overlapsTitle(one: Titled, other: Titled): boolean {
  const leadsInto = ({ words }: Subject, next: Subject): boolean => {
    const tail = words.slice(words.findIndex((word) => has(next, word)));
    const opening = { ...next, words: next.words.slice(0, tail.length) };
    return tail.length >= rules.specificTitle && tail.every((word) => has(opening, word));
  };
  const [shorter, longer] = byLength(one, other);
  return leadsInto(shorter, longer) || leadsInto(longer, shorter);
}

/** Splits "Harbour Committee – Mooring fees". `body` is empty if the title does not open with the name of one. */
export function splitAtBody({ title, language }: Titled): Titled & { readonly body: string } {
  const [, body = '', rest = ''] = /^(.{3,80}?)(?:\s[-–—]|:)\s(.+)$/u.exec(title) ?? [];
  return body !== '' && namesBody(body) ? { body, title: rest, language } : { body: '', title, language };
}
