// Gives transcriptions that were uploaded one by one to the files of the same upload.

import type { StoredFile } from '#pipeline/jobs/review/metadata.ts';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { kindByName } from '#pipeline/readers/formats/file-kind.ts';
import { pathSegments, type Source } from '#pipeline/readers/formats/source.ts';
import { openTranscription } from '#pipeline/readers/formats/transcriptions/open.ts';
import { withTranscriptions } from '#pipeline/readers/formats/transcriptions/pairing.ts';
import { supplyTranscription } from '#pipeline/readers/formats/transcriptions/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Returns for the path of each transcription the id of its document, or why it has none. Images are not joined. */
export async function supplyLooseFiles(
  store: Store,
  files: readonly Source[],
  accepted: readonly StoredFile[],
): Promise<Map<string, string | MinutebookError>> {
  const ids = new Map(accepted.map(({ path, id }) => [path, id]));
  const documents = accepted.map(({ path, relative }) => ({
    source: { path, relative, name: pathSegments(path).at(-1) ?? '', size: 0, kind: kindByName(path) ?? 'pdf' },
  }));
  const loose = files.map((markup) => ({
    skipped: { path: markup.path, reason: 'not a PDF by its name' } as const,
    markup,
  }));
  const results = new Map<string, string | MinutebookError>();
  for (const find of await withTranscriptions([...documents, ...loose], { join: false, strict: true })) {
    if (!('source' in find)) continue;
    const { path, problem, transcriptions } = find.source;
    const id = ids.get(path);
    if (problem) results.set(path, new MinutebookError(problem.code, problem.message));
    if (id === undefined || transcriptions === undefined) continue;
    const converter = await acquireConverter();
    try {
      await supplyTranscription(store, id, await openTranscription(find.source, undefined, converter));
    } finally {
      await converter.release();
    }
    for (const { file } of transcriptions) results.set(file.path, id);
  }
  return results;
}
