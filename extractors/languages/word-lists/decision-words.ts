// The schema of decisions.yaml: decisions, their outcomes and their amounts.
import * as z from 'zod';
import { outcome } from '#schemas/decision.ts';
import { numbers, phrases, rows } from './list-schemas.ts';

export type Outcome = z.infer<typeof outcome>;

export const decisionWords = z.strictObject({
  /**
   * Outcomes, for text that is known to be a decision. Within a sentence the earlier row wins, and of several
   * sentences the first that matches. The first row matches anywhere in the sentence, the others only near its start.
   */
  outcomes: rows(outcome),
  /** Formal decisions without a label: "blev godkendt", "the board approved". */
  formal: phrases,
  /** Informal decisions, such as agreements, instructions and plans: "it was agreed". */
  soft: phrases,
  /** Words that state a decision at the start of a short line: "granted". */
  bare: phrases,
  /** The same at the start of a sentence of any length: "agreed that", "vedtatt å". */
  openings: phrases,
  /** The same at the end of a sentence fragment: "referatet godkendt". */
  fragments: phrases,
  /** Words of an election that end a line of a list ("Bo Ek  genvalgt"). */
  elected: phrases,
  /** Openings of resolutions whose text continues in the list below: "resolved that". */
  resolutions: phrases,
  /** Words that open the clauses of one decision, as numbers do: "primero", "artikel 1". */
  clauses: phrases,
  /** Phrases that cancel a decision phrase that they overlap: conditions, wishes, other bodies ("skal … godkendes"). */
  void: phrases,
  /** Verbs of speech. The rest of their sentence is discussion. */
  reported: phrases,
  /** Verbs of proposing. What they propose gives the outcome only if no other sentence does: "foreslog, at". */
  proposing: phrases,
  /** Words for such a proposal. A result that begins with one is joined to the proposal: "forslaget". */
  proposed: phrases,
  /** Documents of another meeting on which this one decides: "minutes", "referat". */
  papers: phrases,
  /** References to other times, which cancel every decision phrase of their sentence: "at its last meeting". */
  otherTimes: phrases,
  /**
   * Titles of items that report decisions of other meetings: "announcement of resolutions passed in closed session".
   */
  announcing: phrases,
  /** Lines that only confirm a motion before them: "the minutes stand approved". */
  standing: phrases,
  /** Lines that record the end of the meeting. They confirm a motion to adjourn that has no printed result. */
  closings: phrases,
  /** Words for all the people named before. A result that begins with one refers to them: "begge genvalgt". */
  everybody: phrases,
  /** Decisions that depend on the previous sentence: "these plans", "begge blev valgt". */
  leaning: phrases,
  /** Dissent by some members, which is not an outcome. */
  dissent: phrases,
  /** Assemblies with their verbs. Another body's decision that begins with one is only a recommendation. */
  assemblies: phrases,
  /** Words before a decision's own number. */
  numberLabels: phrases,
  /** Currency symbols and names, by ISO 4217 code. */
  currencies: rows(z.string().regex(/^[A-Z]{3}$/u, 'must be an ISO 4217 code')),
  /** Words that multiply an amount ("mio." → 1000000). */
  magnitudes: numbers,
  /** The decimal separator. */
  decimal: z.enum([',', '.']),
});
