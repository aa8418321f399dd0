// The one table of thresholds by which glyphs become words and drawings become rules: value, unit, reason.

/** Gaps and shifts between glyphs, in ems of the larger of the two. */
export const gaps = {
  /** Letters nearer than this touch, a space between them or not. */
  touching: 0.005,
  /** Kerning stays below; the narrowest space of justified print is 0.15, tabs after list numbers leave even less. */
  word: 0.1,
  /** Beyond two ems the next glyph belongs to another column or cell: its spacing says nothing about this one's. */
  segment: 2,
  /** A glyph that starts this far before the last one ended is not its neighbour; italics and kerning reach -0.25. */
  backwards: -0.35,
  /** Fake bold prints a glyph again, shifted by a twentieth; two real letters `ll` are 0.22 apart. */
  overprint: 0.12,
  /** Baselines of one word agree but for rounding. */
  baseline: 0.1,
  /** A raised 2 or st stands up to half an em above the line ... */
  raised: 0.55,
  /** ... and is at most this share of its neighbour's size. */
  raisedSize: 0.85,
  /** Of an accent's width: how much of it must lie over a letter to belong to it. */
  accentOverlap: 0.5,
  /** TeX raises the accent of a capital by a quarter of an em; the next line is a whole em away. */
  accentRise: 0.5,
  /** A footnote mark is raised by at least this; small capitals and subscripts are not. */
  markRise: 0.15,
  /** Superscripts have 0.55 to 0.8 of the size of their word. Body text beside a watermark has less. */
  markSize: 0.4,
  /** The furthest that a footnote mark is from its word, sideways and upwards: a wide space. */
  mark: 0.65,
} as const;

/** Lines that strike text out, in ems. */
export const strikes = {
  /** Height above the baseline. Word processors use 0.2 to 0.35, annotations up to 0.5; underlines are below 0. */
  height: [0.14, 0.55],
  /** Points. Larger text is a watermark, which the rules of the page cross by chance. */
  largestPt: 28,
  /** A thicker line is a highlight. */
  thickest: 0.25,
  /** A strike may include a space or tab at its ends. A table border behind overflowing text reaches further. */
  overhang: 1.5,
  /** Share of the line that is over glyphs; the rest is over spaces and tabs. */
  covered: 0.4,
} as const;

/** Letter-spaced headings: `R e f e r a t`. */
export const spacing = {
  /** Fewer gaps than this may be evenly wide by chance. */
  leastGaps: 3,
  /** Share of the gaps that must be wider than a word gap before we think of letter-spacing. */
  wideShare: 0.7,
  /** The widest gap inside a letter-spaced word is below this times the usual one; between words it is more. */
  wordFactor: 1.5,
  /** Ems added to that, for rounding. */
  wordMargin: 0.1,
  /** Fewer single letters between typed spaces may be a list of initials. */
  leastLetters: 5,
  /** Of the narrowest typed space: a space adds a quarter of an em to the spacing, which itself is seldom more than that. */
  figureShare: 0.6,
} as const;

/** Uneven gaps within words, in a font whose spaces are typed. */
export const kerning = {
  /** Typed spaces that a font needs on the page, and how many times as many as its wide gaps without one. */
  typedSpaces: 4,
  /** Ems. A wider gap between letters is a space, typed or not ... */
  widest: 0.2,
  /** ... and so is one above this share of the narrowest typed space of its row, or of a usual space. */
  spaceShare: 0.7,
  usualSpace: 0.25,
} as const;

/** What a reader of the page can see. */
export const sight = {
  /** Points: nobody reads print of 2 points; the smallest footers have 4. */
  tinySize: 2,
  /** Of 255, in each channel: a grey below this difference from its ground does not show in print. */
  sameColour: 16,
  /** Share of a word's box that must be covered to hide it. */
  covered: 0.8,
  /** Below this opacity a thing is not seen; above the other it hides what is under it. */
  transparent: 0.05,
  opaque: 0.9,
  /** Of 255, in each channel: black print cannot be read through a colour this dark. */
  dark: 64,
} as const;

/** Boxes, marker strokes and Redact annotations. They are placed by hand, so they seldom cover a word's whole box. */
export const redaction = {
  /** Share of a word's height: its lowercase letters take about half. Marks of the next line reach in by less. */
  height: 0.45,
  /** Share of a word's length, or else ems of it (three letters, as in `Name:Berg`). A neighbour loses less. */
  length: 0.5,
  lengthEms: 1.5,
  /** Share of its bounds that a shape must fill to be a box: rounded or skewed ones do, an ellipse has 0.79. */
  filled: 0.75,
  /** Points: a thinner stroke leaves print legible. */
  markerWidth: 5,
  /** Pixels: an image with fewer in a direction is a stretched patch of colour, not a picture of text. */
  patchPixels: 4,
  /** A path with more parts is a drawing or outlined text. */
  maxSubpaths: 32,
} as const;

/** Angles in degrees. */
export const angles = {
  /** Scans lie askew by up to 3; the flattest slanted watermarks have 20. */
  upright: 10,
  /** Letters leaning by a matrix instead of a font: the usual imitation of italics is 12. */
  slanted: 8,
} as const;

/** Drawn lines, in points. */
export const lines = {
  /** Table borders have up to 1.5; the thinnest coloured bars 3. */
  thickest: 2,
  /** Shorter ones are ticks, dashes of text drawn as lines, or parts of logos. */
  shortest: 5,
  /** Off the axis by rounding. */
  askew: 0.5,
  /** Ends of two pieces of one line meet within this, and across it. */
  joint: 1,
  /** Gaps in dashed and dotted lines, and the longest piece that counts as dash or dot. */
  dashGap: 3.5,
  dash: 6,
} as const;

/** Text drawn as filled shapes, in points unless said otherwise. */
export const outlines = {
  /** Dots of letters have about 1 in small print; what is smaller is texture. */
  smallest: 1,
  /** The largest headings have capitals of 30; wider ones than `widest` are several letters in one shape. */
  tallest: 40,
  widest: 80,
  /** Fewer shapes in a row are an arrow, a tick, a piece of a logo. */
  leastInRow: 5,
  /** Of the row's height: the space between two words, with room for a tab. */
  gap: 2,
  /** Of the taller one's height: how high row and letter may be together; descenders and accents add half. */
  growth: 1.6,
  /** Height of the bands by which rows are found: below the height of the smallest print. */
  band: 3,
} as const;

/** Glyphs with the letter of another one. */
export const twins = {
  /** Thousandths of an em: widths of one letter differ by rounding only; `t` and `ti` differ by 200. */
  width: 20,
} as const;
