// Rejects an upload that is too slow, too large or malformed.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { HttpError } from './http-errors.ts';
import type { ServerLimits } from './limits.ts';

export interface UploadMonitor {
  /** Waits for something the client has to send. Rejects with `too_slow`, or `bad_args` for a malformed body. */
  wait<Value>(awaited: Promise<Value>): Promise<Value>;
  /** Yields the chunks of a stream. It stays open when the reader stops, because more parts may follow. */
  chunks(stream: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array>;
  /** The error that failed the whole request, if any. */
  error(): Error | null;
}

/** Monitors all parts of one request together. Only time spent waiting for the client counts. */
export function monitorUpload(limits: ServerLimits): UploadMonitor {
  let waited = 0;
  let bytes = 0;
  let failure: Error | null = null;
  const fail = (error: Error): Error => {
    failure ??= error;
    return error;
  };
  const wait = async <Value>(awaited: Promise<Value>): Promise<Value> => {
    const began = performance.now();
    const value = await withTimeout(awaited, limits.stallSeconds).catch((error: unknown) => {
      throw fail(clientError(error));
    });
    waited += (performance.now() - began) / 1000;
    if (waited > limits.paceSeconds && bytes / waited < limits.leastBytesPerSecond) throw fail(tooSlow());
    return value;
  };
  return {
    wait,
    error: () => failure,
    async *chunks(stream) {
      const rest = stream[Symbol.asyncIterator]();
      for (let next = await wait(rest.next()); next.done !== true; next = await wait(rest.next())) {
        bytes += next.value.length;
        if (bytes > limits.uploadBytes) throw fail(tooLarge(limits));
        yield next.value;
      }
    },
  };
}

async function withTimeout<Value>(awaited: Promise<Value>, seconds: number): Promise<Value> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(tooSlow()), seconds * 1000);
  });
  try {
    return await Promise.race([awaited, late]);
  } finally {
    clearTimeout(timer);
  }
}

/** The multipart parser reports a malformed body as a plain error, which would count as ours. */
function clientError(error: unknown): Error {
  if (error instanceof HttpError || (error instanceof Error && 'statusCode' in error)) return error;
  const advice = 'Let your HTTP client set the Content-Type header with its boundary.';
  const message = `The multipart body is malformed or incomplete (${Object(error).message}). ${advice}`;
  return new MinutebookError('bad_args', message, { cause: error });
}

function tooSlow(): HttpError {
  return new HttpError('too_slow', 'The upload was too slow.');
}

function tooLarge({ uploadBytes }: ServerLimits): MinutebookError {
  return new MinutebookError('limit', `The upload exceeds ${uploadBytes.toLocaleString('en')} bytes in total.`);
}
