// Says in a plain sentence why the model could not be used, and offers to try again.

import type { ReactNode } from 'react';
import { ApiError } from '#apps/review/frame/api.ts';
import { useMessages } from '#apps/review/frame/language.tsx';
import { Button } from '#apps/review/ui/button.tsx';
import { useShown } from '#apps/review/ui/failure.tsx';
import { messages as shared } from '#apps/review/ui/messages.ts';
import type { Diagnosis } from '#assist/endpoint/diagnosis.ts';
import type { FailureCause } from '#operations/services/model/schemas.ts';
import { failureMessages } from './failure-messages.ts';

interface Props {
  readonly cause?: string | undefined;
  /** In English. With a known cause, it is folded away. */
  readonly detail: string;
  onRetry(): void;
}

export function ModelFailure({ cause, detail, onRetry }: Props): ReactNode {
  const t = useMessages(failureMessages);
  const sentence: string | undefined = t.causes[cause as FailureCause | Diagnosis];
  return (
    <div className="notice danger model-failure" role="alert">
      <div>
        <p>{sentence ?? detail}</p>
        {sentence && (
          <details>
            <summary>{t.details}</summary>
            <p lang="en">{detail}</p>
          </details>
        )}
      </div>
      <Button small onClick={onRetry}>
        {t.retry}
      </Button>
    </div>
  );
}

export function RequestFailure({ error, onRetry }: { readonly error: Error | null; onRetry(): void }): ReactNode {
  const { unreachable } = useMessages(shared);
  useShown(error);
  if (error === null) return null;
  const { status, failureCause } = error instanceof ApiError ? error : { status: 500, failureCause: undefined };
  return (
    <ModelFailure
      cause={failureCause}
      detail={status === 0 ? unreachable.join('. ') : error.message}
      onRetry={onRetry}
    />
  );
}
