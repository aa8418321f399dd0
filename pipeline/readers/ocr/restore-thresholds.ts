// The thresholds for restoring old typescripts, each with its unit and reason.

/** Which pages are restored and read line by line. Lengths are in inches. */
export const restoring = {
  /** Mean OCR confidence: clean scans have 0.95, and photographed typescripts 0.85 to 0.92. */
  doubtful: 0.94,
  /** Below this, specks and ticks are read as words. */
  poor: 0.9,
  /** With so many lines below this confidence it is upside down or in another script, and its lines are not read again. */
  hopeless: { lines: 3, confidence: 0.4 },
  /** If a larger share of its lines stays unread, a restored page is also read as a whole. */
  unreadShare: 0.3,
  /** At least `minLetters` letters, with `lineShare` of the ink of all, are in lines of `lineLetters`. In a picture few are. */
  minLetters: 100,
  lineShare: 0.6,
  lineLetters: 8,
  /** Greys of the letters, 0..255. A worn ribbon has a median of 90 and a spread of 70, and blurred print 45 and 55. */
  wornRibbon: { median: 60, spread: 50 },
  /** A carbon copy is evenly faint, with a median of 120. */
  faintInk: 100,
  /** Heavy full stops per letter. A typescript has one full stop in 50 to 100 letters. */
  heavyStops: 0.004,
  /** A row of dashes does harm if a letter is this near. */
  dashReach: 0.25,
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

/** Two readings of one word. */
export const voting = {
  /** Intersection over union of their boxes, from left to right. */
  sameWidth: 0.75,
  /** By how much the other reading must be more confident to replace a word. */
  lead: 0.15,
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
  /** A page is measured only if that share of its lines slopes this much. */
  lineSlope: 0.004,
} as const;

/** The black dots that stand for grey on a photocopy. */
export const grain = {
  /** Grain has so many dots and holes in a square with this side in inches. Ragged or dithered letters have up to 21. */
  square: 0.1,
  dots: 22,
  /** Pixels within this share of half the paper's grey are neither black nor white. */
  grey: 0.15,
  /** Inches: the radius of the blur, less than a stroke. */
  blur: 0.004,
} as const;

/** Highlighter and black marker. Greys are shares of the grey of the paper, and lengths are in inches. */
export const markers = {
  /** Below `black` a marker is a redaction, and from `dark` on it is highlighter. Between them it could be either. */
  black: 0.33,
  dark: 0.55,
  /** Lighter highlighter does not survive binarisation anyway. */
  harmless: 0.8,
  /** dpi and pixels: the filter spans 3 to 6 points, more than a stroke of text and less than one of a marker. */
  resolution: 120,
  radius: 2,
  /** An area is this much darker than the paper within `paperReach`, and than the pixels `edge` beyond its edge. */
  shaded: 0.85,
  paperReach: 0.4,
  edge: 2,
  /** Paper is at least `dimmestPaper` times as light as this quantile of the whole page. */
  paperQuantile: 0.95,
  dimmestPaper: 0.7,
  /** The sides of a stroke over one short word. */
  smallest: { short: 0.09, long: 0.25 },
  /** At least `interiorShare` of a marker is `edge` from its edge, and at most `paperShare` of that is paper. */
  interiorShare: 0.2,
  paperShare: 0.1,
  /** An area at the edge of the image that fills more of it is a desk or a shadow. */
  surroundings: 0.1,
  /** An area has text on it if `textShare` of it is darker than `textGrey` times its own grey. */
  textShare: 0.015,
  textGrey: 0.75,
  /** At least `evenShare` of a marker is within `unevenness` of its median, unlike a photograph. */
  evenShare: 0.5,
  unevenness: 0.15,
  /** A marker's grey is this quantile, since letters darken the rest. Its letters are below `textQuantile`. */
  greyQuantile: 0.6,
  textQuantile: 0.04,
  /** The mean width of a grainy stroke, with the letters beside it. */
  widestStroke: 0.5,
  /** Share of an area that must be grain. */
  grainShare: 0.25,
  /** Grain harms OCR more than an even grey, so its ground counts as this much darker. */
  grainGround: 0.92,
  /** An area at the left or right edge that is so many times as high as wide is the edge of the sheet. */
  edgeStrip: 3,
  /** What shows through a punch hole is no text. */
  punchHole: { side: 0.4, oblong: 1.4 },
  /** A light area that is this large, and neither oblong nor solid, may be a letter of a watermark. */
  watermark: { side: 0.4, oblong: 2.5, fill: 0.85 },
  /** So many light shapes of this size, which leave a part of their bounds dark, make a dark area a banner with light text. */
  lightLetters: 2,
  lightLetter: { short: 0.03, long: 0.055, max: 0.4, fill: 0.7 },
  /** A black bar has at least these sides, unlike the stem of a large letter, and fills this share of its bounds. */
  bar: { short: 0.12, long: 0.35, fill: 0.7 },
  /** Share of the way from the grey of its letters to that of a grainy marker, from which a pixel becomes white. */
  lifting: 0.55,
  /** Under an even marker, a pixel with this share of its ground's grey is paper. */
  noise: 0.96,
  /** Letters are taken to have at most this share of the marker's grey, so that its streaks do not become black. */
  palestText: 0.4,
  /** Dense letters darken their ground, but not below this share of the marker's grey. */
  denseLetters: 0.75,
  /** Share of a word's box: with so much of it under a dark marker, the word is withheld. */
  wordShare: 0.15,
} as const;

/** Light letters on a dark page. Greys are 0..255. */
export const negatives = {
  /** Share of each side that is ignored: film has a clear border. */
  border: 0.12,
  sampleStep: 37,
  /** The lightest that the ground may be, and by how much letters are lighter. */
  ground: 115,
  contrast: 50,
  /** Ink that is so much darker than the ground shows that the ground is dim paper or a marker. */
  darker: 25,
  /** Share of the page that one line of letters takes. */
  minShare: 0.001,
  /** Inches: half the width of the thickest stroke. At most `wideShare` of what is light is wider. */
  stroke: 0.015,
  wideShare: 0.25,
} as const;

/** A strip of the facing page. Lengths are in inches. */
export const facingStrips = {
  narrowest: 0.15,
  /** Share of the image's width. */
  widest: 0.25,
  /** It has `minLetters` letters, and at least `cutLines` of them are within `edge` of the image's edge. */
  minLetters: 12,
  cutLines: 3,
  edge: 0.04,
  /** The shadow of the fold: its lightest grey of 255, its share of the image's height, and its least width. */
  shadow: 200,
  foldLength: 0.7,
  foldWidth: 0.025,
} as const;

/** Lines that touch the letters above them. Lengths are in inches. */
export const underlines = {
  /** Of the shape that they form with the letters: at least a typed word of three. */
  length: 0.27,
  height: { min: 0.06, max: 0.25 },
  /** The longest horizontal stroke of a letter. */
  run: 0.2,
  thickness: 0.04,
  /** Share of the shape's width that the line runs along. The feet of a short word in blurred type can join too. */
  share: { short: 0.95, long: 0.6 },
  long: 1,
} as const;
