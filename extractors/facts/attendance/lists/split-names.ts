// Rejoins a name that is split across two lines of a list.
//
//   Närvarande:  Ann Holm, Bo Ek, Carla          Excusés : Marc HOLM, Jean-
//                Dam, Dan Lund                   Claude EK
import { type Span, trimmed } from '../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';
import type { ListEntry } from './list-mentions.ts';

/**
 * The span of an incomplete name at the end of the chunk: a lone first name among full names, or a trailing
 * hyphen.
 */
export function splitNameAt(entries: readonly ListEntry[], chunk: Chunk, text: string): Span | null {
  const last = entries.at(-1)?.person;
  const value = trimmed(text, chunk.value);
  if (!last || last.span.end < value.end - 1) return null;
  const printed = text.slice(last.span.start, value.end);
  const others = entries.slice(0, -1).filter(({ person }) => person.name.includes(' ')).length;
  const isFirstName = !last.name.includes(' ') && last.titles.length === 0 && /^\p{Lu}\p{L}+$/u.test(printed);
  const cut = printed.endsWith('-') || (isFirstName && others >= minFullNames && others > (entries.length - 1) / 2);
  return cut ? { start: last.span.start, end: value.end } : null;
}

/** Preceding full names needed to rule out a list of first names. */
const minFullNames = 2;

/** Replaces line breaks from `cut` onwards with spaces, preserving offsets. */
export function joinLines(text: string, cut: Span, chunk: Chunk): string {
  const between = text.slice(cut.start, chunk.value.end).replaceAll(/[\n\t]/gu, ' ');
  return text.slice(0, cut.start) + between + text.slice(chunk.value.end);
}
