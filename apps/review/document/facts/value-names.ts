// Shows the values of a fact in the interface language.

import { useFormat } from '#apps/review/frame/format.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { terms } from '#apps/review/ui/terms.ts';
import type { FactValues } from '#schemas/edits/correction.ts';
import { factMessages } from '../messages/facts.ts';

export type Field = keyof FactValues;

export const decisionLists = ['operative', 'amounts', 'dissent', 'elected'] as const;
export type ListField = (typeof decisionLists)[number] | 'ballots';
type ListEntry = NonNullable<FactValues[ListField]>[number];

interface ValueNames {
  /** For the fields, and the columns of lists, that have a fixed set of values. */
  readonly choices: Readonly<Record<string, Readonly<Record<string, string>>>>;
  nameOf(field: Field, value: string): string;
  textOf(field: Field, value: FactValues[Field]): string;
  /** "For: 5 · Against: 2". Empty fields are left out, unless `empty` is given for them. */
  describe(values: FactValues, empty?: string): string;
}

export function useValueNames(): ValueNames {
  const t = useMessages(factMessages);
  const names = useMessages(terms);
  const format = useFormat();
  const choices: ValueNames['choices'] = {
    outcome: names.outcome,
    status: names.attendance,
    role: names.role,
    option: names.ballot,
    result: names.result,
    kind: names.decisionKind,
    topic: names.topic,
    amountKind: t.amountKinds,
    change: t.changes,
    timing: t.timings,
  };
  const nameOf = (field: string, value: string): string =>
    (field === 'level' ? t.levels[Number(value) - 1] : choices[field]?.[value]) ??
    (field === 'kind' ? nameOf('amountKind', value) : value);
  const entryText = (entry: ListEntry): string => {
    if ('option' in entry) return noted(entry.name, nameOf('option', entry.option));
    if ('office' in entry) return noted(entry.name, entry.office);
    if ('person' in entry) return noted(entry.person ?? entry.group ?? entry.text ?? '', entry.person && entry.group);
    if ('text' in entry) return entry.text;
    const sum = noted(
      format.money(entry.value, entry.currency),
      entry.kind && nameOf('kind', entry.kind).toLowerCase(),
    );
    return entry.payee ? `${sum} → ${entry.payee}` : sum;
  };
  const textOf = (field: Field, value: FactValues[Field]): string =>
    Array.isArray(value)
      ? value.map(entryText).join(field === 'operative' ? ' ' : ', ')
      : nameOf(field, String(value ?? ''));
  return {
    choices,
    nameOf,
    textOf,
    describe: (values, empty = '') =>
      fieldsOf(values)
        .map((field) => [t.fields[field], textOf(field, values[field]) || empty])
        .flatMap(([label, text]) => (text ? `${label}: ${text}` : []))
        .join(' · '),
  };
}

function noted(text: string, note: string | null | undefined): string {
  return note ? `${text} (${note})` : text;
}

export function fieldsOf(values: FactValues): Field[] {
  return Object.keys(values) as Field[];
}
