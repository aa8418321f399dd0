// The schema of meeting.yaml: the header of the minutes: who met, when and where.
import * as z from 'zod';
import { meeting } from '../../schemas/meeting.ts';
import { approvalStatus } from '../../schemas/record.ts';
import { phrases, rows } from './list-schemas.ts';

/** What a label of the header block announces; `other` labels only end the value before them. */
const headLabel = z.enum([
  'date',
  'time',
  'start',
  'end',
  'place',
  'time-and-place',
  'body',
  'organization',
  'number',
  'next',
  'previous',
  'other-date',
  'other',
]);
export type HeadLabel = z.infer<typeof headLabel>;

/** The part a noun plays in a name. */
const nameRole = z.enum([
  /** Names a body by itself or with the words before it: "byrådet", "planning commission". */
  'body',
  /** Says nothing of whom it belongs to; a name beside it is the organisation's: "bestyrelsen", "board of directors". */
  'organ',
  /** A body that is an organisation in its own right: "X Parish Council". */
  'both',
  /** Opens an organisation's name: "Grundejerforeningen X", "City of X". */
  'opens',
  /** Ends an organisation's name: "X Kommune", "X Association". */
  'closes',
]);
export type NameRole = z.infer<typeof nameRole>;

const statusRows = rows(approvalStatus.exclude(['unknown']));

export const meetingWords = z.strictObject({
  /** Words that call a paper minutes, decision list, agenda; they are part of no name. */
  titles: phrases,
  /** Words for a meeting that stand beside the name of the body; they are part of no name. */
  meetings: phrases,
  /** How the paper calls its own state. */
  status: statusRows,
  /** Words that state a status only as a watermark or stamp. */
  stamps: statusRows,
  /** What kind of meeting it was. */
  classification: rows(meeting.shape.classification.unwrap()),
  /** Labels of the header block. */
  labels: rows(headLabel),
  /** Lines that begin so end the title block: lists of people, the agenda. */
  headEnds: phrases,
  /** Words near a date that is not the meeting's: sent out, approved, printed, earlier minutes, signed. */
  otherDates: phrases,
  /** Directly before the date for which a meeting was first called. */
  rescheduledFrom: phrases,
  /** Between that date and the date on which it was held. */
  rescheduledTo: phrases,
  /** Words before the date of the next and of the previous meeting. */
  next: phrases,
  previous: phrases,
  /** How a time of day is printed where digits alone do not show it: "kl. {time}". */
  clocks: phrases,
  /** The meeting began; a time in the same sentence is its start. */
  opened: phrases,
  /** The meeting was closed; a time in the same sentence is its end. */
  closed: phrases,
  /** Breaks, closed sessions and other beginnings and ends that are not the meeting's. */
  pauses: phrases,
  /** The meeting took place: the sentence tells its date and place. */
  held: phrases,
  /** Words that stand before a place: "in", "at". */
  placeLinks: phrases,
  /** Words that stand before a means instead of a place: "via", "by". */
  mediumLinks: phrases,
  /** Words at which a place printed in a sentence ends. */
  placeEnds: phrases,
  /** Words that show a printed line to be a place. */
  places: phrases,
  /** Means that stand for a place: "zoom", "teleconference". */
  media: phrases,
  /** Words before the meeting's number, with the slot {number}. */
  numbers: phrases,
  /** Nouns in the names of bodies and organisations. */
  names: rows(nameRole),
  /** Words that belong to a body's name when they stand before its noun: "planning", "library". */
  topics: phrases,
  /** Words that follow a body's noun inside its name: "committee on X", "udvalget for X". */
  complements: phrases,
  articles: phrases,
  /** Ends of names in the genitive and what stands there in the nominative: "Gemeinderates" is the Gemeinderat's. */
  genitives: z.array(z.tuple([z.string(), z.string()]).readonly()).readonly(),
  /** Words between an organ and the organisation it belongs to: "generalforsamling i X", "board of X". */
  owners: phrases,
  /** Words that link meeting, body and organisation, and articles; no name begins or ends with one. */
  links: phrases,
  /** Words that join the parts of one name: "og", "and". */
  joins: phrases,
  /** Forms of companies and clubs behind a name: "inc.", "A/S". */
  forms: phrases,
  /** Words behind a body's noun that make it the attribute of something else: "board members", "council chamber". */
  attributes: phrases,
});
export type MeetingWords = Readonly<z.infer<typeof meetingWords>>;
