// Requests an address, and tells what it gives: a page, a file or JSON.
import { rm } from 'node:fs/promises';
import { headOf } from '#pipeline/readers/formats/formats.ts';
import { sourceLimits } from '#pipeline/readers/formats/limits.ts';
import type { LinkedPage } from '#pipeline/readers/formats/messages.ts';
import type { WebContext } from '../source.ts';
import { discard } from '../web/body.ts';
import { mediaTypeOf, readPage, save, sentNameOf } from '../web/responses.ts';
import { isDocumentName, type Lead } from './leads.ts';

const documentType = /pdf|msword|wordprocessing|opendocument\.text|rtf|zip|tiff|octet-stream|download/;

interface Opened {
  /** Where its redirects have led. */
  readonly url: URL;
  /** `other` is a file of a kind that is not imported. */
  readonly reply: LinkedPage | 'document' | 'json' | 'other';
}

/** Rejects with a DownloadError. */
export async function open(
  { url, link }: Pick<Lead, 'url' | 'link'>,
  { client, converter }: Pick<WebContext, 'client' | 'converter'>,
): Promise<Opened> {
  const response = await client.request(url);
  const [final, type, name] = [new URL(response.url), mediaTypeOf(response), sentNameOf(response)];
  if (name.includes('.') || (type !== '' && !type.includes('html'))) {
    await discard(response);
    const isDocument = name.includes('.') ? isDocumentName(name, link) : documentType.test(type);
    return { url: final, reply: isDocument ? 'document' : type.includes('json') ? 'json' : 'other' };
  }
  const file = converter.temporaryFile();
  try {
    await save(response, file, sourceLimits.textBytes);
    const isPdf = (await headOf(Buffer.from(file))).subarray(0, 5).toString() === '%PDF-';
    return { url: final, reply: isPdf ? 'document' : await readPage(response, file, converter) };
  } finally {
    await rm(file, { force: true });
  }
}
