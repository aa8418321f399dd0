// The parts of the check-up that concern facts: wordings that are often in doubt, and look-alikes that were corrected.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import type { RecurringDoubt } from '#schemas/edits/look-alikes.ts';
import { useFormat } from '../frame/format.ts';
import { useMessages } from '../frame/language.tsx';
import { links, withQuery } from '../frame/links.ts';
import { useCan } from '../frame/session.ts';
import { useReadingText } from '../look-alikes/list-dialog.tsx';
import { lookAlikeMessages } from '../look-alikes/messages.ts';
import type { OfferState } from '../look-alikes/offer.ts';
import { Button } from '../ui/button.tsx';
import { Failure } from '../ui/failure.tsx';
import { type Done, useAnswer } from './answer.ts';
import { messages } from './messages.ts';

/** Selects the fact, and not its text. An amount is corrected in its decision. */
function exampleLink({ document, role, start, fact }: RecurringDoubt): string {
  if (role !== 'amount') return withQuery(links.document(document), { doubt: role, start: String(start) });
  const [item, decision] = (fact ?? '').split('.').map((id) => Number(id.slice(1)) - 1);
  return links.document(document, `/items/${item}/decisions/${decision}`);
}

interface WordingsProps {
  /** The first few of `total`. */
  readonly doubts: readonly RecurringDoubt[];
  readonly total: number | undefined;
  onDismissed(done: Done): void;
}

export function Wordings({ doubts, total = doubts.length, onDismissed }: WordingsProps): ReactNode {
  const t = useMessages(messages);
  const canReview = useCan('review');
  const { mutate, error, isPending } = useAnswer(doubts[0]?.id ?? '', onDismissed);
  if (doubts.length === 0) return null;
  return (
    <>
      <h2>{t.wordings}</h2>
      <div className="row">
        <p className="muted">{t.wordingsHelp}</p>
        {canReview && total > 1 && (
          <Button disabled={isPending} onClick={() => mutate({ action: 'dismiss', allWordings: true })}>
            {t.dismissAll(total)}
          </Button>
        )}
      </div>
      <Failure error={error} />
      {doubts.map((doubt) => (
        <RecurringCard key={doubt.id} doubt={doubt} onDismissed={onDismissed} />
      ))}
    </>
  );
}

function RecurringCard({
  doubt,
  onDismissed,
}: {
  readonly doubt: RecurringDoubt;
  onDismissed(done: Done): void;
}): ReactNode {
  const t = useMessages(lookAlikeMessages);
  const { dismiss } = useMessages(messages);
  const readingText = useReadingText();
  const canReview = useCan('review');
  const { mutate, error } = useAnswer(doubt.id, onDismissed);
  return (
    <div className="card doubt">
      <div className="stack">
        <p>
          {t.readAs} {readingText(doubt.role, doubt.before)}: <q>{doubt.text}</q>
        </p>
        <p className="muted">{t.doubt(doubt.places, doubt.meetings)}</p>
      </div>
      <div className="row">
        <Link className="button" href={exampleLink(doubt)}>
          {t.example}
        </Link>
        {canReview && <Button onClick={() => mutate({ action: 'dismiss' })}>{dismiss}</Button>}
      </div>
      <Failure error={error} />
    </div>
  );
}

export function BatchList({ offer }: { readonly offer: OfferState }): ReactNode {
  const t = useMessages(lookAlikeMessages);
  const format = useFormat();
  const readingText = useReadingText();
  if (offer.batches.length === 0) return null;
  return (
    <>
      <h2>{t.history}</h2>
      {offer.batches.map((batch) => (
        <div key={batch.id} className="card doubt">
          <div className="stack">
            <p>
              <strong>{t.ops[batch.op]}:</strong> {readingText(batch.role, batch.values)} <q>{batch.text}</q>
            </p>
            <small className="muted">
              {[t.places(batch.places), batch.author, format.dateTime(batch.time)].join(' · ')}
            </small>
          </div>
          <Button onClick={() => offer.undo([batch])}>{t.undo}</Button>
        </div>
      ))}
    </>
  );
}
