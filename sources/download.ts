// Downloads a document unless the store has it unchanged, and names it.
import { hash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import type { Response } from 'undici';
import type { Converter } from '../pipeline/formats/converter.ts';
import { headBytes, imageFormat, importedExtension, isWordName } from '../pipeline/formats/file-kind.ts';
import { headOf } from '../pipeline/formats/formats.ts';
import { wordFormatOf } from '../pipeline/formats/office/word-format.ts';
import type { Store } from '../pipeline/store/objects/store.ts';
import { eventsAt, type RunEvent } from '../pipeline/store/records/run-log.ts';
import type { WebEntry } from './source.ts';
import { fileNameOf } from './web/address.ts';
import { discard, type WebClient } from './web/client.ts';
import { DownloadError } from './web/failures.ts';
import { pageInstead, readPage, save, sentNameOf } from './web/responses.ts';

export type Download = Extract<RunEvent, { event: 'downloaded' }>;
export type Validators = Download['validators'];

/** An address may name a person, and its line outlives the removal of its file. */
export const keyOf = (address: string): string => hash('sha256', address).slice(0, 32);

/** The last download from each address, by its key. */
export async function earlierDownloads(store: Store): Promise<Map<string, Download>> {
  const last = new Map<string, Download>();
  for await (const { key } of store.list('runs/'))
    for await (const event of eventsAt(store, key, /"event":"downloaded"/))
      if (event.event === 'downloaded' && event.time >= (last.get(event.key)?.time ?? '')) last.set(event.key, event);
  return last;
}

/** A file without a tag or a date is downloaded again after this time, since its length may hide a change. */
const recheckMilliseconds = 7 * 24 * 3_600_000;

function validatorsOf({ headers }: Response): Validators {
  const [etag, modified, length] = ['etag', 'last-modified', 'content-length'].map(
    (name) => headers.get(name)?.slice(0, 300) || undefined,
  );
  // A script may give the time of the request, which would make the file new each time.
  const isNow = modified === headers.get('date');
  return { etag, modified: isNow ? undefined : modified, length };
}

/** Null if the file is the one that was downloaded before. */
async function requestIfChanged(
  client: WebClient,
  { url, isGiven }: WebEntry,
  before?: Download,
): Promise<Response | null> {
  if (!before) return client.request(url);
  const { etag, modified, length } = before.validators;
  if (etag ?? modified) {
    // Some servers get their own tags wrong once they compress, and some ignore both headers.
    const headers = { ...(etag && { 'if-none-match': etag }), ...(modified && { 'if-modified-since': modified }) };
    const response = await client.request(url, { headers });
    const now = validatorsOf(response);
    const isSame = (etag ? now.etag === etag : now.modified === modified) && now.length === length;
    if (response.status !== 304 && !isSame) return response;
    await discard(response);
    return null;
  }
  if (isGiven || Date.now() - Date.parse(before.time) > recheckMilliseconds) return client.request(url);
  const head = await client.request(url, { method: 'HEAD' }).catch((error: unknown) => {
    if (!(error instanceof DownloadError)) throw error;
  });
  const now = head && validatorsOf(head).length;
  return head && (now === length || !Number(now) || !length) ? null : client.request(url);
}

export interface Downloaded {
  /** Null for a linked file of a kind that is not imported. */
  readonly name: string | null;
  readonly validators: Validators;
}

interface Tools {
  readonly client: WebClient;
  readonly converter: Converter;
  readonly file: string;
  readonly maxBytes: number;
}

/** Saves it as `file`. Null if it is unchanged. Rejects with a DownloadError. */
export async function download(
  document: WebEntry,
  before: Download | undefined,
  tools: Tools,
): Promise<Downloaded | null> {
  const { client, converter, file, maxBytes } = tools;
  const { url, page, content } = document;
  if (content) {
    const { text, extension } = await content();
    const words = page?.digest ?? hash('sha256', text);
    if (words === before?.validators.words) return null;
    await writeFile(file, text, { flag: 'wx' });
    return { name: `${nameOf(document, page?.title ?? '')}.${extension}`, validators: { words } };
  }
  // The markup of a page changes with every visit, so its words are compared.
  if (page && page.digest === before?.validators.words) return null;
  const response = await (page ? client.request(url) : requestIfChanged(client, document, before));
  if (response === null) return null;
  await save(response, file, maxBytes);
  const sent = [sentNameOf(response), fileNameOf(url), fileNameOf(new URL(response.url))];
  const fileName = sent.find((name) => importedExtension.test(name)) ?? sent[0] ?? '';
  if (page) return { name: `${nameOf(document, page.title)}.html`, validators: { words: page.digest } };
  const head = await headOf(Buffer.from(file));
  const extension = extensionOf(head, fileName);
  if (extension === 'html') {
    const shown = await readPage(response, file, converter);
    // Some systems give their HTML minutes the name of a Word file.
    if (!shown.holdsMeeting || !isWordName(fileName)) throw pageInstead(shown);
  }
  if (extension === null && (head.length === 0 || document.isGiven || importedExtension.test(fileName)))
    throw new DownloadError(
      'not_a_document',
      `The site sent ${head.length ? 'something that is no document' : 'an empty file'}.`,
    );
  return { name: extension && `${nameOf(document, fileName)}.${extension}`, validators: validatorsOf(response) };
}

/** By the content, because servers often give the wrong name and type. */
function extensionOf(head: Buffer, fileName: string): string | null {
  const start = head.toString('latin1', 0, headBytes);
  const named = importedExtension.exec(fileName)?.[0].slice(1).toLowerCase();
  if (start.includes('%PDF-')) return 'pdf';
  if (/<(?:!doctype html|html|head|body|script|meta|title|h1|div|p)[\s>]/i.test(start)) return 'html';
  if (start.startsWith('PK') && (named === 'zip' || named === 'docx')) return named;
  const format = imageFormat(head) ?? wordFormatOf('file', head);
  if (format) return format;
  if (start.startsWith('PK') || start.startsWith('\xD0\xCF')) return named && isWordName(fileName) ? named : null;
  return start && named && /^(?:txt|md|markdown|xml|tei)$/.test(named) ? named : null;
}

export const asName = (text: string): string =>
  text
    .replace(/[/\\]/g, '-')
    .replace(/[\s\p{C}:*?"<>|]{1,300}/gu, ' ')
    .slice(0, 120)
    .toWellFormed()
    .replace(/^[. ]{1,120}|[. ]{1,120}$/g, '');

/** Without an extension. The words of the link come first, and the server's name is added where it may say more. */
export function nameOf(entry: WebEntry, fileName: string): string {
  const [label = '', stem = ''] = [entry.name, fileName].map((name) => asName(name.replace(importedExtension, '')));
  if (label && !entry.fileName) return label;
  if (!stem || label.includes(stem)) return label || 'document';
  return entry.fileName === 'appended' ? `${label} - ${stem}` : stem;
}
