// The shape of a language's phrases for closed business and identity numbers.

export interface AccessWords {
  /** Markers that are also everyday words ("closed"), and so count only where a marker is expected. */
  readonly ambiguous: readonly string[];
  /** Markers of a single item: "confidential item". */
  readonly itemMarkers: readonly string[];
  /** Other markers, in addition to `items.closed`. */
  readonly markers: readonly string[];
  /** Headings of a closed part, and titles of closed minutes. */
  readonly closedParts: readonly string[];
  /** Headings that close a part only if nothing else is on the line: "Part II". */
  readonly numberedParts?: readonly string[];
  /** Headings of an open part. */
  readonly openParts: readonly string[];
  /** Phrases that indicate closed business wherever they appear: "behind closed doors". */
  readonly mentions: readonly string[];
  /** Statements that the body withdraws to talk in private. They close later items only if they end their own. */
  readonly recesses: readonly string[];
  /** Words that tell, in such a statement, that the body came back. */
  readonly returns: readonly string[];
  /** Statements that the whole document is closed. */
  readonly wholeDocument: readonly string[];
  /** Statements that the public leaves. */
  readonly closing: readonly string[];
  /** Statements that the public is back. Keep them narrow: a false match publishes closed business. */
  readonly reopening: readonly string[];
  /** Negations, conditions and future forms, which invalidate a reopening. */
  readonly hypothetical: readonly string[];
  /** Phrases that extend a closure to later items. */
  readonly following: readonly string[];
  /** Phrases that limit a closure to the current item. */
  readonly thisItem: readonly string[];
  /** Phrases that contain one of the above but close nothing: "no closed session". */
  readonly exceptions: readonly string[];
  /** Words before the numbers of items. */
  readonly itemWords: readonly string[];
  /** Words between the ends of a range of numbers. */
  readonly rangeWords: readonly string[];
  /** Labels of personal identity numbers. */
  readonly idLabels: readonly string[];
  /** Labels of telephone numbers. */
  readonly phoneLabels: readonly string[];
  /** ISO 3166 codes of the countries that a telephone number without a country code may be from. */
  readonly phoneCountries: readonly string[];
  /** Genitive endings of names besides "s". After a slash comes the ending that it replaces: "sen/nen". */
  readonly genitives: readonly string[];
}
