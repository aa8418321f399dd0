// The numbers by which the readings of two engines are combined, each with its reason.
import { voting } from '../restore-thresholds.ts';

/** What the second engine need not read. Confidences are Tesseract's. */
export const skipping = {
  /** The mean of a clean page. */
  page: 0.945,
  /** The least of any word in a line. */
  line: 0.9,
} as const;

/** Scores are natural logarithms of odds. */
export const choosing = {
  /** For the second engine, if the letters differ, and if only the punctuation does. */
  lead: 1,
  leadInPunctuation: 1.5,
  /** For each further space among the same letters. */
  space: 3,
  /** For each further diacritic on the same letters: an engine drops one more often than it adds one. */
  accent: 3,
  /** Against capitals or digits after lowercase letters, and against symbols in place of letters. */
  oddShape: 4,
  /** The weight of an engine's confidence, and what is added to that first: it can be 0 for a correct word. */
  confidence: 4,
  leastConfidence: 0.05,
  /** The highest share of running words that counts, also for a number or an initial. Otherwise "He" would beat "H.". */
  commonWord: 3e-4,
  /** The share of a mixture of letters and digits, and the least of a listed word. */
  codeFrequency: 1e-7,
  knownWord: 2e-6,
  /** The highest confidence that the second engine can give a listed word, and any other. */
  knownConfidence: 0.9,
  unknownConfidence: 0.75,
  disputedNumber: voting.disputed,
} as const;

/** Words that only one engine has. */
export const unconfirmed = {
  /** Of the darkness of the page's usual ink. Paler words show through from another sheet. */
  darkness: 0.55,
  /** Share of a word's box that its darkest ink fills. */
  darkestShare: 0.05,
  /** The second engine's mean confidence in a line of print. It is lower in handwriting, stamps and mirrored text. */
  line: 0.85,
  /** The same if the line has only listed words. */
  lineOfWords: 0.5,
  /** Letters or digits. Specks and ticks give fewer. */
  shortestWord: 3,
  /** The confidence from which Tesseract's word stays, though the second engine found nothing there. */
  sure: 0.8,
  /** The same for a dark word that is long or a number. The second engine often misses a digit that stands alone. */
  darkWord: 0.5,
  /** Of a line's height: how far the baselines of the same line differ. */
  baselineShift: 0.3,
} as const;
