// Reads the replies of an agenda system, within limits of size and paging, and validates each.
import { rm } from 'node:fs/promises';
import * as z from 'zod';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import { type Operation, type PortalPage, portalPage } from '#pipeline/readers/formats/messages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isWanted } from '../filters.ts';
import type { Gap, WebContext } from '../source.ts';
import { withoutSecrets } from '../web/address.ts';
import { bytesOf } from '../web/body.ts';
import { DownloadError, failureAt } from '../web/failures.ts';
import { save } from '../web/responses.ts';

/** The largest recorded reply, a meeting with pictures, has 0.6 MB. A thousand events of Legistar have about 1.5 MB. */
const limits = { replyBytes: 32 * 2 ** 20, pagesOfList: 2_000, gapsOfCode: 100 };

/** After every day. */
export const never = '9999';

export const today = (): string => new Date().toLocaleDateString('sv');

/** The day as it is written. The systems give local time, even where they end it with Z. */
export const localDay = z
  .string()
  .transform((time) => time.slice(0, 10))
  .pipe(z.iso.date());
export const optionalText = z
  .string()
  .nullish()
  .transform((text) => text?.trim() ?? '');
/** For a reply that lacks an empty list, or gives a single entry without one. */
export const listOf = <Value>(item: z.ZodType<Value>): z.ZodType<Value[]> =>
  z.preprocess((value) => (value ? [value].flat() : []), z.array(item));
/** The elements of one name in an XML list, which is an empty text if it has none. */
export const inside = <Value>(name: string, entry: z.ZodType<Value>): z.ZodType<Value[]> =>
  z.preprocess((list) => Object(list)[name], listOf(entry));
export const webUrl = z.url({ protocol: /^https?$/ }).transform((address) => new URL(address));

interface Facts {
  readonly day: string;
  readonly body: string;
}

export class Session {
  readonly gaps: Gap[] = [];
  /** The replies that were read. */
  pages = 0;
  /** True once a reply has shown that the system is there. */
  isRecognised = false;
  /** True once more minutes are listed than are taken. Older meetings are then worth no request. */
  isFull = false;
  /** The meetings before this day, or their attachments, were not asked for. */
  readonly skipped: { meetings?: string | undefined; attachments?: string | undefined } = {};
  readonly context: WebContext;
  readonly #name: string;
  readonly #isPermitted: boolean;

  constructor(name: string, context: WebContext, given: URL) {
    this.#name = name;
    this.context = context;
    this.#isPermitted = context.client.isPermitted(given);
  }

  /** A permission for the portal also covers the hosts on which its system keeps its replies and files. */
  own(url: URL): URL {
    if (this.#isPermitted) this.context.client.permit(url);
    return url;
  }

  async mayRequest(url: URL): Promise<boolean> {
    return (await this.context.client.refusalOf(this.own(url))) === null;
  }

  /** True if an earlier import got a document under this address. */
  holds(address: URL): boolean {
    const { isFile, isHeld = isFile } = this.context;
    return isHeld(withoutSecrets(address));
  }

  /** False for a meeting that the filters leave out, and that is therefore worth no request. */
  wants({ day, body }: Facts): boolean {
    return isWanted({ address: '', name: '', day, body }, this.context);
  }

  /** For a system that can select by day: the first one to ask for, if not all are needed. */
  firstDay(): string | undefined {
    const { from, quick } = this.context;
    this.skipped.meetings = [from, quick?.meetingsFrom].filter(Boolean).sort().at(-1);
    return this.skipped.meetings;
  }

  /** Attachments cost a request for each meeting. */
  wantsAttachments(meeting: Facts): boolean {
    const { papers, quick } = this.context;
    this.skipped.attachments = papers ? quick?.meetingsFrom : never;
    return meeting.day >= (this.skipped.attachments ?? '') && this.wants(meeting);
  }

  async json<Value>(url: URL, schema: z.ZodType<Value>): Promise<Value> {
    const response = await this.context.client.request(this.own(url), { headers: { accept: 'application/json' } });
    const bytes = await bytesOf(response, limits.replyBytes);
    if (bytes.length > limits.replyBytes) throw this.#error(`is larger than ${limits.replyBytes / 2 ** 20} MB`);
    this.pages += 1;
    let value: unknown;
    try {
      // Some servers leave line breaks unescaped.
      value = JSON.parse(new TextDecoder().decode(bytes).replace(/[^ -\uffff]/g, ' '));
    } catch {
      throw this.#error('is not JSON');
    }
    return this.parsed(value, schema);
  }

  parsed<Value>(value: unknown, schema: z.ZodType<Value>): Value {
    const { data, error } = schema.safeParse(value);
    if (!error) return data;
    const field = error.issues[0]?.path.join('.').slice(0, 100);
    throw this.#error(`has an unexpected form${field ? ` at ${field}` : ''}`);
  }

  /** An item of another form is a gap, and does not cost the others. */
  valid<Value>(url: URL, items: readonly unknown[], schema: z.ZodType<Value>): Value[] {
    return items.flatMap((item) => {
      try {
        return [this.parsed(item, schema)];
      } catch (error) {
        return this.gap(url, error) ?? [];
      }
    });
  }

  /** The items of a paged list. `read` gives those of one page, and the next address. A fault after the first is a gap. */
  async *list<Value>(
    first: URL,
    schema: z.ZodType<Value>,
    read: (url: URL) => Promise<{ items: readonly unknown[]; next?: URL | null | undefined }>,
  ): AsyncIterable<Value> {
    const seen = new Set<string>();
    for (let url: URL | null | undefined = first; url;) {
      const page: Awaited<ReturnType<typeof read>> | undefined = await (seen.size ? this.part(url, read) : read(url));
      if (!page) return;
      const { items, next }: Awaited<ReturnType<typeof read>> = page;
      const ends = JSON.stringify([items[0], items.at(-1)]);
      if (seen.has(ends) && items.length > 0) return this.gap(url, this.#error('repeats a page of its list'));
      yield* this.valid(url, items, schema);
      if (seen.add(ends).add(url.href).size > 2 * limits.pagesOfList || (next && seen.has(next.href)))
        return this.gap(url, this.#error('has a list without an end'));
      url = next;
    }
  }

  /** A part that cannot be read is a gap, and does not cost the others. */
  part<Value>(url: URL, read: (url: URL) => Promise<Value>): Promise<Value | undefined> {
    return read(url).catch((error: unknown) => this.gap(url, error));
  }

  page(url: URL): Promise<PortalPage> {
    return this.#sandboxed(url, sourceLimits.textBytes, (address) => ({ kind: 'portal-page', address }), portalPage);
  }

  /** Elements and attributes become fields, and repeated elements a list. */
  async xml<Value>(url: URL, schema: z.ZodType<Value>): Promise<Value> {
    return this.parsed(
      await this.#sandboxed(url, limits.replyBytes, () => ({ kind: 'xml-reply' }), z.unknown()),
      schema,
    );
  }

  async #sandboxed<Value>(
    url: URL,
    maxBytes: number,
    operationAt: (address: string) => Operation,
    result: z.ZodType<Value>,
  ): Promise<Value> {
    const { client, converter } = this.context;
    const response = await client.request(this.own(url));
    const file = converter.temporaryFile();
    try {
      await save(response, file, maxBytes);
      this.pages += 1;
      return await converter.run(file, operationAt(response.url), result);
    } catch (error) {
      if (error instanceof DownloadError && error.code === 'too_large')
        throw this.#error(`is larger than ${maxBytes / 2 ** 20} MB`);
      const isOfPage = error instanceof MinutebookError && ['not_pdf', 'limit'].includes(error.code);
      throw isOfPage ? this.#error('cannot be read') : error;
    } finally {
      await rm(file, { force: true });
    }
  }

  /** Empty if there is no such page, which no list depends on. */
  async titleAt(url: URL): Promise<string> {
    try {
      return (await this.page(url)).title;
    } catch (error) {
      if (error instanceof DownloadError) return '';
      throw error;
    }
  }

  /** A gap for a reply that is valid, but seems to lack something. */
  doubt(url: URL, message: string): undefined {
    return this.gap(url, new DownloadError('unexpected_reply', message));
  }

  /** Notes each cause once for an address. Rethrows an error that is no DownloadError. */
  gap(url: URL, error: unknown): undefined {
    const gap = failureAt(withoutSecrets(url), error);
    const alike = this.gaps.filter(({ code }) => code === gap.code);
    if (alike.length < limits.gapsOfCode && !alike.some(({ address }) => address === gap.address))
      this.gaps.push({ ...gap, isGap: true });
  }

  #error(problem: string): DownloadError {
    return new DownloadError('unexpected_reply', `The reply of ${this.#name} ${problem}.`);
  }
}
