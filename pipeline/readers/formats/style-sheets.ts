// Has the converter collect the style sheets that were saved with a web page. See sandboxed/saved-sheets.ts.
import path from 'node:path';
import * as z from 'zod';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import type { Converter } from './converter.ts';
import { hasExtension } from './file-kind.ts';
import { sourceLimits } from './limits.ts';
import { localFile } from './local-file.ts';
import type { Source } from './source.ts';

/** Packed for the store. Undefined if there are none, or they cannot be read: the page is then judged without them. */
export async function styleSheetsOf(source: Source, converter: Converter): Promise<string | undefined> {
  const webPages = (source.pages ?? [source]).filter(({ name }) => hasExtension(name, 'html'));
  const [first] = webPages;
  const delivery = first?.entry ? first.file : first?.delivery;
  if (delivery === undefined) return undefined;
  try {
    const pages = await Array.fromAsync(webPages, async (page) => ({
      copy: path.resolve(await localFile(page, converter, { maxBytes: sourceLimits.textBytes })),
      place: page.entry ?? path.relative(delivery.toString(), page.path).replaceAll(path.sep, '/'),
    }));
    return (await converter.run(delivery, { kind: 'style-sheets', pages }, z.base64().nullable())) ?? undefined;
  } catch (error) {
    const isOfFile =
      error instanceof MinutebookError ? ['not_pdf', 'limit'].includes(error.code) : errnoOf(error) !== null;
    if (isOfFile) return undefined;
    throw error;
  }
}
