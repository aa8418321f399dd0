// The numbers that the spelling of scans rests on, each with its unit and its reason.

/** Shares of the running words of minutes, as orders of magnitude. */
export const frequencies = {
  functionWord: 5e-3,
  /** A word of the phrases in `languages/`. */
  ofMinutes: 3e-4,
  /** A word that the list has in one, two or all three of lowercase, capitalised and capitals. */
  byCases: [5e-7, 3e-6, 3e-5],
  /** A compound, an inflected form or an old spelling. */
  formed: 2e-8,
  /** All names and rare words together. The letter model divides it among them. */
  unlisted: 0.05,
} as const;

/** In letters, unless noted. */
export const wordShapes = {
  /** The lists have nearly every string of three letters, so shorter parts would make a compound of anything. */
  shortestPart: 4,
  /** An inflection of up to so many letters may follow a stem of this length. */
  longestEnding: 3,
  shortestStem: 8,
  /** Words: bounds the memory that a volume takes. */
  rememberedWords: 200_000,
} as const;

/** Confidences are those of the OCR engine for a whole word, 0..1. */
export const misreading = {
  /** Letters: nearly all shorter strings are in the lists. */
  shortestNonWord: 3,
  /** From this confidence, a non-word is more often a name or a rare word than an error. */
  sure: 0.85,
  /** Below this confidence, most words are wrong. */
  unsure: 0.5,
} as const;

export const poorText = {
  /** Share of a page's words that are misread or unread. Clean scans stay below it. */
  share: 0.06,
  /** Words: a signature or a stamp on a nearly empty page gives fewer. */
  fewestWords: 6,
  /** In heights of a line of ink: the width of a word with its space. */
  wordWidth: 3,
  /** Words: the most that one unread line counts for, since a thin one may be a ruling. */
  wordsPerLine: 12,
} as const;
