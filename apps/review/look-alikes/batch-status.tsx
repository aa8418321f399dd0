// Shows the progress of a batch of corrections, and what it has left unchanged.
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { useMessages } from '../frame/language.tsx';
import { links } from '../frame/links.ts';
import { Button } from '../ui/button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { Failure } from '../ui/failure.tsx';
import type { BatchState } from './batch.ts';
import { lookAlikeMessages } from './messages.ts';

interface StatusProps {
  readonly batch: BatchState;
  readonly title?: string;
  /** Says why so many places were skipped. */
  readonly skipped?: (count: number) => string;
}

export function BatchStatus({ batch, ...own }: StatusProps): ReactNode {
  const t = { ...useMessages(lookAlikeMessages), ...own };
  const { progress, result, error, stop } = batch;
  return (
    <>
      {result && result.skipped > 0 && <p className="notice warning">{t.skipped(result.skipped)}</p>}
      {result?.failed.map(({ document, message }) => (
        <p key={document} className="notice danger">
          <Link href={links.document(document)}>{t.failed}</Link> <span lang="en">{message}</span>
        </p>
      ))}
      <Failure error={error} />
      {progress && (
        <Dialog title={t.title} onClose={stop}>
          <div className="stack batch-progress">
            <progress value={progress.done} max={progress.total} aria-label={t.title} />
            <p>{t.progress(progress.done, progress.total)}</p>
            <Button onClick={stop}>{t.stop}</Button>
          </div>
        </Dialog>
      )}
    </>
  );
}
