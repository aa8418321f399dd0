// The numbers that validation rests on, each with its reason.

export const validationThresholds = {
  /** A text layer believed less than this is worth a look. */
  suspectTrust: 0.8,
  /** Below this OCR confidence words are often wrong. */
  lowOcr: 0.7,
  /** Below this OCR confidence, more than one number in ten is wrong. */
  lowOcrValue: 0.85,
  /** In Fraktur, letters of names are confused at a far higher confidence. */
  lowFrakturOcr: 0.93,
  /** Items without a decision are pointed out where at least this share of the others has one. */
  decisionShare: 0.6,
  /** A contents entry is found again when this share of its words stands in a heading. */
  contentsLikeness: 0.6,
  /** Less assigned text than this share is pointed out: something was read but understood as nothing. */
  assignedShare: 0.6,
  /** Characters around a vote within which voting words announce or repeat it. */
  voteReach: 150,
} as const;
