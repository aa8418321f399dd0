// The two readings of a disputed fact, each on the button that picks it.
import type { ReactNode } from 'react';
import { useMessages } from '#apps/review/frame/language.tsx';
import type { Dispute, DisputedValues } from '#schemas/dispute.ts';
import { CommandButton } from '../commands/command-button.tsx';
import { useValueNames } from '../facts/value-names.ts';
import { disputeMessages } from '../messages/disputes.ts';
import { factMessages } from '../messages/facts.ts';

/** Without `readings`, the buttons stand for several disputes. */
export function Readings({ readings }: Pick<Dispute, 'readings'>): ReactNode {
  const t = useMessages(disputeMessages);
  const { sources } = useMessages(factMessages);
  const { describe } = useValueNames();
  const textOf = (values: DisputedValues | null): string => {
    if (values === null) return t.omitted;
    return readings?.model ? describe(values, '–') : t.kept;
  };
  const label = (reader: 'model' | 'tagger'): string =>
    readings ? `${sources[reader]}\n${textOf(readings[reader])}` : sources[reader];
  return (
    <div className="command-row readings">
      <CommandButton name="takeModel" label={label('model')} />
      <CommandButton name="takeTagger" label={label('tagger')} />
    </div>
  );
}
