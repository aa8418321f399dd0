// Reads the transcriptions of a source, and numbers their pages as those of its PDF.
import * as z from 'zod';
import { identify } from '#pipeline/store/originals/original.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import type { Converter } from '../converter.ts';
import { sourceLimits } from '../limits.ts';
import type { Image } from '../messages.ts';
import type { Source, TranscriptionLink } from '../source.ts';
import { parseFile } from './outlines.ts';
import { type NewPage, packed } from './repository.ts';

/** `images` are the local files of a joined folder. */
export async function openTranscription(
  source: Source,
  images: readonly Image[] | undefined,
  converter: Converter,
): Promise<NewPage[]> {
  const parts = source.pages ?? [source];
  if (parts.every(({ transcriptions }) => !transcriptions)) return [];
  const links: (Omit<TranscriptionLink, 'pageCount'> & { pageCount?: number })[] = [];
  let before = 0;
  for (const [index, { name, transcriptions = [] }] of parts.entries()) {
    const count = source.kind === 'text' ? transcriptions.length : await pagesIn(name, images?.[index], converter);
    for (const link of transcriptions) {
      const { pageCount: _, ...placed } = link;
      if (link.page <= count) links.push(images === undefined ? link : { ...placed, page: before + link.page });
    }
    before += count;
  }
  const pages: NewPage[] = [];
  for (const [file, own] of Map.groupBy(links, (link) => link.file)) {
    const { path, content } = await parseFile(file, converter, { withPages: true });
    if (content === null || content.format === 'mets')
      throw new MinutebookError('bad_args', `${file.name} changed during the import.`);
    const { sha256 } = await identify(path, file.name, sourceLimits.transcriptionBytes);
    const { format, producer } = content;
    for (const { file: _, index, ...place } of own) {
      const json = content.pages[index]?.json;
      if (json === undefined) continue;
      const entry = { ...place, name: file.name.normalize('NFC'), sha256, format, producer };
      pages.push({ ...packed(entry, json), file: path, path: file.path });
    }
  }
  return pages;
}

/** At most. Only those of a joined image have to be counted. */
function pagesIn(name: string, image: Image | undefined, converter: Converter): Promise<number> | number {
  if (/\.(?:jpe?g|png|jp[2fx]|j2[ck])$/i.test(name)) return 1;
  if (image === undefined) return readLimits.pages;
  return converter.run(image.path, { kind: 'page-count' }, z.int().positive());
}
