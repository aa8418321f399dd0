// Reads the mover and the motion from a sentence that starts with a name and "that".
//
//   EK: That the accounts be approved for payment.
//   ^^  ~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import type { Span } from '#extractors/text/span.ts';
import { bareName } from './names.ts';

export interface NamedMotion {
  readonly mover: Span;
  readonly words: Span;
}

/** One to four words in capitals and a colon. */
const called = /^(\p{Lu}[\p{L}'’.-]{1,30}(?: \p{Lu}[\p{L}'’.-]{0,30}){0,3}):\s{1,3}(?=(\p{Lu}\p{L}{1,5})\s)/u;

/** Null if the sentence does not have this form. */
export function namedMotion(text: string, { start, end }: Span, lexicon: Lexicon): NamedMotion | null {
  const match = called.exec(text.slice(start, Math.min(end, start + 150)));
  if (!match?.[1] || !lexicon.language.general.that.includes((match[2] ?? '').toLowerCase())) return null;
  const mover = bareName(text, { start, end: start + match[1].length }, lexicon);
  return mover && { mover, words: { start: start + match[0].length, end } };
}
