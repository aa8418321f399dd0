// Shows the values of a fact in the interface language.
import type { FactValues } from '../../../../schemas/correction.ts';
import { useMessages } from '../../frame/language.tsx';
import { terms } from '../../ui/terms.ts';
import { factMessages } from '../messages/facts.ts';

export type Field = keyof FactValues;

interface ValueNames {
  /** For the fields that have a fixed set of values. */
  readonly choices: { readonly [Name in Field]?: Readonly<Record<string, string>> };
  nameOf(field: Field, value: string): string;
  /** "For: 5 · Against: 2". Empty fields are left out, unless `empty` is given for them. */
  describe(values: FactValues, empty?: string): string;
}

export function useValueNames(): ValueNames {
  const t = useMessages(factMessages);
  const names = useMessages(terms);
  const choices: ValueNames['choices'] = {
    outcome: names.outcome,
    status: names.attendance,
    role: names.role,
    ballots: names.ballot,
    result: names.result,
  };
  const nameOf = (field: Field, value: string): string => choices[field]?.[value] ?? value;
  const textOf = (field: Field, value: FactValues[Field]): string =>
    Array.isArray(value)
      ? value
          .map((entry) =>
            'option' in entry
              ? `${entry.name} (${nameOf(field, entry.option)})`
              : Object.values(entry).filter(Boolean).join(' '),
          )
          .join(', ')
      : nameOf(field, String(value ?? ''));
  return {
    choices,
    nameOf,
    describe: (values, empty = '') =>
      fieldsOf(values)
        .map((field) => [t.fields[field], textOf(field, values[field]) || empty])
        .flatMap(([label, text]) => (text ? `${label}: ${text}` : []))
        .join(' · '),
  };
}

export function fieldsOf(values: FactValues): Field[] {
  return Object.keys(values) as Field[];
}
