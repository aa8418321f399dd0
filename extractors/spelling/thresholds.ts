// The numbers that the spelling of scans rests on, each with its unit and its reason.

/** Shares of the running words of minutes, as orders of magnitude. */
export const frequencies = {
  functionWord: 5e-3,
  /** A word of the phrases in `languages/`. */
  ofMinutes: 3e-4,
  /** A word that the list has in one, two or all three of lowercase, capitalised and capitals. */
  byCases: [5e-7, 3e-6, 3e-5],
  /** A compound of common words, or an old spelling of one. */
  compound: 2e-7,
  /** Any other compound or inflected form. */
  formed: 1e-8,
  /** Any letters: a correction must be likelier than some misreading that no confusion explains. */
  least: 1e-9,
  /** All names and rare words together. The letter model divides it among them. */
  unlisted: 0.05,
} as const;

/** In letters, unless noted. */
export const wordShapes = {
  /** The lists have nearly every string of three letters, so shorter parts would make a compound of anything. */
  shortestPart: 4,
  /** A shorter part of a compound must be common in all three cases. */
  surePart: 5,
  /** An inflection of up to so many letters may follow a stem of this length. */
  longestEnding: 3,
  shortestStem: 8,
  /** Words: bounds the memory that a volume takes. */
  rememberedWords: 200_000,
} as const;

/** Confidences are those of the OCR engine for a whole word, 0..1. */
export const misreading = {
  /** Letters: nearly all shorter strings are in the lists. */
  shortestNonWord: 3,
  /** From this confidence, a non-word is more often a name or a rare word than an error. */
  sure: 0.85,
  /** From this confidence, a spelling counts as the document's own. */
  wellRead: 0.8,
  /** Below this confidence, most words are wrong. */
  unsure: 0.5,
} as const;

export const poorText = {
  /** Share of a page's words that are misread or unread. Clean scans stay below it. */
  share: 0.04,

  /** Words: a signature or a stamp on a nearly empty page gives fewer. */
  fewestWords: 6,
  /** In heights of a line of ink: the width of a word with its space. */
  wordWidth: 3,
  /** Words: the most that one unread line counts for, since a thin one may be a ruling. */
  wordsPerLine: 12,
} as const;

/** Which confusions of letters a document shows often. */
export const learning = {
  /** Pages before and after a page that count as written on its typewriter. */
  pagesAround: 3,
  /** Non-words of one page that are examined. It bounds the time that a page of noise takes. */
  nonWordsOfPage: 150,
  /** Share of a letter's occurrences that any confusion is assumed to affect, before the evidence. */
  assumedRate: 0.003,
  /** Probability: a less likely explanation of a non-word is no evidence. */
  leastWeight: 0.3,
  /** Different words, weighted by that probability, that must show a confusion: on these pages, and on the page itself. */
  words: 1.6,
  wordsOfPage: 0.8,
  /** The same for words of which OCR is unsure, if the document spells none of them correctly. */
  doubtedWords: 2.5,
  /** Share of a letter's occurrences: typing errors and rare words stay below it. */
  leastRate: 0.001,
} as const;

/** Which words the frequent confusions change. Odds compare the likeliest correction with the word as it was read. */
export const correcting = {
  oddsOfNonWord: 2,
  oddsOfWord: 5,
  /** Factor by which the likeliest correction must beat the next. */
  lead: 2,
  /** The rate that is assumed for a confusion that is not frequent. */
  rivalRate: 0.001,
  /** Occurrences in the document that let an ordinary word replace another word. */
  ownWord: 3,
  /** Letters: a shorter correction must be a common word or one of the document. */
  rareWord: 6,
  /** Letters: few surnames are compounds of this length. */
  ordinaryNoun: 9,
  /** Confusions in one word. */
  editsOfWord: 2,
  editsOfNonWord: 3,
  /** Factor on the rate of each further confusion in a word, and the highest rate that results. */
  nextFault: 8,
  highestRate: 0.3,
  /** Factor on the odds for a word below each confidence. */
  doubt: [
    [0.6, 10],
    [0.85, 6],
    [0.93, 3],
  ],
  /** The confidence that is assumed for a word of a text layer. */
  layerConfidence: 0.9,
  /** Factor on the odds if the document has the correction beside the same neighbour. */
  contextFactor: 8,
  /** The rates count only non-words, so an error that gives a word recurs up to this many times as often. */
  recurrence: 10,
  /** Words that are added to a document's total, so that one occurrence in a short one does not make a word common. */
  priorWords: 2000,
  /** Letters: a shorter word in capitals may be an abbreviation, and a full stop after a shorter one may end a title. */
  shortestHeading: 6,
  longestTitle: 4,
  /** These bound time and memory: letters of a word, spellings that are tried for each confusion in it, and pairs of words in a document. */
  longestWord: 30,
  mostSources: 40,
  mostPairs: 500_000,
  /** Words of one page that are corrected. A page of minutes has far fewer. */
  wordsOfPage: 3000,
  /** The confidence of a corrected word, at most. */
  confidence: 0.8,
} as const;

export const fullStops = {
  /** So many full stops, and this share of those that are certain, must be misread in the same way. */
  sightings: 3,
  share: 0.08,
  /** Occurrences that make a title the likely source of a broken one. */
  usualTitle: 3,
  /** Factor by which a title must outnumber the same with an `s`, such as `Mrs.`, to be the likelier source of `Mrs`. */
  commonerTitle: 4,
  /** A common word is no broken title from this confidence, or with more letters than this. */
  sureTitle: 0.92,
  shortestBroken: 3,
  /** Letters of the longest broken title. */
  longestTitle: 8,
  /** A longer run of letters with stops is a list of options. */
  mostInitials: 4,
  /** Letters of the shortest word that can end in a misread stop. */
  shortestWord: 4,
  /** Factor by which such a word must be likelier without its last letter. */
  odds: 3,
} as const;

/** Words that a text layer has in pieces. */
export const splitting = {
  mostPieces: 3,
  /** In widths of a letter: the gap between two pieces, at most. */
  widestGap: 1.5,
  /** Share of the page's usual gap between words, below which a gap is no space. */
  narrowGap: 0.4,
  /** Letters of the shortest word that is joined. */
  shortestWord: 4,
} as const;

/** Share by which our OCR must find more letters in real words than a text layer has, to replace it. */
export const betterReading = 0.02;
