// The schema of attendance.yaml: attendance lists, offices, substitutes, arrivals and departures.
import * as z from 'zod';
import { attendanceRole } from '#schemas/meeting.ts';
import { pairRows, phrases, phrasesWithSlot, rows } from './list-schemas.ts';

/** The status that a label gives. `same` is for a group within a list, which keeps the list's status. */
const listStatus = z.enum(['present', 'absent', 'excused', 'remote', 'same']);
export type ListStatus = z.infer<typeof listStatus>;

/**
 * Whom a list names.
 *
 * - `members`: said to be members. `people`: said to be present; their titles separate members from staff.
 * - `roster`: the members of the body; present unless another list names them as absent.
 * - `closing`: who was there at the end; compared with the first list, it shows who came late or left early.
 */
const listOf = z.enum(['members', 'people', 'roster', 'staff', 'guests', 'substitutes', 'closing']);
export type ListOf = z.infer<typeof listOf>;

/** An office decides the role; `presiding` offices (mayor) are the chair only where nobody else is. */
const office = z.enum([...attendanceRole.options, 'presiding']);
export type Office = z.infer<typeof office>;

/** `missed`: took no part in an item, whatever the reason; `recusal`: declared a conflict of interest, with no mention of leaving. */
const changeWord = z.enum(['arrival', 'departure', 'recusal', 'missed']);

/** What a remark after a name states: a status, an arrival or departure, or that the person is a substitute. */
const remarkMeaning = z.enum([
  ...changeWord.options,
  'present',
  'absent',
  'excused',
  'remote',
  'partial',
  'substitute',
]);
export type RemarkMeaning = z.infer<typeof remarkMeaning>;

/** What a column holds. `name`: whole names, or surnames beside `given`. `proxy`: who votes for the absent person. */
const columnKind = z.enum(['name', 'given', 'party', 'proxy', 'detail']);
export type ColumnKind = z.infer<typeof columnKind>;

export const attendanceWords = z.strictObject({
  /** Labels of attendance lists. The first match wins, so put "not present" before "present". */
  labels: pairRows(listStatus, listOf),
  /** Labels of lists that do not record attendance: distribution lists, invitations. */
  notAttendance: phrases,
  /** Heads of the columns of an attendance table. */
  columns: rows(columnKind),
  /** Whole names of parties, besides those in details.yaml. */
  parties: phrases,
  /** People usually have two surnames. */
  twoSurnames: z.boolean().default(false),
  /** Titles of items that record attendance, anywhere in the minutes. */
  items: phrases,
  /** Sentences about presence and proxies, with {names} at any position. Absences are in presence.yaml. */
  sentences: pairRows(listStatus.exclude(['same']), listOf),
  /** "All were present except {names}": the status is that of the names. */
  exceptions: phrases,
  /** Words that make a remark on attendance refer to another meeting, or to one vote. */
  otherMeetings: phrases,
  singleVotes: phrases,
  /** Offices and titles with the role they give, as whole titles. */
  offices: rows(office),
  /** Words that give a role anywhere in a title: "manager" means staff. */
  titleWords: rows(attendanceRole.extract(['staff', 'guest', 'member'])),
  /** Words that show that a text is a title, a group or an institution, but give no role. */
  notNames: phrases,
  /** Sentences that give one person an office of the meeting. {name} comes first or last; {office} is any office. */
  elections: phrasesWithSlot('office'),
  /** Words of a heading under which the meeting's officers are elected ("valg af"); an office follows. */
  electing: phrases,
  /** "Was elected" without an office, under such a heading. Without {name}, the name comes first. */
  elected: phrases,
  /** Offices that are held for one meeting only, so that their holder was present. */
  meetingOffices: rows(attendanceRole),
  /** Sentences that say who chaired the meeting or wrote the minutes. */
  tasks: rows(attendanceRole),
  /** Remarks after a name, in brackets or after a dash. */
  remarks: rows(remarkMeaning),
  /** Cell contents of an attendance grid. */
  marks: rows(z.enum(['present', 'partial', 'absent', 'excused', 'remote'])),
  /** One person replaces another, with {substitute} and {absent} at any position. */
  substitutions: phrasesWithSlot('substitute'),
  /** Words before the organisation that a person represents: "representing", "fra". */
  representing: phrases,
  /** Words that begin a clause about the person just named: "who", "der". */
  relatives: phrases,
  /** Someone arrived, left or took no part. {name} comes first or last. */
  changes: rows(changeWord),
  /** Someone took part in the item under which this is printed, or in the items that it names. */
  participated: phrases,
  /** The same in the present tense, which is only an announcement in text written before the meeting. */
  participates: phrases,
  /** When that happened, relative to an item. */
  timing: rows(z.enum(['before', 'during', 'after'])),
  /** Whether there was a quorum; "{number} of #" where numbers are printed. */
  quorum: rows(z.enum(['met', 'not-met'])),
  /** Forms of address, dropped from names. */
  honorifics: phrases,
  /** Honours and degrees after a name, dropped from it. */
  postNominals: phrases,
});
