// The schema of sums.yaml: the words that place a sum of money, besides those in details.yaml. The tagger does not see them.
import * as z from 'zod';
import { phrases } from './list-schemas.ts';

export const sumWords = z.strictObject({
  /** Words that open a paragraph of a resolution which only gives its background: "whereas". */
  recitals: phrases,
  /** Words for a change to a contract. */
  changes: phrases,
  /** Words for the whole contract, before or after such a change. */
  wholes: phrases,
  /** Pairs of plain words that stand before its former and its new sum: "from to". */
  fromTo: phrases,
  /** Words for a change that makes it cheaper. */
  decreases: phrases,
  /** Words directly before or after the sum by which, or to which, a grant or a price is lowered. */
  cuts: phrases,
  /** Words for a reserve on top of a price. */
  contingencies: phrases,
  /** Words for what a whole project costs, and words for a sum that pays only part of it. */
  costs: phrases,
  shares: phrases,
  /** Words for a table of payments, in its head or in the decision that approves it. */
  payments: phrases,
  /** Words in the head of a table of receipts, balances or transfers. */
  receipts: phrases,
  /** The same for a table of competing offers. */
  offers: phrases,
  /** Further words with which a decision spends a sum. */
  spending: phrases,
  /** Words for an offer that may as well be to buy as to supply, and words that show that the body is selling. */
  bids: phrases,
  sales: phrases,
  /** Words for money that is only set aside, guaranteed or paid by others. They cast doubt on the sum in their clause. */
  unpaid: phrases,
  /** Words directly before a threshold, or before the sum up to which an officer may decide alone. */
  limits: phrases,
  /** Words that make such a sum the highest price of one purchase: "no more than". */
  ceilings: phrases,
  /** Stipends, fees and other standing rates, and the verbs that give one a new level. */
  tariffs: phrases,
  setting: phrases,
  /** Words that put a purchase in the place of an earlier one, and words that add it to that one. */
  replacing: phrases,
  further: phrases,
  /** Words that adopt the budget of a year, and words among or before them that make it the source of one expense. */
  budgeting: phrases,
  budgetSources: phrases,
  /** The heads of columns in a table of grants, the words that mark an `earlier` grant, `others` than grants, and `sharing` out a fund. */
  grantTables: z
    .strictObject({
      asked: phrases,
      recommended: phrases,
      granted: phrases,
      earlier: phrases,
      others: phrases,
      sharing: phrases,
    })
    .optional(),
});
