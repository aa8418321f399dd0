// The schema of votes.yaml: motions, movers, tallies, results and ballots.
import * as z from 'zod';
import { ballotOption, vote, voteMethod } from '../../schemas/decision.ts';
import { phrases, rows } from './list-schemas.ts';

const voteResult = vote.shape.result.unwrap();
export type VoteResult = z.infer<typeof voteResult>;
export type VoteMethod = z.infer<typeof voteMethod>;
const voteMajority = vote.shape.majority.unwrap();
export type VoteMajority = z.infer<typeof voteMajority>;
export type BallotOption = z.infer<typeof ballotOption>;

export const voteWords = z.strictObject({
  /** A sentence that puts a motion forward ("made a motion to", "moved approval"). */
  motions: phrases,
  /** The same where a name stands before it ("Ek moved to …"): without one they are no motion ("the shed was moved to …"). */
  moving: phrases,
  /** The motion before came to no vote: "there was not a vote". */
  dropped: phrases,
  /** Words for a motion that put none forward ("entertained a motion"). */
  noMotions: phrases,
  /** The mover stands before these words ("moved") or behind them ("moved by"). */
  moverBefore: phrases,
  moverAfter: phrases,
  seconderBefore: phrases,
  seconderAfter: phrases,
  /** What a vote was on, where someone put it forward in a sentence before: "the amendment", "forslaget". */
  proposals: phrases,
  /** The word before who acted: "by", "af"; it tells the mover where a name stands right before the seconder. */
  agents: phrases,
  /** Behind these words stand both, parted by a slash or dash ("m/s Ahl/Bo"). */
  pairAfter: phrases,
  /** The speaker moves in the first person ("i move that"). */
  firstPerson: phrases,
  /** Sentences that only tell how a vote went, and name no matter: "motion carried". */
  results: rows(voteResult),
  /** One or two words that tell the same as a sentence of their own: "carried", "passed 3-0". */
  verdicts: rows(voteResult),
  /** Those of them that only a vote brings about: "carried", "nedstemt"; "adopted" alone tells of none. */
  carried: phrases,
  /** Words beside a decision that say that and how it was voted on: "seconded and approved". */
  beside: rows(voteResult),
  /** Words that say a vote was held, not how it went: "stemte for", "roll call vote". */
  held: phrases,
  /** Lines that introduce a tally and are no text of a decision: "roll call vote as follows". */
  tallyLeads: phrases,
  majorities: rows(voteMajority),
  methods: rows(voteMethod),
  /**
   * Numbers of votes in prose, by the slots {yes} {no} {abstain} {absent} {tally} ("6-0" or "5-1-1"); {won} and {lost}
   * where the words do not say who was for it: "rejected with 38 votes against 12".
   */
  counts: phrases,
  /** Numbers that look like votes and are none ("31 of 215 members"). */
  noCounts: phrases,
  /** What a candidate or one of several proposals got: "fik # stemmer". It says that a vote was held, not who was for or against. */
  shares: phrases,
  /** Labels of a section that only tells how the vote went: "votering", "abstimmungsergebnis". */
  headings: phrases,
  /** Phrases behind which those follow who voted so, with or without a colon: "against voted". */
  voterLeads: rows(ballotOption),
  /** Words before the names of parties in such a list: "the parties". */
  groupLeads: phrases,
  /** Heads of a list or number of voters ("ayes:", "for stemte:"), and the same word behind a voter's name. */
  options: rows(ballotOption),
  /** A named voter's vote in prose, the name before the words: "abstained", "stemte imod". */
  spoken: rows(ballotOption),
  /** Words beside a voter's name that are no part of it, beyond the offices of attendance: plurals, groups, "number of". */
  titles: phrases,
  /** Decisions passed as one block for several items. */
  consent: phrases,
});
export type VoteWords = Readonly<z.infer<typeof voteWords>>;
