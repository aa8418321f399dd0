// The meetings within which people are linked: those of one body, or one meeting if its body is unknown.
import type { PersonRow } from '#catalogue/tables/meetings.ts';

export type Group = Pick<PersonRow, 'body_id' | 'only_meeting'>;

/** The value of the parameter in the two conditions below. */
export const keyOf = (group: Group): string => group.body_id ?? group.only_meeting ?? '';

/** An SQL condition on the meeting `m`. */
export const meetingsOf = (group: Group): string => (group.body_id === null ? 'm.id = ?1' : 'm.body_id = ?1');

/** An SQL condition on the person `p`. */
export const peopleOf = (group: Group): string => (group.body_id === null ? 'p.only_meeting = ?1' : 'p.body_id = ?1');

/** An SQL condition on a row of the meeting `m`. Its id begins with the meeting's, so the items need not be read. */
export const isInMeeting = (row: string): string => `${row}.id > m.id || '.' AND ${row}.id < m.id || '/'`;
