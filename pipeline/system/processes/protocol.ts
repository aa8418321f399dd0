// The messages between a process and any of its children. Each call gets events, and then one result or error.
import type { ErrorCode } from '#schemas/failure.ts';

export interface Call {
  readonly kind: 'call';
  readonly id: number;
  readonly method: string;
  readonly input: unknown;
}

/** `close` cancels every call. The child answers them and exits. */
export type Request = Call | { readonly kind: 'cancel'; readonly id: number } | { readonly kind: 'close' };

export interface RemoteError {
  readonly code: ErrorCode;
  readonly message: string;
}

export type Reply =
  | { readonly kind: 'event' | 'result'; readonly id: number; readonly value?: unknown }
  | ({ readonly kind: 'error'; readonly id: number } & RemoteError);

/** The second argument of a method. */
export interface CallContext<Event = never> {
  /** Aborts when the parent cancels the call, closes the child or dies. */
  readonly signal: AbortSignal;
  readonly emit: (event: Event) => void;
}

/** What a child offers. The parent takes the types of inputs, events and results from it. */
export type Methods = Readonly<Record<string, (input: never, context: CallContext<unknown>) => unknown>>;
