// Cuts a sequence of results into short replies of bounded size. Nothing is kept between calls, so no page is ever stale.
import { createHash } from 'node:crypto';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { withShortIds } from './ids.ts';

export interface Paging {
  readonly cursor?: string | undefined;
  /** UTF-8 bytes of a reply's text. */
  readonly maxBytes: number;
  /** Fields that the reader has no use for. */
  readonly without?: readonly string[];
}

/** Reserved for the cursor and brackets. */
const envelopeBytes = 100;

/** A cursor has the number and the hash of the results before it. If those change, continuing could skip one. */
export class Page {
  readonly #paging: Paging;
  readonly #skipped: number;
  readonly #hash = createHash('sha256');
  readonly #results: string[] = [];
  #count = 0;
  #bytes = envelopeBytes;
  #next: string | null = null;

  constructor(paging: Paging) {
    this.#paging = paging;
    this.#skipped = paging.cursor ? Number.parseInt(paging.cursor, 10) : 0;
  }

  /** Takes the results from the very first on. Returns false when the page is full. */
  add(results: Iterable<object>): boolean {
    const { maxBytes, without = [] } = this.#paging;
    for (const result of results)
      for (const json of partsOf(leanJson(result, without), maxBytes - envelopeBytes))
        if (!this.#take(json)) return false;
    return true;
  }

  text(): string {
    if (this.#results.length === 0) this.#checkCursor();
    return `{"results":[${this.#results.join()}],"next":${JSON.stringify(this.#next)}}`;
  }

  #take(json: string): boolean {
    if (this.#count === this.#skipped) this.#checkCursor();
    if (this.#count >= this.#skipped) {
      this.#bytes += Buffer.byteLength(json) + 1;
      if (this.#bytes > this.#paging.maxBytes) {
        this.#next = this.#position();
        return false;
      }
      this.#results.push(json);
    }
    this.#hash.update(json);
    this.#count += 1;
    return true;
  }

  #position(): string {
    return `${this.#count}-${this.#hash.copy().digest('hex').slice(0, 8)}`;
  }

  #checkCursor(): void {
    const { cursor } = this.#paging;
    if (cursor && cursor !== this.#position())
      throw new MinutebookError('conflict', 'The arguments or the results have changed. Start again without a cursor.');
  }
}

/** Leaves out empty fields. False is left out too, because the catalogue does not tell it from unknown. */
function leanJson(result: object, without: readonly string[]): string {
  const isEmpty = (value: unknown): boolean =>
    value === false || value === null || (Array.isArray(value) && value.length === 0);
  return withShortIds(
    JSON.stringify(result, (key, value) => (isEmpty(value) || without.includes(key) ? undefined : value)),
  );
}

function* partsOf(json: string, room: number): Generator<string> {
  if (Buffer.byteLength(json) < room) return yield json;
  // One unit of JSON text takes at most three bytes when it is quoted again.
  const length = Math.floor((room - envelopeBytes) / 3);
  for (let start = 0; start < json.length;) {
    let fragment = json.slice(start, start + length);
    if (!fragment.isWellFormed()) fragment = fragment.slice(0, -1);
    start += fragment.length;
    yield JSON.stringify({ fragment, continues: start < json.length });
  }
}
