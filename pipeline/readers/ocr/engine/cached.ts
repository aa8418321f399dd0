// Makes an engine read an identical image once. Its result depends on nothing else, so the order of pages does not matter.
import { hash } from 'node:crypto';
import type { Engine } from './engine.ts';
import type { HocrLine } from './hocr.ts';

/** A picture takes one entry, and one more for each line that is read again. */
const maxEntries = 200;
const caches = new WeakMap<Engine, Map<string, readonly HocrLine[]>>();

export function withCache(engine: Engine): Engine {
  const cache = caches.getOrInsertComputed(engine, () => new Map<string, readonly HocrLine[]>());
  return {
    async read(image, resolution, languages, options) {
      const key = JSON.stringify([hash('sha256', image.pixels), image.width, resolution, languages, options]);
      const lines = cache.get(key) ?? (await engine.read(image, resolution, languages, options));
      cache.set(key, lines);
      const [oldest = ''] = cache.keys();
      if (cache.size > maxEntries) cache.delete(oldest);
      return lines;
    },
    close: () => engine.close(),
  };
}
