// A text field that filters a list while the user types.
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';

interface FilterFieldProps {
  readonly label: string;
  readonly value: string;
  onChange(value: string): void;
}

const debounceMilliseconds = 200;

export function FilterField({ label, value, onChange }: FilterFieldProps): ReactNode {
  const [draft, setDraft] = useState<string | null>(null);
  const commit = useEffectEvent((text: string) => {
    onChange(text);
    setDraft(null);
  });
  useEffect(() => {
    if (draft === null) return;
    const timer = setTimeout(() => commit(draft), debounceMilliseconds);
    return () => clearTimeout(timer);
  }, [draft]);
  return (
    <input
      type="search"
      className="filter-field"
      aria-label={label}
      aria-keyshortcuts="/"
      placeholder={label}
      value={draft ?? value}
      onChange={(event) => setDraft(event.target.value)}
    />
  );
}
