// The kinds of list that the language files are made of. Their format is described in languages/README.md.
import * as z from 'zod';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';

const entry = z
  .string({ error: ({ input }) => `${JSON.stringify(input)} is not text; put the entry in quotes` })
  .min(1, 'the entry is empty');

/** A list of distinct entries. `errorOf` gives the reason why an entry is invalid, or null. */
function list(errorOf: (entry: string) => string | null): z.ZodType<readonly string[]> {
  return z.array(entry).superRefine((entries, context) => {
    for (const [i, text] of entries.entries()) {
      const message = entries.indexOf(text) < i ? `"${text}" is listed twice` : errorOf(text);
      if (message !== null) context.addIssue({ code: 'custom', message, path: [i] });
    }
  });
}

function syntaxError(phrase: string): string | null {
  // The phrase compiler skips these characters without an error.
  const stray = /[{}\\]/u.exec(phrase.replaceAll(/\\[()[\]]|\{[a-z]{1,20}\d?\}/gu, ''));
  if (stray) return `stray ${stray[0]} in: ${phrase}`;
  if (!isNested(phrase)) return `brackets do not match in: ${phrase}`;
  try {
    new RegExp(phrasePattern(phrase), 'u');
    return null;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    // The message of a SyntaxError quotes the whole pattern before the reason.
    return error instanceof SyntaxError ? `${error.message.split(': ').at(-1)} in: ${phrase}` : error.message;
  }
}

function isNested(phrase: string): boolean {
  const expected: string[] = [];
  for (const [bracket] of phrase.matchAll(/(?<!\\)[()[\]]/gu)) {
    if (bracket === '(' || bracket === '[') expected.push(bracket === '(' ? ')' : ']');
    else if (expected.pop() !== bracket) return false;
  }
  return expected.length === 0;
}

/** Entries that are compared as they are. */
export const words = list(() => null);

/** Entries in the phrase syntax. */
export const phrases = list(syntaxError);

/** Phrases with one more slot, which the rule that reads them fills in. */
export function phrasesWithSlot(slot: string): typeof phrases {
  return list((phrase) => syntaxError(phrase.replaceAll(`{${slot}}`, slot)));
}

export const numbers = z.record(z.string(), z.number()).readonly();

export const replacements = z.record(z.string(), z.string()).readonly();

/** Reads the row `- present members: [a, b]` as `['present', 'members', ['a', 'b']]`. */
function rowOf(meanings: number): z.ZodType<unknown[]> {
  const format = `must be written as "- ${'meaning '.repeat(meanings).trim()}: [phrases]"`;
  return z
    .record(z.string(), z.unknown(), format)
    .refine((row) => Object.keys(row).length === 1 && Object.keys(row)[0]?.split(' ').length === meanings, format)
    .transform((row) => Object.entries(row).flatMap(([key, value]) => [...key.split(' '), value]));
}

type Rows<Meanings extends unknown[]> = z.ZodType<readonly (readonly [...Meanings, readonly string[]])[]>;

/** Phrases by meaning. A meaning may have several rows, and of two rows that match, the earlier wins. */
export function rows<A>(meaning: z.ZodType<A>): Rows<[A]> {
  return z.array(rowOf(1).pipe(z.tuple([meaning, phrases])));
}

/** Rows with two meanings each. */
export function pairRows<A, B>(first: z.ZodType<A>, second: z.ZodType<B>): Rows<[A, B]> {
  return z.array(rowOf(2).pipe(z.tuple([first, second, phrases])));
}
