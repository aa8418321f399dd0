// The thresholds for inspecting a page's pixels, each with its unit and reason.

/** Looking at a page without OCR. */
export const inspecting = {
  /** Dpi at which it is rendered: letters of small print are still apart. */
  resolution: 150,
} as const;

/** Words of a text layer that were blacked out or erased in the scan. Lengths are in heights of the word. */
export const erasures = {
  /** From the top of a word's box: the band that its lowercase letters cross. */
  band: [0.35, 0.7],
  /** Of 255: toner and marker ink are darker, shaded table cells lighter. */
  dark: 100,
  /** In a dim photograph the paper itself is that dark, so ink must also be below this share of the paper's grey. */
  darkOfPaper: 0.5,
  /** The paper's grey is this quantile of every so many pixels. */
  paperQuantile: 0.95,
  sampleStep: 101,
  /** Share of the band's height that is dark in a blacked-out column; the rest is scanner noise. */
  solid: 0.9,
  /** A dark run is a box from this length on. Stems, and the gaps in light text on dark, are shorter. */
  minRun: 1.2,
  /** Share of a word, or else the length, that must be under a box. */
  share: 0.5,
  length: 1.5,
  /** Of 255: the faintest legible print differs more from its paper. */
  contrast: 24,
  /** Share of the words: if more are on bare paper, the layer does not line up with the image, and that proves nothing. */
  maxBare: 0.3,
} as const;

/** Lines of text in a picture. */
export const textLines = {
  /** Points: from the lowercase letters of small print to the capitals of a heading. */
  letterHeight: [2.5, 22],
  /** Heights: blurred letters merge into words, but rules are longer. */
  letterWidth: 10,
  /** Of the taller neighbour's height: the widest word space, and how far their feet differ on one baseline. */
  gap: 1.5,
  baseline: 0.2,
  /** A line has at least so many pieces, and is at least so many of their heights long. */
  minPieces: 4,
  minLength: 5,
  /** Share of the letter-sized pieces that are in lines: in the texture of a photograph, few are. */
  inLines: 0.4,
  /** Share of the ink that is in lines; in a chart or logo it is less. From `manyCharacters` on it does not matter. */
  ink: 0.3,
  manyCharacters: 300,
  /** Share of its bounds: a piece with less ink is a frame or a table grid, and does not count as ink. */
  sparse: 0.1,
  /** More letter-sized pieces are noise: a dense page has 10,000. */
  maxPieces: 40_000,
  /** Points erased around the words that the PDF has as text. */
  knownMargin: 1,
} as const;

/** Scans of empty sheets. */
export const blankSheets = {
  /** Share of each side that is ignored: it has punch holes, staples and the scanner's shadow. */
  margin: 0.08,
  /** Of 255, on whitened paper: pencil is darker, show-through lighter. */
  ink: 180,
  /** Points: smaller pieces are dust. */
  speck: 3.5,
  /** Square points that the bounds of larger pieces may take together: a page number, but not a word by hand. */
  maxArea: 150,
} as const;

/** Handwriting. Lengths are in inches. */
export const handwriting = {
  /** OCR reads handwriting with a confidence of 0.2 to 0.5, and a poor typescript with 0.8. */
  confidence: 0.6,
  speck: 0.04,
  /** Joined letters: longer than a printed one, and shorter than a ruled line. */
  word: { min: 0.25, max: 2.5 },
  /** Share of its box that a pen stroke fills at most. */
  fill: 0.33,
  /** Share of the ink in such strokes: 0.35 to 0.55 in a minute book, and 0.04 in a typescript. */
  inkShare: 0.2,
  /** `minWords` strokes are `oblong` times as long as high, and `oneWay` times as many as run across them. */
  oblong: 1.5,
  minWords: 8,
  oneWay: 4,
} as const;

/** Lines of handwriting that OCR has not read. */
export const script = {
  /** OCR gives a few scraps of such a page a mean confidence of up to 0.75. Words of `sureLength` above it count as read. */
  confidence: 0.8,
  sureLength: 4,
  /** Pixels at `workingSide`. */
  speck: 4,
  stroke: { min: 30, max: 300 },
  /** Share of the ink in such strokes: 0.25 to 0.65 in Kurrent, and 0.01 in a typescript. */
  inkShare: 0.15,
  /** `minLines` lines are `lineLength` line spacings long, and make up `lineShare` of all. A drawing has short ones. */
  lineLength: 6,
  minLines: 6,
  lineShare: 0.4,
  /** Letters that were read per line spacing, of the two or more that are written. */
  readLetters: 0.2,
} as const;
