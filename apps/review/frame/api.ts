// Requests to the HTTP API. The session cookie authenticates them.
import { appHeader } from '#apps/server/auth/app-header.ts';

/** The fields of an RFC 9457 response that the app uses. */
export interface ProblemDetails {
  readonly code?: string;
  readonly detail?: string;
  readonly advice?: string;
  readonly reason?: string | undefined;
  readonly cause?: string | undefined;
  readonly diagnosis?: string | undefined;
  readonly saved?: boolean | undefined;
}

export class ApiError extends Error {
  /** 0 if the server could not be reached. */
  readonly status: number;
  readonly code: string | null;
  readonly advice: string | null;
  /** Of a failed request to a language model. */
  readonly failureCause: string | undefined;
  readonly isSaved: boolean;

  constructor(status: number, { code, detail, advice, cause, diagnosis, saved = false }: ProblemDetails = {}) {
    super(detail ?? `HTTP ${status}`);
    this.status = status;
    this.code = code ?? null;
    this.advice = advice ?? null;
    this.failureCause = diagnosis ?? cause;
    this.isSaved = saved;
  }

  get isTransient(): boolean {
    return this.status === 0 || this.status === 429 || this.status > 500;
  }
}

/** True if the request failed because the catalogue is still being built. */
export function isIndexing(error: Error | null): boolean {
  return error instanceof ApiError && error.code === 'indexing';
}

/** True if an edit is in the store, and only what follows it has failed. */
export const wasSaved = (error: Error): boolean => error instanceof ApiError && error.isSaved;

const interrupted = new WeakSet<Error>();

/** True if the request came after others of its action, which were saved. */
export const isPartial = (error: Error): boolean => interrupted.has(error);

/** For an action that takes several requests. It ends at the first failure. */
export function inTurn<Step, Result>(
  steps: readonly Step[],
  send: (step: Step, done: number) => Promise<Result>,
): Promise<Result[]> {
  return Array.fromAsync(steps, (step, done) =>
    send(step, done).catch((error: Error) => {
      if (done > 0) interrupted.add(error);
      throw error;
    }),
  );
}

export function inChunks<Item>(items: readonly Item[], size: number): Item[][] {
  return [...Map.groupBy(items, (_, at) => Math.floor(at / size)).values()];
}

export interface RequestOptions {
  /** The default is POST with a body and GET without. */
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Sent as JSON, unless it is a form. */
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  readonly signal?: AbortSignal;
}

/** Rejects with an `ApiError` unless the status is 2xx. */
export async function request(url: string, { method, body, headers, signal }: RequestOptions = {}): Promise<Response> {
  const hasBody = body !== undefined;
  const form = body instanceof FormData ? body : null;
  const response = await fetch(url, {
    method: method ?? (hasBody ? 'POST' : 'GET'),
    headers: { [appHeader]: '1', ...(hasBody && !form && { 'content-type': 'application/json' }), ...headers },
    body: form ?? (hasBody ? JSON.stringify(body) : null),
    signal: signal ?? null,
  }).catch((error: unknown) => {
    throw signal?.aborted ? error : new ApiError(0);
  });
  if (response.ok) return response;
  throw new ApiError(response.status, await response.json().catch(() => ({})));
}

/** `request` for a route that responds with JSON. */
export async function api<Result>(url: string, options?: RequestOptions): Promise<Result> {
  return (await request(url, options)).json().catch((error: unknown) => {
    // The connection was cut within the response.
    throw error instanceof TypeError ? new ApiError(0) : error;
  });
}
