// The thresholds for reading a page with PP-OCR, each with its unit and reason. Confidences are 0..1.

/** The model also reads specks, ticks, signatures and logos. */
export const printing = {
  /** The least mean confidence of a line, and of one with fewer than `letters` letters and digits. */
  line: 0.45,
  scrap: 0.75,
  letters: 4,
  /** Below this, a page is also tried the other way up. */
  upright: 0.8,
  /** A shorter line, in heights of itself, may be a part of another. */
  longLine: 12,
} as const;

/** Words that Tesseract reads too. */
export const consulting = {
  /** The probability of another form of a letter, such as å for a, from which it is in doubt. */
  doubt: 0.01,
  /** Tesseract's least confidence. */
  confidence: 0.6,
  /** And to turn one listed word into another, such as "tell" into "fell". It confuses t and f too. */
  overruling: 0.9,
  /** After so many corrections on a page, all its unlisted words are read, up to `maxWords` in all. */
  errors: 2,
  maxWords: 60,
} as const;

/** Fraktur and handwriting. */
export const scripts = {
  /** Lines that Tesseract reads as a sample. */
  sampleLines: 6,
  /** A page may be in Fraktur below this confidence, or from this share of unlisted words. Names and compounds make less. */
  roman: 0.92,
  unlisted: 0.3,
  /** The least confidence of Tesseract's Fraktur model, and its lead over the roman one. */
  fraktur: 0.65,
  gain: 0.02,
  /** A page that is read with this confidence is print. */
  print: 0.9,
} as const;

/** In heights of a capital: the top and the least height of the mark, and its distances from its word and the one before. */
export const lowQuotes = { rise: 0.4, height: 0.22, reach: 1.2, space: 0.25 } as const;

/** Lengths are in inches. */
export const logos = {
  /** Share of the page's height. */
  head: 0.2,
  /** Of a drawing. It is a frame if `share` of its width has ink within `depth` of its top. */
  side: { min: 0.4, max: 2.5 },
  edge: { depth: 0.03, share: 0.85 },
  beside: 0.4,
  /** Times the height of the page's capitals. */
  large: 2,
  /** The most words of a line in a logo, the letters of a monogram, and those of a word that is not read by chance. */
  words: 3,
  monogram: 3,
  longWord: 6,
  sure: 0.85,
} as const;
