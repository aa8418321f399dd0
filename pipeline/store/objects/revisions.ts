// A value that changes, in a store whose objects do not: each change writes the next revision and deletes the others.
//
//   <prefix>000000001.json
import type * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { parseStored } from './json.ts';
import type { Store } from './store.ts';

interface Revision<Value> {
  readonly keys: readonly string[];
  /** Undefined if there is none, and an error if it is damaged. */
  readonly value: Value | Error | undefined;
}

export async function readRevision<Value>(
  store: Store,
  prefix: string,
  schema: z.ZodType<Value>,
): Promise<Revision<Value>> {
  for (;;) {
    const all = await Array.fromAsync(store.list(prefix), ({ key }) => key);
    const keys = all.filter((key) => /\/\d{9}\.json$/.test(key));
    const key = keys.at(-1);
    if (key === undefined) return { keys, value: undefined };
    const value = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(schema, bytes, key)));
    if (value !== null) return { keys, value };
  }
}

/** `change` is called again if another process was faster. It returns undefined to write nothing. */
export async function revise<Value>(
  store: Store,
  prefix: string,
  schema: z.ZodType<Value>,
  change: (current: Value | undefined) => Value | undefined,
): Promise<void> {
  for (;;) {
    const { keys, value } = await readRevision(store, prefix, schema);
    const next = change(value instanceof Error ? undefined : value);
    if (next === undefined) return;
    const number = Number(keys.at(-1)?.slice(prefix.length, -'.json'.length) ?? 0) + 1;
    const key = `${prefix}${String(number).padStart(9, '0')}.json`;
    if ((await store.putIfAbsent(key, Buffer.from(`${JSON.stringify(next)}\n`))) === 'present') continue;
    for (const stale of keys) await store.delete(stale);
    return;
  }
}
