// Gives an import the documents at its web addresses, each downloaded when its turn comes.
import { rm } from 'node:fs/promises';
import type { InputFile } from '#pipeline/jobs/intake/files/input-files.ts';
import type { Listing, ListingOptions } from '#pipeline/jobs/intake/files/listing.ts';
import { listSavedFile } from '#pipeline/jobs/intake/files/saved-files.ts';
import type { IntakeContext } from '#pipeline/jobs/intake/register.ts';
import { RemovedBefore, wasRemoved } from '#pipeline/jobs/intake/returned.ts';
import type { Entry } from '#pipeline/jobs/workers/outcome.ts';
import { acquireConverter, type Converter } from '#pipeline/readers/formats/converter.ts';
import type { Skipped, Source } from '#pipeline/readers/formats/source.ts';
import { readTakeDowns } from '#pipeline/store/edits/take-downs.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { FailedDownload, FoundDocuments, SourceFilters } from '#schemas/web.ts';
import { asName, type Downloaded, download, leadsToFile, nameOf } from './download.ts';
import { type Download, earlierDownloads, keyOf, restingKeys, tellsMore, withDownload } from './earlier-downloads.ts';
import { bodiesOf, isWanted } from './filters.ts';
import { FirstPages } from './first-pages.ts';
import { Holdings, replyOf, type WebDocument } from './holdings.ts';
import { listAddress } from './list-address.ts';
import { minutesAt } from './pages/unlinked.ts';
import type { Gap, WebContext, WebEntry } from './source.ts';
import { fileNameOf, parseAddress, withoutSecrets } from './web/address.ts';
import { type ClientOptions, WebClient } from './web/client.ts';
import { failureAt, withOneBan } from './web/failures.ts';

export type WebOptions = ClientOptions &
  ListingOptions &
  SourceFilters &
  Pick<WebContext, 'depth' | 'maxDocuments' | 'onPage' | 'quick'> & {
    /** True if a document that still has its stamp needs no request. */ readonly trustsStamps?: boolean;
    /** The ids of the files that could not be compared last time. */ readonly unseen?: readonly string[];
    /** The user's, which goes before that of an agenda system. */ readonly organization?: string | undefined;
    /** True in an update, in which nobody has named the address. */ readonly isRepeated?: boolean;
  };

type EntriesOf = (sources: readonly Source[], intake: IntakeContext) => AsyncIterable<Entry>;

export class WebDelivery {
  /** These three grow while `entries` runs. */
  readonly sources: Source[] = [];
  readonly skipped: Skipped[] = [];
  readonly failures: FailedDownload[] = [];
  /** False if the run's log has nothing that a later download needs. */
  hasLogged = false;
  readonly holdings: Holdings;
  readonly #store: Store;
  readonly #options: WebOptions;
  readonly #client: WebClient;
  readonly #firstPages = new FirstPages();
  readonly #documents = new Map<string, WebDocument>();
  #resting = new Set<string>();
  /** The ids of the files that are taken down, or could not be compared last time. */
  #due = new Set<string>();
  readonly #ids = new Map<InputFile, string>();
  readonly #removed = new Set<InputFile>();
  readonly #earlier = new Map<string, Download>();
  #pages = 0;
  #done = 0;

  constructor(store: Store, options: WebOptions) {
    this.#store = store;
    this.#options = options;
    this.#client = new WebClient(options);
    this.holdings = new Holdings(this.#earlier, (each) => !!options.trustsStamps && !this.#isDue(each));
  }

  /** Reads the pages, and downloads no document. */
  async find(addresses: readonly string[]): Promise<FoundDocuments> {
    const urls = addresses.map(parseAddress);
    await this.#client.startAt(urls);
    for (const [key, download] of await earlierDownloads(this.#store)) this.#earlier.set(key, download);
    const down = (await readTakeDowns(this.#store)).map(({ file }) => file);
    this.#due = new Set([...down, ...(this.#options.unseen ?? [])]);
    const isFile = (address: string): boolean => {
      const before = this.#earlier.get(keyOf(address));
      return before !== undefined && before.validators.words === undefined;
    };
    const [leftOut, withdrawn, otherLists]: [WebEntry[], string[], string[]] = [[], [], []];
    const isHeld = (address: string): boolean => this.#earlier.has(keyOf(address));
    const listedAt = (address: string): Download['listed'] => this.#earlier.get(keyOf(address))?.listed;
    const holdsMade = (prefix: string): boolean =>
      this.#earlier.values().some(({ validators, files }) => validators.words && files[0]?.path.startsWith(prefix));
    const context = { ...this.#options, client: this.#client, isFile, isHeld, holdsMade, listedAt };
    let refused = 0;
    const converter = await acquireConverter();
    try {
      for (const url of urls) {
        const found = await listAddress(url, { ...context, converter });
        const start = withoutSecrets(url);
        for (const each of found.entries) this.#documents.set(keyOf(each.address), { ...each, start });
        this.failures.push(...found.gaps);
        this.#pages += found.pages;
        refused += found.refused ?? 0;
        for (const entry of found.leftOut) leftOut.push(entry);
        for (const address of found.withdrawn ?? []) withdrawn.push(address);
        this.holdings.noteListing(start, found);
        otherLists.push(...(found.otherLists ?? []));
      }
    } finally {
      await converter.release();
    }
    const entries = [...this.#documents.values()];
    const unread = entries.filter(({ isUnread }) => isUnread).length;
    return {
      pages: this.#pages,
      documents: entries.map((each) => ({
        address: each.address,
        name: nameOf(each, each.page?.title ?? fileNameOf(each.url)),
        isNew: !this.#earlier.has(keyOf(each.address)),
      })),
      bodies: bodiesOf(entries),
      isAgendaSystem: [...entries, ...leftOut].some(({ supplied }) => supplied),
      ...(unread > 0 && { unread }),
      leftOut: { filtered: leftOut.length - refused, hidden: withdrawn.length },
      otherLists: [...new Set(otherLists).difference(new Set(urls.map((url) => withoutSecrets(url))))],
      failedDownloads: [...this.failures],
    };
  }

  /** The sources so far, and one for each document that has not had its turn. */
  get total(): number {
    return this.sources.length + this.#documents.size - this.#done;
  }

  /** `entriesOf` takes the sources of one download, whose file lasts until it is done. */
  async *entries(intake: IntakeContext, entriesOf: EntriesOf): AsyncIterable<Entry> {
    this.#resting = await restingKeys(
      this.#store,
      [...this.#earlier.values()].flatMap((before) =>
        this.holdings.isOwn(before) && !this.#isDue(before)
          ? [[before, this.#documents.get(before.key)?.day ?? before.listed?.day] as const]
          : [],
      ),
    );
    const converter = await acquireConverter();
    const context = { ...intake, onOpened: (file: InputFile, id: string) => this.#opened(file, id) };
    try {
      for (const documents of [this.#documents.values(), this.holdings.toAsk()])
        for (const document of documents) yield* this.#entriesAt(document, converter, context, entriesOf);
    } catch (error) {
      if (!this.#options.signal.aborted) throw error;
    } finally {
      await converter.release();
    }
    // What robots.txt forbids behind a redirect shows only now.
    const startOf = ({ address }: FailedDownload): string => this.#documents.get(keyOf(address))?.start ?? address;
    const state = { ...this.#options, hasOthers: this.sources.length > 0 };
    const bans = this.failures.filter((each) => each.code === 'forbidden_by_robots' && startOf(each) !== each.address);
    this.failures.splice(0, Infinity, ...this.failures.filter((each) => !bans.includes(each)));
    for (const [start, own] of Map.groupBy(bans, startOf)) this.failures.push(...withOneBan(start, own, state));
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

  #isDue({ files }: Download): boolean {
    return files.some(({ id }) => this.#due.has(id));
  }

  #isUnasked(key: string): boolean {
    return this.#options.isRepeated === true || !this.#documents.get(key)?.isGiven;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#client.close(), this.#firstPages.close()]);
  }

  async *#entriesAt(
    document: WebDocument,
    converter: Converter,
    intake: IntakeContext,
    entriesOf: EntriesOf,
  ): AsyncIterable<Entry> {
    const { log, maxBytes } = intake;
    const { address } = document;
    const [key, start] = [keyOf(address), keyOf(document.start)];
    const isListed = this.#documents.has(key);
    const file = converter.temporaryFile();
    let isCounted = !isListed;
    try {
      const before = await this.#storedDownload(document);
      const rests = before && (await this.#rests(document, before, isListed));
      const firstPage = (): Promise<string> => this.#firstPages.textOf(file, this.#options.signal);
      const tools = { client: this.#client, converter, file, maxBytes, firstPage, gaps: [] as Gap[] };
      const isPage = before?.validators.words && !document.page && !document.content;
      const entry = isPage && !isListed ? await minutesAt(document, before, tools) : document;
      const got = rests ? null : await download(entry, before, tools);
      const isSame = !got || (got.validators.bytes !== undefined && got.validators.bytes === before?.validators.bytes);
      // Other bytes from another source's address may have the same words, which its own update finds out.
      if (document.isUnwanted)
        return this.holdings.noteReply(key, isSame ? 'file' : document.isLeftOut ? 'nothing' : undefined);
      // Without a link, a redirect to another document is a way of saying that this one is gone.
      const isRedirected = before?.validators.final && got?.validators.final !== before.validators.final;
      if (!isSame && !isListed && !document.isLeftOut && isRedirected) return this.holdings.noteReply(key, 'refusal');
      if (isListed) this.failures.push(...tools.gaps);
      const own = got?.entry ?? document;
      const isSkipped = got?.entry ? this.#isRuledOut(got.entry, before) : isSame && before?.listed?.isSkipped;
      if (isSkipped && before?.files.length) return this.holdings.noteReply(key, 'nothing');
      const listing = isSame || isSkipped ? null : await this.#listingOf(own, got, file);
      const stored =
        before?.files.map(({ id, ...names }) => ({ ...names, storedId: id, isFromElsewhere: true as const })) ?? [];
      const { organization } = this.#options;
      const supplied = own.supplied && { ...own.supplied, ...(organization && { organization }) };
      const sources = (listing?.sources ?? (isListed ? stored : [])).map((source) => ({
        ...source,
        address,
        modified: got?.validators.modified,
        supplied,
      }));
      if (!isCounted) this.#done += 1;
      isCounted = true;
      this.sources.push(...sources);
      this.skipped.push(...(listing?.skipped ?? []));
      yield* entriesOf(sources, intake);
      const kept = sources.filter((source) => !this.#removed.has(source));
      const opened = kept.flatMap((source) => {
        const [id, { path, name, relative, size }] = [this.#ids.get(source), source];
        return id ? { id, path, name, relative, size } : [];
      });
      const validators = got?.validators ?? before?.validators;
      // A file that could not be opened, as for want of LibreOffice, is tried again.
      if (!validators || opened.length < kept.length) return;
      this.holdings.noteReply(key, 'file');
      const files = (isSame && !isListed && before?.files) || opened;
      const { day, kind, meeting, heading } = own;
      // Without its stamp, a document is asked for again, so its gaps last.
      const stamp = tools.gaps.length > 0 ? undefined : own.stamp;
      const listed = supplied
        ? { day, kind, stamp, meeting, heading, ...(isSkipped && { isSkipped }) }
        : before?.listed;
      const event = { event: 'downloaded', key, start, validators, files, listed } as const;
      const isRestamped = (!rests && stamp !== before?.listed?.stamp) || listed?.meeting !== before?.listed?.meeting;
      if (before?.starts.has(start) && !((got || isRestamped) && tellsMore(event, before))) return;
      log?.write(event);
      this.hasLogged = true;
      this.holdings.noteFiles(
        key,
        files.map(({ id }) => id),
      );
      this.#earlier.set(key, withDownload(this.#earlier.get(key), { ...event, time: new Date().toISOString() }));
    } catch (error) {
      this.#options.signal.throwIfAborted();
      const reply = replyOf(error);
      this.holdings.noteReply(key, reply);
      // A file that is gone is reported as such, and one that no list wants only if that lasts.
      const isGone = isListed ? reply === 'nothing' && this.#earlier.get(key)?.files.length : reply;
      if (!isGone && (isListed || !(document.isUnwanted || document.isLeftOut)))
        this.failures.push(failureAt(address, error));
    } finally {
      if (!isCounted) this.#done += 1;
      await rm(file, { force: true });
    }
  }

  /** By what the file has told of itself. Whatever the filters say, one that is held gets its next version. */
  #isRuledOut(entry: WebEntry, before?: Download): boolean {
    const isVersion = !!before?.files.length && [before.listed?.kind, 'minutes'].includes(entry.kind);
    return !isVersion && !isWanted(entry, this.#options);
  }

  /** True if it is taken to be unchanged, without a download. */
  async #rests({ url, stamp, isGiven }: WebDocument, before: Download, isListed: boolean): Promise<boolean> {
    const isResting = this.#resting.has(before.key);
    if (!isListed) return isResting && leadsToFile(this.#client, url, before);
    const isTrusted = !!stamp && !!this.#options.trustsStamps && !this.#isDue(before);
    return !isGiven && stamp === before.listed?.stamp && (isResting || isTrusted);
  }

  /** An import that was interrupted may have logged a file without storing it. */
  async #storedDownload(document: WebDocument): Promise<Download | undefined> {
    const before = this.#earlier.get(keyOf(document.address));
    if (before?.listed?.isSkipped) return isWanted(document, this.#options) ? undefined : before;
    if (before?.files.length === 0 && !this.#isUnasked(before.key)) return undefined;
    for (const { id } of before?.files ?? []) if (!(await this.#store.stat(keys.original(id)))) return undefined;
    return before;
  }

  async #listingOf({ address, folder }: WebEntry, { name }: Downloaded, file: string): Promise<Listing> {
    if (name === null) return { sources: [], skipped: [{ path: address, reason: 'not a PDF by its name' }] };
    const relative = [asName(folder), name].filter(Boolean).join('/');
    return listSavedFile({ file, path: address, relative }, this.#options);
  }
}
