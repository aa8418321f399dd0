// Tolerates entries that do not parse in a list of names.

import { nameParticles } from '#extractors/text/international.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { ListPart } from './names.ts';

/** Maximum words in an unparsed entry; more is a sentence. */
const maxEntryWords = 10;

/** Whether text that does not parse as a name could be one: a few words, mostly capitalised. */
export function mayBeName(printed: string): boolean {
  const words = printed.trim().split(/\s+/u);
  const lowercase = words.filter((word) => /^\p{Ll}{2}/u.test(word) && !nameParticles.has(word));
  return words.length <= maxEntryWords && lowercase.length * 2 <= words.length && !printed.includes(':');
}

/** Skips unparsed entries in a list of full names, so that they do not end it: "Ann Holm, B0 E#k, Ida Lund". */
export function withoutUnparsed(text: string, parts: readonly ListPart[]): readonly ListPart[] {
  const isFullName = (part: ListPart | undefined): boolean =>
    part?.kind === 'person' && /\p{Lu}\S{0,40} /u.test(part.person.name);
  const others = parts.filter(({ kind }) => kind === 'other').length;
  if (others === 0 || parts.filter(isFullName).length < 2 * others) return parts;
  return parts.filter((part, i) => {
    if (part.kind !== 'other' || !isFullName(parts[i + 1])) return true;
    const printed = sliceOf(text, part.span);
    return !(mayBeName(printed) || (i > 0 && printed.split(' ').length <= 2));
  });
}
