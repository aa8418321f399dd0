// The schema of procedure.yaml: words that tell procedure and steps from business. The tagger does not see them.
import * as z from 'zod';
import { phrases, rows } from './list-schemas.ts';

export const procedureWords = z.strictObject({
  /** Words with which a meeting adjourns, closes its doors, or opens or ends a hearing or debate. */
  conduct: phrases,
  /** Words with which the same motion also settles business: "close the hearing [and approve] the plan". */
  besides: phrases,
  /** Words that settle its agenda, earlier minutes or next date, find its quorum or choose its own officers. */
  formalities: phrases,
  /** Words for business that is often decided together with those, or looks like them: "bills", "Agenda 21". */
  business: phrases,
  /** Subjects that are procedure if a title has nothing else: "minutes". */
  topics: phrases,
  /** The words that such a title may have besides dates and function words: "approval", "previous", "meeting". */
  fillers: phrases,
  /** Words for all entries of a list, besides the names of consent lists in results.yaml. */
  lists: phrases,
  /** Words for an amendment to a motion, and for the motion as it was amended. */
  amendments: phrases,
  amended: phrases,
  /** An association's own rules. Amendments to them are business. */
  statutes: phrases,
  /** The readings of a measure. `final` has the words that adopt it at once, and `later` those that only arrange a reading. */
  readings: rows(z.enum(['first', 'second', 'third', 'final', 'later'])),
});
