// The error table: code → retry, exit code, HTTP status, advice. The command line, queue and server derive from it.
import type { ErrorCode } from '#schemas/failure.ts';
import type { RejectionReason } from '#schemas/rejection.ts';

export interface ErrorRow {
  /** `never`: bad input or a bug; `once-alone`: retry once in a new reader process; `backoff`: a transient error. */
  readonly retry: 'never' | 'once-alone' | 'backoff';
  readonly exitCode: number;
  readonly httpStatus: number;
  /** It must hold for every error of the code. An error with a narrower cause brings its own. */
  readonly advice: string;
}

const never = 'never' as const;

export const errorTable: Readonly<Record<ErrorCode, ErrorRow>> = {
  bad_args: { retry: never, exitCode: 1, httpStatus: 400, advice: 'See minutebook --help.' },
  conflict: {
    retry: never,
    exitCode: 1,
    httpStatus: 409,
    advice: 'Check what has changed or is still running, and try again.',
  },
  not_pdf: {
    retry: never,
    exitCode: 2,
    httpStatus: 415,
    advice: 'Get a complete copy of the file, or open it and save it as PDF.',
  },
  encrypted: { retry: never, exitCode: 3, httpStatus: 422, advice: 'Save a copy without a password and import that.' },
  malformed: {
    retry: never,
    exitCode: 4,
    httpStatus: 422,
    advice: 'Open and re-save it in a PDF viewer, or repair it with qpdf, then import the copy.',
  },
  unsupported: {
    retry: never,
    exitCode: 5,
    httpStatus: 422,
    advice: 'Print the form or portfolio to an ordinary PDF and import that.',
  },
  limit: {
    retry: never,
    exitCode: 6,
    httpStatus: 413,
    advice: 'Use smaller parts. A limit that the message names can be raised with --limit NAME=VALUE.',
  },
  reader_timeout: {
    retry: 'once-alone',
    exitCode: 7,
    httpStatus: 422,
    advice: 'Raise the limit named in the message, for example with --limit totalSeconds=600, or save a new copy.',
  },
  reader_memory: {
    retry: 'once-alone',
    exitCode: 7,
    httpStatus: 422,
    advice: 'Allow more memory with --limit memoryBytes=2GB (for OCR: ocr.memoryBytes), or save a new copy.',
  },
  reader_crash: {
    retry: 'once-alone',
    exitCode: 7,
    httpStatus: 422,
    advice: 'Run minutebook retry, or save a new copy of the file and import that.',
  },
  partial: {
    retry: never,
    exitCode: 8,
    httpStatus: 200,
    advice: 'Check the issues in the record for the affected pages.',
  },
  invalid_output: {
    retry: never,
    exitCode: 9,
    httpStatus: 500,
    advice: 'This is a bug in minutebook. Please report it with the document.',
  },
  store_unavailable: {
    retry: 'backoff',
    exitCode: 10,
    httpStatus: 503,
    advice: 'Check that the store is reachable and writable, then run the command again.',
  },
  store_corrupt: {
    retry: never,
    exitCode: 10,
    httpStatus: 500,
    advice: 'Run minutebook verify: it lists the damaged objects and how to repair them.',
  },
  upgrade_required: {
    retry: never,
    exitCode: 10,
    httpStatus: 503,
    advice: 'A newer version of minutebook wrote this data. Upgrade minutebook to read it.',
  },
  queue_unavailable: {
    retry: 'backoff',
    exitCode: 10,
    httpStatus: 503,
    advice: 'Check the queue server and MINUTEBOOK_REDIS_URL, then try again.',
  },
  index_unavailable: {
    retry: never,
    exitCode: 10,
    httpStatus: 503,
    advice: 'Check the search engine, then run the command again to resume.',
  },
  tagger_unavailable: {
    retry: 'backoff',
    exitCode: 10,
    httpStatus: 503,
    advice: 'Install minutebook again, or in a checkout run git restore models. Then repeat the command.',
  },
  disk_full: {
    retry: 'backoff',
    exitCode: 10,
    httpStatus: 503,
    advice: 'Free some disk space, then run the command again to resume.',
  },
  model_failed: {
    retry: never,
    exitCode: 12,
    httpStatus: 502,
    advice: 'Check the model and its endpoint, then try again. No stored fact is lost.',
  },
  nondeterministic: {
    retry: never,
    exitCode: 15,
    httpStatus: 500,
    advice: 'Two runs gave different output. This is a bug in minutebook. Please report it with the document.',
  },
  internal: {
    retry: never,
    exitCode: 15,
    httpStatus: 500,
    advice: 'This is a bug in minutebook. Please report it with the document.',
  },
};

/** An error that has a row in the table. `message` says what went wrong with this file, in plain words. */
export class MinutebookError extends Error {
  override readonly name = 'MinutebookError';
  readonly code: ErrorCode;
  /** Replaces the advice of the table where that does not fit the cause. */
  readonly ownAdvice: string | undefined;
  readonly rejection: RejectionReason | undefined;

  constructor(
    code: ErrorCode,
    message: string,
    options?: ErrorOptions & { readonly advice?: string | undefined; readonly reason?: RejectionReason | undefined },
  ) {
    super(message, options);
    this.code = code;
    this.ownAdvice = options?.advice;
    this.rejection = options?.reason;
  }

  /** What the user can do about it. */
  get advice(): string {
    return this.ownAdvice ?? this.row.advice;
  }

  get row(): ErrorRow {
    return errorTable[this.code];
  }
}
