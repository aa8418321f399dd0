// The numbers that the layout of transcriptions rests on, each with its unit and its reason.

/** Transcriptions that keep the line breaks of the original. */
export const transcriptionThresholds = {
  /** A line of at least this many words can wrap, onto a line at most this far below (em). */
  wrapWords: 3,
  pitchEm: 2.2,
  /** It wraps early if this much room (em) would be left after the next word. */
  earlyEm: 0.5,
  /** A document is a transcription from this many early wraps, and this share of all wraps; broken words count twice. */
  earlyWraps: 2,
  earlyShare: 0.3,
  /** With bold type it also needs this many words that are broken early. */
  brokenWords: 3,
  /** One early wrap among this many is enough where all text ends before this share of the page width. */
  narrowWraps: 4,
  narrowShare: 0.6,
  /** Articles, prepositions and conjunctions have at most this many letters; longer frequent words may end a sentence. */
  functionLetters: 3,
  /** The local width is that of the widest line among this many on either side. */
  nearLines: 3,
  /** A line is full if less than this share of the local width would be left after the next word. */
  slackShare: 0.15,
  /** A line of less than this share of the local width is not full, even at the right edge, where dates and names stand. */
  leastWidthShare: 0.45,
  /** Two columns hold matters and decisions if this share of the rows with both has words on the right, not sums. */
  decidedShare: 0.5,
  /** A decision begins level with its matter, give or take this much (em): handwriting keeps no common baseline. */
  levelEm: 0.8,
  /** A running line of a transcription is on this share of the pages: its formulas recur at the edges of fewer. */
  runningShare: 0.8,
  /** A region is in the margin if it has less than this share of the text's width, and less than that of its own over it. */
  marginShare: 0.45,
  overlapShare: 0.2,
  /** A note in the margin is level with a line of the text within this much (em), and a heading has at most so many words. */
  besideEm: 1,
  headingWords: 14,
  /** Text is prose, and no column of a form, if this share of its lines continues a sentence. */
  proseShare: 1 / 3,
  /** The numbers of items rise by at most this much: a transcriber may miss one. */
  numberStep: 2,
  /** A table is read cell by cell if this share of its rows has a cell of several lines. */
  wrappedShare: 1 / 3,
} as const;
