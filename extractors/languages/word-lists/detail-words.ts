// The schema of details.yaml: the details of a decision. They locate no decision. The tagger sees those about money and elections.
import * as z from 'zod';
import { amountKind } from '#schemas/decision.ts';
import { phrases } from './list-schemas.ts';

export const detailWords = z.strictObject({
  /** Words with which a decision refers to the recommendation: "as recommended". */
  recommendations: phrases,
  /** The same for a motion or proposal: "the motion". */
  motions: phrases,
  /** Words that show that the motion is printed after the decision. */
  following: phrases,
  /** Words that refer to a list printed before the decision. */
  preceding: phrases,
  /** Words with which a decision points back at its matter: "this draft". */
  demonstratives: phrases,
  /** Motions that do not name their matter: "to approve item C". */
  bareMotions: phrases.exactOptional(),
  /** Words of a sentence that puts a motion: "moved that". */
  moving: phrases,
  /** Words after which a sentence says what is moved or decided: "to", "that". */
  substance: phrases,
  /** Words before the numbers of a recommendation's points. */
  points: phrases,
  /** Words before a point that is only cited: "see point 2". */
  citing: phrases,
  /** Single words between the two ends of a range of points: "1 to 3". */
  ranges: z.array(z.string().regex(/^\p{L}+$/u)).readonly(),
  /** Words for the points that a decision has not named: "the remaining points". */
  rest: phrases,
  /** Single words after which a verdict only adds a remark: "Approved with …", "Approved since …". */
  remarks: z.array(z.string()).readonly(),
  /** Words that record the readings of the measure that was just moved: "read a third time". */
  readings: phrases,
  /** Labels of the parts of a proposal that are not put to the meeting: its reasons, its authors. */
  reasons: phrases,

  /** Words that suggest the kind of a sum near them. */
  amounts: z.record(amountKind, phrases).readonly(),
  /** Words for bills that the body pays. */
  payments: phrases,
  /** Words that move money between the body's own accounts. */
  transfers: phrases,
  /** Words that cast doubt on all expenditure in their sentence: it is ended, borrowed, applied for or received. */
  unspent: phrases,
  /** Words for a change of the budget, or for leave to spend before it is adopted. The lines of either are no spending. */
  budgets: phrases,
  /** Words for a fine, and words that show that the body imposes it and does not pay it. */
  penalties: phrases,
  imposing: phrases,
  /** Words that refuse the sum in their clause: "declined", "not to grant". */
  refusing: phrases,
  /** Words directly before the sum that an applicant asked for. */
  asked: phrases,
  /** Words for a contract, and for the budget that is raised to cover it. */
  contracts: phrases,
  cover: phrases,
  /** Labels of a row that adds up other rows. */
  totals: phrases,
  /** Words for a whole budget, annual accounts or a financing plan. The sums after them are no spending. */
  accounts: phrases,
  /** Words that show that a price is with or without tax. */
  tax: phrases,
  /** Words with which a decision refers to a sum printed before it: "the quotation". */
  offers: phrases,
  /** Words after which the amounts of a sentence only divide or finance an earlier one. */
  breakdown: phrases,
  /** Words directly after an amount that make it a rate: "per member". */
  rates: phrases,
  /** Words directly before an amount that make it a former or a compared one: "from", "instead of". */
  former: phrases,
  /** Words in the name of a body that reports to another. */
  committees: phrases,
  /** Bodies that grant what a committee asks for. */
  superiors: phrases,
  /** Plain words for the hundredth of a currency. */
  cents: phrases,
  /** Plain words between a magnitude and its currency: "2 millions d'euros". */
  magnitudeLinks: phrases,
  /** Plain words after a count, where a space rarely separates thousands: "£40 100 times". */
  repetitions: phrases,
  /** Signs and words of several currencies, such as "$", and of old ones without an ISO 4217 code. */
  sharedSigns: phrases,
  /** Places and institutions that show which currency a shared sign means, by ISO 4217 code. */
  regions: z.record(z.string(), phrases).readonly(),

  /** Words of dissent that follow the names. */
  opposing: phrases,
  /** Words of dissent that precede the names. */
  opposedBy: phrases,
  /** Words that mark a name as that of a political group. */
  groups: phrases,
  /** Well-known parties. */
  parties: phrases,
  /** The ending that a party's name takes before a word of `groups`. */
  genitive: z.string().nullable(),

  /** Words that say that somebody was elected or appointed. */
  electing: phrases,
  /** Words that present a candidate. */
  nominating: phrases,
  /** Words of a clause whose people were not elected now. */
  notElected: phrases,
  /** Words that say that a candidate lost. */
  defeated: phrases,
  /** What is chosen without being elected: "site", "option". */
  things: phrases,
  /** Words before the name of a place. */
  places: phrases,
  /** A matter did not come to a vote. */
  unvoted: phrases,
  /** Verbs of deciding that may as well open a refusal: "resolved to". */
  deciding: phrases,
  /** Polite refusals, which rule out an adoption: "unable to accede". */
  withholding: phrases,
  /** No decision was taken. */
  undecided: phrases,
  /** "[No] minutes to approve", and "No minutes [to approve]". */
  nothing: phrases,
  awaiting: phrases,
  /** What is lacking if a matter is approved: "No [objections] to approving it". */
  objections: phrases,
  /** Motions to take back a decision that was just made: "to reconsider". */
  undoing: phrases,
  /** Offices, and bodies to which people are elected. */
  offices: phrases,
  /** Occupations and ranks that old minutes put before a name, without a full stop. */
  occupations: phrases,
  /** Words that pair several names with as many offices. */
  respectively: phrases,
  /** Prepositions, after which unknown capitals name a place or an institution. */
  prepositions: phrases,
  /** Words before the name of somebody who is not the candidate: "seconded by", "to replace". */
  othersAfter: phrases,
  /** The same after the name: "seconded". */
  othersBefore: phrases,
});
