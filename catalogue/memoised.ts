// Caches the results of a pure function of one string.

/** Enough for the frequent words of a language: about 20 MB. */
const maxEntries = 100_000;
/** V8 copies a shorter substring by itself. */
const minSlice = 13;

export function memoised<Value>(compute: (key: string) => Value): (key: string) => Value {
  const cache = new Map<string, Value>();
  return (key) => {
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    if (cache.size >= maxEntries) return compute(key);
    // In V8 a substring keeps its whole source text alive, so the cache holds a copy.
    const copy = key.length < minSlice ? key : Buffer.from(key, 'utf16le').toString('utf16le');
    const value = compute(copy);
    cache.set(copy, value);
    return value;
  };
}
