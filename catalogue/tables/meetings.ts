// The tables of bodies, meetings, people and attendance.
import {
  column,
  confidence,
  confirmedBy,
  link,
  optional,
  optionalOwner,
  owner,
  partyKey,
  place,
  type Row,
  table,
} from './column.ts';

/** The `organization_reason` of a name that was typed. */
export const givenByUser = 'given by a user';

export const bodies = table({
  name: 'bodies',
  note: 'One council, committee or general assembly, however its name is spelled in different meetings.',
  columns: {
    id: column(
      'text',
      'the names of the organization and the body in simplified spelling, such as `klithede-kommune/kommunalbestyrelsen`',
    ),
    scope: column('text', 'key of its organization, as in `meetings.scope`'),
    organization_key: column(
      'text',
      'the name of the organization in simplified spelling; if no name is printed, the id of one of its bodies',
    ),
    organization: optional(
      'text',
      'municipality, company or association; null unless several meetings support one name',
    ),
    name: column('text', 'the name that a user gave, otherwise the most frequent spelling'),
    names: column('json', 'that name, then the other spellings by frequency'),
    organization_reason: column('text', 'where the name of the organization comes from, or why it is unknown'),
    name_given: column('flag', '1 if a user has given or confirmed the name'),
  },
  indices: ['scope', 'organization_key'],
});
export type BodyRow = Row<typeof bodies>;

export const meetings = table({
  name: 'meetings',
  note: 'The heading of one document. Papers, versions and extracts have rows too; the view `held_meetings` has one for each meeting.',
  columns: {
    id: owner('documents', 'id of the document'),
    scope: optional(
      'text',
      'key of the organization that the meeting is linked to; only meetings with the same key are linked to each other',
    ),
    body_id: link('bodies', 'the body, null if it is unknown'),
    organization: optional('text', 'municipality, company or association, as printed'),
    body: optional('text', 'council, committee or general meeting, as printed'),
    classification: optional('text', '`ordinary`, `extraordinary`, `constitutive`, `joint` or `other`'),
    number: optional('text', 'as printed'),
    date: optional('date', 'start date; see `date_source`'),
    start_time: optional('time', 'start time'),
    end_time: optional('time', 'end time'),
    location: optional('text', 'as printed'),
    title: optional('text', 'heading of the document, as printed'),
    chair: link('attendance', 'who chaired it'),
    secretary: link('attendance', 'who wrote the minutes'),
    quorum_required: optional('integer', 'members required, as printed'),
    quorum_present: optional('integer', 'members present, as printed'),
    quorum_met: optional('flag', 'whether the document states that the quorum was met'),
    previous_meeting: optional('date', 'as printed'),
    next_meeting: optional('date', 'as printed'),
    date_confidence: optional('real', 'confidence of the date, 0 to 1'),
    body_confidence: optional('real', 'confidence of the body, 0 to 1'),
    date_page: optional('integer', 'page on which the date is printed'),
    body_page: optional('integer', 'page on which the body is printed'),
    preferred: column('flag', '0 if another version of this document is counted instead'),
    superseded_by: link('meetings', 'the preferred version'),
    meeting_key: column('text', 'id of the main document of the meeting; shared by its versions and extracts'),
    version_reason: optional('text', 'why it is linked to another document of the meeting'),
    body_reason: optional('text', 'why it belongs to its body'),
    date_source: optional(
      'text',
      'where the [date](questions.md#dates) comes from: `document`, `metadata`, `correction`, `file name` or `series`',
    ),
    date_inferred: column('flag', '1 if the date or its year was inferred, instead of printed or given by a person'),
    document_date: optional('date', 'the date in the record, before the file name and the series are considered'),
    date_warning: optional('text', 'why the date may be wrong'),
    version_warning: optional(
      'text',
      'why it counts as a separate meeting, although it may be a version of the meeting in `same_day_as`',
    ),
    same_day_as: link(
      'meetings',
      'another counted meeting on that day, or one whose file it may have replaced, if there is a `version_warning`',
    ),
    body_confirmed_by: optional('text', '`person` if one has corrected, reviewed or supplied the body; otherwise null'),
    part: optional(
      'integer',
      '1 in exactly one row of each meeting that was held, then 2, 3, … for its other [extracts](questions.md#extracts) in order; null for papers and superseded versions',
    ),
    extract: column('flag', '1 if the document holds one item of a meeting whose other items are in other files'),
    extract_of: link('items', 'for an extract, the same item in the whole minutes'),
  },
  indices: ['scope', 'date', 'body', 'organization', 'meeting_key'],
});
export type MeetingRow = Row<typeof meetings>;

export const meetingBodies = table({
  name: 'meeting_bodies',
  note: 'One body of one meeting. A [joint meeting](questions.md#joint-meetings) has a row for each of its bodies.',
  columns: {
    id: column('text', 'document id and position: `….b1`'),
    meeting: owner('meetings', 'the meeting'),
    body_id: owner('bodies', 'the body'),
    position: column('integer', '1 for the body in `meetings.body_id`, then 2, 3, … for the others'),
  },
  indices: [],
});
export type MeetingBodyRow = Row<typeof meetingBodies>;

export const people = table({
  name: 'people',
  note: 'One person in one council or committee. A name that could mean several people gets a row of its own.',
  columns: {
    id: column(
      'text',
      'the id of the body, and the name in simplified spelling, such as `klithede-kommune/kommunalbestyrelsen/anna-holm`',
    ),
    body_id: optionalOwner('bodies', 'the body, null if it is unknown'),
    name: column('text', 'the name that a user gave, otherwise the most frequent of the fullest spellings'),
    names: column('json', 'that name, then the other spellings by frequency'),
    parties: column(
      'json',
      'the parties printed with the name, the most frequent first; none if only one of many meetings prints any',
    ),
    first_date: optional('date', 'first meeting with this person'),
    last_date: optional('date', 'last meeting with this person'),
    across: optional(
      'text',
      'a key that is the same for one person in several bodies; rows share it if [the minutes show that](questions.md#people), or if a user merged them',
    ),
    ambiguous: column('flag', '1 if the name may stand for several people, or for someone who is listed separately'),
    only_meeting: optionalOwner('meetings', 'where the body is unknown: the meeting in which the person appears'),
    member: column('flag', '1 if the person has a term in the `roster`; 0 for staff, visitors and ambiguous names'),
    confirmed: column(
      'flag',
      '0 if the name [rests on one weak reading](questions.md#people), and may not be that of a person',
    ),
  },
  indices: ['name', 'across'],
});
export type PersonRow = Row<typeof people>;

export const attendance = table({
  name: 'attendance',
  note: 'One person present at or absent from one meeting.',
  columns: {
    id: column('text', 'document id and id in the record: `….p1`'),
    meeting: owner('meetings', 'the meeting'),
    position: column('integer', '1, 2, … in printed order'),
    name: column('text', 'without titles and party letters'),
    verbatim: column('text', 'the entry as printed'),
    party: optional('text', 'as printed'),
    organization: optional('text', 'whom the person represents'),
    role: column(
      'text',
      '`chair`, `vice-chair`, `secretary`, `keeper-of-minutes`, `teller`, `member`, `substitute`, `staff`, `guest`, `unknown`',
    ),
    title: optional('text', 'post or profession, as printed'),
    status: column('text', '`present`, `absent`, `excused`, `substituted`, `partial`, `remote`, `unknown`'),
    substitute_for: link('attendance', 'the person a substitute replaced'),
    person: link('people', 'the linked person in `people`'),
    person_reason: optional('text', 'why the entry was or was not linked'),
    confidence,
    ...place,
    party_key: partyKey,
    confirmed: column(
      'flag',
      '1 if several other reliable attendance entries show that the person was a member at this time',
    ),
    confirmed_by: confirmedBy,
    proxy_holder: link('attendance', "who holds this person's proxy, if a language model has read it"),
  },
  indices: ['status', 'name'],
});
export type AttendanceRow = Row<typeof attendance>;

export const attendanceChanges = table({
  name: 'attendance_changes',
  note: 'A person arriving, leaving, or stepping aside because of a conflict of interest.',
  columns: {
    id: column('text', 'document id and running number: `….c1`'),
    meeting: owner('meetings', 'the meeting'),
    position: column('integer', '1, 2, … as in the record'),
    attendance: link('attendance', 'the attendance entry'),
    verbatim: column('text', 'the sentence as printed'),
    change: column('text', '`arrival`, `departure` or `recusal`'),
    item: link('items', 'the item at which it happened'),
    timing: optional('text', '`before`, `during` or `after` that item'),
    time: optional('time', 'clock time'),
    ...place,
  },
  indices: [],
});
export type AttendanceChangeRow = Row<typeof attendanceChanges>;
