// The schema of decisions.yaml: decisions, their outcomes and their amounts.
import * as z from 'zod';
import { outcome } from '../../schemas/decision.ts';
import { numbers, phrases, rows } from './list-schemas.ts';

export type Outcome = z.infer<typeof outcome>;

export const decisionWords = z.strictObject({
  /**
   * What became of a matter, for text known to decide. Of several in one sentence the earlier row tells; of several
   * sentences the first that tells anything. The first row tells wherever it stands, the others early in the sentence.
   */
  outcomes: rows(outcome),
  /** Sentences that decide without a label: formal ones ("blev godkendt", "the board approved"). */
  formal: phrases,
  /** Sentences that decide softly: agreements, charges, plans of the body ("it was agreed"). */
  soft: phrases,
  /** Words that decide where they begin a short line: "granted". */
  bare: phrases,
  /** Words that decide where they begin a sentence, however long: "agreed that", "vedtatt å". */
  openings: phrases,
  /** Words that decide where they end a fragment: "referatet godkendt". */
  fragments: phrases,
  /** Words of an election that end a line of a list ("Bo Ek  genvalgt"). */
  elected: phrases,
  /** Resolutions in full: the text runs on over the list below ("resolved that"). */
  resolutions: phrases,
  /** Words that open the clauses of one decision, as numbers do: "primero", "artikel 1". */
  clauses: phrases,
  /** What cancels a deciding phrase that it overlaps: conditions, wishes, other bodies ("skal … godkendes"). */
  void: phrases,
  /** Verbs of speech: what is told behind them in the same sentence is talk. */
  reported: phrases,
  /** Verbs of proposals: what they propose tells the outcome only where no other sentence does ("foreslog, at"). */
  proposing: phrases,
  /** Words for what such a sentence proposed: a result that begins with them is told together with it ("forslaget"). */
  proposed: phrases,
  /** How a matter was treated, not what it is: "presented", "diskussion"; a result below such a sentence is not about it. */
  treating: phrases,
  /** Papers of another meeting on which this one decides: "minutes", "referat". */
  papers: phrases,
  /** What cancels every deciding phrase of its sentence: other times ("at its last meeting"). */
  otherTimes: phrases,
  /** Titles of items that tell what was decided at other meetings: "announcement of resolutions passed in closed session". */
  announcing: phrases,
  /** Lines that only confirm a motion before them: "the minutes stand approved". */
  standing: phrases,
  /** Lines that tell the end of the meeting; they confirm a motion to adjourn of which no result is printed. */
  closings: phrases,
  /** Words for all who were named before: a result that begins with them and names nobody leans on those ("begge genvalgt"). */
  everybody: phrases,
  /** Deciding sentences that lean on the sentence before ("these plans", "begge blev valgt"). */
  leaning: phrases,
  /** Dissent of some: no outcome of the matter. */
  dissent: phrases,
  /** Assemblies with their verbs, to which other bodies recommend: where they begin a decision of another body, it only recommends. */
  assemblies: phrases,
  /** Words before a decision's own number. */
  numberLabels: phrases,
  /** Signs and words of money, by ISO 4217 code. */
  currencies: rows(z.string().regex(/^[A-Z]{3}$/u, 'must be an ISO 4217 code')),
  /** Words that multiply an amount ("mio." → 1000000). */
  magnitudes: numbers,
  /** The sign before decimals. */
  decimal: z.enum([',', '.']),
});
export type DecisionWords = Readonly<z.infer<typeof decisionWords>>;
