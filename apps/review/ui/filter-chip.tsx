// An active filter, which a click removes.
import type { ReactNode } from 'react';
import { useMessages } from '../frame/language.tsx';
import { Button } from './button.tsx';
import { messages } from './messages.ts';

export function FilterChip({ label, onRemove }: { readonly label: string; onRemove(): void }): ReactNode {
  const t = useMessages(messages);
  return (
    <Button small className="chip" aria-label={`${t.removeFilter}: ${label}`} onClick={onRemove}>
      {label} <span aria-hidden>×</span>
    </Button>
  );
}
