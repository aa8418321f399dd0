// Reads a list of items with bounded concurrency and yields the results in order.

/** At most `width` reads are in flight. Rejects if `read` does. */
export async function* readAhead<Item, Result>(
  items: readonly Item[],
  width: number,
  read: (item: Item) => Promise<Result>,
): AsyncGenerator<readonly [Item, Result]> {
  const underway: (readonly [Item, Promise<Result>])[] = [];
  let next = 0;
  while (next < items.length || underway.length > 0) {
    for (; underway.length < width && next < items.length; next++) {
      const item = items[next];
      if (item === undefined) break;
      const reading = read(item);
      // The rejection is thrown in order later. Until then it must not count as unhandled.
      reading.catch(() => undefined);
      underway.push([item, reading]);
    }
    const first = underway.shift();
    if (first === undefined) return;
    yield [first[0], await first[1]];
  }
}
