// Thresholds for attendance extraction, with units and reasons.

export const attendanceThresholds = {
  /** Characters of the header searched for attendance; later text is speech or an appended report. */
  headCharacters: 12_000,
  /** Items at the start that may hold attendance: opening, roll call, apologies. */
  openingItems: 3,
  /** Characters of a label before its colon: longer ones are sentences. */
  labelCharacters: 90,
  /** Words of a label before its colon: "Members of the Council present were". */
  labelWords: 9,
  /** Left-edge tolerance for entries of one list, in points. */
  entryAlignPt: 14,
  /** Points beside a column of marks from which on a letter is no mark. */
  partyApartPt: 50,
  /** Points that the first entry may start right of its label when printed below it. */
  entryIndentPt: 110,
  /** Maximum gap between list entries, in ems; more starts a new part of the page. */
  entryGapEm: 3.8,
  /** Maximum line pitch within a paragraph, in ems. */
  nextLineEm: 1.45,
  /** Points by which the left edges of such lines may differ. */
  sameLeftPt: 2,
  /** Baseline tolerance within a row, in ems. */
  sameRowEm: 0.5,
  /** Baseline tolerance within a table row, in points; cells are aligned independently. */
  rowTolerancePt: 4,
  /** Points from a list's entries beyond which a chunk is in another column. */
  otherColumnPt: 42,
  /** Maximum words in a column header: "Name", "Represents". */
  columnHeadWords: 3,
  /** Characters between the words of a statement and a name that still belong together. */
  nameReach: 110,
  /** Characters after "present" that may qualify it: "for this session". */
  narrowingReach: 60,
  /** Words before the people in a sentence outside the opening: "Apologies were received from". */
  plainLeadWords: 6,
  /** Minimum names in a "roll call" list; a single name may be a speaker. */
  minRollCallNames: 2,
  /** Minimum "Name, association" lines; two may be a wrapped list of names. */
  minAffiliated: 3,
  /** Minimum "Surname, Given name" rows to assume inverted names; one may be two people. */
  minInverted: 2,
  /** This many in alphabetical order occur by chance once in 120. */
  minSorted: 5,
  /** Tolerated share of non-name words in a list, because text layers break some words. */
  brokenWordShare: 0.1,
  /** Rows of a table with marks that make it a grid of attendance. */
  minGridRows: 3,
  /** Minimum name length for edit distance 1; in shorter names one edit makes another name. */
  minFuzzyLength: 5,
  /** Characters of text around an arrival or departure that belong to it. */
  changeReach: 220,
  /** Share of the decided items under which an absentee is listed, from which the whole meeting was missed. */
  wholeAbsenceShare: 0.8,
  /** Characters of a short paragraph "Referent: X" outside the opening. */
  officeLineCharacters: 90,
} as const;

/** Raw confidence by the strength of the statement. */
export const attendanceConfidence = {
  /** A mark in a grid, a name under a label. */
  list: 0.95,
  /** A roster of members without a word of presence. */
  roster: 0.75,
  /** A sentence. */
  sentence: 0.85,
  /** Elected or officiating, but not listed. */
  task: 0.8,
  /** Named only in a statement of absence inside an item. */
  item: 0.7,
  /** Penalty for contradictory statements. */
  contradiction: 0.15,
} as const;
