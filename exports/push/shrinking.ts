// Divides a batch into smaller requests when the engine finds it too large, or takes too long over it.
import { pushLimits } from './limits.ts';
import { RequestTooLarge, RequestTooSlow } from './retry.ts';
import type { Batch, Confirm, SearchIndex } from './search-index.ts';

/**
 * Requests grow again after an outage. A slow engine, such as one that computes embeddings, stays slow, so each failed
 * attempt to grow makes the next one rarer. A single item that is too large counts as rejected.
 */
export function shrinkingSender(index: SearchIndex): SearchIndex['send'] {
  let maxActions = Number.POSITIVE_INFINITY;
  let [successes, successesToGrow, hasGrown]: [number, number, boolean] = [0, pushLimits.successesToGrow, false];
  function grow(): void {
    successes += 1;
    if (successes < successesToGrow || maxActions === Number.POSITIVE_INFINITY) return;
    [maxActions, successes, hasGrown] = [maxActions * pushLimits.shrinkFactor, 0, true];
  }
  function shrink(count: number): void {
    if (hasGrown && successes === 0) successesToGrow *= pushLimits.shrinkFactor;
    [maxActions, successes, hasGrown] = [Math.ceil(count / pushLimits.shrinkFactor), 0, false];
  }
  async function send({ upserts, deletions }: Batch, size: number): Promise<Confirm> {
    const count = deletions.length + upserts.length;
    if (count > Math.min(size, maxActions)) return sendInParts({ upserts, deletions }, size);
    try {
      const confirm = await index.send({ upserts, deletions });
      grow();
      return confirm;
    } catch (error) {
      if (error instanceof RequestTooSlow && count > 1) shrink(count);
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
