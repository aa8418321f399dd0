// Thresholds for linking documents.

export const rules = {
  /** Full names that two meetings of an unnamed organization must share to be of one body: two may be chance or staff. */
  sharedMembers: 3,
  /** Share of the shorter list that these must be: half of a board may be new after an election. */
  sharedPart: 0.5,
  /** Years around a person's known meetings in which initials or a misread letter may mean that person: one term. */
  yearsAround: 4,
  /** Occurrences of a name needed before a variant counts as a misspelling. */
  minCorrectSpellings: 3,
  /** Maximum frequency of a misspelling relative to the correct name. */
  maxMisspellingRate: 0.2,
  /** Minimum name length; in shorter names one letter makes a different name. */
  minFuzzyLength: 8,
  /** Title similarity needed to link two items. */
  sameTitle: 0.6,
  /** Title similarity needed when the item number also matches. */
  sameTitleWithNumber: 0.3,
  /** Required margin of the best title over the runner-up. */
  titleMargin: 0.1,
} as const;
