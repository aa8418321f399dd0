// Finds the redacted areas that a stored page lacks because an earlier release parsed it. Its file is parsed again.
import { writeFile } from 'node:fs/promises';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Box } from '#schemas/pages.ts';
import { acquireConverter } from '../converter.ts';
import { packedTranscription, type TranscribedPage, transcribedPage } from './model.ts';
import { type PageEntry, readTranscribedPage } from './repository.ts';

/** By page number. Empty if the stored pages have all their areas. */
export async function missedRedactions(
  store: Store,
  id: string,
  entries: readonly PageEntry[],
): Promise<Map<number, Box[]>> {
  const missed = new Map<number, Box[]>();
  const tagged = entries.filter(({ format, inline }) => inline === undefined && ['page', 'alto'].includes(format));
  for (const [digest, own] of Map.groupBy(tagged, ({ sha256 }) => sha256)) {
    const bytes = Buffer.from((await store.get(keys.transcriptionFile(id, digest))) ?? []);
    // Without its zero bytes, the markup of UTF-16 is ASCII.
    if (!/blackening/i.test(bytes.toString('latin1').replaceAll('\0', ''))) continue;
    const pages = await parsedPages(bytes);
    for (const [index, entry] of own.entries()) {
      const stored = await readTranscribedPage(store, id, entry);
      // An entry does not say which page of its file it is.
      const alike = pages.filter((page) => placesOf(page) === placesOf(stored));
      const same = alike.length !== 1 && pages.length === own.length ? pages.slice(index, index + 1) : alike;
      const known = new Set(stored.blackened?.map(String));
      const areas = (same.length > 0 ? same : pages)
        .flatMap(({ blackened = [] }) => blackened)
        .filter((area) => !known.has(String(area)));
      if (areas.length > 0) missed.set(entry.page, areas);
    }
  }
  return missed;
}

const placesOf = ({ image, regions }: TranscribedPage): string =>
  [image, regions.map(({ lines }) => lines.map(({ box }) => box))].join();

async function parsedPages(bytes: Buffer): Promise<TranscribedPage[]> {
  const converter = await acquireConverter();
  try {
    const file = converter.temporaryFile();
    await writeFile(file, bytes);
    const { pages } = await converter.run(file, { kind: 'transcription', withPages: true }, packedTranscription);
    return pages.map(({ json = '' }) => transcribedPage.parse(JSON.parse(json)));
  } finally {
    await converter.release();
  }
}
