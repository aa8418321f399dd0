// The fields for a date, a measure's number and a sum, which change the view while the user types.
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { useMessages } from '../frame/language.tsx';
import { messages } from './messages.ts';
import { typedSum } from './typed-sum.ts';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  onChange(value: string): void;
}

const debounceMilliseconds = 300;

/** The text in a field, which stays as it was typed for as long as it means the view's value. */
function useDraft(
  { value, onChange }: FieldProps,
  parse: (text: string) => string | null,
): [string, (text: string) => void] {
  const [draft, setDraft] = useState(value);
  const follow = useEffectEvent((next: string) => parse(draft) !== next && setDraft(next));
  const commit = useEffectEvent((text: string) => {
    const parsed = parse(text);
    if (parsed !== null && parsed !== value) onChange(parsed);
  });
  useEffect(() => void follow(value), [value]);
  useEffect(() => {
    const timer = setTimeout(() => commit(draft), debounceMilliseconds);
    return () => clearTimeout(timer);
  }, [draft]);
  return [draft, setDraft];
}

/** While its year is being typed, a date begins with a zero. */
const typedDate = (text: string): string | null => (/^(?:0|\d{5})/.test(text) ? null : text);

export function DateField(props: FieldProps): ReactNode {
  const [draft, setDraft] = useDraft(props, typedDate);
  return (
    <label className="decision-field">
      <span>{props.label}</span>
      <input type="date" max="9999-12-31" value={draft} onChange={({ target }) => setDraft(target.value)} />
    </label>
  );
}

/** Until it has a digit, it is no number. */
const typedNumber = (text: string): string | null => (/^$|\d\S*$/.test(text.trim()) ? text.trim() : null);

export function NumberField(props: FieldProps): ReactNode {
  const [draft, setDraft] = useDraft(props, typedNumber);
  return (
    <label className="decision-field">
      <span>{props.label}</span>
      <input value={draft} onChange={({ target }) => setDraft(target.value)} />
    </label>
  );
}

export function SumField(props: FieldProps): ReactNode {
  const t = useMessages(messages);
  const [draft, setDraft] = useDraft(props, typedSum);
  const isInvalid = typedSum(draft) === null;
  return (
    <>
      <label className="decision-field">
        <span>{props.label}</span>
        <input
          inputMode="decimal"
          aria-invalid={isInvalid}
          value={draft}
          onChange={({ target }) => setDraft(target.value)}
        />
      </label>
      {isInvalid && <small className="notice warning">{t.invalidSum}</small>}
    </>
  );
}
