// Caches the pages of documents as JSON, so that repeated runs skip OCR.
import { existsSync } from 'node:fs';
import fs from 'node:fs/promises';
import path from 'node:path';
import type { PageReader } from '#evaluation/read-pages.ts';
import { sourcesOfFile } from '#pipeline/jobs/intake/files/listing.ts';
import { openSource } from '#pipeline/jobs/intake/files/open.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { MeetingRange } from '#schemas/edits/input.ts';
import type { ReadDocument } from '#schemas/pages.ts';

/** Entries never expire: delete the cache after a change to the PDF reader or to OCR. */
export async function cachedPages(
  reader: PageReader,
  document: string,
  file: string,
  range?: MeetingRange,
): Promise<ReadDocument> {
  if (existsSync(file)) return JSON.parse(await fs.readFile(file, 'utf8'));
  const pages = await readPages(reader, document, range);
  await fs.mkdir(path.dirname(file), { recursive: true });
  await fs.writeFile(`${file}.part`, JSON.stringify(pages));
  await fs.rename(`${file}.part`, file);
  return pages;
}

/** A Word or HTML file is typeset first, as in an import. */
async function readPages(reader: PageReader, document: string, range?: MeetingRange): Promise<ReadDocument> {
  const [source] = /\.pdf$/iu.test(document) ? [] : await sourcesOfFile(document);
  if (!source) return reader.read(document, range);
  const { original, release } = await openSource(source, { maxBytes: readLimits.fileBytes });
  return reader.read(original.path, range).finally(release);
}
