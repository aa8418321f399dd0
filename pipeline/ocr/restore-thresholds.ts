// The thresholds for restoring old typescripts, each with its unit and reason.

/** Which pages are restored and read again. Lengths are in inches. */
export const restoring = {
  /** Mean OCR confidence: clean scans have 0.95, and photographed typescripts 0.85 to 0.92. */
  doubtful: 0.94,
  /** Below this it is a picture or in another script, and more passes only cost time. */
  hopeless: 0.4,
  /** A page that an earlier release cached with less is read again. */
  outdated: 0.89,
  /** Height of letters: from lowercase letters of 8 points to capitals of 18. */
  letter: { min: 0.05, max: 0.22 },
  minLetters: 100,
  /** Greys of the letters, 0..255. A worn ribbon has a median of 90 and a spread of 70, and blurred print 45 and 55. */
  wornRibbon: { median: 60, spread: 50 },
  /** A row of dashes does harm if a letter is this near. */
  dashReach: 0.25,
  /** Radius of the blur: less than a stroke. */
  blur: 0.005,
} as const;

/** Typewritten letters of uneven darkness. Greys are 0..255. */
export const unevenInk = {
  /** Inches within which the darkest grey becomes black: half a letter. */
  reach: 0.04,
  /** Ink that is lighter is not made fully black. */
  faintest: 170,
  paper: 250,
  /** Share of the way from the usual ink to white: marks with nothing darker near them are on another page. */
  showThrough: 0.7,
} as const;

/** A typewritten hyphen, in inches. */
export const dashes = { width: { min: 0.03, max: 0.15 }, thickness: 0.03 } as const;

/** Several readings of one word. */
export const voting = {
  /** Intersection over union of their boxes, along each axis. */
  sameWidth: 0.75,
  sameHeight: 0.4,
  /** What a reading counts besides its confidence, which can be 0 for a correct word. */
  vote: 0.3,
  /** The highest confidence of a number on which the readings differ: low enough for a warning. */
  disputed: 0.7,
} as const;

/** Curved lines. */
export const dewarping = {
  /** Inches: five typewritten letters. */
  strip: 0.5,
  /** In strips: how far up and down lines are compared. */
  window: 2,
  /** The steepest slope. More could match a line with the next one. */
  steepest: 0.11,
  /** Two strips that match less, in cubed strip widths, have less than a word side by side. */
  minMatch: 0.02,
  /** The share of letters on such a slope is 0.12 to 0.33 in photographs, and at most 0.01 in flatbed scans. */
  slope: 0.014,
  slopingShare: 0.08,
} as const;
