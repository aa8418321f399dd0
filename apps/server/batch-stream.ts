// Server-sent events for a batch: its status, each finished document, and its end.

import type { BatchStatus } from '#pipeline/jobs/intake/batch-status.ts';
import type { WatchEvent } from '#pipeline/jobs/queue/watch.ts';
import type { ServerContext } from './app.ts';
import { bufferEvents } from './event-buffer.ts';
import { HttpError } from './http-errors.ts';
import type { BatchEvent } from './schemas.ts';

const heartbeat = ': still here\n\n';

/**
 * Ends when all documents are finished or the server closes. The status is read again when all should be finished, and
 * periodically, because an event of the queue may get lost.
 */
export async function* batchStream(context: ServerContext, batch: string): AsyncIterable<string> {
  const { intake, archive, limits, closing } = context;
  using buffer = bufferEvents(intake, closing);
  let members = await archive.run('batchDocuments', { batch });
  let status = await requireBatch(context, batch);
  let left = status.left;
  let counted = performance.now();
  yield serialise({ kind: 'standing', standing: status });
  while (!isDone(status)) {
    const events = await buffer.next(limits.heartbeatSeconds);
    if (closing.aborted) return;
    const ends = events.flatMap(endOf).filter(({ id }) => members.has(id));
    for (const end of ends) yield serialise({ kind: 'document', ...end });
    if (events.length === 0) yield heartbeat;
    left -= ends.length;
    const old = performance.now() - counted > limits.recheckSeconds * 1000;
    if (!old && (ends.length === 0 || left > 0)) continue;
    if (!status.closed) members = await archive.run('batchDocuments', { batch });
    status = await requireBatch(context, batch);
    left = status.left;
    counted = performance.now();
  }
  yield serialise({ kind: 'end', standing: status });
}

export async function requireBatch({ archive }: ServerContext, batch: string): Promise<BatchStatus> {
  const status = await archive.run('batchProgress', { batch });
  if (status === null) throw new HttpError('not_found', 'There is no such batch.');
  return status;
}

const isDone = ({ closed, left }: BatchStatus): boolean => closed && left === 0;

type End = Omit<Extract<BatchEvent, { kind: 'document' }>, 'kind'>;

/** The document that an event is the end of. */
function endOf(event: WatchEvent): End[] {
  if (event.kind === 'failed') return [{ id: event.id, status: 'failed' }];
  return event.queue === 'emit' ? [{ id: event.result.id, status: event.result.status }] : [];
}

function serialise({ kind, ...data }: BatchEvent): string {
  return `event: ${kind}\ndata: ${JSON.stringify(data)}\n\n`;
}
