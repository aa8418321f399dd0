// The tables of the terms in which people were members of a body or held an office.
import { column, link, optional, owner, type Row, table } from './column.ts';

export const roster = table({
  name: 'roster',
  note: 'One period in which a person sat on a council or committee. Staff, guests and public speakers have no rows.',
  columns: {
    id: column('text', 'person id and running number: `…/anna-holm.1`'),
    person: owner('people', 'the member'),
    first_date: optional('date', 'first meeting of the term that lists the member, or records their vote'),
    last_date: optional('date', 'last such meeting; the term itself may have lasted longer'),
    meetings: column('integer', 'number of such meetings'),
  },
  indices: [],
});
export type RosterRow = Row<typeof roster>;

export const impliedAttendance = table({
  name: 'implied_attendance',
  note: 'One person at a meeting whose `attendance` does not state it: they voted there, or a missing comma joined their name to the one before it.',
  columns: {
    id: column('text', 'person id and document id'),
    person: owner('people', 'the person'),
    meeting: column('text', 'the id of the meeting'),
    role: column('text', 'as in `attendance`'),
    status: column('text', 'as in `attendance`; a voter is `present`'),
  },
  indices: ['meeting'],
});
export type ImpliedAttendanceRow = Row<typeof impliedAttendance>;

export const officeTerms = table({
  name: 'office_terms',
  note: 'One period in which a person held an office, such as chair. The view `offices` adds the names.',
  columns: {
    id: column('text', 'person id, office and running number: `…/anna-holm.chair.1`'),
    person: owner('people', 'the holder'),
    office_key: column(
      'text',
      'one value for all names of an office, such as `chair` for Chairman and formand; `other-chair` if the person seems to chair another body',
    ),
    office: optional('text', 'most frequent spelling'),
    role: optional('text', 'the role in the attendance lists; null if only elections show the office'),
    basis: column('text', '`election` if the person was elected in this term, otherwise `attendance`'),
    first_date: optional('date', 'first meeting that elects the person or lists them with the office'),
    last_date: optional('date', 'last such meeting'),
    meetings: column('integer', 'number of such meetings'),
    meeting: link('meetings', 'the meeting of the first election, otherwise the first meeting'),
    item: link('items', 'the item of the first election'),
    succeeded_on: optional(
      'date',
      'first meeting with the next chair, vice-chair or treasurer, or the day after the end that a user gave; null for other offices',
    ),
    confirmed: column('flag', '1 if a user or two independent readings [confirm the term](questions.md#offices)'),
    edited: column('flag', '1 if a user set or ended the term; its dates may then be days without a meeting'),
  },
  indices: [],
});
export type OfficeTermRow = Row<typeof officeTerms>;
