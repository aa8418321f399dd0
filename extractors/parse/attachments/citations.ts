// Finds the item whose text cites an attachment by its number.
//
//   … presented the accounts, appendix 2.

import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';

/** The first item whose text names an attachment by this number. */
export function ownerOf(segmented: Segmented, number: string | null): ItemSegment | undefined {
  if (number === null) return undefined;
  return segmented.items.find(({ body }) => citedNumbers(segmented, body).includes(number.toLowerCase()));
}

/** The numbers and letters that follow the word for an attachment, in lowercase. */
export function citedNumbers({ folded, lexicon }: Segmented, { start, end }: Span): string[] {
  const text = folded.slice(start, end);
  return findPhrases(attachmentMatchers(lexicon).nouns, text).flatMap((noun) => {
    const [behind = '', number] =
      /^\s?(\p{L}?\d[\d.]{0,5}\p{L}?|\p{L}|[ivx]{2,4})(?![\p{L}\d])/u.exec(text.slice(noun.end, noun.end + 10)) ?? [];
    return number && !isOfOtherPaper(text, noun.end + behind.length) ? number.replace(/\.$/u, '') : [];
  });
}

/** `Annex II of COM/12`, `Anlage 1 zur Vorlage 58/2021`: behind the number stands the paper that it belongs to. */
export function isOfOtherPaper(text: string, end: number): boolean {
  return /^\s\p{L}{1,4}\s(?:\p{L}{3,20}\s)?[\p{L}\d]{1,12}\/[\p{L}\d]/u.test(text.slice(end, end + 48));
}
