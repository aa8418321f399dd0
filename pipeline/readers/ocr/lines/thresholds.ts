// The thresholds for finding and reading single lines, each with its unit and reason.

/** How blobs are chained into lines. Shares are of the height of the letters. */
export const chaining = {
  /** Height in inches: from lowercase letters of 6 points to capitals of 18. */
  letter: { min: 0.04, max: 0.22 },
  /** Inches: letters that touch form blobs as wide as a word, but ruled lines are longer. */
  widestBlob: 1,
  /** A letter within this gap joins a line if it shares this much of its height. */
  near: { gap: 2, level: 0.5 },
  /** After a full stop and two typewritten spaces it must be nearly level, unlike a letter of the next column. */
  far: { gap: 5, level: 0.8 },
  /** The last so many letters give the level of a line, so that it can follow a slope. */
  recent: 5,
  /** With fewer letters, a slope is chance. */
  slopeLetters: 12,
  /** A page with more blobs of the size of letters is a photograph. A densely typed page has 10,000. */
  maxLetters: 30_000,
} as const;

/** How a line is cut from its page. Shares are of the median height of its letters. */
export const cutting = {
  /** The letter at this quantile of height is a capital or has an ascender. */
  tallShare: 0.9,
  /** In heights of that letter: room above the baseline for accents, and below it for descenders. */
  above: 1.3,
  below: 0.4,
  /** Room before the line for a quotation mark, and after it for punctuation. */
  before: 0.6,
  after: 1.5,
  /** Pixels that are left out before a word that has been read. */
  clearance: 3,
  /** Pixels of white around the line, without which Tesseract misses its edges. */
  margin: 12,
} as const;

/** A typewriter's full stops, commas, colons and hyphens. Lengths are in heights of its lowercase letters. */
export const punctuation = {
  /** Printed ones are smaller, and letters larger. */
  size: { min: 0.28, max: 0.85 },
  /** Those that mark a page as worn are at least `heavy` wide, at most `surelyNoLetter` high, and this `solid`. */
  heavy: 0.45,
  surelyNoLetter: 0.65,
  solid: 0.65,
  /** The probability from which PP-OCR has not taken one for a letter. */
  sureLetter: 0.95,
  /** The diameter at which they are drawn again. */
  drawn: 0.27,
  /** The dots that make the tail of a comma: to the right and down, in radii of its head. */
  tail: [
    [0.6, 0.8],
    [0.4, 1.5],
    [0.1, 2.1],
    [-0.4, 2.7],
  ],
  /** The size of a heavy hyphen, and the thickness at which it is drawn again. */
  hyphen: { height: { min: 0.27, max: 0.6 }, width: 0.6, drawn: 0.16 },
  /** Height and width differ by this factor at most. */
  roundness: 1.3,
  /** Share of its square that one fills. A key that strikes hard leaves a ring. */
  fullness: 0.45,
  /** How far its foot may be from the baseline, and how far its top may rise above it. */
  footing: { above: 0.2, below: 0.22 },
  rise: 0.76,
  /** Space after it, in which only specks with less than this share of its ink may lie. */
  room: 0.25,
  speck: 0.25,
  /** Pixels: the grey edge around ink. */
  halo: 2,
} as const;

/** The lines of a page. Shares are of the height of a line's letters. */
export const pageLines = {
  /** The heights of lowercase letters and of capitals, and the step between two letters of a word. */
  quantiles: { xHeight: 0.3, capital: 0.85, step: 0.4 },
  /** A line of print has `lineLetters` letters, and `standingShare` of them end within `footing` of its baseline. */
  lineLetters: 8,
  standingShare: 0.6,
  footing: 0.2,
  /** Inches: the height of a blob in which letters of two or three lines touch. It is within `gap` of a line of `letters`. */
  touching: { height: 0.6, gap: 2, letters: 6 },
  /** The most that a capital measures, in heights of the usual letters of its line. */
  capital: 1.7,
} as const;

/** The image of one line. Lengths are in heights of its lowercase letters. */
export const lineCleaning = {
  /** Of 255: lighter pixels are paper. Of the others, this share becomes black. */
  paper: 230,
  inkQuantile: 0.05,
  /** The area of a speck. The dot of an `i` has 0.04. */
  speck: 0.025,
  /** With more specks than this in each length, the line is on grain. */
  grainSpecks: 4,
  /** Behind grainy letters, what is wider than this radius is ground, and so is what has this share of its grey. */
  groundRadius: 0.2,
  groundShare: 0.75,
  /** Blobs that end this far above the baseline at the top of the image, or begin this far below it, are of other lines. */
  clearAbove: 1.25,
  clearBelow: 0.1,
  /** A horizontal stroke of this length above or below the lowercase letters is an underline or a rule. */
  rule: 3,
  ruleGrey: 180,
  /** A spot is lower than this, and its darkest grey is so much lighter than that of the letters. */
  spot: { height: 0.6, paler: 35 },
  /** A tick's least width and gap before it, the most that it fills of its bounds, and the side of its empty corners. */
  tick: { width: 0.8, gap: 0.25, fill: 0.36, corner: 0.28 },
  /** Pixels that are kept around a blob: its grey edge, and faint serifs. */
  halo: { across: 4, down: 2 },
} as const;

/**
 * A line is widened until its letters are `aspect` heights of a capital apart, but at most by `stretch`. Tesseract reads
 * a line in steps of a fixed width: with more steps it misreads fewer worn letters, and with too many it doubles some.
 * `gamma` darkens the greys.
 */
export const attempts = {
  first: { aspect: 1.08, stretch: 1.45, gamma: 1.4 },
  second: { aspect: 0.9, stretch: 1.15, gamma: 1 },
  plain: { aspect: 0, stretch: 1, gamma: 1 },
} as const;

/** Which lines are read, and which readings count. Lengths are in heights of the letters, and confidences are 0..1. */
export const rereading = {
  /** A line of at least `rereadLetters` letters is read again below this mean confidence. Clean print has 0.95. */
  sureLine: 0.8,
  rereadLetters: 4,
  /** On a poor page, most lines read better by themselves. */
  sureOnPoorPage: 0.92,
  /** Shorter lines may be noise, and only so many of them are read on one page. */
  lineLetters: 8,
  maxShortLines: { skipped: 60, byLine: 600 },
  /** The height of a short word, in heights of the page's lowercase letters. */
  letterSize: { min: 0.85, max: 1.8 },
  /** How far the middle of a word is above the baseline of its line, and how high the word is at most. */
  wordMiddle: { min: -0.2, max: 1.2 },
  tallestWord: 3.2,
  /** Pixels by which the box of a word is short of its ink. */
  edge: 3,
  /** How far the box of a word can be off on a poor page. */
  boxError: 2,
  /** An item number's distance from its line and from the baseline. */
  hanging: 7,
  footing: 0.4,
  /** Longer parts keep their own baseline. */
  longestPart: 12,
  /** The least confidence of a new item number, short word, line, and line of a page that is read by line alone. */
  minMark: 0.6,
  minWord: 0.85,
  minLine: 0.7,
  minTypedLine: 0.4,
  /** A word with less confidence leaves its ink unread. */
  readWord: 0.3,
} as const;
