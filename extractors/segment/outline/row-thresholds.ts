// What a row of headings takes.

export const rowThresholds = {
  /** Plain headings of one look are heads of parts: so many, and this share of them right above a number or known as titles. */
  partHeads: 2,
  partsShare: 0.7,
  /** So many numbers of a form of their own make a row, … */
  learnedRow: 3,
  /** … in which at least this share of the steps is by one. */
  learnedSteps: 0.6,
  /** A row of numbers behind a word of the house's own reaches over more than this share of the document: others are lists inside it. */
  leadReach: 0.3,
  /** So many different titles behind one label make it the house's word for an item. */
  ledTitles: 4,
  /** At least this share of the plain headings is set weaker than every number: then they are parts of the numbered items. */
  weakerShare: 0.8,
  /** So many heads of lists of people in a row are no items: a single one, "Apologies", is printed as one of them. */
  rollHeads: 3,
  /** A blank is narrower (em), also in stretched lines: columns and cells lie further apart. */
  blankEm: 1.6,
  /** So many lines of one look that stand below text are headings, however many of their kind stand right under another. */
  subsFurtherDown: 3,
  /** So many numbered titles set apart: plain numbers of as many parts are those of paragraphs. */
  styledTitles: 4,
  /** Notes are written in bullets when this share of the blocks has one, and nested when this share of the outermost has some below. */
  bulletShare: 0.6,
  bulletParents: 0.7,
} as const;
