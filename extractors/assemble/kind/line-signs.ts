// Reads the signs of a document's kind that lie in the form of its lines.
//
//   2. Roof
//   To consider three quotes.           ← a task, as in an agenda
//   Ada will ask the builder.           ← a note, as in minutes

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Item } from '#schemas/record.ts';
import { kindMatchers } from './matchers.ts';
import { isOfMinutes } from './title.ts';

export interface LineSigns {
  /** The number of lines below the headings of items that say something, and are no tasks. */
  readonly notes: number;
  /** Most of them end as sentences, unlike the names and places in a list. */
  readonly hasSentences: boolean;
  /** Most lines below the headings name business that is still to be done. */
  readonly hasTasks: boolean;
  /** Items have a text under a label such as "Minutes:". */
  readonly hasMinutesLabels: boolean;
  /** It opens with a greeting and closes with another. */
  readonly isLetter: boolean;
}

/** The least number of lines that show a habit. */
const minLines = 2;
/** Lines at the top that may hold a greeting. */
const greetingLines = 15;
/** Characters at the end that may hold the closing one, above a name and an address. */
const closingLength = 200;
/** Characters of a line that are searched for its opening words. */
const openingLength = 200;

const endsSentence = (line: string): boolean => /[.!](?<=\p{L}{3}[.!])(?: |$)/u.test(line);
const saysSomething = (line: string): boolean => endsSentence(line) || /(?:\S{1,40} ){4}/u.test(line);

/** Those that are not empty, with their offsets. */
function linesIn(body: string): { readonly text: string; readonly index: number }[] {
  let next = 0;
  return body.split('\n').flatMap((text) => {
    const index = next;
    next += text.length + 1;
    return text === '' ? [] : [{ text, index }];
  });
}

/** `body` is the start of the canonical text. */
export function lineSigns(body: string, items: readonly Item[], lexicon: Lexicon): LineSigns {
  const { tasks: taskWords, letters, titles } = kindMatchers(lexicon);
  const headings = items.flatMap(({ level, evidence: [first] }) => (level === 1 && first ? first.start : []));
  const lines = linesIn(body).map(({ text, index }) => ({
    text: fold(text.slice(0, openingLength)),
    end: index + text.length,
    isBelowHeading:
      index > (headings[0] ?? Infinity) && !headings.some((start) => index <= start && start < index + text.length),
  }));
  const below = lines.filter(({ text, isBelowHeading }) => isBelowHeading && saysSomething(text));
  const tasks = below.filter(({ text }) => startsWithPhrase(taskWords, text)).length;
  const labelled = below.filter(({ text }) => {
    const label = startsWithPhrase(titles, text);
    return label && isOfMinutes(label.meaning) && /^\S{1,30}: \D{1,200}$/u.test(text);
  });
  const top = lines.slice(0, Math.min(greetingLines, Math.ceil(lines.length / 2)));
  const greeting = top.findLast(({ text }) => startsWithPhrase(letters, text));
  return {
    notes: below.length - tasks,
    hasSentences: 2 * below.filter(({ text }) => endsSentence(text)).length > below.length,
    hasTasks: tasks >= minLines && 2 * tasks > below.length,
    hasMinutesLabels: labelled.length >= minLines,
    isLetter: greeting !== undefined && hasPhrase(letters, fold(body.slice(greeting.end).slice(-closingLength))),
  };
}
