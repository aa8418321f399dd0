// The statement that lifts robots.txt for one source. It is offered only where robots.txt forbids something.
import type { ReactNode } from 'react';
import type { Problem } from '#schemas/updates.ts';
import { useMessages } from '../frame/language.tsx';
import { messages } from './messages.ts';

interface Props {
  readonly problems: readonly Problem[];
  readonly isGiven: boolean;
  readonly disabled: boolean;
  onChange(isGiven: boolean): void;
}

export function Permission({ problems, isGiven, disabled, onChange }: Props): ReactNode {
  const t = useMessages(messages);
  if (!isGiven && problems.every(({ code }) => code !== 'forbidden_by_robots')) return null;
  return (
    <label className="check">
      <input type="checkbox" checked={isGiven} disabled={disabled} onChange={() => onChange(!isGiven)} />
      {t.permission}
    </label>
  );
}
