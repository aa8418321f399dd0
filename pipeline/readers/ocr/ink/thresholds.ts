// The thresholds for accounting for a page's ink. Lengths are in heights of its capitals, and confidences are 0..1.

/** Ink that no word covers. */
export const leftover = {
  /** Inches: the height of a capital on a page without words. */
  capital: 0.11,
  /** A word covers this much around its box. */
  margin: 0.12,
  /** A box that rises above its neighbours by more than the ring of Å covers only its own letters. */
  tallBox: { excess: 0.5, neighbours: 5 },
  /** A straight stroke of this length is a rule or an underline. */
  rule: 6,
  /** From the lowercase letters of small print to the capitals of a letterhead. */
  letter: { min: 0.42, max: 4 },
  /** Share of its bounds that a letter fills. Frames and ticks fill less. */
  fill: 0.16,
  /** A stroke that is taller and thinner than this is a part of a table. */
  border: { height: 1.35, width: 0.35 },
  /** Ink this near to the edge of the image is its shadow. */
  edge: 1,
  /** Of 255: what is lighter is paper. */
  paper: 232,
  /** Share of a pale letter that may be dark. With more, it is the grey edge of other ink. */
  darkShare: 0.15,
  /** A page with more pale letters is grained paper or a photograph. */
  maxPale: 6_000,
  /** The least width of a word. */
  wordWidth: 1,
  /** A single shape is a word if it is so many times as wide as high. */
  oblong: 1.2,
  /** The least height of a digit. A lower pale mark by itself is a spot in the paper. */
  digit: 0.8,
  /** Fewer pale letters outside a line are a stain. */
  paleLetters: 4,
  /** Ink that is nearer to a word is a part of it. */
  touching: 0.45,
  /** How far ink in a line may be from its baseline, and from its words. */
  footing: 0.4,
  beside: 7,
} as const;

export const secondReading = {
  /** In heights of the ink: the white around it, and the shortest underline. */
  margin: 0.3,
  underline: 2,
  /** What is read with the letters: accents, descenders and punctuation. */
  above: 0.1,
  below: 0.3,
  after: 0.8,
  /** The quantiles of its greys that become black and white. */
  black: 0.03,
  white: 0.65,
  /** The least confidence of listed words, and of anything else. */
  listed: 0.7,
  other: 0.85,
  /** An unlisted word below this confidence counts as unread. */
  illegible: 0.45,
  /** On one page, the ink within lines first. A page with more is a picture, or poorly read as a whole. */
  maxPatches: 24,
  maxIllegible: 8,
} as const;

/** Lines that lie too close to each other. */
export const crowding = {
  /** Between two baselines. Single spacing has 1.4 or more. */
  distance: { min: 0.35, max: 1.2 },
  /** An insertion has at most so many words, and this share of the usual distance to the line below. */
  insertion: { words: 3, spacing: 0.65, indent: 3 },
} as const;

export const showThrough = {
  /** The page's own ink is as dark as this quantile of its words. Pale ink has less than `pale` of its depth. */
  usualInk: 0.85,
  pale: 0.45,
  /** Share of the sharpness of the page's own ink. From `doubt` on, a line that is left out is reported. */
  sharp: 0.8,
  doubt: { sharpness: 0.72, depth: 0.25 },
  /** Pale ink runs into a dark line if it is within `beside` of its ends and `reach` of its baseline, but not level. */
  beside: 2,
  reach: 1.25,
  level: 0.15,
  /** The length of all such ink from which another page shows through. An inserted word is shorter. */
  overlap: 8,
  /** So does this length of ink that has these shares of the usual depth and sharpness. */
  faint: { length: 60, depth: 0.33, sharpness: 0.75 },
  /** Lines that begin within this distance share a margin. */
  margin: 0.4,
} as const;

export const spacedLetters = {
  /** In usual widths of a letter: the least that a spaced letter takes, and the widest gap between two. */
  min: 1.3,
  max: 2.2,
  /** A gap that is so many times the others ends the word. */
  wordGap: 1.5,
} as const;
