// Finds an integer in a fixed list. It is several times faster than a Map, both to build and to search.

const free = -1;

/** Fibonacci hashing, to 24 bits. */
export function hashOf(key: number): number {
  return Math.imul(key, 0x9e3779b1) >>> 8;
}

/** A hash table with linear probing. The keys must be non-negative and have at most 31 bits. */
export class IntegerIndex {
  /** Pairs of a key and its index. At most a quarter are in use, so that most absent keys need one probe. */
  readonly #slots: Int32Array;
  readonly #mask: number;

  constructor(keys: readonly number[]) {
    const size = 1 << (32 - Math.clz32(4 * keys.length));
    this.#slots = new Int32Array(2 * size).fill(free);
    this.#mask = size - 1;
    for (let index = keys.length - 1; index >= 0; index--) {
      const key = keys[index] ?? 0;
      const at = this.#slotOf(key);
      this.#slots[at] = key;
      this.#slots[at + 1] = index;
    }
  }

  /** Like `Array.indexOf`. */
  indexOf(key: number): number {
    return this.#slots[this.#slotOf(key) + 1] ?? free;
  }

  /** Where the key is, or would be put. */
  #slotOf(key: number): number {
    const slots = this.#slots;
    let slot = hashOf(key) & this.#mask;
    while (slots[2 * slot] !== free && slots[2 * slot] !== key) slot = (slot + 1) & this.#mask;
    return 2 * slot;
  }
}
