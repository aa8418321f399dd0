// Downloads a document unless the store has it unchanged, and names it.
import { hash } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import type { Response } from 'undici';
import type { Converter } from '#pipeline/readers/formats/converter.ts';
import { headBytes, imageFormat, importedExtension, isWordName } from '#pipeline/readers/formats/file-kind.ts';
import { headOf } from '#pipeline/readers/formats/formats.ts';
import { portalPage } from '#pipeline/readers/formats/messages.ts';
import { wordFormatOf } from '#pipeline/readers/formats/office/word-format.ts';
import { earlierDigestOf } from './earlier/made-documents.ts';
import { type Download, isOld, keyOf, type Validators } from './earlier-downloads.ts';
import type { Gap, WebEntry } from './source.ts';
import { fileNameOf, withoutSecrets } from './web/address.ts';
import { discard } from './web/body.ts';
import type { WebClient } from './web/client.ts';
import { DownloadError } from './web/failures.ts';
import { mediaTypeOf, pageInstead, readPage, save, sentNameOf } from './web/responses.ts';

const finalKeyOf = ({ url }: Response): string => keyOf(withoutSecrets(url));

function validatorsOf(response: Response): Validators {
  const { headers } = response;
  const [etag, modified] = ['etag', 'last-modified'].map((name) => headers.get(name)?.slice(0, 300) || undefined);
  // A script may give the time of the request, which tells nothing.
  return { etag, modified: modified === headers.get('date') ? undefined : modified, final: finalKeyOf(response) };
}

/** Null if the server says that the file is the one that was downloaded before. */
async function requestIfChanged(client: WebClient, url: URL, before?: Download): Promise<Response | null> {
  const { etag, modified, final = before?.key } = before?.validators ?? {};
  // An older file that is put back keeps its date, and is then "not modified since".
  const since = before && !etag && isOld(before) ? undefined : modified;
  const headers = { ...(etag && { 'if-none-match': etag }), ...(since && { 'if-modified-since': since }) };
  const response = await client.request(url, { headers });
  if (response.status !== 304) return response;
  await discard(response);
  // Behind a redirect there may now be another file, which is no newer than the first.
  return finalKeyOf(response) === final ? null : client.request(url);
}

/** True if the address still leads to the same place, and to no web page. It reads no content. */
export async function leadsToFile(client: WebClient, url: URL, { key, validators }: Download): Promise<boolean> {
  const response = await client.request(url);
  await discard(response);
  return finalKeyOf(response) === (validators.final ?? key) && !mediaTypeOf(response).includes('html');
}

export interface Downloaded {
  /** Null for a linked file of a kind that is not imported. */
  readonly name: string | null;
  readonly validators: Validators;
  /** What the file itself has told of an entry with `headedBy`. */
  readonly entry?: WebEntry | undefined;
}

interface Tools {
  readonly client: WebClient;
  readonly converter: Converter;
  readonly file: string;
  readonly maxBytes: number;
  /** Gets those of a document that its source makes. */
  readonly gaps?: Gap[];
  firstPage?(): Promise<string>;
}

/** Saves it as `file`. Null if it needs no download. Rejects with a DownloadError. */
export async function download(
  document: WebEntry,
  before: Download | undefined,
  tools: Tools,
): Promise<Downloaded | null> {
  const { client, converter, file, maxBytes } = tools;
  const { url, page, content } = document;
  // The markup of a page changes with every visit, so its words are compared.
  if (page && page.digest === before?.validators.words) return null;
  if (content) {
    const { text, extension, gaps = [] } = await content();
    tools.gaps?.push(...gaps);
    const words = page?.digest ?? hash('sha256', text);
    if ([words, earlierDigestOf(text)].includes(before?.validators.words ?? '')) return null;
    await writeFile(file, text, { flag: 'wx' });
    return { name: `${nameOf(document, page?.title ?? '')}.${extension}`, validators: { words } };
  }
  const response = await (page ? client.request(url) : requestIfChanged(client, url, before));
  if (response === null) return null;
  const bytes = await save(response, file, maxBytes);
  const sent = [sentNameOf(response), fileNameOf(url), fileNameOf(new URL(response.url))];
  const fileName = sent.find((name) => importedExtension.test(name)) ?? sent[0] ?? '';
  if (page) {
    // This second answer may be another than the one that was listed.
    const shown = await readPage(response, file, converter);
    if (shown.digest !== page.digest && !shown.holdsMeeting) throw pageInstead(shown);
    return { name: `${nameOf(document, page.title)}.html`, validators: { words: shown.digest } };
  }
  const head = await headOf(Buffer.from(file));
  const extension = extensionOf(head, fileName);
  if (extension === 'html' && document.isFramed) {
    const { frames } = await converter.run(file, { kind: 'portal-page', address: response.url }, portalPage);
    const [frame] = frames;
    if (frame) {
      await rm(file);
      return download({ ...document, url: new URL(frame), isFramed: false }, before, tools);
    }
  }
  if (extension === 'html') {
    const shown = await readPage(response, file, converter);
    // Some systems give their HTML minutes the name of a Word file.
    if (!shown.holdsMeeting || !(isWordName(fileName) || document.mayBePage)) throw pageInstead(shown);
  }
  if (extension === null && (head.length === 0 || document.isGiven || importedExtension.test(fileName)))
    throw new DownloadError(
      'not_a_document',
      `The site sent ${head.length ? 'something that is no document' : 'an empty file'}.`,
    );
  const isNew = bytes !== before?.validators.bytes;
  const entry = isNew ? document.headedBy?.((await tools.firstPage?.()) ?? '') : undefined;
  return {
    name: extension && `${nameOf(entry ?? document, fileName)}.${extension}`,
    validators: { ...validatorsOf(response), bytes },
    entry,
  };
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
