// Lists the corrections that a user can make of a record, each with the statements that depend on it.
import { firstOffset, hull } from '#extractors/annotations/spans.ts';
import { secondaryFacts } from '#extractors/assemble/secondary-facts.ts';
import { mainFields } from '#schemas/confirmation.ts';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import type { Attendance, Decision, Item, MinutesRecord, Vote } from '#schemas/record.ts';
import { nameOf, type Statement } from './statements.ts';

type Test = (statement: Statement) => boolean;

export interface Correction {
  readonly edit: Edit;
  /** Each names statements that may change. All others must stay. */
  readonly depends: readonly Test[];
}

/** These fields of a fact, or all of them and its parts. */
const of =
  (fact: string, ...fields: string[]): Test =>
  (each) =>
    fields.length === 0
      ? each.fact === fact || each.owner === fact
      : each.fact === fact && fields.includes(each.field.replace('link ', ''));

/** The fields that are set, and the notes that they were. Only a main field also makes its fact certain. */
function own(fact: string, role: keyof typeof mainFields, values: FactValues): Test[] {
  const isMain = mainFields[role].some((field) => field in values);
  // Retyping the text of a decision says nothing about its outcome, which the warnings are about.
  const fields =
    'text' in values ? /^(?:confidence|doubtful|evidence)$/u : /^(?:confidence|doubtful|evidence|warning .*)$/u;
  const certainty: Test = (each) => each.fact === fact && fields.test(each.field);
  return [of(fact, ...Object.keys(values), 'typed', 'confirmed'), ...(isMain ? [certainty] : [])];
}

/** A vote is marked while a warning about its voters is open. */
const voteMark: Test = ({ field }) => field === 'reconciliation';

const set = (fact: string, values: FactValues): Edit => ({ op: 'set', fact, values });

/** Accepting changes no value. */
const accepted = (id: string, fact: string): Correction => ({
  edit: { op: 'accept', fact: id },
  depends: [
    (each) =>
      (each.fact === fact || each.owner === fact) &&
      /^(?:confidence|doubtful|confirmed|evidence|warning .*)$/u.test(each.field),
    ...(/^(?:votes|attendance)@/u.test(fact) ? [voteMark] : []),
  ],
});

export function correctionsOf(record: MinutesRecord, text: string): Correction[] {
  return [
    ...ofMeeting(record),
    ...record.attendance.flatMap((person) => ofAttendee(person)),
    ...record.items.flatMap((item, i) => [
      ...ofHeading(item, record.items[i - 1], record),
      ...item.decisions.flatMap((decision) => ofDecision(decision, item, record)),
      ...item.votes.flatMap((vote) => ofVote(vote, item, record)),
      ...ofAttachments(item),
    ]),
    ...ofSums(record, text),
    ...ofSecondaryFacts(record),
    ...record.issues.flatMap(({ code, severity }, i) =>
      severity === 'warning'
        ? {
            edit: { op: 'dismiss', issue: `/issues/${i}` } as const,
            depends: [({ field }: Statement) => field === `warning ${code}`, voteMark],
          }
        : [],
    ),
    { edit: { op: 'clear' }, depends: [] },
    { edit: { op: 'mask', selection: { start: 0, end: text.indexOf(' ') } }, depends: [] },
  ];
}

function ofMeeting({ meeting }: MinutesRecord): Correction[] {
  const values = {
    organization: 'Elm Park',
    body: 'Board',
    number: '7',
    location: 'The hall',
    date: '2024-03-01',
    startTime: '19:00',
    endTime: '22:00',
  };
  return Object.entries(values).flatMap(([field, value]) => {
    const depends = [of(`meeting@${field}`)];
    const isStated = Reflect.get(meeting, field) !== null;
    const edits: Edit[] = [
      set(field, { value }),
      { op: 'accept', fact: field },
      ...(isStated ? [{ op: 'delete', fact: field } as const] : []),
    ];
    return edits.map((edit) => ({ edit, depends }));
  });
}

function ofAttendee(person: Attendance): Correction[] {
  const fact = nameOf('attendance', person);
  const linked: Test = ({ field, value }) => field.startsWith('link ') && value === fact;
  const presence: Test = (each) => linked(each) && each.field === 'link presentIds';
  const office: Test = ({ fact }) => fact === 'meeting@chair' || fact === 'meeting@secretary';
  // The links from other facts to this person, and the warnings that compare them with the attendance.
  const checks: Test = (each) =>
    voteMark(each) || /^warning (?:NAME_UNRESOLVED|VOTER_NOT_PRESENT|ATTENDANCE_CONTRADICTION)$/u.test(each.field);
  const change = (values: FactValues, ...depends: Test[]) => ({
    edit: set(person.id, values),
    depends: [...own(fact, 'attendee', values), ...depends],
  });
  return [
    change({ party: 'Green' }),
    change({ role: person.role === 'chair' ? 'member' : 'secretary' }, office),
    change({ status: person.status === 'present' ? 'absent' : 'present' }, presence, office, checks),
    change({ name: `${person.name}e` }, presence, linked, checks),
    accepted(person.id, fact),
    { edit: { op: 'delete', fact: person.id }, depends: [of(fact), presence, office, linked, checks] },
  ];
}

function ofHeading(item: Item, previous: Item | undefined, record: MinutesRecord): Correction[] {
  const { items } = record;
  const fact = nameOf('items', item);
  const change = (values: FactValues, ...depends: Test[]) => ({
    edit: set(item.id, values),
    depends: [...own(fact, 'heading', values), ...depends],
  });
  const numbering: Test = ({ field }) => field === 'warning ITEM_NUMBER_GAP';
  // The text and facts of the item go to the one before it, and its sub-items get another parent.
  const family = items.filter(
    (each) => each === item || each === previous || each.parent === item.id || each.id === item.parent,
  );
  const moved: Test = (each) => family.some((member) => each.item === nameOf('items', member));
  // The title helps to tell procedure from business.
  const kinds: Test = (each) => each.list === 'decisions' && each.field === 'kind' && each.item === fact;
  const references: Test = ({ list, field }) => list === 'attendanceChanges' && field === 'item';
  return [
    change({ title: 'Other business' }, kinds),
    change({ caseNumber: '24/117' }),
    change({ number: '17' }, numbering),
    accepted(item.id, fact),
    ...(previous
      ? [
          {
            edit: { op: 'merge', fact: item.id } as const,
            depends: [
              moved,
              numbering,
              references,
              undecidedItems,
              ...family.flatMap((each) => coveringVotes(each, record)),
            ],
          },
        ]
      : []),
  ];
}

/** This note is given if most items have a decision. */
const undecidedItems: Test = ({ field }) => field === 'warning DECISION_MISSING';

/** The vote on a consent list applies to the entries that have their outcome from it. */
function coveringVotes(item: Item, { items }: MinutesRecord): Test[] {
  const votes = items.flatMap((each) => each.votes).filter(({ appliesTo }) => appliesTo.includes(item.id));
  return votes.map((vote) => of(nameOf('votes', vote), 'appliesTo'));
}

/** The entries of a consent list take their outcome from its motion. */
function entriesOf(item: Item, { items }: MinutesRecord): string[] {
  const entries = items.filter(({ id }) => item.votes.some(({ appliesTo }) => appliesTo.includes(id)));
  return entries.flatMap(({ decisions }) => decisions.map((decision) => nameOf('decisions', decision)));
}

/** The outcome says who dissents and whether anybody is elected. A refusal takes none of the sums of its report. */
const followsOutcome = (fact: string): Test[] => [
  of(fact, 'outcome', 'outcomeVerbatim', 'dissent', 'elected', 'confidence', 'doubtful'),
  ({ fact: own, field }) => own === fact && /^warning (?:OUTCOME_|OCR_LOW_CONFIDENCE)/u.test(field),
  ({ list, owner }) => list === 'amounts' && owner === fact,
];

function ofDecision(decision: Decision, item: Item, record: MinutesRecord): Correction[] {
  const fact = nameOf('decisions', decision);
  const entries = entriesOf(item, record);
  const sums: Test = ({ list, owner }) => list === 'amounts' && owner === fact;
  const covering = coveringVotes(item, record);
  const change = (values: FactValues, ...depends: Test[]) => ({
    edit: set(decision.id, values),
    depends: [...own(fact, 'decision', values), ...depends],
  });
  const unsureFigure = of(fact, 'warning OCR_LOW_CONFIDENCE');
  // Without it, the sums around it may go to another decision of the item, and its words are unexplained.
  const inItem: Test = (each) =>
    each.item === nameOf('items', item) &&
    (each.list === 'amounts' || (each.list === 'items' && each.field.startsWith('warning DECISION')));
  return [
    change({ number: '12/24' }),
    change({ dissent: [{ person: 'Otto Vane', group: null }] }),
    change({ elected: [{ name: 'Otto Vane', office: null }] }),
    change({ amounts: [{ value: 75, currency: 'GBP', kind: 'fee' }] }, sums, unsureFigure, of(fact, 'kind')),
    change({ text: `${decision.text} So it was.` }, unsureFigure),
    change(
      { outcome: decision.outcome === 'rejected' ? 'adopted' : 'rejected' },
      ...[fact, ...entries].flatMap(followsOutcome),
      ...covering,
    ),
    accepted(decision.id, fact),
    {
      edit: { op: 'delete', fact: decision.id },
      depends: [of(fact), ...entries.map((entry) => of(entry)), inItem, undecidedItems, ...covering],
    },
    {
      edit: { op: 'add', role: 'decision', selection: hull(decision.evidence) },
      depends: accepted(decision.id, fact).depends,
    },
  ];
}

function ofVote(vote: Vote, item: Item, record: MinutesRecord): Correction[] {
  const fact = nameOf('votes', vote);
  const decisions = item.decisions
    .filter(({ votes }) => votes.includes(vote.id))
    .map((each) => nameOf('decisions', each));
  const decided = [...decisions, ...entriesOf(item, record)].flatMap(followsOutcome);
  const tally = of(fact, 'counts', 'result', 'resultVerbatim', 'reconciliation');
  const change = (values: FactValues, ...depends: Test[]) => ({
    edit: set(vote.id, values),
    depends: [...own(fact, 'vote', values), ...depends],
  });
  const named: Test = (each) => voteMark(each) || each.field === 'warning ATTENDANCE_CONTRADICTION';
  const dissent = decisions.map((each) => of(each, 'dissent'));
  return [
    change({ mover: 'Otto Vane' }, named, of(fact, 'warning NAME_UNRESOLVED')),
    change({ seconder: null }, named),
    change({ abstain: 1 }, tally),
    change({ result: vote.result === 'fail' ? 'pass' : 'fail' }, tally, ...decided),
    change({ ballots: [] }, tally, ...dissent),
    accepted(vote.id, fact),
    {
      edit: { op: 'delete', fact: vote.id },
      depends: [of(fact), named, ...decided, ...dissent, ...decisions.map((each) => of(each, 'votes'))],
    },
  ];
}

function ofAttachments({ attachments }: Item): Correction[] {
  return attachments.flatMap((attachment): Correction[] => {
    const fact = nameOf('attachments', attachment);
    const numbering: Test = ({ field }) => field === 'warning ATTACHMENT_MISSING';
    const changes = [{ name: 'A letter' }, { number: '9' }, { reference: '24/117' }];
    return [
      ...changes.map((values) => ({
        edit: set(attachment.id, values),
        depends: [...own(fact, 'attachment', values), ...(values.number ? [numbering] : [])],
      })),
      accepted(attachment.id, fact),
      { edit: { op: 'delete', fact: attachment.id }, depends: [of(fact), numbering] },
    ];
  });
}

/** Nothing depends on a sum. */
function ofSums({ items }: MinutesRecord, text: string): Correction[] {
  const printed = Array.from(text.matchAll(/[£$][\d,.]*\d|[\d.]+ kr/gu), ({ 0: sum, index }) => ({
    start: index,
    end: index + sum.length,
  }));
  const listed = items.flatMap(({ decisions }) =>
    decisions.flatMap(({ id, amounts }) =>
      amounts.map(({ evidence = [] }, i) => ({ id: `${id}.m${i + 1}`, start: firstOffset(evidence) })),
    ),
  );
  return [
    ...printed.flatMap((selection) =>
      (['count', 'leave-out'] as const).map((op) => ({
        edit: { op, selection },
        depends: [of(`amounts@${selection.start}`)],
      })),
    ),
    ...listed.map(({ id, start }) => ({ edit: set(id, { kind: 'income' }), depends: [of(`amounts@${start}`)] })),
  ];
}

function ofSecondaryFacts(record: MinutesRecord): Correction[] {
  return secondaryFacts(record).flatMap(({ pointer, role, evidence, values }) => {
    if (Object.keys(values).length === 0) return [];
    const fact = pointer.startsWith('/meeting')
      ? `meeting@${role}`
      : nameOf(pointer.split('/').at(-2) ?? '', { evidence });
    const presence: Test = ({ field }) => role === 'change' && field === 'link presentIds';
    return (['accept', 'delete'] as const).map((op) => ({
      edit: { op, fact: pointer },
      depends: [of(fact), presence],
    }));
  });
}
