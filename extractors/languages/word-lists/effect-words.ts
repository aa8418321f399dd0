// The schema of effects.yaml: what a carried decision does to its matter. The tagger does not see these words.
import * as z from 'zod';
import { phrases } from './list-schemas.ts';

export const effectWords = z.strictObject({
  /** Verbs that refuse: "to deny", "not be granted", "lehnt … ab", "avis défavorable". */
  refusing: phrases,
  /** Words that refuse if they are the whole decision: "Objection". */
  verdicts: phrases,
  /** Verbs that grant, buy or approve. */
  granting: phrases,
  /** Other main verbs, after which a refusal is not this body's: "[authorise] the clerk to reject late bids". */
  acting: phrases,
  /** Words that open a subordinate clause, whose verbs decide nothing: "because", "whereas". */
  asides: phrases,
  /** Phrases in which the words above, or those of an outcome, mean something else: "refuse collection", "deferred tax". */
  lookAlikes: phrases,
  /** Reasons for which an item was passed over, and not withdrawn: "lack of time". */
  lapsed: phrases,
  /** Words for deciding against the recommendation. */
  contrary: phrases,
  /** Bodies that report to another, besides the `committees` of details.yaml. */
  subordinates: phrases,
  /** Words that leave the last word to one of the `superiors` of details.yaml, if it is named near them. */
  forwarding: phrases,
  /** Labels in an item before the body that decides it: "Final decision:". */
  competence: phrases,
  /** Words that show that the other body is only told. */
  informing: phrases,
});
