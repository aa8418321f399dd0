// Parses a list value as either one wrapped list or one person per line.

import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { type ListPart, listParts } from '#extractors/languages/names/names.ts';
import { isWrappedList } from '#extractors/layout/list-lines.ts';
import type { Line } from '#extractors/layout/model.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { ZoneBlock } from '../chunks/zone.ts';

/** Given a span inside a paragraph, returns the parts of the list it holds. */
export function entriesIn(text: string, zone: ZoneBlock, printed: Span, lexicon: Lexicon): ListPart[] {
  const value = beforeSentence(text, zone.block.lines, printed);
  if (isWrappedList(linesWithin(zone.block.lines, value))) return sentenceParts(text, value, lexicon);
  const entries = wrappedEntries(text, linesOf(zone.block.lines, value)).map((entry) =>
    listParts(text, entry, lexicon),
  );
  const failed = entries.filter((parts) => !isOnePerson(parts));
  const isColumn = entries.length > 3 * failed.length && failed.every((parts) => parts.length === 1);
  // "… Absent: Kay⏎Dunn." is one name, broken at the margin.
  const isBroken = /^\S{2,30}\s\S{2,30}\.$/u.test(sliceOf(text, value));
  const apart = entries.length > 1 && isColumn && !isBroken;
  if (apart) return entries.flat();
  const whole = sentenceParts(text, value, lexicon);
  const lines = linesOf(zone.block.lines, value);
  if (lines.length < 2) return whole;
  const byLine = lines.flatMap((line) => listParts(text, line, lexicon));
  const isWrapped = lines
    .slice(0, -1)
    .map((line) => sliceOf(text, line))
    .some(
      (line) =>
        line.lastIndexOf('(') > line.lastIndexOf(')') ||
        lexicon.language.general.functionWords.includes(line.split(' ').at(-1) ?? ''),
    );
  return !isWrapped && findsMore(byLine, whole) ? byLine : whole;
}

/** "…, Bo Ek, Ida Lund⏎Bo Ek left at six.": a line that opens with a listed name is no longer the list. */
function beforeSentence(text: string, lines: readonly Line[], value: Span): Span {
  const sentence = linesOf(lines, value).find((line) => {
    const name = /^\p{Lu}\S{1,30} \p{Lu}\S{1,30}(?= \p{Ll}{3})/u.exec(sliceOf(text, line))?.[0];
    return (
      name &&
      /\p{Lu}\p{L}{1,30}\)? $/u.test(text.slice(value.start, line.start)) &&
      text.slice(value.start, line.start).includes(name)
    );
  });
  return sentence ? { start: value.start, end: sentence.start - 1 } : value;
}

/** Whether line breaks separate entries: reading line by line keeps every name and finds further full names. */
function findsMore(byLine: readonly ListPart[], whole: readonly ListPart[]): boolean {
  const names = (parts: readonly ListPart[]): string[] => {
    const end = parts.findIndex(({ kind }) => kind === 'other');
    return parts
      .slice(0, end < 0 ? undefined : end)
      .flatMap((part) => (part.kind === 'person' ? part.person.name : []));
  };
  const [found, known] = [names(byLine), names(whole)];
  const added = found.filter((name) => !known.includes(name));
  return (
    known.length > 0 &&
    added.length > 0 &&
    added.every((name) => name.includes(' ')) &&
    known.every((name) => found.includes(name))
  );
}

/** Joins continuation lines to their entry: `Ann Holm, Ek &` / `Partners`. */
function wrappedEntries(text: string, lines: readonly Span[]): Span[] {
  const entries: Span[] = [];
  let open = false;
  for (const line of lines) {
    const last = entries.at(-1);
    if (open && last) entries[entries.length - 1] = { start: last.start, end: line.end };
    else entries.push(line);
    open = !endsEntry(text, line);
  }
  return entries;
}

/** The first sentence, and those after it that are lists as well. */
function sentenceParts(text: string, value: Span, lexicon: Lexicon): ListPart[] {
  const [first, ...more] = sentencesIn(text, value, lexicon).map((sentence) => listParts(text, sentence, lexicon));
  const end = more.findIndex((parts) => parts.some((part) => part.kind === 'other'));
  return [...(first ?? []), ...(end < 0 ? more : more.slice(0, end)).flat()];
}

export const linesWithin = (lines: readonly Line[], value: Span): Line[] =>
  lines.filter(({ words }) => words.some((word) => overlaps(word, value)));

/** Splits a value at line breaks. */
export function linesOf(lines: readonly Line[], value: Span): Span[] {
  return lines.flatMap((line) => {
    const words = line.words.filter((word) => word.end > value.start && word.start < value.end);
    const [first, last] = [words[0], words.at(-1)];
    return first && last ? [{ start: Math.max(first.start, value.start), end: Math.min(last.end, value.end) }] : [];
  });
}

function isOnePerson(parts: readonly ListPart[]): boolean {
  return (
    parts[0]?.kind === 'person' &&
    parts.filter((part) => part.kind === 'person').length === 1 &&
    !parts.some((part) => part.kind === 'other')
  );
}

/** Whether a line is complete: no trailing comma, dash, open bracket or short lowercase word. */
export function endsEntry(text: string, line: Span): boolean {
  const printed = text.slice(line.start, line.end);
  if (/[,;&–-]$|\s\p{Ll}{1,4}$/u.test(printed.slice(-10))) return false;
  const opened = printed.match(/[([]/gu)?.length ?? 0;
  return opened === 0 || opened <= (printed.match(/[)\]]/gu)?.length ?? 0);
}
