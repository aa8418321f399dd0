// The library's public types for search.
import type { DecisionSummary, OtherVote } from '#schemas/decision-summary.ts';
import type { Box } from '#schemas/pages.ts';
import type { DecisionKind, Outcome } from '#schemas/record.ts';

export type { Comparison } from '#catalogue/browse/comparison-schema.ts';

export interface SearchOptions {
  readonly body?: string;
  readonly organization?: string;
  /** `2010`, `2010-05` or `2010-05-31`; both ends are inclusive. */
  readonly from?: string;
  readonly to?: string;
  readonly outcome?: Outcome;
  /** Only items with a decision of this kind, which must also have the `outcome`. */
  readonly kind?: DecisionKind;
  /** Only items with recorded dissent or a divided vote. */
  readonly dissent?: boolean;
  readonly keyword?: string;
  /** Include superseded drafts and copies. */
  readonly allVersions?: boolean;
  readonly language?: string;
  /** Search only the public view: no closed business or identity numbers. */
  readonly public?: boolean;
  /** Default `relevance`. */
  readonly sort?: 'relevance' | 'newest' | 'oldest';
  /** Default 10, at most 1,000. */
  readonly limit?: number;
}

export type CompareOptions = Pick<SearchOptions, 'body' | 'from' | 'to' | 'outcome' | 'kind' | 'public'> & {
  /** The name of a followed search. The query must then be empty. */
  readonly followed?: string;
};

export interface HighlightedText {
  readonly text: string;
  /** UTF-16 ranges that match the query. */
  readonly highlights: readonly (readonly [start: number, end: number])[];
}

export interface SearchSnippet extends HighlightedText {
  /** A decision is followed by its operative text. A `passage` is text outside the items. */
  readonly kind: 'title' | 'decision' | 'section' | 'passage';
  readonly label: string | null;
  readonly page: number | null;
  readonly box: Box | null;
}

export interface SearchHit {
  /** The item's id in the catalogue, or the document's id and `.text` for text outside the items. */
  readonly item: string;
  /** The id for `Archive.get`. */
  readonly document: string;
  readonly number: string | null;
  readonly title: HighlightedText;
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly closed: boolean;
  readonly caseNumber: string | null;
  readonly outcomes: readonly string[];
  /** In printed order, each with its tally, opponents and amounts. */
  readonly decisions: readonly DecisionSummary[];
  /** Votes that are not known to have settled one of those decisions, and consent votes that cover the item. */
  readonly otherVotes: readonly OtherVote[];
  /** Position of the item's heading. */
  readonly page: number;
  readonly box: Box | null;
  readonly snippet: SearchSnippet | null;
  /** True if the query matched only as part of a compound word. */
  readonly byCompound: boolean;
}

export interface PartialSearchHit extends SearchHit {
  /** The words of the query that it lacks, as typed. Stop words and question words are not listed. */
  readonly missing: readonly string[];
}

export interface SearchResult {
  readonly hits: readonly SearchHit[];
  readonly total: number;
  /** If nothing matches: the query with its typing errors corrected. */
  readonly suggestion?: string;
  /** If few items have all the words: the best that have some, up to `limit` with the hits. Absent if there are none. */
  readonly partial?: readonly PartialSearchHit[];
  /** With `public`: the documents that are left out until you act, and what to do. */
  readonly warning?: string;
}
