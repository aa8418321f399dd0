// The schema of regions.yaml: the words that show whose text it is. The tagger does not see them.
import * as z from 'zod';
import { phrases } from './list-schemas.ts';

export const regionWords = z.strictObject({
  /** Words in the title of a report that may be bound after the minutes. */
  reports: phrases,
  /** Statements that there is no quorum, besides those in attendance.yaml. */
  inquorate: phrases,
  /** Words that make such a statement concern another meeting or a single matter. */
  otherQuorums: phrases,
  /** Words which show that the quorum was missing only at first. An arrival needs none. */
  laterQuorums: phrases,
  /** Words that deny an arrival: "no other member arrived". */
  nobody: phrases,
  /** Statements that the meeting decided nothing. */
  noBusiness: phrases,
  /** What a meeting may resolve without a quorum. */
  adjourning: phrases,
  /** Verbs in which an agenda and minutes word a resolution alike: "the council approves". */
  drafts: phrases,
  /** Words that introduce a list of proposals: "the following were presented for approval". */
  submitted: phrases,
  /** Words for the minutes of a meeting. */
  minutes: phrases,
  /** Words before the corrected text of earlier minutes: "should read". */
  corrections: phrases,
  /** Titles of items that announce what was decided elsewhere, besides `announcing` in decisions.yaml. */
  announced: phrases,
  /** Titles of reports that go through the meetings of a year. */
  annualReports: phrases,
  /** Bodies that report to a council or board. */
  committees: phrases,
  /** Bodies of another organisation, or with powers of their own. */
  authorities: phrases,
  /** Verbs directly after the name of a body that report its decision. */
  deciding: phrases,
  /** The same for its recommendation. */
  advising: phrases,
  /** Words which say that such a body has ruled, without saying how. */
  rulings: phrases,
  /** Words before the name of the body that decided: "approved by". */
  agents: phrases,
  /** Words of the meeting's own response to what others decided. Votes and taking note need none. */
  own: phrases.default([]),
  // The remaining lists are for countries where one council comments on planning applications and another decides them.
  /** Titles of items on such applications. */
  planning: phrases.default([]),
  /** Headings of a list of results that another body has sent. */
  notified: phrases.default([]),
  /** Headings of a list of results that may also be this body's own. */
  results: phrases.default([]),
  /** Headings of the applications that are still to be decided, which end such a list. */
  applications: phrases.default([]),
  /** The verdicts in such a list. */
  permits: phrases.default([]),
  /** Verdicts that only the deciding authority can give, so that they need no such heading. */
  grants: phrases.default([]),
  /** The opening words of a remark on the whole meeting: "All decisions". */
  allDecisions: phrases.default([]),
  /** Bodies that only comment. */
  consultees: phrases.default([]),
  /** Bodies that decide, unless they belong to one that only comments. */
  granting: phrases.default([]),
});
