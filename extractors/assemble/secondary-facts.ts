// Lists and corrects the secondary facts: the title, the dates of other meetings, attendance changes, and the
// history, referrals and actions of items. The review app uses this module too.

import type { ZodType } from 'zod';
import { type Confirmable, withConfirmed } from '#schemas/confirmation.ts';
import { type FactValues, type SecondaryRole, valuesBySecondaryRole } from '#schemas/edits/fact-values.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Item, Meeting, MinutesRecord } from '#schemas/record.ts';
import { firstOffset, sharedLength } from '../annotations/spans.ts';
import type { Span } from '../text/span.ts';
import { changedValues, withRule } from './typed-values.ts';

type Facts = Pick<MinutesRecord, 'meeting' | 'attendance' | 'attendanceChanges' | 'items'>;

type Cited = Confirmable & { evidence: Evidence[] };

export interface SecondaryFact {
  readonly role: SecondaryRole;
  readonly pointer: string;
  readonly evidence: readonly Evidence[];
  /** Empty for a meeting field that has no value. */
  readonly values: FactValues;
}

/** A correction whose anchors are resolved. Without `values`, it deletes the fact. */
export interface SecondaryChange {
  readonly role: SecondaryRole;
  readonly evidence: readonly Evidence[];
  readonly before?: FactValues | undefined;
  readonly values?: FactValues | undefined;
}

const fields = ['title', 'previousMeeting', 'nextMeeting'] as const;
type Field = (typeof fields)[number];

export const isSecondaryField = (role: string): role is Field => fields.some((field) => field === role);

export function secondaryFacts({ meeting, attendance, attendanceChanges, items }: Facts): SecondaryFact[] {
  const listed = (role: SecondaryRole, path: string, list: readonly (FactValues & Cited)[]) =>
    list.map(
      ({ evidence, confirmed: _confirmed, ...values }, i): SecondaryFact => ({
        role,
        pointer: `${path}/${i}`,
        evidence,
        values,
      }),
    );
  const changes = attendanceChanges.map(({ person, change, timing, item, time, evidence }) => ({
    person: attendance.find(({ id }) => id === person)?.name ?? null,
    change,
    timing,
    itemNumber: items.find(({ id }) => id === item)?.number ?? null,
    time,
    evidence,
  }));
  return [
    ...fields.map((role): SecondaryFact => {
      const [value, evidence = []] = [meeting[role], meeting.evidence[role]];
      return { role, pointer: `/meeting/${role}`, evidence, values: value === null ? {} : { value } };
    }),
    ...listed('change', '/attendanceChanges', changes),
    ...items.flatMap(({ history, referrals, actions }, i) => [
      ...listed('history', `/items/${i}/history`, history),
      ...listed('referral', `/items/${i}/referrals`, referrals),
      ...listed('action', `/items/${i}/actions`, actions),
    ]),
  ];
}

/** Facts can share their evidence, such as two people who leave in one sentence. Their values then decide. */
export function secondaryFactOf(facts: Facts, { role, evidence, before }: SecondaryChange): SecondaryFact | undefined {
  const isMeant = (spans: readonly Span[]): boolean => isSecondaryField(role) || sharedLength(spans, evidence) > 0;
  const differences = ({ values }: SecondaryFact): number => Object.keys(changedValues(values, before)).length;
  return secondaryFacts(facts)
    .filter((fact) => fact.role === role && isMeant(fact.evidence))
    .sort((a, b) => differences(a) - differences(b))[0];
}

export function withSecondaryChange(facts: Facts, change: SecondaryChange): Facts {
  const { role, values } = change;
  if (isSecondaryField(role)) return { ...facts, meeting: withField(facts.meeting, role, change) };
  const pointer = secondaryFactOf(facts, change)?.pointer;
  if (pointer === undefined) return values ? { ...facts, items: withRestored(facts.items, change) } : facts;
  const corrected = <Fact extends Cited>(path: string, list: readonly Fact[], set: object): Fact[] =>
    list.flatMap((fact, i) => {
      if (`${path}/${i}` !== pointer) return fact;
      if (!values) return [];
      return withConfirmed(withRule({ ...fact, ...set }, `correction-${role}`), Object.keys(values), 'correction');
    });
  // The record refers to people and items by id.
  const { person, itemNumber, ...others } = changedValues(change.before ?? {}, values);
  const linked = {
    ...others,
    ...(person !== undefined && { person: facts.attendance.find(({ name }) => name === person)?.id ?? null }),
    ...(itemNumber !== undefined && {
      item: facts.items.find(({ number }) => number && number === itemNumber)?.id ?? null,
    }),
  };
  return {
    ...facts,
    attendanceChanges: corrected('/attendanceChanges', facts.attendanceChanges, linked),
    items: facts.items.map((item, i) => ({
      ...item,
      history: corrected(`/items/${i}/history`, item.history, values ?? {}),
      referrals: corrected(`/items/${i}/referrals`, item.referrals, values ?? {}),
      actions: corrected(`/items/${i}/actions`, item.actions, values ?? {}),
    })),
  };
}

/** A corrected fact of an item stays even if the rules no longer find it in its text. */
function withRestored(items: Item[], { role, before, values, evidence: [...evidence] }: SecondaryChange): Item[] {
  const owner = items.findLast((item) => firstOffset(item.evidence) <= firstOffset(evidence));
  const added = <Values>(own: SecondaryRole, schema: ZodType<Values>) => {
    const known = own === role && schema.safeParse({ ...before, ...values }).data;
    return known
      ? [withConfirmed<Values & Cited>({ ...known, evidence }, Object.keys(values ?? {}), 'correction')]
      : [];
  };
  const { history, referral, action } = valuesBySecondaryRole;
  const restored = (item: Item): Item => ({
    ...item,
    history: [...item.history, ...added('history', history)],
    referrals: [...item.referrals, ...added('referral', referral)],
    actions: [...item.actions, ...added('action', action)],
  });
  return items.map((item) => (item === owner ? restored(item) : item));
}

function withField({ typed = [], ...meeting }: Meeting, field: Field, { values, evidence }: SecondaryChange): Meeting {
  const value = values?.value ?? null;
  const { [field]: _confidence, ...confidence } = meeting.confidence;
  const { [field]: _evidence, ...printed } = meeting.evidence;
  const isTyped = value !== null && (value !== meeting[field] || typed.includes(field));
  const names = [...typed.filter((name) => name !== field), ...(isTyped ? [field] : [])];
  return {
    ...withConfirmed(meeting, [field], 'correction'),
    [field]: value,
    confidence: value === null ? confidence : { ...confidence, [field]: 1 },
    evidence: value === null ? printed : { ...printed, [field]: [...evidence] },
    ...(names.length > 0 && { typed: names }),
  };
}
