// Chooses the attendees. The network proposes names, and the lists that the rules have read row by row overrule it.

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { bestValue, type Candidate } from '#extractors/tagger/decode/candidates.ts';
import { acceptedOnce, sourced, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import { type Constraints, constrained, type Reading, type Resolved } from '../constraints.ts';
import { enclosedAbsenceIsNotOwn, sentenceGivesAbsence } from './absences.ts';
import { absenceLabelHolds, absentListRunsOn } from './absent-lists.ts';
import { listOutweighsSentence } from './agreement.ts';
import { clauseGivesStatus, representativeAttends } from './clauses.ts';
import { columnHoldsSurnames, initialBeginsName, namesakesStayApart } from './columns.ts';
import { coupleIsTwoPeople } from './couples.ts';
import { itemCellIsNoPerson, partyToCaseIsNoAttendee } from './item-cells.ts';
import { jointLabelGivesNoStatus, labelEndsList } from './labels.ts';
import { laterListIsNoRoll, remoteListMayHoldGuests, unknownListHasNoMembers } from './later-lists.ts';
import { longListRunsOn } from './long-lists.ts';
import { marksGiveStatus } from './marks.ts';
import { chairHasGrounds, labelIsNoPerson, namedOnce, nameInOneRow, officerHasOffice, onlyPeople } from './names.ts';
import { employerIsNoPerson, rowNamesReplaced, substituteReplacesPerson } from './neighbours.ts';
import {
  chairIsOnePerson,
  officerIsNamedSo,
  rowGivesOffice,
  signatureGivesOffice,
  titleNamesViceChair,
  visitorIsGuest,
} from './offices.ts';
import { roleIsNoPerson, rowHasOnePerson } from './one-per-row.ts';
import { acronymIsNoPerson, otherChairIsMember } from './other-bodies.ts';
import {
  absenceIsNoPresence,
  attendanceOpensMinutes,
  listHasNoGaps,
  mentionIsNoAttendance,
  placeIsNoPerson,
  proxyGiverIsExcused,
  successorIsNoAttendee,
} from './places.ts';
import { rollHasLastWord } from './roll.ts';
import { listsHaveRows } from './rows.ts';
import { twoVotersAreTwoPeople } from './run-together.ts';
import { labelOutlastsSpecks } from './scanned-labels.ts';
import { misreadOfficerIsListed, pageGoesOnAfterMeeting } from './scans.ts';
import { surnameJoinsName, surnamesAreSeparate } from './surnames.ts';
import { totalEqualsCount } from './totals.ts';
import { wrappedBracketNamesChair, wrappedEntryIsOne, wrappedNameIsOne } from './wrapped.ts';

export const attendeeConstraints: Constraints<AttendeeAnnotation, Tagging> = {
  nameInOneRow,
  listsHaveRows,
  listHasNoGaps,
  longListRunsOn,
  surnamesAreSeparate,
  mentionIsNoAttendance,
  successorIsNoAttendee,
  placeIsNoPerson,
  officerHasOffice,
  attendanceOpensMinutes,
  onlyPeople,
  labelIsNoPerson,
  itemCellIsNoPerson,
  partyToCaseIsNoAttendee,
  employerIsNoPerson,
  rowHasOnePerson,
  roleIsNoPerson,
  substituteReplacesPerson,
  initialBeginsName,
  namedOnce,
  namesakesStayApart,
  columnHoldsSurnames,
  surnameJoinsName,
  wrappedNameIsOne,
  wrappedEntryIsOne,
  rollHasLastWord,
  laterListIsNoRoll,
  absentListRunsOn,
  labelOutlastsSpecks,
  absenceLabelHolds,
  labelEndsList,
  jointLabelGivesNoStatus,
  enclosedAbsenceIsNotOwn,
  sentenceGivesAbsence,
  clauseGivesStatus,
  representativeAttends,
  listOutweighsSentence,
  absenceIsNoPresence,
  proxyGiverIsExcused,
  marksGiveStatus,
  rowNamesReplaced,
  chairHasGrounds,
  rowGivesOffice,
  titleNamesViceChair,
  officerIsNamedSo,
  wrappedBracketNamesChair,
  chairIsOnePerson,
  visitorIsGuest,
  remoteListMayHoldGuests,
  unknownListHasNoMembers,
  otherChairIsMember,
  acronymIsNoPerson,
  signatureGivesOffice,
  misreadOfficerIsListed,
  pageGoesOnAfterMeeting,
  coupleIsTwoPeople,
  twoVotersAreTwoPeople,
  totalEqualsCount,
};

export function resolveAttendees(tagging: Tagging): Resolved<AttendeeAnnotation> {
  const { text, bodyEnd } = tagging.rules.segmented.layout;
  const names = acceptedOnce(tagging, 'attendee').filter(({ end }) => end <= bodyEnd);
  return constrained(
    names.map((name) => attendeeAt(name, text)),
    attendeeConstraints,
    tagging,
  );
}

/** Extends the name over the rest of a hyphenated word at either end. */
function attendeeAt(candidate: Candidate, text: string): Reading<AttendeeAnnotation> {
  const { start, end, values } = candidate;
  const before = /\p{L}{1,30}[-'’]$/u.exec(text.slice(Math.max(0, start - 31), start))?.[0] ?? '';
  const after = /^(?:[-'’]\p{Lu}\p{L}{1,30}){1,3}/u.exec(text.slice(end, end + 96))?.[0] ?? '';
  return {
    candidate,
    ...sourced(candidate, { start: start - before.length, end: end + after.length }),
    role: 'attendee',
    status: bestValue(attributes.status.values, values.status).value ?? 'unknown',
    office: bestValue(attributes.office.values, values.office).value ?? 'unknown',
  };
}
