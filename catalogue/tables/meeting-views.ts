// Defines the SQL views that list and count meetings.
import { shownBodyName } from './meeting-bodies.ts';
import { isHeld, isMeeting, meetingColumns, organizationName, type View, yearOf } from './views.ts';

/** The rows `o` that hold the items of the meeting `m`. */
const isPartOf = 'o.meeting_key = m.id AND o.part NOT NULL';

export const meetingViews: readonly View[] = [
  {
    name: 'body_years',
    note: 'Meetings, items, decisions and pages of each body by year. Papers are not counted.',
    sql: `SELECT b.id AS body_id, b.organization, b.name AS body, ${yearOf('m.date')} AS year,
      count(*) FILTER (WHERE ${isMeeting('m')}) AS meetings, sum(d.pages) AS pages,
      sum((SELECT count(*) FROM items i WHERE i.meeting = m.id)) AS items,
      sum((SELECT count(*) FROM items i JOIN decisions x ON x.item = i.id WHERE i.meeting = m.id)) AS decisions
      FROM meetings m JOIN documents d ON d.id = m.id LEFT JOIN bodies b ON b.id = m.body_id
      WHERE m.part NOT NULL GROUP BY b.id, year`,
  },
  {
    name: 'held_meetings',
    note: 'One row for each meeting that was held, without papers and versions. `id` is the `meeting_key` of its documents. `parts` is more than 1 if its items come from several [extracts](questions.md#extracts).',
    sql: `SELECT m.id, ${organizationName} AS organization, m.body_id, ${shownBodyName('m')} AS body_name, m.date, m.start_time,
      (SELECT count(*) FROM meetings o WHERE ${isPartOf}) AS parts,
      (SELECT count(*) FROM meetings o CROSS JOIN items i ON i.meeting = o.id WHERE ${isPartOf}) AS items,
      (SELECT count(*) FROM meetings o CROSS JOIN items i ON i.meeting = o.id CROSS JOIN decisions x ON x.item = i.id
        WHERE ${isPartOf}) AS decisions
      FROM meetings m WHERE ${isMeeting('m')}`,
  },
  {
    name: 'archive_counts',
    note: 'One row with the totals of the archive. `minutes` and `papers` count documents, with all versions and extracts. `members` counts the people with a term in any body, each once.',
    sql: `SELECT (SELECT count(*) FROM meetings m WHERE ${isMeeting('m')}) AS meetings,
      (SELECT count(*) FROM documents d WHERE ${isHeld('d')}) AS minutes,
      (SELECT count(*) FROM documents d WHERE NOT ${isHeld('d')}) AS papers,
      (SELECT count(DISTINCT coalesce(across, id)) FROM people WHERE member) AS members,
      (SELECT count(*) FROM decisions_with_meeting) AS decisions`,
  },
  {
    name: 'meeting_documents',
    note: 'The documents of every meeting, including superseded versions, the preferred ones first.',
    sql: `SELECT m.meeting_key, ${meetingColumns}, d.id AS document, d.name, d.approval, m.preferred, m.version_reason,
      m.part, m.extract, m.extract_of
      FROM meetings m JOIN documents d ON d.id = m.id
      WHERE ${isHeld('d')} OR EXISTS (SELECT 1 FROM documents o WHERE o.id = m.meeting_key AND ${isHeld('o')})
      ORDER BY m.date, m.meeting_key, m.preferred DESC, m.part NULLS LAST, d.id`,
  },
];
