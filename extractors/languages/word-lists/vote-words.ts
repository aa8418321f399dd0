// The schema of votes.yaml: motions, movers, tallies, results and ballots.
import * as z from 'zod';
import { ballotOption, vote, voteMethod } from '#schemas/decision.ts';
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
  /** The same only after a name: "Ek moved to …", but not "the shed was moved to …". */
  moving: phrases,
  /** The previous motion was not voted on: "there was not a vote". */
  dropped: phrases,
  /** No vote was held: "no vote was taken", "without a vote". */
  unvoted: phrases,
  /** Phrases that mention a motion without putting one: "entertained a motion". */
  noMotions: phrases,
  /** Words that follow the mover's name: "moved". */
  moverBefore: phrases,
  /** Words that precede the mover's name: "moved by". */
  moverAfter: phrases,
  /** Words that follow the seconder's name. */
  seconderBefore: phrases,
  /** Words that precede the seconder's name. */
  seconderAfter: phrases,
  /** Words for the subject of a vote that an earlier sentence put forward: "the amendment", "forslaget". */
  proposals: phrases,
  /** The word before an agent: "by", "af". It identifies the mover where a name directly precedes the seconder. */
  agents: phrases,
  /** Words before mover and seconder, separated by a slash or dash: "m/s Ahl/Bo". */
  pairAfter: phrases,
  /** The speaker moves in the first person ("i move that"). */
  firstPerson: phrases,
  /** Sentences that state only the result of a vote: "motion carried". */
  results: rows(voteResult),
  /** The same in one or two words that form a sentence of their own: "carried", "passed 3-0". */
  verdicts: rows(voteResult),
  /** Those of them that imply a vote: "carried", "nedstemt", but not "adopted". */
  carried: phrases,
  /** Words next to a decision that state the result of a vote on it: "seconded and approved". */
  beside: rows(voteResult),
  /** Words that say that a vote was held, without its result: "stemte for", "roll call vote". */
  held: phrases,
  /** Lines that introduce a tally and are not part of a decision: "roll call vote as follows". */
  tallyLeads: phrases,
  /** Words for the kind of majority. */
  majorities: rows(voteMajority),
  /** Words for the method of voting. */
  methods: rows(voteMethod),
  /**
   * Numbers of votes that `options` and `counters` do not explain, by the slots {yes} {no} {abstain} {absent} {tally} ("6-0" or "5-1-1"); {won} and {lost}
   * where the words do not say who was for it: "rejected with 38 votes against 12".
   */
  counts: phrases,
  /** Words between a number and its option: "6 [members voted] against". */
  counters: phrases,
  /** Words between the figures of the two sides: "4 [to] 1". */
  versus: phrases,
  /** Words between an answer and what it is about: "yes [to] the sale: 10". */
  subjectLeads: phrases,
  /** Signs that more may vote than the attendance names: "general meeting", "by proxy". With {number}, how many. */
  unlisted: phrases,
  /** Words beside the excused that let them vote through somebody else: "proxy", "pouvoirs". */
  proxies: phrases,
  /** Labels of a number in a tally that counts no option: "present", "votants". */
  totals: phrases,
  /** Numbers that look like votes but are not: "31 of 215 members". */
  noCounts: phrases,
  /** The votes for one of several candidates or proposals: "fik # stemmer". They show only that a vote was held. */
  shares: phrases,
  /** Labels of a section that holds only the result of a vote: "votering", "abstimmungsergebnis". */
  headings: phrases,
  /** Phrases before the names of those who voted one way, with or without a colon: "against voted". */
  voterLeads: rows(ballotOption),
  /** Words for all voters who are not named: "the rest". */
  others: phrases,
  /** Words before the names of parties in such a list: "the parties". */
  groupLeads: phrases,
  /** Labels of a list or count of voters ("ayes:", "for stemte:"), and the same words after a voter's name. */
  options: rows(ballotOption),
  /** Those of them that can only name a side, and so need no colon: "ayes". */
  sideNames: rows(ballotOption).optional(),
  /** An option as a letter after a name in a roll call: "Ek - Y". */
  letters: rows(ballotOption),
  /** A named voter's vote in prose, the name before the words: "abstained", "stemte imod". */
  spoken: rows(ballotOption),
  /** Words next to a voter's name that are not part of it, besides the offices of attendance: plurals, groups. */
  titles: phrases,
  /** Decisions passed as one block for several items. */
  consent: phrases,
});
