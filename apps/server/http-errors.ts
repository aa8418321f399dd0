// Error codes that only the server uses, each with its HTTP status and advice.
//
// Errors of documents, stores and queues are in `pipeline/system/errors.ts`.
// The codes here have no exit code and never appear in a stored failure.

interface HttpErrorRow {
  readonly httpStatus: number;
  readonly advice: string;
}

export const httpErrorTable = {
  no_key: { httpStatus: 401, advice: 'Send a key: `Authorization: Bearer <key>`.' },
  no_scope: { httpStatus: 403, advice: 'Use a key with the scope named in the message.' },
  bad_origin: {
    httpStatus: 403,
    advice: 'Open the app at its own address. Programs should send a server key as a bearer token.',
  },
  not_found: { httpStatus: 404, advice: 'See /openapi.json for the routes, and use the ids from the upload response.' },
  not_ready: { httpStatus: 404, advice: 'Try again later. GET /v1/documents/{id} shows the status of the document.' },
  too_slow: { httpStatus: 408, advice: 'Retry over a faster connection, or split the upload.' },
  bad_range: { httpStatus: 416, advice: 'Ask for a range inside the file.' },
  too_often: { httpStatus: 429, advice: 'Retry after the time in the Retry-After header.' },
  indexing: { httpStatus: 503, advice: 'Try again in a moment.' },
  full: { httpStatus: 503, advice: 'Repeat the request after the time in the Retry-After header.' },
} as const satisfies Readonly<Record<string, HttpErrorRow>>;

export type HttpErrorCode = keyof typeof httpErrorTable;

/** A request that the server itself rejects. */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly code: HttpErrorCode;
  /** Null where waiting does not help. */
  readonly retryAfterSeconds: number | null;

  constructor(code: HttpErrorCode, message: string, retryAfterSeconds: number | null = null) {
    super(message);
    this.code = code;
    this.retryAfterSeconds = retryAfterSeconds;
  }
}
