// Compares a model's facts with those that were found without it.

import { bigramDice } from '#extractors/annotations/anchor.ts';
import { countedOptions } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { firstOffset, overlapIndex, sharedLength } from '#extractors/annotations/spans.ts';
import type { Compared } from '#extractors/assemble/facts.ts';
import { type RecordFact, recordFacts } from '#extractors/assemble/record-facts.ts';
import { lowConfidence } from '#extractors/confidence/low-confidence.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Dispute, disputedValues } from '#schemas/dispute.ts';
import type { FactRole, FactValues } from '#schemas/edits/correction.ts';
import type { AttendanceStatus, MinutesRecord } from '#schemas/record.ts';

/** The similarity from which two readers have the same text. */
const sameText = 0.9;

export const isFromModel = ({ evidence }: RecordFact): boolean =>
  evidence.some(({ rule }) => rule.startsWith('model-'));

export const statedFacts = (record: Parameters<typeof recordFacts>[0]): RecordFact[] =>
  recordFacts(record).filter(({ values }) => Object.keys(values).length > 0);

const wordsOf = (name: string): Set<string> => new Set(textKey(name).split(' '));
const wordingOf = ({ text, title, name, value }: FactValues): string => text ?? title ?? name ?? value ?? '';

/** One entry for each fact of the model and each confident one that it omits, in printed order. */
export function compareReadings(tagged: MinutesRecord, answered: MinutesRecord, text: string): Compared[] {
  const [before, after] = [statedFacts(tagged), statedFacts(answered)];
  const [inBefore, inAfter] = [counterpartsIn(before), counterpartsIn(after)];
  const printed = ({ values, evidence }: RecordFact): string =>
    wordingOf(values) || evidence.map((span) => sliceOf(text, span)).join(' ');
  const stated = after.filter(isFromModel).map((fact): Compared => {
    const others = inBefore(fact);
    // Where one reader divides what the other joins, any part may hold the same values.
    const other = others.find((each) => differingFields(fact, each).length === 0) ?? others[0];
    if (!other) return { fact, agreement: 'alone' };
    const fields = differingFields(fact, other);
    if (fields.length === 0) return { fact, agreement: isSame(fact.values, other.values) ? 'same' : 'similar' };
    if (inAfter(other).some((each) => differingFields(each, other).length === 0)) return { fact, agreement: 'alone' };
    const [model = {}, tagger = {}] = [fact, other].map(({ values }) =>
      Object.fromEntries(fields.map((field) => [field, values[field]])),
    );
    return { fact, agreement: 'disputed', dispute: { fields, readings: { text: printed(fact), model, tagger } } };
  });
  const people = answered.attendance.map(({ name }) => wordsOf(name));
  const omitted = before
    // A first name or a surname alone is no further person.
    .filter(
      ({ role, values: { name = '' } }) =>
        role !== 'attendee' || !people.some((each) => wordsOf(name).isSubsetOf(each)),
    )
    .filter((fact) => fact.confidence >= lowConfidence && fact.evidence.length > 0 && inAfter(fact).length === 0)
    .map((fact): Compared => {
      const readings = { text: printed(fact), model: null, tagger: disputedValues.parse(fact.values) };
      return { fact, agreement: 'disputed', dispute: { fields: [], readings } };
    });
  return [...stated, ...omitted].sort((a, b) => firstOffset(a.fact.evidence) - firstOffset(b.fact.evidence));
}

/** Finds the same fact in another reading: by field or name, or else by place, with the largest overlap first. */
export function counterpartsIn(facts: readonly RecordFact[]): (fact: RecordFact) => RecordFact[] {
  const keyOf = ({ role, values: { name, value } }: RecordFact): string | undefined =>
    value === undefined ? name && `${role} ${textKey(name)}` : role;
  const named = Map.groupBy(facts, keyOf);
  const at = overlapIndex(facts.flatMap((fact) => fact.evidence.map(({ start, end }) => ({ start, end, fact }))));
  return (wanted) => {
    const shared = ({ evidence }: RecordFact): number => sharedLength(evidence, wanted.evidence);
    const found = (keyOf(wanted) && named.get(keyOf(wanted))) || wanted.evidence.flatMap(at).map(({ fact }) => fact);
    return [...new Set(found)]
      .filter(({ role, values }) => role === wanted.role && !isOtherPerson(role, values, wanted.values))
      .sort((a, b) => shared(b) - shared(a));
  };
}

/** Two people can share their evidence. */
export function isOtherPerson(role: FactRole, one: FactValues, other: FactValues = {}): boolean {
  if (role !== 'attendee' || !one.name || !other.name) return false;
  return wordsOf(one.name).isDisjointFrom(wordsOf(other.name));
}

const presence: Readonly<Record<AttendanceStatus, boolean | null>> = {
  present: true,
  partial: true,
  remote: true,
  absent: false,
  excused: false,
  substituted: false,
  unknown: null,
};

/** What the tagger does not know, it does not dispute. */
function differingFields({ role, values: model }: RecordFact, { values: tagger }: RecordFact): Dispute['fields'] {
  switch (role) {
    case 'decision':
      return tagger.outcome === 'unknown' || tagger.outcome === model.outcome ? [] : ['outcome'];
    case 'vote':
      return (['result', ...countedOptions] as const).filter(
        (field) => tagger[field] !== null && tagger[field] !== (model[field] ?? 0),
      );
    case 'attendee': {
      const [stated, tagged] = [model, tagger].map(({ status = 'unknown' }) => presence[status]);
      return tagged === null || tagged === stated ? [] : ['status'];
    }
    default:
      return role === 'date' && tagger.value !== model.value ? ['value'] : [];
  }
}

function isSame(one: FactValues, other: FactValues): boolean {
  const [text, otherText] = [textKey(wordingOf(one)), textKey(wordingOf(other))];
  return (
    (['outcome', 'result', ...countedOptions] as const).every((field) => one[field] === other[field]) &&
    (text === otherText || bigramDice(text, otherText) >= sameText)
  );
}
