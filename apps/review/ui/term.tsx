// Shows an enumerated value of a record in the interface language.
import type { ReactNode } from 'react';
import { markedOutcome } from '#exports/labels.ts';
import { useLanguage, useMessages } from '../frame/language.tsx';
import { Badge, type Tone } from './badge.tsx';
import { terms } from './terms.ts';

type Kind = keyof typeof terms.en;
type ByValue<Value> = Readonly<Record<string, Value>>;

const tones: Partial<Record<Kind, ByValue<Tone>>> = {
  grade: { excellent: 'success', good: 'success', fair: 'warning', poor: 'danger' },
  outcome: {
    adopted: 'success',
    'adopted-amended': 'success',
    elected: 'success',
    rejected: 'danger',
    postponed: 'warning',
    returned: 'warning',
    referred: 'info',
    recommended: 'info',
  },
  attendance: { present: 'success', remote: 'success', partial: 'info', absent: 'warning', excused: 'warning' },
  ballot: { yes: 'success', no: 'danger' },
  result: { pass: 'success', fail: 'danger' },
};

export function useTerm(): (kind: Kind, value: string) => string {
  const names: Record<Kind, ByValue<string>> = useMessages(terms);
  return (kind, value) => names[kind][value] ?? value;
}

interface TermBadgeProps {
  readonly kind: Kind;
  readonly value: string;
  readonly isSuggested?: boolean;
}

/** An uncertain outcome has no colour, which would state it. */
export function OutcomeBadge({
  outcome,
  uncertain,
}: {
  readonly outcome: string;
  readonly uncertain: boolean;
}): ReactNode {
  const term = useTerm();
  const { language } = useLanguage();
  if (!uncertain) return <TermBadge kind="outcome" value={outcome} />;
  return <Badge>{markedOutcome(term('outcome', outcome), true, language)}</Badge>;
}

export function TermBadge({ kind, value, isSuggested }: TermBadgeProps): ReactNode {
  const term = useTerm();
  if (isSuggested) return <Badge>{term(kind, value)}?</Badge>;
  return <Badge tone={tones[kind]?.[value] ?? 'neutral'}>{term(kind, value)}</Badge>;
}
