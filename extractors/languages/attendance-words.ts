// The schema of attendance.yaml: attendance lists, offices, substitutes, arrivals and departures.
import * as z from 'zod';
import { attendanceRole } from '../../schemas/meeting.ts';
import { pairRows, phrases, phrasesWithSlot, rows } from './list-schemas.ts';

/** What a label or a mark says of the people it stands with; `same` = a group inside a list, which keeps the list's status. */
const listStatus = z.enum(['present', 'absent', 'excused', 'remote', 'same']);
export type ListStatus = z.infer<typeof listStatus>;

/**
 * Whom a list names.
 *
 * - `members`: said to be members. `people`: said to be there, the printed titles tell members and staff apart.
 * - `roster`: the members of the body; present unless another list names them as absent.
 * - `closing`: who was there at the end; against the opening list it shows who came late or left early.
 */
const listOf = z.enum(['members', 'people', 'roster', 'staff', 'guests', 'substitutes', 'closing']);
export type ListOf = z.infer<typeof listOf>;

/** An office decides the role; `presiding` offices (mayor) are the chair only where nobody else is. */
const office = z.enum([...attendanceRole.options, 'presiding']);
export type Office = z.infer<typeof office>;

/** `missed`: took no part in an item, whatever the reason; `recusal`: stepped back, said without leaving. */
const changeWord = z.enum(['arrival', 'departure', 'recusal', 'missed']);
export type ChangeWord = z.infer<typeof changeWord>;

/** What a remark behind a name says: a status, a coming or going, or that the person stands in for another. */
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

export const attendanceWords = z.strictObject({
  /** Labels of lists, first match wins: put "not present" before "present". */
  labels: pairRows(listStatus, listOf),
  /** Labels of lists of people who are not said to be there: distribution lists, people called. */
  notAttendance: phrases,
  /** Titles of items that hold attendance, wherever they stand. */
  items: phrases,
  /** Sentences about attendance; {names} stands first, last or inside. */
  sentences: pairRows(listStatus.exclude(['same']), listOf),
  /** "All were present except {names}": the status is that of the names. */
  exceptions: phrases,
  /** Offices and titles with the role they give, as whole titles. */
  offices: rows(office),
  /** Words that give a role wherever they stand in a title: "manager" makes a member of staff. */
  titleWords: rows(attendanceRole.extract(['staff', 'guest', 'member'])),
  /** Words that show that a text is a title, a group or an institution, but give no role. */
  notNames: phrases,
  /** Sentences that give one person an office of the meeting; {name} stands first or last, {office} for any office of the row. */
  elections: phrasesWithSlot('office'),
  /** Words of a heading under which the meeting's officers are elected ("valg af"); an office follows. */
  electing: phrases,
  /** "was elected" alone, under such a heading; {name} stands first where none is given. */
  elected: phrases,
  /** Offices that are held in one meeting only: a person labelled with one was there. */
  meetingOffices: rows(attendanceRole),
  /** Who led the meeting or wrote the minutes, said in a sentence. */
  tasks: rows(attendanceRole),
  /** Remarks in brackets or behind a dash after a name. */
  remarks: rows(remarkMeaning),
  /** Cells and signs of an attendance grid. */
  marks: rows(z.enum(['present', 'partial', 'absent', 'excused', 'remote'])),
  /** One person in place of another: {substitute} and {absent} stand first, last or inside. */
  substitutions: phrasesWithSlot('substitute'),
  /** Words before the organisation a person stands for: "representing", "fra". */
  representing: phrases,
  /** Words that begin a clause about the person just named: "who", "der". */
  relatives: phrases,
  /** Someone came, left or took no part; {name} stands first or last. */
  changes: rows(changeWord),
  /** Someone took part in the item under which this is printed, or in the items that it names. */
  participated: phrases,
  /** The same in the present tense, which is only an announcement in text written before the meeting. */
  participates: phrases,
  /** Where in the handling of an item that was. */
  timing: rows(z.enum(['before', 'during', 'after'])),
  /** A quorum was there, or was not; {number} of # where numbers are told. */
  quorum: rows(z.enum(['met', 'not-met'])),
  /** Forms of address, dropped from names. */
  honorifics: phrases,
  /** Honours and degrees behind a name, dropped. */
  postNominals: phrases,
});
export type AttendanceWords = Readonly<z.infer<typeof attendanceWords>>;
