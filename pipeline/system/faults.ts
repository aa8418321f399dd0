// Turns an error into plain data that can be sent between processes, stored and shown.

import type { ErrorCode } from '#schemas/failure.ts';
import type { RejectionReason } from '#schemas/rejection.ts';
import { errorTable, MinutebookError } from './errors.ts';

/** What went wrong, without the stack: safe to send between threads and to show. */
export interface Fault {
  readonly code: ErrorCode;
  readonly message: string;
  readonly stage: string;
  /** Only if it differs from that of the error table. */
  readonly advice?: string;
  readonly reason?: RejectionReason;
}

/** True for codes that say nothing about a document: the store, the queue or the disk is at fault. */
export function isTransient(code: ErrorCode): boolean {
  return errorTable[code].retry === 'backoff';
}

/** An error as plain data. One without a code is our own mistake: `internal`. */
export function faultOf(error: unknown, stage: string): Fault {
  if (error instanceof MinutebookError)
    return {
      code: error.code,
      message: error.message,
      stage,
      ...(error.ownAdvice && { advice: error.ownAdvice }),
      ...(error.rejection && { reason: error.rejection }),
    };
  return { code: 'internal', message: `Unexpected error in the stage “${stage}”: ${String(error)}`, stage };
}
