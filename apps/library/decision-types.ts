// The types of the library's `archive.decisions()` and `archive.spending()`.
import type { CountKey, DecisionFilters, DecisionSelection } from '#catalogue/decisions/options.ts';

export type { PayeeTotal, SpendingYears } from '#catalogue/browse/spending-schema.ts';
export type { DecisionPage, ListedDecision } from '#catalogue/decisions/schema.ts';

export interface DecisionOptions extends Readonly<DecisionFilters> {
  /** Default `newest`. */
  readonly sort?: DecisionSelection['sort'];
  /** Also counts all matching decisions in these ways. */
  readonly countBy?: CountKey | readonly CountKey[];
  /** Also counts what each value of each filter would give. */
  readonly facets?: boolean;
  /** `next` of the previous page. */
  readonly cursor?: string | undefined;
  /** Default 50, at most 1,000. */
  readonly limit?: number;
  /** Use only the public view. */
  readonly public?: boolean;
}

export interface SpendingOptions {
  /** Also lists the sums that are in no figure, in `leftOutSums`. */
  readonly list?: 'left-out';
  readonly organization?: string;
  /** The id or name of a body. */
  readonly body?: string;
  /** One year, or else the first and the last, each with four digits. */
  readonly year?: string;
  readonly from?: string;
  readonly until?: string;
  /** Only these topics; `none` stands for the sums without one. */
  readonly topic?: DecisionFilters['topic'];
  /** Also gives `payees` or `topics`, largest first. */
  readonly countBy?: 'payee' | 'topic';
  /** Use only the public view. */
  readonly public?: boolean;
}
