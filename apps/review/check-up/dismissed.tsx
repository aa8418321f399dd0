// The doubts that were left as they are, each with a button that lists it again.
import { type ReactNode, useState } from 'react';
import type { CheckUp } from '#catalogue/check-up/schema.ts';
import { useCatalogue } from '../frame/catalogue.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { QueryState } from '../ui/states.tsx';
import { type Done, useUndo } from './answer.ts';
import { messages } from './messages.ts';

interface Props {
  onDone(done: Done): void;
}

/** The list is long in a large archive, so it is loaded when it is opened. */
export function Dismissed({ onDone }: Props): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  if (!useCan('review')) return null;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t.dismissed}</summary>
      {isOpen && <DismissedList onDone={onDone} />}
    </details>
  );
}

function DismissedList({ onDone }: Props): ReactNode {
  const t = useMessages(messages);
  const format = useFormat();
  const query = useCatalogue<CheckUp>('/v1/check-up', { all: 'true', lookAlikes: 'false' });
  const { mutate, error, isPending } = useUndo(onDone);
  const list = ({ doubts, payeeDoubts = [], recurringDoubts }: CheckUp): ReactNode => {
    const entries = [
      ...doubts.map(({ similar = [], ...doubt }) => ({
        ...doubt,
        others: similar.map(({ id }) => id),
        text: [doubt.organization, t.doubt(doubt, doubt.dates.map(format.date))].filter(Boolean).join(': '),
      })),
      ...payeeDoubts.map((doubt) => ({ ...doubt, others: [], text: doubt.names.join(' · ') })),
      ...recurringDoubts.map((doubt) => ({ ...doubt, others: [], text: `“${doubt.text}”` })),
    ].filter(({ dismissed }) => dismissed);
    if (entries.length === 0) return <p className="muted">{t.noneDismissed}</p>;
    return entries.map(({ id, others, text }) => (
      <div key={id} className="card doubt">
        <p>
          {text} {others.length > 0 && <span className="muted">{t.similar(others.length)}</span>}
        </p>
        <Button disabled={isPending} onClick={() => mutate({ dismissed: [id, ...others] })}>
          {t.askAgain}
        </Button>
      </div>
    ));
  };
  return (
    <div className="stack">
      <Failure error={error} />
      <QueryState query={query}>{list}</QueryState>
    </div>
  );
}
