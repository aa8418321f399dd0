// Sizes and timeouts of `push`, with their reasons.

export const pushLimits = {
  /** Bytes per request: few round trips, and well below the 10 MB that small hosted OpenSearch nodes accept. */
  batchBytes: 4 * 2 ** 20,
  /** After two timeouts, requests are this many times smaller. Each further timeout would cost minutes. */
  shrinkFactor: 4,
  /** Smaller requests that must succeed in a row before they grow by that factor again. */
  successesToGrow: 4,
  /** Records read at once, which hides the latency of the store. */
  concurrentReads: 4,
  /** Batches sent but not confirmed. Meilisearch indexes queued batches together, which is faster than one by one. */
  unconfirmedBatches: 64,
  /** Milliseconds per request; a busy node can take a minute over a bulk request. */
  requestTimeout: 120_000,
  /** Waits of 0.5 to 8 s, each up to doubled at random: 15 to 30 s in all, enough for a restart. */
  retry: { retries: 5, minTimeout: 500, maxTimeout: 30_000, randomize: true },
  /** With `--follow`, which then releases its lock for a while, and starts again. */
  followRetries: 2,
  /** Milliseconds between checks of a Meilisearch task. The wait doubles, so a small task is confirmed quickly. */
  taskPoll: { first: 25, max: 500 },
  /** Meilisearch indexes among which the state of a swapped index is looked for: more than a server has. */
  listedIndexes: 100_000,
} as const;
