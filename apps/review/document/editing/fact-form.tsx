// The form that changes the values of a fact. Only the changed fields are saved.
import { type ComponentProps, type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import type { FactValues } from '../../../../schemas/correction.ts';
import { useMessages } from '../../frame/language.tsx';
import { Button } from '../../ui/button.tsx';
import type { Fact, FactKind } from '../facts/facts.ts';
import { type Field, fieldsOf, useValueNames } from '../facts/value-names.ts';
import { factMessages } from '../messages/facts.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';

const count = { type: 'number', min: 0 };

/** By field, or by kind for the single value of a meeting field. */
const inputs: { readonly [Name in Field | FactKind]?: ComponentProps<'input'> } = {
  yes: count,
  no: count,
  abstain: count,
  absent: count,
  level: { type: 'number', min: 1, max: 9, required: true },
  date: { type: 'date' },
  startTime: { type: 'time' },
  endTime: { type: 'time' },
  title: { required: true },
  name: { required: true },
};

export function FactForm({ fact }: { readonly fact: Fact }): ReactNode {
  const t = useMessages(messages);
  const { editor, setEditing } = useWorkspace();
  const ref = useRef<HTMLFormElement>(null);
  // After a conflict, the fields that the user left alone must not overwrite the other person's values.
  const [initial] = useState(fact.values ?? {});
  const [opener] = useState(document.activeElement);
  useLayoutEffect(() => {
    const first = ref.current?.querySelector<HTMLElement>('input, select');
    first?.focus();
    if (first instanceof HTMLInputElement) first.select();
  }, []);
  const close = (): void => {
    if (ref.current === null) return;
    setEditing(null);
    if (opener instanceof HTMLElement) opener.focus();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLFormElement>): void => {
    if (event.key === 'Escape') close();
    else if (event.key === 'Enter' && !(event.target instanceof HTMLButtonElement)) event.currentTarget.requestSubmit();
    else return;
    event.preventDefault();
  };
  const submit = (form: HTMLFormElement): void => {
    const values = changedValues(initial, new FormData(form));
    if (fieldsOf(values).length === 0) close();
    else editor.save({ op: 'set', fact: fact.pointer, values }, close);
  };
  return (
    <form
      ref={ref}
      className="fact-form"
      autoComplete="off"
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault();
        submit(event.currentTarget);
      }}
    >
      {fieldsOf(initial).map((field) =>
        field === 'ballots' ? (
          <Ballots key={field} ballots={initial.ballots ?? []} />
        ) : (
          <Input key={field} kind={fact.kind} field={field} value={String(initial[field] ?? '')} />
        ),
      )}
      <div className="row">
        <Button type="submit" variant="primary">
          {t.save} <kbd aria-hidden>Enter</kbd>
        </Button>
        <Button onClick={close}>
          {t.cancel} <kbd aria-hidden>Esc</kbd>
        </Button>
      </div>
    </form>
  );
}

/** The server validates them. */
function changedValues(initial: FactValues, form: FormData): FactValues {
  const entered = (field: Field): unknown => {
    if (field === 'ballots') return form.getAll('voter').map((name, i) => ({ name, option: form.getAll(field)[i] }));
    const text = String(form.get(field)).trim();
    if (text === '') return null;
    return inputs[field]?.type === 'number' ? Number(text) : text;
  };
  return Object.fromEntries(
    fieldsOf(initial)
      .filter((field) => JSON.stringify(entered(field)) !== JSON.stringify(initial[field]))
      .map((field) => [field, entered(field)]),
  );
}

interface InputProps {
  readonly kind: FactKind;
  readonly field: Field;
  readonly value: string | number;
}

function Input({ kind, field, value }: InputProps): ReactNode {
  const t = useMessages(factMessages);
  const { choices } = useValueNames();
  const shared = { id: `field-${field}`, name: field, defaultValue: value };
  const control = (): ReactNode => {
    if (choices[field]) return <Choice {...shared} />;
    if (field === 'text') return <textarea {...shared} rows={4} required />;
    return <input {...shared} {...(field === 'value' ? { ...inputs[kind], required: true } : inputs[field])} />;
  };
  return (
    <div className={`field field-${field}`}>
      <label htmlFor={shared.id}>{field === 'value' ? t.kinds[kind] : t.fields[field]}</label>
      {control()}
    </div>
  );
}

function Choice(props: ComponentProps<'select'> & { readonly name: Field }): ReactNode {
  const t = useMessages(factMessages);
  const { choices } = useValueNames();
  return (
    <select {...props}>
      {props.name === 'result' && <option value="">{t.notStated}</option>}
      {Object.entries(choices[props.name] ?? {}).map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}

function Ballots({ ballots }: { readonly ballots: NonNullable<FactValues['ballots']> }): ReactNode {
  const t = useMessages(factMessages);
  const { record } = useWorkspace();
  const [rows, setRows] = useState(() => ballots.map((ballot, key) => ({ ...ballot, key })));
  const addButton = useRef<HTMLButtonElement>(null);
  const add = (): void => setRows([...rows, { name: '', option: 'yes', key: (rows.at(-1)?.key ?? 0) + 1 }]);
  const remove = (key: number): void => {
    setRows(rows.filter((row) => row.key !== key));
    addButton.current?.focus();
  };
  return (
    <div className="ballots">
      {rows.map(({ name, option, key }) => (
        <div key={key} className="row">
          <input
            name="voter"
            aria-label={t.fields.name}
            defaultValue={name}
            list="attendees"
            required
            // biome-ignore lint/a11y/noAutofocus: only in a row that the user has just added
            autoFocus={!name}
          />
          <Choice name="ballots" aria-label={t.kinds.vote} defaultValue={option} />
          <Button small variant="quiet" onClick={() => remove(key)}>
            {t.remove}
          </Button>
        </div>
      ))}
      <datalist id="attendees">
        {record.attendance.map(({ id, name }) => (
          <option key={id} value={name} />
        ))}
      </datalist>
      <Button ref={addButton} small onClick={add}>
        {t.addBallot}
      </Button>
    </div>
  );
}
