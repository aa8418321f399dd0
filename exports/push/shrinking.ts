// Divides a batch into smaller requests when the engine finds it too large, or takes too long over it.
import { pushLimits } from './limits.ts';
import { RequestTooLarge, RequestTooSlow } from './retry.ts';
import type { Batch, Confirm, SearchIndex } from './search-index.ts';

/**
 * A slow engine, such as one that computes embeddings, stays slow, so later batches keep the smaller size. A single
 * item that is too large counts as rejected.
 */
export function shrinkingSender(index: SearchIndex): SearchIndex['send'] {
  let maxActions = Number.POSITIVE_INFINITY;
  async function send({ upserts, deletions }: Batch, size: number): Promise<Confirm> {
    const count = deletions.length + upserts.length;
    if (count > Math.min(size, maxActions)) return sendInParts({ upserts, deletions }, size);
    try {
      return await index.send({ upserts, deletions });
    } catch (error) {
      if (error instanceof RequestTooSlow && count > 1) maxActions = Math.ceil(count / pushLimits.shrinkFactor);
      else if (!(error instanceof RequestTooLarge)) throw error;
    }
    if (count > 1) return sendInParts({ upserts, deletions }, Math.ceil(count / 2));
    const id = deletions[0] ?? /"_?id":"(\w{1,100})"/.exec(upserts.join())?.[1];
    return async () => [`${id} is too large (413). Raise the request size limit of the engine or its proxy.`];
  }
  async function sendInParts(batch: Batch, size: number): Promise<Confirm> {
    const [deletions, upserts] = [[...batch.deletions], [...batch.upserts]];
    const confirms: Confirm[] = [];
    while (deletions.length + upserts.length > 0) {
      const room = Math.min(size, maxActions);
      const deleted = deletions.splice(0, room);
      confirms.push(await send({ deletions: deleted, upserts: upserts.splice(0, room - deleted.length) }, size));
    }
    return async () => (await Array.fromAsync(confirms, (confirm) => confirm())).flat();
  }
  return (batch) => send(batch, Number.POSITIVE_INFINITY);
}
