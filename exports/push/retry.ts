// Retries requests to a search engine with exponential backoff.
import pRetry, { type Options } from 'p-retry';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface RequestFailure {
  /** Null if there was no response. */
  readonly status: number | null;
  readonly message: string;
  /** The client stopped waiting for the response. */
  readonly isTimeout?: boolean;
}

/**
 * Rejects with `index_unavailable`. `explain` translates an error of the engine's client. A request that `canShrink` is
 * repeated only once after a timeout: a short outage has passed by then, and a slow engine would only time out again.
 */
export type Attempt = <Result>(
  request: () => Promise<Result>,
  explain: (error: Error) => RequestFailure,
  canShrink?: boolean,
) => Promise<Result>;

/** The engine, or a proxy before it, responded with 413. */
export class RequestTooLarge extends MinutebookError {}

/** A request that can be made smaller took too long for the client, the engine or a proxy. */
export class RequestTooSlow extends MinutebookError {}

/** The engine did not respond, or said that it cannot do so now. */
export class EngineAway extends MinutebookError {}

const hasTimedOut = ({ status, isTimeout }: RequestFailure): boolean => isTimeout || status === 408 || status === 504;

export function isTransientStatus(status: number | null): boolean {
  return status === null || status === 408 || status === 429 || (status >= 500 && status !== 501);
}

export function withBackoff(policy: Options, onRetry: (message: string) => void): Attempt {
  return async (request, explain, canShrink = false) => {
    let timeouts = 0;
    try {
      return await pRetry(() => request(), {
        ...policy,
        shouldRetry({ error }) {
          const failure = explain(error);
          if (!isTransientStatus(failure.status)) return false;
          onRetry(failure.message);
          if (hasTimedOut(failure)) timeouts += 1;
          return !canShrink || timeouts < 2;
        },
      });
    } catch (error) {
      if (policy.signal?.aborted || !(error instanceof Error)) throw error;
      // No `cause`: the clients' errors hold the request with its credentials.
      const failure = explain(error);
      if (canShrink && hasTimedOut(failure)) throw new RequestTooSlow('index_unavailable', failure.message);
      if (isTransientStatus(failure.status)) throw new EngineAway('index_unavailable', failure.message);
      throw new (failure.status === 413 ? RequestTooLarge : MinutebookError)('index_unavailable', failure.message);
    }
  };
}
