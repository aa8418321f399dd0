// The shape of a language's words for the catalogue. Each field lists lowercase words, separated by white space.

export interface CatalogueWords {
  /** Words that any minutes use, whatever the subject. They and their inflections are never keywords. */
  readonly common: string;
  /** Words or endings for "meeting" that can be dropped from a body's name: "Board Meeting", "bestyrelsesmøde". */
  readonly meetings: string;
  /** Words or endings for a meeting that is itself the body: "generalforsamling". */
  readonly assemblies: string;
  /** Kinds of meeting of one body: "ordinary", "special". */
  readonly qualifiers: string;
  /** Articles, prepositions and legal forms, which do not distinguish names. */
  readonly fillers: string;
  /** Words that the short name of a body omits: "Board [of Directors]". */
  readonly neutral: string;
  /** Nouns or endings that name a body. Added to a name, they make another body: "Council [Finance Committee]". */
  readonly bodies: string;
  /** Nouns that do not identify an organization on their own. */
  readonly organizations: string;
  /** Derivational suffixes that the stemmer leaves: "kloak|ering". */
  readonly derivations: string;
  /** Nouns that often form part of a compound, although they are short: "Rad|weg". */
  readonly compoundParts: string;
  /** Words that a title gains when its matter is taken up again: "Car park (continued)". */
  readonly resumed: string;
  /** Names, letters and abbreviations of one party, joined by `=`. A hyphen stands for a space. */
  readonly parties: string;
}
