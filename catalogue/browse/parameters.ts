// Query parameters and fields that the browse queries share.
import * as z from 'zod';

export const typedText = z.string().trim().max(1_000);
export const optionalText = z.string().nullable();

export const pageSize = (standard: number) => z.coerce.number().int().min(1).max(200).default(standard);

export const foldCase = (text: string): string => text.normalize('NFC').toLowerCase();

/** Returns a test for texts that contain every typed word, in any case. */
export function wordMatcher(typed: string): (text: unknown) => number {
  const words = foldCase(typed).split(/\s/);
  return (text) => {
    const folded = foldCase(String(text));
    return Number(words.every((word) => folded.includes(word)));
  };
}
