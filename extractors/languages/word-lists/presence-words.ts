// The schema of presence.yaml: the words for absences, returns and visitors. The tagger does not see them.
import * as z from 'zod';
import { phrases, rows } from './list-schemas.ts';

/** `partial`: an apology for coming late or leaving early. `other`: the same words about something else. */
const absenceMeaning = z.enum(['excused', 'absent', 'partial', 'other']);
export type AbsenceMeaning = z.infer<typeof absenceMeaning>;

/** The changes of attendance.yaml, an `absence` from some items, and having `attended` only some. */
const move = z.enum(['arrival', 'departure', 'recusal', 'missed', 'absence', 'attended']);
export type Move = z.infer<typeof move>;

export const presenceWords = z.strictObject({
  /** Sentences like the `changes` of attendance.yaml. They are tried first. */
  changes: rows(move),
  /** Words in a remark after a name that begin a change, besides the `remarks` of attendance.yaml. */
  turns: rows(move),
  /** Words that make an arrival a return. After the name of someone who has left, they are enough to state one. */
  returns: phrases,
  /** All that a remark may say before the items that someone attended: "only for". */
  attendedFor: phrases,
  /** Words before the numbers of items in all of these, besides those in results.yaml and items.yaml. */
  itemWords: phrases,
  /** Words that report an absence, whether the names come before or after them. The longest match wins. */
  absences: rows(absenceMeaning),
  /** Words for taking part, which are too common to find attendees by. With a negation, they report an absence. */
  attending: phrases,
  /** Words that report an absence only if they are said of a known person: "abroad". */
  away: phrases,
  /** Nouns for an absence, which may follow a name in the genitive. */
  absence: phrases,
  /** Words before the name of someone who is away: "the absence of". */
  absentee: phrases,
  /** Words before the name of someone who is replaced or hindered. In a sentence about attending, that is an absence. */
  displaced: phrases,
  /** Words besides the function words that say nothing else in a clause about attendance: "could", "tonight". */
  auxiliaries: phrases,
  /** Words directly before the names of those who did not come. The first is the word for "without". */
  without: phrases,
  /** Words that join names as "and" does. */
  alongWith: phrases,
  /** Words that begin another clause about the same people, besides "and". */
  but: phrases,
  /** Words that add a remark on other people to a clause: "with". */
  besides: phrases,
  /** Words that say the same of more people: "as were". */
  likewise: phrases,
  /** Words directly before the name of someone who came in another's place. */
  representedBy: phrases,
  /** Words after those that name the absentees, where the subject only reports it: "on behalf of". The first means "from". */
  onBehalf: phrases,
  /** Abbreviations between a substitute and the absent member. They count in lowercase, between two names with titles. */
  insteadOf: phrases,
  /** Titles of people who hold their office in another body. */
  visitors: phrases,
  /** Heads of a column that names who holds each member's proxy. */
  proxies: phrases,
  /** Titles that are dropped from the start of a name, besides those in attendance.yaml. */
  titles: phrases,
  /** The two forms of address before the name of a married couple: "Mr and Mrs". */
  couples: phrases,
  /** Words between a visitor and the organisation that sent them: "was present from". */
  sentBy: phrases,
  /** Titles of members, in countries where councillors of other councils are listed below them with its initials. */
  councillors: phrases,
  /** Words that limit an absence to a part of the meeting: "during this item". */
  singleItems: phrases,
  /** Further words for a conflict of interest. They confirm a recusal, but are too common to state one. */
  interests: phrases,
  /** The `meetingOffices` of attendance.yaml that may also outlast the meeting, so that an absentee can be elected. */
  standingOffices: phrases,
  /** Words that introduce the members of a body as it stands: "consists of". */
  sitting: phrases,
  /** Words that say that the meeting goes on after a break, or on another day. */
  resumed: phrases,
  /** Labels that only say how people took part, and may head the speakers under "Public comment". */
  inPerson: phrases,
});
