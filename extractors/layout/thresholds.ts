// The numbers that layout rests on, each with its unit and its reason.

/** Shares of a font size ("em") unless said otherwise. */
export const layoutThresholds = {
  /** Sizes of the font by which a word lies lower than another of its size in a row beside a large number. */
  belowEm: 0.5,
  /** Times the size of a word from which on another is a large number beside it; raised signs are half as large and more. */
  largeEm: 1.7,
  /** Two words share a row when their baselines differ by less: super- and subscripts stay, the next line does not join. */
  sameRowEm: 0.45,
  /** Words of less than this share of their neighbour's size may be raised or lowered (1st, H2O). */
  superscriptSize: 0.8,
  /** A number mark may stand so far before its text (tab stops). */
  hangingGapEm: 7,
  /** A gap wider than this parts two cells; justified text stretches a blank to at most about one em. */
  cellGapEm: 1.6,
  /** Typists put two or three spaces after a sentence. */
  typedGapEm: 2.5,
  /** Typists end a line at the bell, up to ten characters before the margin. */
  typedSlackEm: 6,
  /** So many lines tell the edges of justified text, and so many gaps that a line is stretched. */
  justifiedSample: 3,
  /** The narrowest gap of a stretched line is at least this share of its widest. */
  justifiedGap: 0.6,
  /** The same share for an indented line, of which only one edge is known: equal spaces differ only by rounding. */
  evenGap: 0.85,
  /** Justified lines end within this distance of each other (points); punctuation may hang over the edge. */
  justifiedEndPt: 2,
  /** A gap wider than this is a blank; words handed over by the reader are already parted. */
  columnAlignPt: 4,
  /** Capital letters from which on a line without small ones is a heading: an abbreviation has fewer. */
  headingCapitals: 6,
  /** A heading or paragraph opens where the pitch exceeds the usual line pitch by this factor. */
  paragraphGap: 1.35,
  /** A bold line does not wrap to a capital this far below it, even where the usual pitch is that of paragraphs. */
  labelGapEm: 1.85,
  /** A paragraph set with every second line blank has lines this far apart (usual distances). */
  spacedOutGap: 2.2,
  /** So many neighbouring lines tell the usual pitch of a font size; with fewer it is taken as 1.25 em. */
  pitchSample: 3,
  /** A line of fewer characters before a capital is an entry of a narrow list, not the first half of a sentence. */
  listEntry: 25,
  /** A label in bold beside a text has at most so many words; so many words make a line of prose. */
  labelWords: 4,
  proseWords: 4,
  /** A line that is indented by so many times its width is set to the right margin. */
  flushRightWidths: 3,
  /** Lines this wide (em) that end so near to each other (points) are set to one edge; ragged ones seldom meet it. */
  justifiedEm: 18,
  sameEndPt: 1,
  /** This many wrapped lines, at most this many lines away, show the right edge of the prose around a line. */
  wrapSample: 2,
  wrapReach: 10,
  /** Lines of one text follow each other at most so far apart (em). */
  linePitchEm: 1.6,
  /** Two columns may come this close (em) where the rows around them part at the same place, give or take so many points … */
  gutterEm: 0.45,
  gutterPt: 1,
  /** … and the gap is this much wider than the other gaps of its line. */
  gutterGap: 1.3,
  /** Rows above and below that are asked for their gutters. */
  gutterRows: 2,
  /** A line of prose fills more than this share of its column. */
  fullLineShare: 0.6,
  /** Columns of prose: so many lines each, this share of them full, in so many columns at most, over so many rows. */
  proseLines: 3,
  proseShare: 0.7,
  proseColumns: 3,
  proseRows: 5,
  /** A table ends where rows lie further apart than this (em); lines of one cell lie closer than the other. */
  tableBreakEm: 4,
  /** Sizes of the font between two lines of one cell: rows of a table stand further apart. */
  cellPitchEm: 1.6,
  cellLineEm: 2.2,
  /** A payee, an address or a short description wraps over at most this many lines. */
  cellLines: 4,
  /** A printed line parts rows when it is longer than this share of the page and above a row's letters by half their size. */
  rowRuleShare: 0.15,
  ruleAboveEm: 0.5,
  /** Printed lines between all rows: so many on the page, and one so near (em) to the row. */
  latticeRules: 3,
  /** Borders of the cells of a row run over this share of the way to its last column. */
  acrossShare: 0.9,
  latticeEm: 2.5,
  /** Drawn lines and boxes are straight and touch, give or take so many points; rounding moves them by a tenth. */
  straightPt: 1,
  roundingPt: 0.1,
  /** Sizes that differ by less (points) are the same. */
  sameSizePt: 0.6,
  /** The right edge is where lines of this rank (share) end: single longer ones stick out. */
  fullLineRank: 0.95,
  /** Distances of baselines (em) that are line pitches at all, the usual one, and its rank among those of a font size. */
  leastPitchEm: 0.5,
  mostPitchEm: 2.5,
  usualPitchEm: 1.25,
  pitchRank: 0.4,
  /** Width of a blank (em), and how far (em) a word may stand over the edge. */
  blankEm: 0.25,
  edgeEm: 0.06,
  /** A paragraph's lines may hang over a page's end by so many points, and its first line be set in by so many. */
  hangPt: 40,
  firstIndentPt: 60,
  /** A first line of prose that wraps may be indented by this much (points): three tab stops of typed minutes. */
  deepIndentPt: 150,
  /** A first line is a heading if it recurs this often with other numbers: twice may be chance. */
  recurringHeadings: 3,
  /** Words closer than this (em) touch: no upright line fits between; such a line crosses the middle of the letters. */
  touchingEm: 0.1,
  middleEm: 0.3,
  /** Page numbers count with the pages on at least this share of them. */
  countingShare: 0.6,
  /** Lines further left or right than this start a new block (hanging indents are smaller on wrapped lines). */
  indentPt: 3,
  /** Running heads and feet live in the outer parts of a page: share of its height. */
  furnitureZone: 0.16,
  /** A tall header or footer may reach this far (share of the height), where its rows follow each other directly. */
  tallFurnitureZone: 0.25,
  /** A footer that no other page repeats has at most this many rows; small print is this far (em) below the text. */
  footerRows: 4,
  footerGapEm: 3,
  /** A footer in smaller type than the text has at most this many rows. */
  smallFooterRows: 7,
  /** A header or footer that restates the title begins this close to the edge (share of the height), this far from the text (em). */
  pageMargin: 0.07,
  marginGapEm: 2,
  /** This share of its letters is in words of the title, which is within this share of the first page's height. */
  titleShare: 0.75,
  titleZone: 0.35,
  titlePt: 290,
  /** The same line at the same height, give or take this share of the page height, is a running line. */
  furnitureDrift: 0.015,
  /** ... and of a scanned one of so many signs, by which sheets are put on the glass: 2.5 cm. */
  sheetDrift: 0.08,
  longRunningLine: 15,
  /** A running line stands on at least this share of the pages (odd and even heads differ). */
  furnitureShare: 0.4,
  /** A running line is compared with this many of its repetitions on either side. */
  furnitureReach: 200,
  /** A recognised line may differ from a running line in this share of its letters; one in six is a page hard to read … */
  misreadShare: 0.17,
  /** … and lines of more characters are prose. */
  misreadReach: 120,
  /** At most this many lines of a page's edge are looked at. */
  furnitureDepth: 8,
  /** A title stands at most so far (em) below the number that heads it on a line of its own. */
  headingPitchEm: 1.7,
  /** A line is bold or italic when more than this share of its letters is. */
  styledShare: 0.8,
  /** A printed line this close below a baseline underlines it. */
  underlineEm: 0.35,
  /** … or this little above it; pieces of it may part by so much, and end so much short of a word (em). */
  underlineRiseEm: 0.05,
  underlineGapEm: 0.6,
  underlineShortEm: 0.3,
  /** A line is underlined when printed lines run below more than this share of its width. */
  underlinedShare: 0.7,
} as const;

/** When a column at the side of a page is none of its text. */
export const sideThresholds = {
  /** Upright and level lines are so, give or take so many points; scans are straightened before. */
  uprightPt: 3,
  /** Edges at which words begin are told to so many points. */
  edgePt: 3,
  /** So far (points) a word may stand over a gutter. */
  roundingPt: 1,
  /** Rows of the column, and of the text beside it, at least. */
  sideRows: 4,
  textRows: 10,
  /** Share of the height of the page without a word that crosses the gutter: forms run from head to foot. */
  reach: 0.5,
  /** Of the width of all words the column takes at most this share. */
  narrow: 0.35,
  /** Words of one row, and rows of both sides that match, stand so near (em). */
  sameRowEm: 0.35,
  alignedEm: 0.15,
  /** At least this share of the rows of the column match none of the text: cells of a table match theirs. */
  apartShare: 0.5,
  /** More level lines than those of a frame part rows. */
  frameRules: 2,
  /** A printed line between both sides runs along this share of the stretch. */
  ruledShare: 0.7,
  /** More than this share of the lines stands on another page, too, so near (points) across and down: sheets slip in a feeder. */
  repeatedShare: 0.5,
  driftPt: 12,
  fallPt: 40,
} as const;

/** When a few words beside a paragraph are a note in the margin. */
export const noteThresholds = {
  /** A note has at most this many words on a line. */
  words: 3,
  /** It lies outside the prose of this many rows above and below. */
  rows: 4,
  /** Without other notes in its column, its gap is this many spaces wide: people type two by mistake. */
  loneGap: 2.5,
} as const;

/** When numbers in the margin count the lines. */
export const lineNumberThresholds = {
  /** So many lines are counted in the document; more where no empty one is among them, as entries of a list are numbered, too. */
  lines: 15,
  unbrokenLines: 45,
  /** The numbers end so far (em) before the text. */
  apartEm: 0.4,
  /** Every fifth or tenth line may have a number. */
  mostStep: 10,
  /** Baselines so near (points) are of one line. */
  besidePt: 2.5,
  /** So many numbered lines begin in small letters, and fewer than this share: wrapped text, no list of small words. */
  goingLines: 3,
  goingShare: 0.8,
  /** At least this share of the numbers follow each other line by line: tables in between are not counted. */
  nearShare: 0.75,
} as const;

/** When bold words inside a long paragraph are headings. */
export const innerHeadThresholds = {
  /** Paragraphs of fewer lines hold one heading at most, at their beginning. */
  lines: 3,
  /** So many in a document: one or two are words that stand out. */
  heads: 4,
  /** Fewer suffice if they are numbered. */
  numberedHeads: 2,
  /** Words of the longest: longer ones are text in bold. */
  words: 25,
} as const;

/** When headings stand in the margin at the right of the text. */
export const captionThresholds = {
  /** Baselines so near (points) are of one row; a word may stand over the edge by the second. */
  sameRowPt: 2,
  edgePt: 2,
  /** The text takes at least this share of the width. */
  textShare: 0.6,
  /** A margin at the left takes at least this share, and so many rows of text begin beside it. */
  marginShare: 0.15,
  linesBeside: 8,
  /** White (points) between such a margin and the text: more than a blank. */
  gapPt: 6,
  /** Baselines of a heading and of the text beside it differ by less (em): raised letters move that of a line. */
  besideEm: 0.4,
  /** Fewer than this share of the rows beside them have such a gap (points): others are those of a table. */
  columnPt: 14,
  splitShare: 0.2,
  /** Fewer different ones than this share are labels that come again under each item. */
  distinctShare: 0.8,
  /** So many headings at the left take several lines: shorter ones are read as the cells of a row. */
  tornCaptions: 2,
  /** Lines at one edge, headings on a page, and in the document. */
  linesOnPage: 3,
  captionsOnPage: 2,
  captions: 4,
  /** At least this share of what stands there is in capitals or bold: a page number may stand above. */
  headingShare: 0.7,
  /** Lines of one heading are closer than this (em). */
  pitchEm: 1.7,
  /** At least this share of the lines stands beside a line of text; fewer than the second of the lines of text have one. */
  besideShare: 0.9,
  headedShare: 0.5,
  /** Words of a line of prose, and the share of such lines. */
  proseWords: 4,
  proseShare: 0.6,
} as const;

/** Sheets that were scanned askew and keep their slope in the text layer. */
export const levelThresholds = {
  /** A line tells its slope from this width (points) on: baselines of single words lie up to half a point off. */
  widthPt: 120,
  /** Words of one line follow each other within this gap, their baselines within this step (points). */
  gapPt: 20,
  stepPt: 2.5,
  /** So many lines tell the slope of a page, and this share of them lies so near (points a point) to the middle one. */
  lines: 5,
  share: 0.7,
  spread: 0.004,
  /** A slope below a ninth of a degree moves no line; sheets lie askew by up to 5 degrees. */
  leastSlope: 0.002,
  mostSlope: 0.09,
} as const;
