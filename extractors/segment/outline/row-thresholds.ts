// Thresholds for series of headings.

export const rowThresholds = {
  /** Part headings: the minimum count, and the share that must precede a number or be a standard title. */
  partHeads: 2,
  partsShare: 0.7,
  /** Minimum length of a series in a learned number format. */
  learnedRow: 3,
  /** Minimum share of its steps that increase by one. */
  learnedSteps: 0.6,
  /** Share of the document that a series with a learned keyword must span; shorter ones are lists. */
  leadReach: 0.3,
  /** Distinct titles after one label that make it the template's item keyword. */
  labelledTitles: 4,
  /**
   * Share of unnumbered headings that must be less prominent than every numbered one to count as parts of
   * items.
   */
  weakerShare: 0.8,
  /** This many consecutive attendance labels are not items. A single one, such as "Apologies", may be. */
  rollHeads: 3,
  /** Maximum word space in ems, even in justified lines; columns and cells are further apart. */
  blankEm: 1.6,
  /** This many same-style lines after body text are sub-headings, however many others directly follow a heading. */
  subsFurtherDown: 3,
  /** With this many styled numbered titles, unstyled numbers of the same depth are paragraphs. */
  styledTitles: 4,
  /** Share of the outermost bullets that must be titles with text below them. */
  bulletParents: 0.7,
} as const;

export const selectionThresholds = {
  /** Decisions are compared only if a second outline has this share of the best one's value. */
  contested: 0.3,
  /** An outline with this share of its headings in the chosen one is a variant of it, not a rival. */
  sameOutline: 0.7,
  /** Characters between two headings that count as text: "None." does. */
  textChars: 5,
  /** A title of more characters is a paragraph, and its own text. */
  paragraphChars: 150,
  /** Up to about this many headings, each adds its full evidence. */
  countPrior: 6,
  /** Characters after a heading that are examined for a row of figures. */
  rowChars: 80,
  /** The value of a heading without text, relative to one with text. Closed items have none either. */
  emptyItem: 0.4,
  /** Added to the explained and the total cues, so that one stray phrase cannot decide. */
  cuePrior: 2,
  /** Factor on an outline that is the runner-up by typography. */
  alternative: 0.8,
  /** Factor on headings that are less prominent than the numbered ones around them. */
  subordinate: 0.1,
  /** Factor on unstyled numbers that all lie below one styled heading. */
  enclosed: 0.5,
  /** Above so many points, a styled or numbered outline is beyond the reach of unstyled lines. */
  certain: 40,
  /** Below this value, run-in titles are too few to structure the minutes. */
  prose: 2,
} as const;
