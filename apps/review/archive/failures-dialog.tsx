// The button that counts the failed documents and rejected files, and its dialog with advice for each.

import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import type { FailurePage, ListedFailure } from '#catalogue/browse/failures.ts';
import type { RejectedFile } from '#pipeline/jobs/intake/files/rejected.ts';
import { api, request } from '../frame/api.ts';
import { useCataloguePages } from '../frame/catalogue.ts';
import { useMessages } from '../frame/language.tsx';
import { queryClient } from '../frame/query-client.ts';
import { useCan } from '../frame/session.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import { PagedList } from '../ui/paged-list.tsx';
import { EmptyState } from '../ui/states.tsx';
import { useAdvice } from './advice.ts';
import { messages } from './messages.ts';
import { isFinished, useUploads } from './upload/upload-queue.ts';

/** They are read from all run logs, so they are asked for again only when an upload has failed or all have ended. */
function useRejected(): readonly RejectedFile[] {
  const uploads = useUploads();
  const { data } = useQuery({
    queryKey: ['rejected', uploads.filter(({ stage }) => stage === 'failed').length, uploads.every(isFinished)],
    queryFn: () => api<{ rejected: RejectedFile[] }>('/v1/rejected-files'),
    enabled: useCan('read'),
    placeholderData: keepPreviousData,
  });
  return data?.rejected ?? [];
}

export function FailuresButton({ failed }: { readonly failed: number }): ReactNode {
  const t = useMessages(messages);
  const [isOpen, setOpen] = useState(false);
  const rejected = useRejected();
  return (
    <>
      {failed + rejected.length > 0 && (
        <Button small variant="danger" onClick={() => setOpen(true)}>
          {t.failedCount(failed + rejected.length)}
        </Button>
      )}
      {isOpen && <FailuresDialog rejected={rejected} onClose={() => setOpen(false)} />}
    </>
  );
}

function FailuresDialog({
  rejected,
  onClose,
}: {
  readonly rejected: readonly RejectedFile[];
  onClose(): void;
}): ReactNode {
  const t = useMessages(messages);
  const query = useCataloguePages('/v1/failures', {}, (page: FailurePage) => page.failures);
  return (
    <Dialog wide title={t.failures} onClose={onClose}>
      <PagedList query={query} empty={rejected.length === 0 && <EmptyState title={t.noFailures} />}>
        {(failures) => (
          <ul className="plain-list">
            {failures.map((failure) => (
              <FailureRow key={failure.id} failure={failure} />
            ))}
          </ul>
        )}
      </PagedList>
      <ul className="plain-list">
        {rejected.map((file) => (
          <RejectedRow key={file.path} file={file} />
        ))}
      </ul>
    </Dialog>
  );
}

function RejectedRow({ file }: { readonly file: RejectedFile }): ReactNode {
  const advice = useAdvice(file);
  return (
    <li className="failure-row">
      <div>
        {file.path}
        <p>{advice}</p>
        <small className="muted" lang="en">
          {file.message}
        </small>
      </div>
    </li>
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
        <Failure error={error} title={t.failedAgain} />
      </div>
      {canRetry && (
        <Button disabled={isPending} onClick={() => mutate()}>
          {isPending ? t.retrying : t.retry}
        </Button>
      )}
    </li>
  );
}
