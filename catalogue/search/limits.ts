// Search limits and ranking weights.

export const searchLimits = {
  /** Characters of a query; longer ones are pasted text. */
  queryCharacters: 1_000,
  /** Words, phrases and prefixes of one query. */
  terms: 32,
  /** Minimum prefix length; shorter prefixes match too many words. */
  prefixLetters: 2,
  /** Minimum length of a word or stem searched inside compounds; shorter ones match by chance. */
  compoundLetters: 4,
  /** From this length a match is not chance, so the rest of the compound need not be a known word. */
  compoundCertain: 7,
  /** The same for a word with a derivational suffix, whose letters say less. */
  derivationCertain: 10,
  /** Minimum length of a part that is not a known word; shorter ones are syllables, as in `tran|sport`. */
  unknownPart: 5,
  /** From this length a word is taken as the last part of a compound even if the first part is unknown: `Eriken|brücke`. */
  lastPartLetters: 6,
  /** Minimum length of such a first part; shorter ones are prefixes, as in `ver|kosten`. */
  unknownFirstPart: 4,
  /** Minimum length of the other part of a compound. */
  compoundRest: 3,
  /** Candidate compounds examined, most frequent first. */
  compoundCandidates: 400,
  /** Expansions per term, most frequent first. */
  wordsPerTerm: 100,
  /** Maximum matches ranked and counted. Above it, title matches are preferred. */
  ranked: 1_000,
  /** With fewer complete matches than this, partial ones follow. */
  fewHits: 10,
  /** Maximum partial matches that are listed, and that are ranked. */
  partialHits: 50,
  partialRanked: 300,
  /** Matches of equal rank around the last one shown that are put in a fixed order. */
  ties: 100,
  /** Letters that a word needs for a suggestion with one edit, and with two. Shorter words have too many neighbours. */
  oneEditLetters: 4,
  twoEditLetters: 9,
  /** Meetings sampled for the language of a body; detection can be wrong for some. */
  meetingsPerBody: 20,
  /** Maximum share of meetings for which collecting item keys before the search saves time. */
  gatheredShare: 0.1,
  /** Words of a snippet. */
  snippetWords: 36,
  /** Words of it before the first match. */
  snippetBefore: 10,
  /** Old and modern spellings that are tried for a word, and the letters that the longer of two needs. */
  spellings: 64,
  spellingLetters: 4,
  /** Letters that both forms of an irregular inflection need: `bus` and `buses`, but not `us` and `uses`. */
  inflectedLetters: 3,
} as const;

/** BM25 weights: titles count most, then decisions, then other text. */
export const columnWeights = { title: 8, decisions: 4, text: 1 } as const;

/** Multiplies the score of an item with a decision. BM25 alone favours short items, such as "No update". */
export const decisionBoost = 2;
