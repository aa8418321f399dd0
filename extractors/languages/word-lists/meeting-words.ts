// The schema of meeting.yaml: the header of the minutes: who met, when and where.
import * as z from 'zod';
import { meeting } from '#schemas/meeting.ts';
import { approvalStatus } from '#schemas/record.ts';
import { phrases, rows, words } from './list-schemas.ts';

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
  /** A generic body; a name next to it is the organisation's: "bestyrelsen", "board of directors". */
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
  /** Names for the document, such as minutes, decision list or agenda. They are never part of a name. */
  titles: phrases,
  /** Words for a meeting next to the name of the body. They are never part of a name. */
  meetings: phrases,
  /** Phrases with which the document states its approval status. */
  status: statusRows,
  /** Words that state a status only as a watermark or stamp. */
  stamps: statusRows,
  /** What kind of meeting it was. */
  classification: rows(meeting.shape.classification.unwrap()),
  /** Labels of the header block. */
  labels: rows(headLabel),
  /** Beginnings of lines that end the title block: lists of people, the agenda. */
  headEnds: phrases,
  /** What a stamp says was done with the minutes after the meeting: approved, signed, received, published. */
  filing: phrases,
  /** Words near a date that is not the meeting's: sent out, approved, printed, earlier minutes, signed. */
  otherDates: phrases,
  /** Directly before the date for which a meeting was first called. */
  rescheduledFrom: phrases,
  /** Between that date and the date on which it was held. */
  rescheduledTo: phrases,
  /** Words before the date of the next meeting. */
  next: phrases,
  /** Words before the date of the previous meeting. */
  previous: phrases,
  /** How a time of day is printed where digits alone do not show it: "kl. {time}". */
  clocks: phrases,
  /** The meeting began; a time in the same sentence is its start. */
  opened: phrases,
  /** The meeting was closed; a time in the same sentence is its end. */
  closed: phrases,
  /** Breaks, closed sessions and other beginnings and ends that are not the meeting's. */
  pauses: phrases,
  /** The meeting took place; the sentence gives its date and place. */
  held: phrases,
  /** Words before a place: "in", "at". */
  placeLinks: phrases,
  /** Words that show a printed line to be a place. */
  places: phrases,
  /** Media that count as a place: "zoom", "teleconference". */
  media: phrases,
  /** Words between the first and last day of a meeting, besides those for "and": "12 to 15 May". */
  dayRanges: words.default([]),
  /** Words before the meeting's number, with the slot {number}. */
  numbers: phrases,
  /** Nouns in the names of bodies and organisations. */
  names: rows(nameRole),
  /** Words that belong to a body's name when they precede its noun: "planning", "library". */
  topics: phrases,
  /** Words that follow a body's noun inside its name: "committee on X", "udvalget for X". */
  complements: phrases,
  /** Articles before the name of a body or organisation. */
  articles: phrases,
  /**
   * Genitive endings of names, each with its nominative ending: `[es, '']` turns "Gemeinderates" into "Gemeinderat".
   */
  genitives: z.array(z.tuple([z.string(), z.string()]).readonly()).readonly(),
  /** Words between an organ and the organisation it belongs to: "generalforsamling i X", "board of X". */
  owners: phrases,
  /** Words that link meeting, body and organisation, and articles; no name begins or ends with one. */
  links: phrases,
  /** Words that join the parts of one name: "og", "and". */
  joins: phrases,
  /** Legal forms after a name: "inc.", "A/S". */
  forms: phrases,
  /** Words after a body's noun that make it modify something else: "board members", "council chamber". */
  attributes: phrases,
});
export type MeetingWords = Readonly<z.infer<typeof meetingWords>>;
