// The thresholds of page geometry, each with its unit and reason.

export const rotationThresholds = {
  /** Share of the shorter side of the page. Registry stamps and running heads stay within 2.5 cm of an A4 edge. */
  margin: 0.12,
  /** Words outside the margins. Fewer upright ones on a sideways page are a stamp or the labels of a drawing. */
  uprightWords: 5,
} as const;

export const spreadThresholds = {
  /** Width over height: two folio pages give 1.2, two quarto pages 1.6. Slides have 1.78. */
  aspect: [1.1, 1.75],
  /** Share of the width by which the gutter may miss the centre: books lie off-centre on a scanner. */
  offCentre: 0.06,
  /** Share of the width: two inner margins are at least 1 cm on A4, the padding of table cells is less. */
  gutter: 0.03,
  /** Share of the height. A library's credit line and the edge of the book cross the gutter only here. */
  edge: 0.06,
  /** Share of the height at the top and bottom in which page numbers and running heads are printed. */
  headZone: 0.15,
  /** The shadow of the binding is read as words of at most this many characters, or below this confidence. */
  noiseCharacters: 2,
  noiseConfidence: 0.5,
  /** Share of the width: the text of a page is wider, a column of initials or dates is not. */
  textWidth: 0.18,
  /** Share of the width by which the left margins of facing pages may differ, for the binding. */
  marginDrift: 0.08,
  /** Points between baselines that count as one row across the gutter. */
  sameRowPt: 2,
  /** In a table, at least this share of the paragraphs on the right begin beside one on the left. */
  alignedShare: 0.7,
  /** Ems from the line above at which a paragraph begins; single spacing is 1.2. */
  paragraphEm: 1.6,
} as const;

export const watermarkThresholds = {
  /** Times the body size. Text this large that lies across other text is no part of it. */
  overlappingSize: 1.8,
  /** Times the body size. Titles may be as large, so the wording must be that of a stamp. */
  stampSize: 2.5,
  /** Times the body size: larger than any title in pale type. */
  paleSize: 4,
  /** Mean of the colour channels on white paper, 0..1. Word's watermark has 0.75, grey headings up to 0.6. */
  pale: 0.65,
  /** Share of the height at the top of the page that holds letterheads and titles. */
  titleZone: 0.25,
  /** Ems: the height of capitals. A word's box is taller, and may reach into the neighbouring lines. */
  capHeight: 0.65,
  /** Words. A watermark is a short phrase. */
  maxWords: 12,
} as const;

export const footnoteThresholds = {
  /** Share of the height above which no footnote begins. */
  zone: 0.5,
  /** Share of the body size: notes are set at least half a point smaller, unless a rule separates them. */
  size: 0.96,
  /** Ems between that rule and the first baseline of the notes. */
  ruleEm: 2.5,
  /** Ems between baselines. A wider gap separates the notes from the page footer. */
  pitchEm: 2,
} as const;
