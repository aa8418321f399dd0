// Defines a language's vocabulary for what became of a motion, whatever its wording, and which items it covers.

/** `lost`: voted down. `short`: missed a required majority. `casting-*`: the chair broke a tie. */
export type Ruling = 'lost' | 'short' | 'unseconded' | 'withdrawn' | 'casting-against' | 'casting-for';

export interface ResultWords {
  /** Statements that settle the motion before them. The first matching row wins. */
  readonly rulings: readonly (readonly [Ruling, readonly string[]])[];
  /** Required majorities, by share of the votes cast. */
  readonly thresholds: readonly (readonly [number, readonly string[]])[];
  /** Result words that state no result, in languages where the forms coincide: "be approved", "falls within". */
  readonly wordings?: readonly string[];
  /** Amendments and counter-proposals, whose defeat does not reject the main motion. */
  readonly amendments: readonly string[];
  /** Words that make a sentence hypothetical: "if". */
  readonly conditions: readonly string[];
  /** Words that negate an approval next to them: "could not agree". */
  readonly negations: readonly string[];
  /** Words that report a disagreement, so that the sentence is not a resolution. */
  readonly disagreement: readonly string[];
  /** A recommendation addressed to another body, which outranks the outcome words after it. */
  readonly addressed: readonly string[];
  /** Past tense forms, which report an adoption instead of wording a motion. */
  readonly past: readonly string[];
  /** Verb forms of an operative resolution, which orders something instead of reporting it: "shall", "købes". */
  readonly operative: readonly string[];
  /** The same at the start of the text: "to buy …", "att …". */
  readonly operativeOpenings: readonly string[];
  /** Words before item numbers in running text, singular and plural. */
  readonly itemWords: readonly string[];
  /** Words between the ends of a range. */
  readonly through: readonly string[];
  /** Words before the items that a vote does not cover. */
  readonly except: readonly string[];
  /** Words for taking an item out of a consent block. */
  readonly pulled: readonly string[];
}
