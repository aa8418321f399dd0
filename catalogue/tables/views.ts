// Defines the SQL views for common queries.
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { decided, deferred, pending, sameRareTitle, sameWords, settledByUser, sqlList } from '../outcomes.ts';
import { facetColumns } from './facets.ts';
import { givenByUser } from './meetings.ts';
import { money, payeeName, totalsCover } from './sums.ts';

export interface View {
  readonly name: string;
  readonly note: string;
  readonly sql: string;
}

/** The organization of the meeting `m`: the name that a user gave it, otherwise the printed one. */
export const givenOrganization = `coalesce((SELECT organization FROM bodies WHERE id = m.body_id AND organization_reason = '${givenByUser}'),
  m.organization)`;

/** Context columns that most views share. */
export const meetingColumns = `${givenOrganization} AS organization, m.body, m.date, d.language`;
const itemColumns = 'i.id AS item, i.number AS item_number, i.title, i.case_number, i.closed, i.meeting';
const throughItem = `JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting AND m.preferred
  JOIN documents d ON d.id = m.id`;

/** The resolved body, which has one name for all its spellings. */
const bodyColumns = 'm.body_id, (SELECT name FROM bodies WHERE id = m.body_id) AS body_name';

/** A ballot or dissent `b` takes its party from the attendance entry `a` if it prints none. */
const party = 'coalesce(b.party, a.party) AS party';
const partyKey = 'coalesce(b.party_key, a.party_key) AS party_key';

/** The cast makes SQLite convert a number that the year is compared with: `year = 2021` is then `year = '2021'`. */
export const yearOf = (date: string): string => `CAST(substr(${date}, 1, 4) AS TEXT)`;

/** The sums `x` that are counted or unknown, with their body `b`. All totals rest on them. */
const possibleSums = `FROM (SELECT decision, body_id, body_name, date, currency, value, counted, unknown, reviewed, confirmed_by, payee_id, topic
    FROM decision_amounts
    UNION ALL SELECT NULL, body_id, body_name, date, currency, value, counted, 0, reviewed, 'person', NULL, NULL FROM amounts_without_decision) x
  LEFT JOIN bodies b ON b.id = x.body_id WHERE x.counted OR x.unknown`;

const confirmedTotal = `${money('total(x.value) FILTER (WHERE x.counted AND x.confirmed_by NOT NULL)')} AS confirmed_total`;

const totalsBy = (key: string, columns = key): string =>
  `SELECT x.body_id, b.organization, x.body_name, ${yearOf('x.date')} AS year, x.currency, ${columns},
    ${money('sum(x.value) FILTER (WHERE x.counted)')} AS total, count(DISTINCT x.decision) FILTER (WHERE x.counted) AS decisions,
    ${money('total(abs(x.value)) FILTER (WHERE x.unknown)')} AS unknown_total,
    ${confirmedTotal} ${possibleSums} GROUP BY x.body_id, year, x.currency, ${key}`;

const spaced = (name: string): string => `' ' || replace(${name}, ',', '') || ' '`;

/** True if the recusal `r` may mean the attendee `a`. A longer or shorter name does, unless it is another attendee's. */
const isRecused = `(r.value = a.name OR (instr(${spaced('r.value')}, ${spaced('a.name')}) OR instr(${spaced('a.name')}, ${spaced('r.value')}))
  AND NOT EXISTS (SELECT 1 FROM attendance o WHERE o.meeting = m.id AND o.name = r.value))`;

/** Joins the members `a` of the party of `b` who were present for the item `i` and not recused. */
export const partyMembers = `attendance a ON a.meeting = m.id AND a.party_key = b.party_key AND a.role NOT IN ('staff', 'guest')
  AND iif(i.present IS NULL, a.status IN ('present', 'remote'), instr(i.present, json_quote(a.id)))
  AND NOT EXISTS (SELECT 1 FROM json_each(i.recusals) r WHERE ${isRecused})
  AND NOT EXISTS (SELECT 1 FROM attendance_changes c WHERE c.attendance = a.id AND c.item = i.id AND c.change = 'recusal')`;

/** False if the document is a paper. */
export const isHeld = (document: string): string => `${document}.kind NOT IN ('agenda', 'other')`;

/** True for one row of `meetings` for each meeting that was held. Every count of meetings rests on it. */
export const isMeeting = (meeting: string): string => `${meeting}.part = 1`;

/** False for a paper, unless its pages were hard to read. Its grade only says that no meeting was found in it. */
export const isGraded = (document: string): string =>
  `NOT EXISTS (SELECT 1 FROM ungraded_papers WHERE document = ${document}.id)`;

/** The meetings `l` that the body of `m` has held. */
const heldMeetings = `FROM meetings l WHERE l.body_id = m.body_id AND ${isMeeting('l')}`;

/** The organization of the meeting `m` under one name, however the minutes spell it. */
export const organizationName =
  'iif(m.body_id IS NULL, m.organization, (SELECT organization FROM bodies WHERE id = m.body_id))';

/** The listed and the implied attendance of the people that a condition on `person` selects. */
export const attendanceOf = (condition: string): string =>
  `(SELECT id, meeting, position, person, role, status, confidence, confirmed FROM attendance WHERE ${condition}
      UNION ALL SELECT id, meeting, NULL, person, role, status, NULL, 1 FROM implied_attendance WHERE ${condition})`;

const meetingCount = 'count(DISTINCT m.meeting_key)';
/** False for an attendance entry `a` that is doubtful. */
export const isCertainAttendance: string = `(coalesce(a.confidence, 1) >= ${lowConfidence} OR a.confirmed)`;
const certain = `${meetingCount} FILTER (WHERE ${isCertainAttendance})`;
// Programs divide by the number of meetings, so it is never zero.
const counted = `iif(${certain} > 0, ${certain}, ${meetingCount})`;
const present = `${meetingCount} FILTER (WHERE a.status IN ('present', 'partial', 'remote')`;
const attended = `iif(${certain} > 0, ${present} AND ${isCertainAttendance}), ${present}))`;

/** The entries `a` of the person `p` that count towards a rate of attendance. During a term, the role does not matter. */
const isRated = `a.status <> 'unknown' AND (p.member OR p.ambiguous) AND (a.role NOT IN ('staff', 'guest')
  OR EXISTS (SELECT 1 FROM roster t WHERE t.person = p.id AND m.date BETWEEN t.first_date AND t.last_date))`;

/** Selects the `percent` of `attendance_rate` over all years, for the people whose ids an SQL list has. */
export const attendancePercent = (ids: string): string =>
  `SELECT round(100.0 * ${attended} / ${counted}, 1) AS percent FROM ${attendanceOf(`person IN ${ids}`)} a
  CROSS JOIN people p ON p.id = a.person CROSS JOIN meetings m ON m.id = a.meeting AND m.preferred WHERE ${isRated}`;

/** The meetings of a year that lie in a term of the person `p`, but do not say whether the person came. */
const unknownMeetings = `(SELECT count(DISTINCT l.id) FROM roster t CROSS JOIN meetings l
        WHERE t.person = p.id AND l.body_id = p.body_id AND ${isMeeting('l')}
        AND l.date BETWEEN max(t.first_date, substr(m.date, 1, 4)) AND min(t.last_date, substr(m.date, 1, 4) || '-12-31')
        AND NOT EXISTS (SELECT 1 FROM meetings v CROSS JOIN attendance o ON o.meeting = v.id
          WHERE v.meeting_key = l.meeting_key AND v.preferred AND +o.person = p.id AND +o.status <> 'unknown')
        AND NOT EXISTS (SELECT 1 FROM meetings v CROSS JOIN implied_attendance o ON o.id = p.id || ' ' || v.id
          WHERE v.meeting_key = l.meeting_key AND v.preferred AND o.status <> 'unknown'))`;

const unknownVoters = [
  ['ballot', 'b.name', 'ballots b JOIN votes x ON x.id = b.vote', 'b.person IS NULL AND NOT b.whole_party'],
  ['dissent', 'b.name', 'dissent b JOIN decisions x ON x.id = b.decision', 'b.person IS NULL'],
  ['mover', 'x.mover', 'votes x', 'x.mover_person IS NULL'],
  ['seconder', 'x.seconder', 'votes x', 'x.seconder_person IS NULL'],
].map(
  ([kind, name, from, isUnlinked]) =>
    `SELECT '${kind}' AS kind, ${name} AS name, ${meetingColumns}, ${itemColumns}, x.page, ${bodyColumns}
      FROM ${from} ${throughItem} WHERE ${isUnlinked} AND ${name} <> '${maskedName}'`,
);

/** Characters. A longer decision mostly does something else, and only has a word such as "deferred" in it. */
const longDeferral = 300;

export const factViews: readonly View[] = [
  {
    name: 'decisions_with_meeting',
    note: 'Every decision with its item, body and date. `subject` is the title that a row of `minutebook decisions` shows.',
    sql: `SELECT x.id AS decision, ${meetingColumns}, ${itemColumns}, x.outcome, x.text, x.confidence, x.page,
      x.operative, ${bodyColumns}, x.uncertain, x.kind,
      coalesce((SELECT title FROM items WHERE id = i.subject_item), i.title) AS subject, x.topic, x.measure, x.measure_kind, x.rejection
      FROM decisions x ${throughItem}`,
  },
  {
    name: 'rejected_proposals',
    note: 'The decisions that rejected something, and the votes that failed. A rejection with a vote has a row for each, and `repeated` is 1 in the row of the vote.',
    sql: `SELECT 'decision' AS kind, x.id AS id, ${meetingColumns}, ${itemColumns}, x.text, x.page,
      x.operative, v.yes, v.no, 0 AS repeated, ${bodyColumns}, x.uncertain, x.kind AS decision_kind, x.topic, x.rejection
      FROM decisions x ${throughItem} LEFT JOIN votes v ON v.id = (SELECT max(f.id) FROM votes f
        WHERE f.item = x.item AND f.result IS NOT 'pass' AND instr(x.votes, json_quote(f.id)))
      WHERE x.outcome = 'rejected'
      UNION ALL
      SELECT 'vote', x.id, ${meetingColumns}, ${itemColumns}, x.motion, x.page, NULL, x.yes, x.no,
      x.id IN (SELECT max(f.id) FROM decisions r JOIN votes f ON f.item = r.item AND f.result IS NOT 'pass'
        AND instr(r.votes, json_quote(f.id)) WHERE r.item = x.item AND r.outcome = 'rejected' GROUP BY r.id), ${bodyColumns}, x.uncertain,
      (SELECT min(r.kind) FROM decisions r WHERE r.item = x.item AND instr(r.votes, json_quote(x.id))),
      (SELECT min(r.topic) FROM decisions r WHERE r.item = x.item AND instr(r.votes, json_quote(x.id))), 'failed'
      FROM votes x ${throughItem} WHERE x.result = 'fail'`,
  },
  {
    name: 'decision_amounts',
    note: 'One row for each amount of money in a decision, or in the recommendation that it refers to. To get a total, add up only the rows with `counted` = 1, separately for each currency.',
    sql: `SELECT x.id AS decision, ${meetingColumns}, ${itemColumns}, x.outcome,
      iif(a.value = CAST(a.value AS INTEGER), CAST(a.value AS INTEGER), a.value) AS value, a.currency, a.verbatim,
      coalesce(a.page, x.page) AS page, a.kind, a.counted, a.count_reason, d.review = 'reviewed' AS reviewed, x.text, x.operative,
      ${bodyColumns}, a.unknown, a.id AS amount, a.confidence, a.confirmed_by, x.uncertain,
      ${payeeName('a.payee_id')} AS payee, a.payee_id, a.period, a.covered_by, a.same_money, x.topic
      FROM decisions x ${throughItem} JOIN amounts a ON a.decision = x.id`,
  },
  {
    name: 'amounts_without_decision',
    note: 'One row for each sum that a person has counted or left out, and that belongs to no decision. The totals include the rows with `counted` = 1.',
    sql: `SELECT x.id AS amount, ${meetingColumns}, ${itemColumns},
      iif(x.value = CAST(x.value AS INTEGER), CAST(x.value AS INTEGER), x.value) AS value, x.currency, x.verbatim, x.page, x.kind,
      x.counted, d.review = 'reviewed' AS reviewed, ${bodyColumns}
      FROM item_amounts x ${throughItem}`,
  },
  {
    name: 'expenditure_totals',
    note: '[Adopted expenditure](questions.md#expenditure) by body, year and currency. `decisions` counts the decisions behind the total, and `reviewed` counts those that are in reviewed documents. `unknown` counts the amounts that were left out because their purpose or outcome is unknown, and `unknown_total` is their sum. `total` is null if all the amounts were left out. `confirmed_total` is the part of it that a person or a language model has confirmed.',
    sql: `SELECT x.body_id, b.organization, x.body_name, ${yearOf('x.date')} AS year, x.currency,
      ${money('sum(x.value) FILTER (WHERE x.counted)')} AS total,
      count(DISTINCT x.decision) FILTER (WHERE x.counted) AS decisions,
      count(DISTINCT x.decision) FILTER (WHERE x.counted AND x.reviewed) AS reviewed, sum(x.unknown) AS unknown, '${totalsCover}' AS covers,
      ${money('total(abs(x.value)) FILTER (WHERE x.unknown)')} AS unknown_total,
      ${confirmedTotal}
      ${possibleSums} GROUP BY x.body_id, year, x.currency`,
  },
  {
    name: 'payee_totals',
    note: 'The rows of `expenditure_totals`, divided by payee. `payee` is null for the sums that have none.',
    sql: totalsBy('x.payee_id', `x.payee_id, ${payeeName('x.payee_id')} AS payee`),
  },
  { name: 'topic_totals', note: 'Likewise, divided by topic.', sql: totalsBy('x.topic') },
  {
    name: 'votes_with_ballots',
    note: 'Every vote with its counts, in one row for each person or party whose vote is printed. A vote that names nobody has one row.',
    sql: `SELECT x.id AS vote, ${meetingColumns}, ${itemColumns}, x.motion, x.mover, x.seconder, x.method,
      x.yes, x.no, x.abstain, x.result, b.name, ${party}, b."option", b.basis, b.person, x.page,
      ${partyKey}, b.whole_party, ${bodyColumns}, x.mover_person, x.seconder_person
      FROM votes x ${throughItem} LEFT JOIN ballots b ON b.vote = x.id LEFT JOIN attendance a ON a.id = b.attendance`,
  },
  {
    name: 'attendance_rate',
    note: 'Attendance per member and year. `meetings` counts the meetings that list the member as present or absent, or record their vote. `unknown` counts the other meetings during their term. Attending online or for part of a meeting counts as present. An unreviewed entry is doubtful if its confidence is below 0.7 and other meetings do not confirm that the person was a member. Such entries are counted only in the column `doubtful`. If a year has only doubtful entries, its rate is calculated from them, and `all_doubtful` is 1.',
    sql: `SELECT a.person, p.name, b.organization, b.name AS body, ${yearOf('m.date')} AS year,
      ${counted} AS meetings, ${attended} AS present,
      round(100.0 * ${attended} / ${counted}, 1) AS percent, p.ambiguous, ${meetingCount} - ${certain} AS doubtful,
      ${certain} = 0 AS all_doubtful, ${unknownMeetings} AS unknown
      FROM ${attendanceOf('true')} a JOIN people p ON p.id = a.person LEFT JOIN bodies b ON b.id = p.body_id
      JOIN meetings m ON m.id = a.meeting AND m.preferred
      WHERE ${isRated} GROUP BY a.person, year`,
  },
  {
    name: 'voting_record',
    note: 'How a person voted, ballot by ballot. `basis` is `party` where the minutes give only the vote of the party, and the person was present for it.',
    sql: `SELECT b.person, p.name, ${party}, b."option", b.basis, ${meetingColumns}, ${itemColumns}, x.id AS vote,
      x.motion, x.result, b.page, b.id AS ballot, ${partyKey}, p.ambiguous, ${bodyColumns}
      FROM ballots b JOIN people p ON p.id = b.person JOIN votes x ON x.id = b.vote ${throughItem}
      LEFT JOIN attendance a ON a.id = b.attendance
      UNION ALL
      SELECT a.person, p.name, a.party, b."option", 'party', ${meetingColumns}, ${itemColumns}, x.id,
      x.motion, x.result, b.page, b.id, b.party_key, p.ambiguous, ${bodyColumns}
      FROM ballots b JOIN votes x ON x.id = b.vote ${throughItem} JOIN ${partyMembers} JOIN people p ON p.id = a.person
      WHERE b.whole_party AND NOT EXISTS (SELECT 1 FROM ballots o WHERE o.vote = x.id AND o.id <> b.id
        AND (o.person = a.person OR o.whole_party AND o.party_key = b.party_key))`,
  },
  {
    name: 'dissent_with_meeting',
    note: 'Every recorded dissent with its person or party, decision, body and date.',
    sql: `SELECT b.id AS dissent, b.person, coalesce(p.name, b.name) AS name, ${party}, ${partyKey}, p.ambiguous, b.text,
      ${meetingColumns}, ${itemColumns}, x.id AS decision, x.outcome, x.operative, b.page, ${bodyColumns}, x.uncertain
      FROM dissent b JOIN decisions x ON x.id = b.decision ${throughItem}
      LEFT JOIN people p ON p.id = b.person LEFT JOIN attendance a ON a.id = b.attendance`,
  },
  {
    name: 'offices',
    note: 'One row for each person, office, body and [term](questions.md#offices). `last_date` is the last meeting that shows the person in the office, and `succeeded_on` the first that shows a successor. Rely only on the rows with `confirmed` = 1.',
    sql: `SELECT x.person, p.name, x.office, x.role, x.basis, x.first_date, x.last_date, x.meetings, x.meeting, x.item,
      p.body_id, (SELECT name FROM bodies WHERE id = p.body_id) AS body_name, x.office_key, x.succeeded_on,
      x.confirmed, x.edited
      FROM office_terms x JOIN people p ON p.id = x.person`,
  },
  {
    name: 'members',
    note: 'The [roster](questions.md#people) of every body: one row for each member and term.',
    sql: `SELECT x.person, p.name, p.parties ->> 0 AS party, b.organization, p.body_id, b.name AS body_name,
      x.first_date, x.last_date, x.meetings
      FROM roster x JOIN people p ON p.id = x.person JOIN bodies b ON b.id = p.body_id`,
  },
  {
    name: 'unknown_voters',
    note: "Names in votes that match no member or attendee, and so are not part of any person's record. `kind` is `ballot`, `dissent`, `mover` or `seconder`.",
    sql: unknownVoters.join(' UNION ALL '),
  },
  {
    name: 'open_actions',
    note: 'Tasks that may still be pending, because they have no deadline or one after the latest meeting of the body.',
    sql: `SELECT x.id AS action, ${meetingColumns}, ${itemColumns}, x.text, x.responsible, x.deadline, x.page, x.assignee
      FROM actions x ${throughItem}
      WHERE x.deadline IS NULL OR m.date IS NULL OR x.deadline > coalesce((SELECT max(l.date) ${heldMeetings}), m.date)`,
  },
  {
    name: 'open_matters',
    note: 'The pending matters: postponed, referred and returned items of which [no later mention was found](questions.md#follow-a-matter). `later_meetings` counts the catalogued meetings of the body since then. `unconfirmed` is 1 if the outcome may be misread.',
    sql: `SELECT ${meetingColumns}, ${itemColumns}, x.id AS decision, x.outcome, x.text, x.operative, x.page, i.case_id,
      (SELECT count(*) ${heldMeetings} AND l.date > m.date) AS later_meetings, ${bodyColumns},
      x.confirmed_by IS NULL AND (x.uncertain OR x.confidence < ${lowConfidence} OR length(x.text) > ${longDeferral} OR EXISTS (SELECT 1 FROM decisions o
        WHERE o.item = x.item AND o.position > x.position AND +o.outcome IN ${sqlList(decided)})) AS unconfirmed
      FROM decisions x ${throughItem}
      WHERE x.outcome IN ${sqlList(deferred)} AND i.next_item IS NULL AND i.next_reason IS NOT '${settledByUser}' AND NOT EXISTS
        (SELECT 1 FROM decisions o WHERE o.item = x.item AND o.position > x.position AND +o.outcome IN ${sqlList(deferred)})
        AND NOT EXISTS (SELECT 1 FROM items o JOIN meetings l ON l.id = o.meeting JOIN documents k ON k.id = l.id
          WHERE o.case_id = i.case_id AND l.date > m.date AND l.preferred AND ${isHeld('k')}
            AND (l.body_id IS m.body_id OR NOT (instr(o.case_reason, '${sameWords}') OR instr(o.case_reason, '${sameRareTitle}'))))`,
  },
  {
    name: 'case_threads',
    note: 'The items of every case, oldest first, with what was decided. `status` is `pending` if the item postpones the matter or passes it on. Otherwise it is `decided` if the item settles the matter.',
    sql: `SELECT c.id AS "case", c.number, ${meetingColumns}, ${itemColumns}, i.case_reason,
      group_concat(x.outcome, ', ') AS outcomes, i.page_start AS page,
      CASE WHEN max(x.outcome IN ${sqlList(pending)}) THEN 'pending' WHEN max(x.outcome IN ${sqlList(decided)}) THEN 'decided' END AS status,
      i.next_item, group_concat(x.operative, char(10)) AS operative, ${bodyColumns}
      FROM cases c JOIN items i ON i.case_id = c.id JOIN meetings m ON m.id = i.meeting JOIN documents d ON d.id = m.id
      LEFT JOIN decisions x ON x.item = i.id GROUP BY i.id ORDER BY c.id, m.date, i.meeting, i.position`,
  },
  {
    name: 'item_facets',
    note: 'The facets of every item, one row each: `kind` is `keyword`, `person`, `organization` or `place`.',
    sql: Object.entries(facetColumns)
      .map(
        ([kind, column]) => `SELECT i.id AS item, i.meeting, '${kind}' AS kind, x.value
          FROM items i JOIN meetings m ON m.id = i.meeting AND m.preferred JOIN json_each(i.${column}) x`,
      )
      .join(' UNION ALL '),
  },
  {
    name: 'documents_to_check',
    note: 'Documents with errors or warnings, or without a record, worst first.',
    sql: `SELECT d.id AS document, d.name, d.status, d.grade,
      (SELECT count(*) FROM issues i WHERE i.document = d.id AND i.severity = 'error') AS errors,
      (SELECT count(*) FROM issues i WHERE i.document = d.id AND i.severity = 'warning') AS warnings, f.code, f.message
      FROM documents d LEFT JOIN failures f ON f.document = d.id
      WHERE d.status <> 'read' OR EXISTS
        (SELECT 1 FROM issues i WHERE i.document = d.id AND i.severity IN ('error', 'warning'))
      ORDER BY d.status = 'failed' DESC, errors DESC, warnings DESC, d.id`,
  },
];
