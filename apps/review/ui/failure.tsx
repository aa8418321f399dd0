// Shows that an action has failed: beside its control, or else at the foot of the window.
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import { ApiError, isPartial, wasSaved } from '../frame/api.ts';
import { useMessages } from '../frame/language.tsx';
import { Button } from './button.tsx';
import { messages } from './messages.ts';

const shown = new WeakSet<Error>();

/** For a component that shows the error, so that `UnseenFailure` does not repeat it. */
export function useShown(error: Error | null): void {
  useLayoutEffect(() => void (error && shown.add(error)), [error]);
}

/** Only the server's own messages are in English. */
export function Reason({ error }: { readonly error: Error }): ReactNode {
  const t = useMessages(messages);
  if (error instanceof ApiError && error.status === 0) return t.unreachable.join('. ');
  if (error instanceof ApiError && error.code === 'reread') return t.reread;
  return <span lang="en">{error.message}</span>;
}

interface FailureProps {
  readonly error: Error | null;
  /** Says what did not happen. */
  readonly title?: string | undefined;
  /** Replaces the reason. */
  readonly reason?: string | false;
  /** A button. */
  readonly children?: ReactNode;
}

export function Failure({ error, title, reason, children }: FailureProps): ReactNode {
  const t = useMessages(messages);
  useShown(error);
  if (error === null) return null;
  return (
    <div role="alert" className="notice danger failure">
      <p>
        <strong>{isPartial(error) ? t.partlySaved : wasSaved(error) ? t.savedOnly : (title ?? t.notDone)}</strong>{' '}
        {reason || <Reason error={error} />}
      </p>
      {children}
    </div>
  );
}

/** Milliseconds in which the control can show the failure itself. */
const delay = 100;

/** The control may have no place for a message, or be gone with its row, dialog or page when its request fails. */
export function UnseenFailure(): ReactNode {
  const t = useMessages(messages);
  const cache = useQueryClient().getMutationCache();
  const [failed, setFailed] = useState<Pick<FailureProps, 'error' | 'title'>>({ error: null });
  useEffect(
    () =>
      cache.subscribe((event) => {
        if (event.type === 'added') setFailed({ error: null });
        if (event.type !== 'updated' || event.action.type !== 'error') return;
        const { error } = event.action;
        const title = event.mutation.meta?.failure as string | undefined;
        setTimeout(() => shown.has(error) || setFailed({ error, title }), delay);
      }),
    [cache],
  );
  return (
    <div className="unseen-failure">
      <Failure {...failed}>
        <Button small onClick={() => setFailed({ error: null })}>
          {t.close}
        </Button>
      </Failure>
    </div>
  );
}
