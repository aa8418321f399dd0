// The numbers that attachments rest on, each with its unit and its reason.

import { maxEntryCharacters } from '#extractors/outline/sections/enclosure-lines.ts';

export const attachmentThresholds = {
  /** Letters of a small word with which the name of no paper ends: "that it". */
  smallWord: 4,
  /** Characters of one listed entry at most: longer blocks are text. */
  entryChars: maxEntryCharacters,
  /** Titles of other items in a list from which on it is an overview of all papers. */
  overviewItems: 2,
  /** Characters behind "is attached" in which "as appendix" may follow. */
  asChars: 56,
  /** Characters before the word for attached in a note such as "Findings of Fact attached." */
  noteChars: 60,
  /** Entries parted by commas on one line from which on it is a list, where the label may stand for one: "Letter from Holm, Ek" is one paper. */
  fewestByCommas: 3,
  /** Letters that a word for attachments shares with the word for one: "annexes" and "annex", "bilagor" and "bilaga". */
  stemChars: 4,
  /** Share of the words of the shorter name that an appendix and its list entry have in common. */
  sameName: 0.75,
  /** Entries of one list at most. */
  entries: 400,
  /** Words from which on a line that ends in a full stop is a sentence and no entry. */
  sentenceWords: 4,
  /** Characters of the head of a column at most. */
  headChars: 30,
  /** Fields at one end of a title at most. */
  fieldRounds: 6,
  /** Share of the rows of a list or a document that have a field. */
  sharedRows: 0.75,
  /** Rows in title case that must begin or end with one access word for it to be a field. */
  openRows: 5,
  /** Times that a later column of text must be as long as an earlier one in order to hold the titles. */
  titleColumn: 2,
  /** A line that ends this far right, as a share of the page's rightmost, may run on to the next. */
  fullLine: 0.82,
  /** Font sizes between the baselines of one paragraph at most. */
  lineSpacing: 1.6,
  /** Font sizes that may stay free before the margin, and before the next cell, where a line wraps. */
  wrapSlack: { margin: 1, cell: 4 },
  /** Points an entry may stand further left than the first one and still be in the list. */
  indentPt: 8,
  /** Words of a name taken from a sentence at most. */
  nameWords: 12,
  /** Openings such as "a copy of", "the" taken off a name, one after the other. */
  leadRounds: 3,
  /** Characters before a phrase in which a negation turns it. */
  negationChars: 16,
  /** Raw confidence of an entry in a labelled list, with and without marks of its own (number, file name, access word). */
  listed: 0.8,
  listedWithMarks: 0.95,
  /** Raw confidence of a paper named in a sentence, and of one only pointed at. */
  named: 0.7,
  pointed: 0.5,
} as const;
