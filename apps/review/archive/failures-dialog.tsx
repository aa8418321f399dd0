// The button that counts the failed documents, and its dialog with advice and a retry button for each.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { FailurePage, ListedFailure } from '../../../catalogue/browse/failures.ts';
import { request } from '../frame/api.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { queryClient } from '../frame/query-client.ts';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { useAdvice } from './advice.ts';
import { messages } from './messages.ts';

export function FailuresButton({ failed }: { readonly failed: number }): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {failed > 0 && (
        <Button small variant="danger" onClick={() => setOpen(true)}>
          {t.failedCount(failed)}
        </Button>
      )}
      {isOpen && <FailuresDialog onClose={() => setOpen(false)} />}
    </>
  );
}

function FailuresDialog({ onClose }: { onClose(): void }): ReactNode {
  const t = useMessages(messages);
  const query = useCataloguePages('/v1/failures', {}, (page: FailurePage) => page.failures);
  return (
    <Dialog wide title={t.failures} onClose={onClose}>
      <PagedList query={query} empty={<EmptyState title={t.noFailures} />}>
        {(failures) => (
          <ul className="plain-list">
            {failures.map((failure) => (
              <FailureRow key={failure.id} failure={failure} />
            ))}
          </ul>
        )}
      </PagedList>
    </Dialog>
  );
}

function FailureRow({ failure }: { readonly failure: ListedFailure }): ReactNode {
  const t = useMessages(messages);
  const advice = useAdvice(failure);
  const canRetry = useCan('write');
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => request(`/v1/documents/${failure.id}/retry`, { method: 'POST' }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ['catalogue'] }),
  });
  return (
    <li className="failure-row">
      <div>
        <a href={`/v1/documents/${failure.id}/original`} download>
          {failure.name}
        </a>
        <p>{advice}</p>
        <small className="muted">
          <span lang="en">{failure.message}</span> · {t.attempts(failure.attempts)}
        </small>
        {error && (
          <p role="alert" className="notice danger">
            {t.failedAgain} {error.message !== failure.message && error.message}
          </p>
        )}
      </div>
      {canRetry && (
        <Button disabled={isPending} onClick={() => mutate()}>
          {isPending ? t.retrying : t.retry}
        </Button>
      )}
    </li>
  );
}
