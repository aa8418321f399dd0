// The rows of a form that edit a list: ballots, operative text, amounts, dissent or elected people.
import { type ComponentProps, type ReactNode, useRef, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { type ListField, useValueNames } from '../facts/value-names.ts';
import { factMessages } from '../messages/facts.ts';

type Column = keyof typeof factMessages.en.columns;
type Row = { readonly [Name in Column]?: string | number | null | undefined };

const person = { list: 'attendees' };

const columns: Readonly<Record<ListField, { readonly [Name in Column]?: ComponentProps<'input'> }>> = {
  ballots: { name: { ...person, required: true }, option: {} },
  operative: { text: { required: true } },
  amounts: {
    value: { type: 'number', step: 'any', required: true },
    currency: { pattern: '[A-Za-z]{3}', maxLength: 3 },
    kind: {},
    payee: {},
  },
  dissent: { person, group: {}, text: {} },
  elected: { name: { ...person, required: true }, office: {} },
};

export function isList(field: string): field is ListField {
  return field in columns;
}

const columnsOf = (field: ListField): Column[] => Object.keys(columns[field]) as Column[];

/** Leaves out empty rows. */
export function enteredRows(field: ListField, form: FormData): Row[] {
  const names = columnsOf(field);
  const cell = (name: Column, row: number): Row[Column] => {
    const text = String(form.getAll(`${field}.${name}`)[row]).trim();
    if (text === '') return name === 'text' || name === 'kind' ? undefined : null;
    return name === 'value' ? Number(text) : name === 'currency' ? text.toUpperCase() : text;
  };
  return form
    .getAll(`${field}.${names[0]}`)
    .map((_, row): Row => Object.fromEntries(names.map((name) => [name, cell(name, row)])))
    .filter((row) => Object.values(row).some((value) => value !== null && value !== undefined));
}

export function ListRows({
  field,
  entries,
}: {
  readonly field: ListField;
  readonly entries: readonly Row[];
}): ReactNode {
  const t = useMessages(factMessages);
  const { choices } = useValueNames();
  const [rows, setRows] = useState(() => entries.map((entry, key) => ({ entry, key, isNew: false })));
  const addButton = useRef<HTMLButtonElement>(null);
  const add = (): void => setRows([...rows, { entry: {}, key: (rows.at(-1)?.key ?? 0) + 1, isNew: true }]);
  const remove = (key: number): void => {
    setRows(rows.filter((row) => row.key !== key));
    addButton.current?.focus();
  };
  const control = (name: Column, entry: Row, autoFocus: boolean): ReactNode => {
    const label = t.columns[name];
    const shared = { name: `${field}.${name}`, 'aria-label': label, defaultValue: entry[name] ?? '', autoFocus };
    const options = choices[name === 'kind' ? 'amountKind' : name];
    if (field === 'operative') return <textarea key={name} {...shared} rows={2} required />;
    if (!options) return <input key={name} {...shared} placeholder={label} {...columns[field][name]} />;
    return (
      <select key={name} {...shared}>
        {name === 'kind' && entry.kind === undefined && entry.value !== undefined && (
          <option value="">{t.notStated}</option>
        )}
        {Object.entries(options).map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    );
  };
  return (
    <fieldset className={rows.length === 0 ? 'list-field empty' : 'list-field'}>
      <legend>{t.fields[field]}</legend>
      {rows.map(({ entry, key, isNew }) => (
        <div key={key} className="row">
          {columnsOf(field).map((name, i) => control(name, entry, isNew && i === 0))}
          <Button small variant="quiet" onClick={() => remove(key)}>
            {t.remove}
          </Button>
        </div>
      ))}
      <Button ref={addButton} small onClick={add}>
        {t.add[field]}
      </Button>
    </fieldset>
  );
}
