// Finds an integer in a fixed list. It is several times faster than a Map, both to build and to search.

const free = -1;

/** Fibonacci hashing, to 24 bits. */
export function hashOf(key: number): number {
  return Math.imul(key, 0x9e3779b1) >>> 8;
}

/** A hash table with linear probing. The keys must be non-negative and have at most 31 bits. */
export class IntegerIndex {
  /**
   * Pairs of a key and its index, of which at most a quarter are in use. A Bloom filter with one hash and eight bits
   * per pair follows them, so that most absent keys need no probe.
   */
  readonly #slots: Int32Array;
  readonly #mask: number;

  constructor(keys: readonly number[]) {
    const size = 1 << (32 - Math.clz32(4 * keys.length));
    const slots = new Int32Array(2 * size + Math.ceil(size / 4)).fill(free, 0, 2 * size);
    this.#slots = slots;
    this.#mask = size - 1;
    for (let index = keys.length - 1; index >= 0; index--) {
      const key = keys[index] ?? 0;
      const at = this.#slotOf(key);
      slots[at] = key;
      slots[at + 1] = index;
      const bit = hashOf(key) & (8 * size - 1);
      const word = 2 * size + (bit >> 5);
      slots[word] = (slots[word] ?? 0) | (1 << (bit & 31));
    }
  }

  /** Like `Array.indexOf`. */
  indexOf(key: number): number {
    return this.#slots[this.#slotOf(key) + 1] ?? free;
  }

  /** The first offset from `from` on at which a list has one of the keys; `to` if there is none before it. */
  nextIn(list: readonly number[], from: number, to: number): number {
    const slots = this.#slots;
    const size = this.#mask + 1;
    for (let at = from; at < to; at++) {
      const key = list[at] ?? 0;
      const bit = hashOf(key) & (8 * size - 1);
      if (((slots[2 * size + (bit >> 5)] ?? 0) >> (bit & 31)) & 1 && this.indexOf(key) >= 0) return at;
    }
    return to;
  }

  /** Where the key is, or would be put. */
  #slotOf(key: number): number {
    const slots = this.#slots;
    let slot = hashOf(key) & this.#mask;
    while (slots[2 * slot] !== free && slots[2 * slot] !== key) slot = (slot + 1) & this.#mask;
    return 2 * slot;
  }
}
