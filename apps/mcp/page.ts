// Cuts a sequence of results into replies of bounded size. Nothing is kept between calls, so no page is ever stale.
import { createHash } from 'node:crypto';
import { MinutebookError } from '../../pipeline/errors.ts';

/** UTF-8 bytes of a reply's text, and how many of them are reserved for the cursor and brackets. */
const maxBytes = 24_000;
const envelopeBytes = 100;
/** UTF-16 units. One unit of JSON text takes at most three bytes when it is quoted again. */
const fragmentLength = 7_800;

/** The lists of a reply. `partial` is left out if it is empty. */
type List = 'results' | 'partial';

/** A cursor has the number and the hash of the results before it. If those change, continuing could skip one. */
export class Page {
  readonly #cursor: string | undefined;
  readonly #skipped: number;
  readonly #hash = createHash('sha256');
  readonly #lists: Record<List, string[]> = { results: [], partial: [] };
  #count = 0;
  #bytes = envelopeBytes;
  #next: string | null = null;

  constructor(cursor: string | undefined) {
    this.#cursor = cursor;
    this.#skipped = cursor ? Number.parseInt(cursor, 10) : 0;
  }

  /** Takes the results from the very first on. Returns false when the page is full. */
  add(results: Iterable<object>, list: List = 'results'): boolean {
    for (const result of results)
      for (const json of partsOf(JSON.stringify(result))) if (!this.#take(json, list)) return false;
    return true;
  }

  text(): string {
    const { results, partial } = this.#lists;
    if (results.length + partial.length === 0) this.#checkCursor();
    const further = partial.length === 0 ? '' : `,"partial":[${partial.join()}]`;
    return `{"results":[${results.join()}]${further},"next":${JSON.stringify(this.#next)}}`;
  }

  #take(json: string, list: List): boolean {
    if (this.#count === this.#skipped) this.#checkCursor();
    if (this.#count >= this.#skipped) {
      this.#bytes += Buffer.byteLength(json) + 1;
      if (this.#bytes > maxBytes) {
        this.#next = this.#position();
        return false;
      }
      this.#lists[list].push(json);
    }
    this.#hash.update(json);
    this.#count += 1;
    return true;
  }

  #position(): string {
    return `${this.#count}-${this.#hash.copy().digest('hex').slice(0, 8)}`;
  }

  #checkCursor(): void {
    if (this.#cursor && this.#cursor !== this.#position())
      throw new MinutebookError('conflict', 'The arguments or the results have changed. Start again without a cursor.');
  }
}

function* partsOf(json: string): Generator<string> {
  if (Buffer.byteLength(json) < maxBytes - envelopeBytes) return yield json;
  for (let start = 0; start < json.length; ) {
    let fragment = json.slice(start, start + fragmentLength);
    if (!fragment.isWellFormed()) fragment = fragment.slice(0, -1);
    start += fragment.length;
    yield JSON.stringify({ fragment, continues: start < json.length });
  }
}
