// The confidence below which a fact is doubtful.

/** Below this, more than three in ten facts are wrong. Corrected and reviewed facts have confidence 1. */
export const lowConfidence = 0.7;
