// Gives an import the documents at its web addresses, each downloaded when its turn comes.
import { rm } from 'node:fs/promises';
import { acquireConverter, type Converter } from '../pipeline/formats/converter.ts';
import type { Skipped, Source } from '../pipeline/formats/source.ts';
import type { InputFile } from '../pipeline/intake/files/input-files.ts';
import type { Listing, ListingOptions } from '../pipeline/intake/files/listing.ts';
import { listSavedFile } from '../pipeline/intake/files/saved-files.ts';
import type { IntakeContext } from '../pipeline/intake/register.ts';
import { RemovedBefore, wasRemoved } from '../pipeline/intake/returned.ts';
import { keys } from '../pipeline/store/objects/keys.ts';
import type { Store } from '../pipeline/store/objects/store.ts';
import type { Entry } from '../pipeline/workers/outcome.ts';
import type { GoneFile } from '../schemas/replacement.ts';
import type { FailedDownload, FoundDocuments } from '../schemas/web.ts';
import { asName, type Download, type Downloaded, download, earlierDownloads, keyOf, nameOf } from './download.ts';
import { listAddress } from './list-address.ts';
import type { WebContext, WebEntry } from './source.ts';
import { fileNameOf, parseAddress, withoutSecrets } from './web/address.ts';
import { type ClientOptions, WebClient } from './web/client.ts';
import { failureAt } from './web/failures.ts';

export type WebOptions = ClientOptions &
  ListingOptions &
  Pick<WebContext, 'depth' | 'maxDocuments' | 'onPage'> & {
    /** True in an update, in which nobody has named the address. */ readonly isRepeated?: boolean;
  };

/** `start` is the address that the user gave. */
type WebDocument = WebEntry & { readonly start: string };

type EntriesOf = (sources: readonly Source[], intake: IntakeContext) => AsyncIterable<Entry>;

export class WebDelivery {
  /** These three grow while `entries` runs. */
  readonly sources: Source[] = [];
  readonly skipped: Skipped[] = [];
  readonly failures: FailedDownload[] = [];
  readonly #store: Store;
  readonly #options: WebOptions;
  readonly #client: WebClient;
  readonly #documents = new Map<string, WebDocument>();
  /** The keys of the given addresses whose pages were all read. */
  readonly #complete = new Set<string>();
  readonly #ids = new Map<InputFile, string>();
  readonly #removed = new Set<InputFile>();
  #earlier = new Map<string, Download>();
  #pages = 0;
  #done = 0;

  constructor(store: Store, options: WebOptions) {
    this.#store = store;
    this.#options = options;
    this.#client = new WebClient(options);
  }

  /** Reads the pages, and downloads no document. */
  async find(addresses: readonly string[]): Promise<FoundDocuments> {
    const urls = addresses.map(parseAddress);
    await this.#client.startAt(urls);
    this.#earlier = await earlierDownloads(this.#store);
    const isFile = (address: string): boolean => {
      const before = this.#earlier.get(keyOf(address));
      return before !== undefined && before.validators.words === undefined;
    };
    const converter = await acquireConverter();
    try {
      for (const url of urls) {
        const found = await listAddress(url, { ...this.#options, client: this.#client, converter, isFile });
        const start = withoutSecrets(url);
        for (const each of found.entries) this.#documents.set(keyOf(each.address), { ...each, start });
        this.failures.push(...found.gaps);
        this.#pages += found.pages;
        if (found.isComplete) this.#complete.add(keyOf(start));
      }
    } finally {
      await converter.release();
    }
    const documents = [...this.#documents].map(([key, each]) => ({
      address: each.address,
      name: nameOf(each, each.page?.title ?? fileNameOf(each.url)),
      isNew: !this.#earlier.has(key),
    }));
    return { pages: this.#pages, documents, failedDownloads: [...this.failures] };
  }

  /** The sources so far, and one for each document that has not had its turn. */
  get total(): number {
    return this.sources.length + this.#documents.size - this.#done;
  }

  /** `entriesOf` takes the sources of one download, whose file lasts until it is done. */
  async *entries(intake: IntakeContext, entriesOf: EntriesOf): AsyncIterable<Entry> {
    const converter = await acquireConverter();
    const context = { ...intake, onOpened: (file: InputFile, id: string) => this.#opened(file, id) };
    try {
      for (const document of this.#documents.values()) yield* this.#entriesAt(document, converter, context, entriesOf);
    } catch (error) {
      if (!this.#options.signal.aborted) throw error;
    } finally {
      await converter.release();
    }
  }

  /** A linked file that was removed stays out, because its user cannot take it off the site. */
  async #opened(file: InputFile, id: string): Promise<void> {
    const isUnasked = 'address' in file && !file.storedId && this.#isUnasked(keyOf(file.address));
    if (isUnasked && (await wasRemoved(this.#store, id))) {
      this.#removed.add(file);
      throw new RemovedBefore(file);
    }
    this.#ids.set(file, id);
  }

  #isUnasked(key: string): boolean {
    return this.#options.isRepeated === true || !this.#documents.get(key)?.isGiven;
  }

  /** The files that the pages no longer link to. */
  gone(): GoneFile[] {
    const present = new Set(this.#ids.values());
    return [...this.#earlier.values()]
      .filter(({ key, start }) => this.#complete.has(start) && !this.#documents.has(key))
      .flatMap(({ files }) => files.flatMap(({ id, relative }) => (present.has(id) ? [] : { id, path: relative })));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#client.close();
  }

  async *#entriesAt(
    document: WebDocument,
    converter: Converter,
    intake: IntakeContext,
    entriesOf: EntriesOf,
  ): AsyncIterable<Entry> {
    const { log, maxBytes } = intake;
    const { address } = document;
    const file = converter.temporaryFile();
    try {
      const before = await this.#storedDownload(address);
      const got = await download(document, before, { client: this.#client, converter, file, maxBytes });
      const listing = got && (await this.#listingOf(document, got, file));
      const stored =
        before?.files.map(({ id, ...names }) => ({ ...names, storedId: id, isFromElsewhere: true as const })) ?? [];
      const sources = (listing?.sources ?? stored).map((source) => ({ ...source, address }));
      this.#done += 1;
      this.sources.push(...sources);
      this.skipped.push(...(listing?.skipped ?? []));
      yield* entriesOf(sources, intake);
      const kept = sources.filter((source) => !this.#removed.has(source));
      const files = kept.flatMap((source) => {
        const [id, { path, name, relative, size }] = [this.#ids.get(source), source];
        return id ? { id, path, name, relative, size } : [];
      });
      // A file that could not be opened, as for want of LibreOffice, is tried again.
      if (!got || files.length < kept.length) return;
      const [key, start] = [keyOf(address), keyOf(document.start)];
      log?.write({ event: 'downloaded', key, start, validators: got.validators, files });
    } catch (error) {
      this.#options.signal.throwIfAborted();
      this.failures.push(failureAt(address, error));
      this.#done += 1;
    } finally {
      await rm(file, { force: true });
    }
  }

  /** An import that was interrupted may have logged a file without storing it. */
  async #storedDownload(address: string): Promise<Download | undefined> {
    const before = this.#earlier.get(keyOf(address));
    if (before?.files.length === 0 && !this.#isUnasked(before.key)) return undefined;
    for (const { id } of before?.files ?? []) if (!(await this.#store.stat(keys.original(id)))) return undefined;
    return before;
  }

  async #listingOf({ address, folder }: WebDocument, { name }: Downloaded, file: string): Promise<Listing> {
    if (name === null) return { sources: [], skipped: [{ path: address, reason: 'not a PDF by its name' }] };
    const relative = [asName(folder), name].filter(Boolean).join('/');
    return listSavedFile({ file, path: address, relative }, this.#options);
  }
}
