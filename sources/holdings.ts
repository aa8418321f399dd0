// Finds out which of the files that web sources have brought they still have.
import { type Download, entryOf, keyOf } from './earlier-downloads.ts';
import type { Chosen } from './list-address.ts';
import type { WebEntry } from './source.ts';
import { discard, type WebClient } from './web/client.ts';
import { DownloadError } from './web/failures.ts';

/** `start` is the address that the user gave. */
export type WebDocument = WebEntry & { readonly start: string };

/** What an address has said of its file. `deleted` is the mark of an agenda system. */
type Answer = 'there' | 'failed' | 'vanished' | 'deleted';

const isGone = (answer?: Answer): answer is 'vanished' | 'deleted' => answer === 'vanished' || answer === 'deleted';

export function answerOf(error: unknown): Answer {
  if (!(error instanceof DownloadError)) throw error;
  return error.status === 404 || error.status === 410 ? 'vanished' : 'failed';
}

interface HeldFile {
  readonly id: string;
  readonly path: string;
  /** An `unlisted` file has lost its link, but its own address does not say that it is gone. */
  readonly state: 'kept' | 'unlisted' | 'vanished' | 'deleted';
}

/** What has become of the files that a given address has brought. */
export interface Held {
  readonly address: string;
  readonly files: readonly HeldFile[];
}

/** Its maps and sets go by the keys of addresses. */
export class Holdings {
  /** Earlier downloads that no list has. Unlisted is not gone, so their own addresses are asked. */
  readonly unlisted = new Map<string, WebDocument>();
  readonly answers = new Map<string, Answer>();
  /** The unlisted ones whose list was read whole. */
  readonly #unlinked = new Set<string>();
  readonly #listed = new Set<string>();
  readonly #starts: string[] = [];
  readonly #client: WebClient;
  readonly #earlier: ReadonlyMap<string, Download>;

  /** `earlier` also gets the downloads of this run. */
  constructor(client: WebClient, earlier: ReadonlyMap<string, Download>) {
    this.#client = client;
    this.#earlier = earlier;
  }

  noteListing(start: string, { entries, leftOut, withdrawn = [], covers, gaps, isComplete }: Chosen): void {
    this.#starts.push(start);
    for (const address of withdrawn) this.answers.set(keyOf(address), 'deleted');
    const known = new Set([...withdrawn, ...leftOut.map(({ address }) => address)].map(keyOf));
    // A list that is down says nothing of its files, and one that is short on purpose has not missed them.
    const isSystem = [...entries, ...leftOut].some(({ supplied }) => supplied);
    const isEmpty = gaps.some(({ code }) => code === 'no_documents' || code === 'no_minutes');
    const hasAnswered = entries.length > 0 ? gaps.length > 0 : isEmpty;
    for (const download of isComplete || hasAnswered ? this.#earlierAt(start) : []) {
      const { key, listed } = download;
      if (known.has(key) || (listed && !covers?.(listed))) continue;
      // A document that was made from the replies of an agenda system has no address of its own to ask.
      if (isComplete && isSystem && listed && download.validators.words) this.answers.set(key, 'vanished');
      else {
        const entry = entryOf(download);
        if (entry) this.unlisted.set(key, { ...entry, start });
        if (isComplete) this.#unlinked.add(key);
      }
    }
  }

  /** Call it after the last listing, with the keys of the entries of all. */
  noteListed(keys: Iterable<string>): void {
    for (const key of keys) {
      this.#listed.add(key);
      for (const each of [this.unlisted, this.#unlinked, this.answers]) each.delete(key);
    }
  }

  /** The ids of the files that a source has been seen to have. */
  present(): Set<string> {
    // An unlisted page was not read, so it may be an error page. An agenda system may still serve what it has deleted.
    const needsList = (download?: Download): boolean => !!(download?.validators.words ?? download?.listed);
    const counts = (key: string): boolean => this.#listed.has(key) || !needsList(this.#earlier.get(key));
    return this.#idsAt((key) => this.answers.get(key) === 'there' && counts(key));
  }

  /** Call it after the downloads. A file has not vanished while another of its addresses may have it. */
  async bySource(): Promise<Held[]> {
    const kept = this.#idsAt((key) => this.#listed.has(key) && !isGone(this.answers.get(key)));
    const lost = this.#idsAt((key) => isGone(this.answers.get(key))).difference(kept);
    for (const [key, download] of this.#earlier) {
      const entry = download.files.some(({ id }) => lost.has(id)) && entryOf(download);
      if (entry && !this.answers.has(key))
        this.answers.set(key, await this.ask(entry).then(() => 'there' as const, answerOf));
    }
    const elsewhere = this.#idsAt((key) => !isGone(this.answers.get(key)));
    const stateOf = (id: string, key: string): HeldFile['state'] => {
      const answer = this.answers.get(key);
      if (isGone(answer)) return elsewhere.has(id) ? 'kept' : answer;
      return this.#unlinked.has(key) && !kept.has(id) ? 'unlisted' : 'kept';
    };
    return this.#starts.map((address) => {
      const files = this.#earlierAt(address).flatMap(({ key, files }) =>
        files.map(({ id, relative }) => [id, { id, path: relative, state: stateOf(id, key) }] as const),
      );
      return { address, files: [...new Map(files).values()] };
    });
  }

  #earlierAt(start: string): Download[] {
    const key = keyOf(start);
    return [...this.#earlier.values()].filter(({ starts }) => starts.has(key));
  }

  #idsAt(isWanted: (key: string) => boolean): Set<string> {
    return new Set(
      [...this.#earlier.values()].flatMap(({ key, files }) => (isWanted(key) ? files.map(({ id }) => id) : [])),
    );
  }

  async ask({ url }: WebEntry): Promise<void> {
    await discard(await this.#client.request(url));
  }
}
