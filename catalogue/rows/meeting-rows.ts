// Builds the meeting and attendance rows.

import { confirmerOf, isConfirmed } from '#schemas/confirmation.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { mayBePerson } from '../links/bodies/name-similarity.ts';
import { partyKey } from '../links/parties.ts';
import type { AttendanceChangeRow, AttendanceRow, MeetingRow } from '../tables/meetings.ts';
import { confirmedBy } from './confirmed-by.ts';
import type { Ids } from './ids.ts';
import { optionalFlag, placeOf } from './places.ts';

export function meetingRow(record: MinutesRecord, ids: Ids): MeetingRow {
  const { id, meeting, documentKind, supplied } = record;
  // A report or a letter is headed by its author as often as by the organization.
  const isRead = !supplied?.organization && meeting.confidence.organization !== 1;
  const isAuthor = documentKind === 'other' && isRead && mayBePerson(meeting.organization ?? '');
  return {
    id,
    scope: null,
    body_id: null,
    organization: isAuthor ? null : meeting.organization,
    body: meeting.body,
    classification: meeting.classification,
    number: meeting.number,
    date: meeting.date,
    start_time: meeting.startTime,
    end_time: meeting.endTime,
    location: meeting.location,
    title: meeting.title,
    chair: ids.person(meeting.chair),
    secretary: ids.person(meeting.secretary),
    quorum_required: meeting.quorum?.required ?? null,
    quorum_present: meeting.quorum?.present ?? null,
    quorum_met: optionalFlag(meeting.quorum?.met ?? null),
    previous_meeting: meeting.previousMeeting,
    next_meeting: meeting.nextMeeting,
    date_confidence: meeting.confidence.date ?? null,
    body_confidence: meeting.confidence.body ?? null,
    date_page: placeOf(meeting.evidence.date ?? []).page,
    body_page: placeOf(meeting.evidence.body ?? []).page,
    preferred: 1,
    superseded_by: null,
    meeting_key: id,
    version_reason: null,
    body_reason: null,
    date_source: dateSourceOf(record),
    date_inferred: meeting.yearInferred ? 1 : 0,
    document_date: meeting.date,
    date_warning: null,
    version_warning: null,
    same_day_as: null,
    body_confirmed_by: isConfirmed(meeting, ['body']) || record.supplied?.body === meeting.body ? 'person' : null,
    part: isPaperKind(record.documentKind) ? null : 1,
    extract: 0,
    extract_of: null,
  };
}

export function dateSourceOf({ meeting, supplied }: MinutesRecord): string | null {
  if (meeting.date === null) return null;
  if (confirmerOf(meeting, ['date']) === 'correction') return 'correction';
  return supplied?.date === meeting.date ? 'metadata' : 'document';
}

export function attendanceRows(record: MinutesRecord, ids: Ids): AttendanceRow[] {
  return record.attendance.map((entry, index) => ({
    id: ids.of(entry.id),
    meeting: record.id,
    position: index + 1,
    name: entry.name,
    verbatim: entry.verbatim,
    party: entry.party,
    organization: entry.organization,
    role: entry.role,
    title: entry.title,
    status: entry.status,
    substitute_for: ids.person(entry.substituteFor),
    proxy_holder: ids.person(entry.proxyHolder ?? null),
    person: null,
    person_reason: null,
    confidence: entry.confidence,
    ...placeOf(entry.evidence),
    party_key: partyKey(entry.party, record.language),
    confirmed: 0,
    confirmed_by: confirmedBy(entry, 'attendee'),
  }));
}

export function changeRows(record: MinutesRecord, ids: Ids): AttendanceChangeRow[] {
  return record.attendanceChanges.map((change, index) => ({
    id: ids.of(`c${index + 1}`),
    meeting: record.id,
    position: index + 1,
    attendance: ids.person(change.person),
    verbatim: change.verbatim,
    change: change.change,
    item: ids.item(change.item),
    timing: change.timing,
    time: change.time,
    ...placeOf(change.evidence),
  }));
}
