// The form that changes the values of one fact, or of several of a kind. Only the changed fields are saved.
import { type ComponentProps, type KeyboardEvent, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { withoutUnconfirmedKinds } from '#extractors/assemble/typed-values.ts';
import type { Edit, FactValues } from '#schemas/edits/correction.ts';
import type { Fact, FactKind } from '../facts/facts.ts';
import { type Field, fieldsOf, useValueNames } from '../facts/value-names.ts';
import { factMessages } from '../messages/facts.ts';
import { messages } from '../messages/page.ts';
import { useWorkspace } from '../workspace.ts';
import { enteredRows, isList, ListRows } from './list-field.tsx';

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
  previousMeeting: { type: 'date' },
  nextMeeting: { type: 'date' },
  deadline: { type: 'date' },
  time: { type: 'time' },
  person: { list: 'attendees' },
  title: { required: true },
  name: { required: true },
};

const optionalChoices: readonly Field[] = ['result', 'timing', 'topic'];

/** The fields that several facts can have in common. */
const sharedFields: readonly Field[] = [
  'outcome',
  'kind',
  'topic',
  'status',
  'role',
  'party',
  'level',
  'caseNumber',
  'result',
  'mover',
  'seconder',
];

/** Of several facts, a field in which they differ is empty. */
export function formValues([first, ...rest]: readonly Fact[]): FactValues {
  const values = first?.values ?? {};
  if (rest.length === 0) return values;
  const common = (field: Field): unknown =>
    rest.every((fact) => fact.values?.[field] === values[field]) ? values[field] : null;
  return Object.fromEntries(
    fieldsOf(values)
      .filter((field) => sharedFields.includes(field))
      .map((field) => [field, common(field)]),
  );
}

export function FactForm({ facts, kind }: { readonly facts: readonly Fact[]; readonly kind: FactKind }): ReactNode {
  const t = useMessages(messages);
  const { record, cursor, editor, setEditing } = useWorkspace();
  const ref = useRef<HTMLFormElement>(null);
  // After a conflict, the fields that the user left alone must not overwrite the other person's values.
  const [initial] = useState(formValues(facts));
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
    const edits = facts.map(({ pointer }): Edit => {
      const [, , item, , decision] = pointer.split('/').map(Number);
      const current = record.items[item ?? 0]?.decisions[decision ?? 0]?.amounts ?? [];
      const amounts = values.amounts && withoutUnconfirmedKinds(values.amounts, current);
      return { op: 'set', fact: pointer, values: { ...values, ...(amounts && { amounts }) } };
    });
    if (fieldsOf(values).length === 0) close();
    else
      editor.save(edits, () => {
        if (ref.current) cursor.mark([]);
        close();
      });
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
        isList(field) ? (
          <ListRows key={field} field={field} entries={initial[field] ?? []} />
        ) : (
          <Input
            key={field}
            kind={kind}
            field={field}
            value={String(initial[field] ?? '')}
            isShared={facts.length > 1}
          />
        ),
      )}
      <datalist id="attendees">
        {record.attendance.map(({ id, name }) => (
          <option key={id} value={name} />
        ))}
      </datalist>
      <div className="row form-actions">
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
    if (isList(field)) return enteredRows(field, form);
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
  readonly value: string;
  /** It applies to several facts. */
  readonly isShared: boolean;
}

function Input({ kind, field, value, isShared }: InputProps): ReactNode {
  const t = useMessages(factMessages);
  const { choices } = useValueNames();
  const labels = { ...t.fields, value: t.kinds[kind], level: t.levelAsNumber };
  const shared = { id: `field-${field}`, name: field, defaultValue: value };
  const control = (): ReactNode => {
    if (choices[field])
      return (
        <Choice
          {...shared}
          empty={isShared && value === '' ? t.unchanged : optionalChoices.includes(field) && t.notStated}
        />
      );
    if (isShared && value === '')
      return <input {...shared} {...inputs[field]} required={false} placeholder={t.unchanged} />;
    if (field === 'text') return <textarea {...shared} rows={3} required />;
    if (field === 'body') return <input {...shared} required={kind === 'referral'} />;
    return <input {...shared} {...(field === 'value' ? { ...inputs[kind], required: true } : inputs[field])} />;
  };
  return (
    <div className={`field field-${field}`}>
      <label htmlFor={shared.id}>{labels[field]}</label>
      {control()}
    </div>
  );
}

/** `empty` names the option that has no value. */
function Choice({
  empty,
  ...props
}: ComponentProps<'select'> & { readonly name: Field; readonly empty: string | false }): ReactNode {
  const { choices } = useValueNames();
  return (
    <select {...props}>
      {empty && <option value="">{empty}</option>}
      {Object.entries(choices[props.name] ?? {}).map(([value, label]) => (
        <option key={value} value={value}>
          {label}
        </option>
      ))}
    </select>
  );
}
