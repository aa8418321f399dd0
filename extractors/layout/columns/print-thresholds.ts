// The thresholds for finding columns of print, each with its unit and reason.

/** When a page is set in columns of print. */
export const printThresholds = {
  /** Edges at which lines begin are told to so many points; nothing stands in so many points before one. */
  edgePt: 3,
  gutterPt: 4,
  /** Baselines so near (points) are of one line. */
  sameRowPt: 3,
  /** Usual distance of columns (points). */
  betweenPt: 12,
  /** The columns are of one width, give or take this share of the width of all of them. */
  driftShare: 0.035,
  /** Lines of each column at least; and on a page of a document that is set so elsewhere. */
  rows: 10,
  fewRows: 3,
  /** So many suffice on a page of few words, nearly all in columns, if this share of the lines begins in lowercase. */
  shortRows: 5,
  shortPageWords: 800,
  shortPageShare: 0.85,
  wrapShare: 0.2,
  /** A full line has so many words and takes this share of the column; at least this share of the lines are full, in each column. */
  lineWords: 3,
  fullShare: 0.82,
  fullLines: 0.35,
  leastFull: 0.12,
  /** Columns that flow independently need only this many full lines each. */
  independentFull: 2,
  /** In such columns less than this share of the lines has a neighbour on its baseline, give or take so many points. */
  alignedShare: 0.35,
  alignedPt: 1,
  /** Their headings may have this much space above them (em). */
  headingWhiteEm: 5,
  /** A running header is at least this far (em) above the first line of every column. */
  headerEm: 2.2,
  /** Columns may begin so many lines apart, and their paragraphs be indented by so much (em). */
  unevenLines: 2,
  indentEm: 2,
  /** So many lines above the first line of another column are a title. */
  titleLines: 6,
  /** Baselines further apart than this (em) leave white; cells of a table leave it again and again, columns hardly. */
  whiteEm: 3.2,
  whites: 2,
  /** More level lines over the gutter than those of a frame part rows. */
  rules: 2,
} as const;
