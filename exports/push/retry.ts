// Retries requests to a search engine with exponential backoff.
import pRetry, { type Options } from 'p-retry';
import { MinutebookError } from '../../pipeline/errors.ts';

export interface RequestFailure {
  /** Null if there was no response. */
  readonly status: number | null;
  readonly message: string;
}

/** Rejects with `index_unavailable`. `explain` translates an error of the engine's client. */
export type Attempt = <Result>(
  request: () => Promise<Result>,
  explain: (error: Error) => RequestFailure,
) => Promise<Result>;

/** The engine, or a proxy before it, responded with 413. */
export class RequestTooLarge extends MinutebookError {}

export function isTransientStatus(status: number | null): boolean {
  return status === null || status === 408 || status === 429 || (status >= 500 && status !== 501);
}

export function withBackoff(policy: Options, onRetry: (message: string) => void): Attempt {
  return async (request, explain) => {
    try {
      return await pRetry(() => request(), {
        ...policy,
        shouldRetry({ error }) {
          const { status, message } = explain(error);
          if (isTransientStatus(status)) onRetry(message);
          return isTransientStatus(status);
        },
      });
    } catch (error) {
      if (policy.signal?.aborted || !(error instanceof Error)) throw error;
      // No `cause`: the clients' errors hold the request with its credentials.
      const { status, message } = explain(error);
      throw new (status === 413 ? RequestTooLarge : MinutebookError)('index_unavailable', message);
    }
  };
}
