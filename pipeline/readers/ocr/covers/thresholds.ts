// The thresholds for finding covered words. Lengths are in heights of a word, and greys in shares of the paper's.

/** The usual height of a word is this quantile of all, which leaves out those without tall letters. */
export const tallWords = 0.6;

/** Correction tape, or anything else that leaves only a trace of the ink. */
export const tape = {
  /** The page's own ink has the contrast of this quantile of its words. */
  usualInk: 0.85,
  /** Share of that contrast. Tape lets up to 0.2 through, and a worn ribbon or grey print has about 0.4. */
  contrast: 0.26,
  /** From the top of a word's box: the rows that its letters cross, and those of other lines do not. */
  band: [0.3, 0.7],
  /** The rows that also have its dots and dashes. */
  ownRows: [0.25, 1],
  /** Contrast is measured in parts of this width, since tape can leave a letter or a comma uncovered. */
  part: 0.5,
  /** So many faint parts in a row are more than a space. */
  stretch: 4,
} as const;

export const streaks = {
  /** Darker streaks could be a redaction. It is above the limit for an even marker, since a scan blurs them. */
  dark: 0.6,
  /** The paper is this quantile of the greys within `reach` of a word. */
  paper: { quantile: 0.9, reach: 1 },
  /** The width of the parts of a word that are tested. */
  part: 2,
  /** Share of a part that is dark. Ordinary print has less than this, but heavy print has more. */
  darkShare: 0.45,
  /** A film is lighter than the `ink` quantile by `gap`, also within `edge` of it, and fills this share of a part. */
  film: { ink: 0.03, gap: 0.1, edge: 0.04, share: 0.17 },
  /** Streaks cross a square so many times in one direction, on average. */
  crossings: 2,
  /** Dark straight lines of one of these slopes take this share of a part. */
  lines: { slopes: [0, 0.07, 0.14, 0.21, 0.3, 0.4, 0.55, 0.75, 1, 1.4], share: 0.3 },
  /** The share of a line that must be dark, and the least number of streaks. Heavy capitals have a few that are less filled. */
  patterns: [
    { filled: 0.95, streaks: 3 },
    { filled: 0.9, streaks: 5 },
  ],
} as const;

/** Covered places in which no word was read. */
export const unreadPlaces = {
  /** Pixels: lower words are noise. */
  leastHeight: 8,
  /** The distance that is kept from words, whose edges a JPEG spreads. */
  margin: 0.25,
  /** Between the rows that are searched. */
  step: 0.25,
  /** The rows in which the stems of letters are measured, and the distance from a stem to the paper beside it. */
  band: [0.35, 0.75],
  stem: 0.14,
  /** A trace of ink has so many times the contrast of bare paper, and at least `least` of 255. */
  trace: { noise: 3, least: 3 },
  /** A darker square is searched for streaks, and a lighter one for faint ink. */
  shaded: 0.85,
  /** The least length within a line, and of a whole line. */
  length: { inLine: 2, alone: 6 },
  /** The most distance from a word of its line, along it and across it, and from the top of the next line. */
  beside: 2,
  level: 0.35,
  nextLine: 4,
  /** With more faint ink outside the lines than this share of that within them, none is taken for covered text. */
  foreign: 0.25,
} as const;
