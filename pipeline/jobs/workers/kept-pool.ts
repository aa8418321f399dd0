// Keeps a pool of sandboxed processes open for as long as it is asked for with the same options.

export interface KeptPool<Options, Pool> {
  /** Closes the last pool if it had other options. */
  open(options: Options): Promise<Pool>;
  close(): Promise<void>;
}

export function keptPool<Options, Pool extends { close(): Promise<void> }>(
  open: (options: Options) => Promise<Pool>,
): KeptPool<Options, Pool> {
  let last: { readonly key: string; readonly pool: Pool } | undefined;
  const close = async (): Promise<void> => {
    const pool = last?.pool;
    last = undefined;
    await pool?.close();
  };
  return {
    async open(options) {
      const key = JSON.stringify(options);
      if (last?.key !== key) await close();
      last ??= { key, pool: await open(options) };
      return last.pool;
    },
    close,
  };
}
