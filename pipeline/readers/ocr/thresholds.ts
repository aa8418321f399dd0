// The thresholds of rendering, preprocessing and postprocessing, each with its unit and reason.

/** How a page becomes an image. */
export const rendering = {
  /** Share of the page that a single image must fill to be taken itself instead of a drawing of the page. */
  wholePage: 0.9,
  /** Points that a clipping path may stay within the image before the page is drawn as it is cut. */
  clipMargin: 4,
  /** Dpi at which pages without images are drawn: print of 6 points then has letters of 12 pixels. */
  plain: 300,
  /** Bounds for the resolution of drawings, dpi: below, letters blur; above, nothing is gained but time. */
  min: 150,
  max: 300,
  /** Share of the page that an image must fill to have a say in the resolution: logos are finer than the text. */
  ownShare: 0.02,
  /** Dpi beyond which a page's own image is made smaller to `max`. */
  fine: 450,
  /**
   * Dpi below which images are enlarged: at 150, the mean error of four pages fell from 8.0 to 5.8 %; at 200 nothing is
   * gained.
   */
  coarse: 175,
  enlarged: 1.5,
  /** Ratio of the two resolutions from which pixels are made square. A fine fax (204 × 196 dpi) reads well as it is. */
  oblongPixels: 1.15,
  /** Points erased around an area: the outline of a redaction mark is drawn on its edge. */
  eraseMargin: 1,
  /** Bytes up to which a PDF is loaded whole. pdf.js holds it twice, within the memory limit of the OCR process. */
  wholeFile: 64_000_000,
  /** The least that is read of a larger one. pdf.js visits the dictionary of every page, and keeps what it has read. */
  chunkBytes: 8_192,
  /** Rows converted to greyscale at a time: a megabyte or two at 300 dpi, which fits the CPU cache. */
  stripRows: 128,
} as const;

/** How paper is made white. */
export const cleaning = {
  /** Inches: squares of paper larger than letters and smaller than shadows. */
  patch: 0.15,
  /** Share of a square that must be as bright as its paper: the rest may be letters. */
  paperShare: 0.1,
  /** Of 255: what is darker than this all over is not paper but text on a dark background. */
  darkestPaper: 90,
} as const;

/** How slopes are found; degrees unless said otherwise. */
export const skews = {
  /** Flatbed scans are skewed by up to 3, photographs by up to 5. */
  max: 5,
  coarseStep: 0.5,
  fineStep: 0.05,
  /** Below this nothing is gained by turning the image: over a line of 16 cm it makes half a millimetre. */
  min: 0.15,
  /** Fewer edges are a few words, whose slope is chance. */
  minEdges: 500,
  /** Dpi beyond which slopes are looked for in an image of half the size: edges are plain from 75 on. */
  fine: 150,
  /** Inches: the widest letter's foot; longer edges are of drawn lines. */
  longestEdge: 0.12,
} as const;

/** Rows of dots in contents lists. */
export const leaders = {
  /** Inches: full stops of text of 14 points. */
  largestDot: 0.03,
  /** Height and width of a dot differ by this factor at most. */
  roundness: 1.7,
  /** Share of its square that a dot fills: a disc fills 0.79. */
  fullness: 0.55,
  /** Of a dot's height: how far the next may lie above or below. */
  drift: 0.5,
  /** Of a dot's width, from one to the next: dots with spaces between have up to 6. */
  widestStep: 7,
  /** Share of the usual step by which a step may differ. */
  unevenness: 0.3,
  /** An ellipsis has three, a date to be filled in may have five. */
  minDots: 7,
  /** Pixels: the grey edge around ink. */
  halo: 2,
  /** Inches within which a number follows. */
  reach: 0.7,
  /** Inches: with a letter this near after it, it is the start of a name. */
  space: 0.12,
  /** Inches by which the foot of a number may differ from that of the dots. */
  footing: 0.03,
  /** Height of digits in inches: from print of 6 points to that of 16. */
  letter: { min: 0.05, max: 0.2 },
  /** Pixels of white around a number that is read alone. */
  margin: 12,
} as const;

/** Drawn lines in an image, in points. */
export const rulingLines = {
  /** `run`: unbroken ink in one row of pixels, longer than the feet of letters that touch each other. */
  level: { run: 20, length: 24, thickness: 3 },
  /** Longer than the stems of small text, and thinner than those of headings. */
  upright: { run: 14, length: 16, thickness: 2 },
  /** Beyond this an upright stroke is no letter, whatever it meets. */
  surelyUpright: 40,
  /** Lines up to this grey of 255 count if they have this length, and so many of them are upright. */
  pale: { grey: 225, length: 100, upright: 3 },
  /** Ends of rules meet within this. */
  joint: 3,
  /** A page with more is a map or a photograph. */
  max: 2_000,
} as const;

/** Stroke widths, by which bold text is detected. */
export const strokes = {
  /** Times the usual width of the page: bold is 1.4 to 1.7 times regular. */
  bold: 1.27,
  /** Share of a line's letters from which on it may be bold as a whole, if the others are so many times as wide. */
  boldShare: 0.4,
  nearlyBold: 1.1,
  /** Words of fewer letters are as their neighbours are. */
  minLetters: 3,
} as const;

/** Orientation detection. */
export const orientation = {
  /** Times sharper lines must be up and down than across: tables have both. */
  sideways: 1.3,
  /** Inches of the strip that is tried: some six lines. */
  strip: 1.2,
  /** How much more certain the other way up must be, 0..1. */
  margin: 0.1,
  /** Below this confidence a page is tried the other way up: upside down text has 0.2 to 0.5, right way up 0.8. */
  doubtful: 0.65,
  /** With fewer letters confidence is chance. */
  minLetters: 30,
} as const;

/** Confidence (0..1) below which OCR output counts as noise. */
export const noise = {
  /** Letters and digits below this are images, stamps and handwriting ... */
  word: 0.3,
  /** ... unless the whole line has this confidence: personal and place names score low. */
  line: 0.6,
  /** From this confidence on a word of so many letters is a word wherever it is on the page. */
  sure: 0.8,
  longWord: 5,
  /** One or two characters at the end of a line on a poor page are a tick or a speck below this. */
  tick: 0.7,
  /** Symbols alone below this are specks and pieces of borders. */
  symbols: 0.5,
  /** Of a line's height: how far the foot of a row of dots may be from its baseline. */
  leaderShift: 0.35,
  /** Of a line's height: how far dots may begin before the line ends. */
  leaderOverlap: 1,
  /** The most dots emitted for one leader. */
  maxDots: 150,
} as const;

/** How a broken text layer and what OCR read over it are joined. */
export const layerRepair = {
  /** Of an OCR word's height: how far the baseline of a layer's word on the same line may be. */
  sameLine: 0.5,
  /** Of the narrower of two words: so much of it lies under the other one where both are the same. */
  samePlace: 0.3,
  /** So many of a letter tell how often it is the right one ... */
  letterSample: 5,
  /** ... and from this share on it is right, whatever else was read by OCR once ... */
  trustedLetter: 0.9,
  /** ... while below this share it is not even a look-alike of the right one. */
  doubtedLetter: 0.5,
  /** Share of the layer's letters that are right: from here on words that were not read by OCR are trusted, too. */
  readable: 0.5,
} as const;

/** Bullets of lists. */
export const bullets = {
  /** Width in inches: those of text of 7 to 16 points; full stops are smaller, holes of punches larger. */
  disc: { min: 0.02, max: 0.08 },
  roundness: 1.35,
  /** Share of its square that a disc fills: 0.79, a ring or a letter less. */
  fullness: 0.68,
  /** Share of its width by which one bullet of a page differs from the next. */
  unevenness: 0.25,
  /** Of a line's height: how far its middle is over the baseline; full stops are below. */
  rise: { min: 0.2, max: 0.65 },
  /** Of a line's height: how far before a line it may stand, and how far it is away at least. */
  reach: 3,
  gap: 0.25,
  /** The longest text that a bullet is misread as: `*`, `°`, `°*`. */
  maxSymbolLength: 2,
} as const;

/** Light letters on a dark background; inches unless said otherwise. */
export const invertedText = {
  /** The head of one narrow column in small text; holes of punches are narrower. */
  ground: { width: 0.3, height: 0.12 },
  /**
   * Side of a square of nothing but ink: the strokes of headings are thinner, the background beside a word is twice as
   * large.
   */
  solid: 0.06,
  /** Share of the square that is ink: scanners leave specks. */
  solidShare: 0.9,
  /** Height of letters: from lowercase letters of 6 points to capitals of banners. */
  letter: { min: 0.04, max: 0.4 },
  /** Letters on all backgrounds of a page: fewer are specks in the dark edge of a copy. */
  minLetters: 3,
} as const;

/** Grey letters behind text. Greys are 0..255, lengths in inches. */
export const watermarks = {
  /** dpi and pixels: the filter spans 3 to 6 points, more than a stroke of text and less than one of a watermark. */
  resolution: 120,
  radius: 2,
  /** Lighter areas are paper, and darker ones carry white text. */
  lightest: 235,
  darkest: 100,
  /** Smaller areas are dense letters. */
  smallest: 0.12,
  /** At least `flatShare` of an area is within `grain` of its median, unlike blurred bold text or a photograph. */
  grain: 25,
  flatShare: 0.4,
  /** A watermark has this many letters of this height, which fill less of their bounds than table cells do. */
  letters: 3,
  letterHeight: 0.4,
  letterFill: 0.85,
  /** Share of the page's height that holds logos and titles. */
  titleZone: 0.2,
  /** Shapes read with less confidence are a drawing. */
  confidence: 0.5,
  /** A page with more is a map or a photograph. */
  maxShapes: 200,
} as const;

/** Footnote marks, in shares of their word's height above the baseline. */
export const superscripts = {
  /** Quotation marks are shorter. */
  height: 0.45,
  /** Of the mark's lower edge. */
  rise: 0.25,
  /** Words of one page that are read again. */
  maxWords: 20,
} as const;

export const spreadSkew = {
  /** Degrees. Tesseract follows lines that differ by less. */
  difference: 0.6,
  /** Share of the width by which the binding may miss the centre. */
  offCentre: 0.06,
} as const;

/** OCR confidences, 0..1. */
export const fraktur = {
  /** The roman models read clean roman type at 0.95, and clean Fraktur at 0.85 to 0.9. */
  doubtful: 0.92,
  /** At least `minWords` words are below `unsure`. Fewer are a signature or a stamp. */
  unsure: 0.85,
  minWords: 4,
  /** The Fraktur model also reads roman type, but no better than the roman models. */
  gain: 0.02,
  /** By how much a roman model must be more confident of a word: it is often sure of `f` for `k`. */
  preference: 0.1,
} as const;
