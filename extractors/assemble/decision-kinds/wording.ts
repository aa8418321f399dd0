// Gives the words of a decision that say what it is about.

import { fold } from '#extractors/text/folding.ts';
import type { Decision } from '#schemas/record.ts';

/** Characters that hold a motion's movers and its verb. Later ones are conditions, or mention other matters in passing. */
const openingLength = 260;

/** Folded. */
export function openingOf(text: string): string {
  return fold(text.slice(0, openingLength));
}

/** The opening of its text, and that of the motion to which the text refers. */
export function wordingsOf({ text, operative = [] }: Decision): string[] {
  return [text, ...operative.slice(0, 1).map((part) => part.text)].map(openingOf);
}

/** Folded. The full stop after a short word, such as "Cllr", does not end it. */
export function firstSentenceOf(text: string): string {
  const opening = text.slice(0, openingLength);
  const end = /\p{Ll}{4}[.!?] \p{Lu}/u.exec(opening);
  return fold(end ? opening.slice(0, end.index + end[0].length - 2) : opening);
}
