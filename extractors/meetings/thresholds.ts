// Thresholds for finding the meetings of a volume.
export const splitThresholds = {
  /** Rows of letterhead and addresses that may precede a title. */
  letterheadRows: 14,
  /** Rows from the title on that may hold the date and the labelled fields. */
  headerRows: 12,
  /** Rows from the title on that may hold the attendance and the first item: about one and a half pages. */
  openingRows: 60,
  /** Rows that may precede the heading of minutes, such as a guest's talk before the meeting: about three pages. */
  preambleRows: 120,
  /** Rows before a header in which the previous meeting's closing or signatures count. */
  closingRows: 25,
  /** Rows at the top or bottom of a page that may hold its number, or the label of an appendix. */
  edgeRows: 3,
  /** A larger number at the start of a row is a postcode or a year. */
  maxItemNumber: 999,
  /** Words of a title in plain type. */
  titleWords: 10,
  /** A row with this many words that ends in a full stop is prose. */
  proseWords: 5,
  /** Sentences that distinguish minutes without attendance or closing from a cover. */
  sentences: 3,
  /** Leading words by which headers are compared, and the share of them that one template has in common. */
  templateWords: 16,
  templateShare: 0.6,
  /** Earlier headers with which a new one is compared, since bodies may alternate. */
  templates: 8,
  /** Baseline distance, in font sizes, that separates a title from the text above. */
  gapEm: 1.6,
  /** An index lists at least this many different dates, in this share of its rows. */
  indexDates: 3,
  indexShare: 0.4,
  /** Minutes of another body that are at most this much older are taken to be an enclosure. */
  enclosureDays: 183,
  /** An agenda encloses at most so many minutes. More are a volume, which is split. */
  packetMinutes: 4,
  /** Rows searched for a reference to an enclosure, or for its end. The bound keeps detection linear. */
  searchRows: 600,
  /** Pages at either end of a volume that are searched for its cover and index. */
  indexPages: 12,
  /** Pages that are compared to find the running headers of a shared page. */
  stampPages: 8,
  /** The rows, and the letters of them, by which the wording of two openings is compared. */
  formulaRows: 6,
  formulaLetters: 60,
  /** From this Jaccard index two openings are worded alike, and from the second nearly the same. */
  formulaSimilarity: 0.36,
  sameFormula: 0.6,
  /** From this one, the first lines recur so exactly that they need no other sign. */
  sameLead: 0.8,
  /** Wordings that are tried in a file. The bound keeps detection linear. */
  formulas: 40,
  /** Characters from which a row may fill the line, so that its sentence goes on below. */
  fullRow: 32,
  /** So many long rows in succession are a paragraph. */
  paragraphRows: 4,
  /** Less text below a dated line makes it an entry of a calendar. */
  entryCharacters: 100,
  /** The probability from which a printed date is the meeting's, and the same for one between the neighbours' dates. */
  dateProbability: 0.3,
  orderedDateProbability: 0.05,
  /** Meetings on either side whose years show which dates are only cited. */
  nearMeetings: 4,
  /** From this probability, a date outweighs the order of the meetings and another date from the tagger. */
  sureDateProbability: 0.8,
  /** Characters of text from which the language is detected. */
  languageSample: 20_000,
  /** The evidence that a header needs: see signals.ts. */
  score: { newDate: 4, midPage: 4, undated: 5, sameDay: 5 },
  /** From this probability, the model's opening starts a meeting by itself. */
  sureOpening: 0.93,
  /** In a minute book, this suffices for an opening in the usual wording below signatures. */
  faintOpening: 0.02,
  /** So many sure openings in the middle of a page make a file a minute book. */
  bookOpenings: 3,
  /** A line that names a meeting outweighs so many that only have a date. */
  namedWeight: 3,
  /** The least share of such openings in a minute book. */
  midPageShare: 1 / 3,
  /** A file that is not split seems to hold several meetings with one likely opening, or so many possible ones. */
  likelyOpening: 0.8,
  possibleOpening: 0.25,
  possibleOpenings: 3,
} as const;
