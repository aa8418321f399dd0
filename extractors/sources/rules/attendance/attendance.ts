// Extracts attendance from a segmented document: people, roles, changes and the supporting text.

import type { Attendance, AttendanceChange } from '../../../../schemas/record.ts';
import {
  changeOf,
  headMentions,
  type Movement,
  movementsOf,
  remarkedMovements,
} from '../../../parse/people/changes.ts';
import type { Mention } from '../../../parse/people/mentions.ts';
import { type Participant, participationOf } from '../../../parse/people/participants.ts';
import { isFormOfAddress } from '../../../parse/people/roles.ts';
import type { Segmented } from '../../../segment/model.ts';
import { fold } from '../../../text/folding.ts';
import { evidenceOf, type Span, sliceOf } from '../../../text/span.ts';
import { gather } from './collect-mentions.ts';
import { takeMovements } from './people/moves.ts';
import { type Person, peopleOf, settleChair } from './people/people.ts';

export interface AttendanceFacts {
  /** `p1`… in printed order. */
  readonly attendance: Attendance[];
  readonly changes: AttendanceChange[];
  /** Attendance text, which is excluded from decisions and counted in coverage. */
  readonly statements: Span[];
  readonly participants?: readonly Participant[];
  /** These two are read again if another source changes the people or the outline. */
  readonly mentions: readonly Mention[];
  readonly movements: readonly Movement[];
}

/** Pure. Status and role follow the labelling conventions of the gold records. */
export function attendanceOf(segmented: Segmented): AttendanceFacts {
  const { mentions: listed, passages, spans } = gather(segmented);
  const { mentions, participants, inItems } = participationOf(segmented, listed, 11e9);
  const movements = [...remarkedMovements(mentions, segmented), ...movementsOf(segmented, passages)];
  const people = peopleOf([...mentions, ...headMentions(movements, segmented, 9e9)]);
  settleChair(people);
  const moves = takeMovements(people, movements);
  const ids = new Map(people.map((person, i) => [person, `p${i + 1}`]));
  return {
    attendance: people.map((person) => recordOf(person, ids, segmented)),
    changes: moves.map(({ movement, person }) => changeOf(movement, ids.get(person) ?? null, segmented)),
    statements: spans.filter((span) => !inItems.some(({ end }) => span.start < end && end <= span.end)),
    participants,
    mentions: listed,
    movements,
  };
}

function recordOf(person: Person, ids: ReadonlyMap<Person, string>, { layout, lexicon }: Segmented): Attendance {
  const { main, mentions } = person;
  const printed = (span: Span) => sliceOf(layout.text, span);
  const all = [main, ...mentions].map((mention) => mention.person);
  const titles = main.person.titles.map(printed).filter((title) => !isFormOfAddress(fold(title), lexicon));
  return {
    id: ids.get(person) ?? '',
    name: main.person.name,
    verbatim: printed(main.person.span),
    party: all.find(({ party }) => party)?.party ?? null,
    organization: all.find(({ organization }) => organization)?.organization ?? null,
    role: person.role,
    title: titles.length ? titles.join(', ') : null,
    status: person.status,
    substituteFor: person.substituteFor ? (ids.get(person.substituteFor) ?? null) : null,
    confidence: person.confidence,
    evidence: evidenceOf(layout, main.person.span, main.rule),
  };
}
