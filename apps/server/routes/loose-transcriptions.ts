// Holds the transcriptions of an upload until its images and PDFs have arrived.
import { MinutebookError } from '../../../pipeline/errors.ts';
import { rebuildExtracted, type StoredFile } from '../../../pipeline/metadata/update.ts';
import { asValue, type Streamed } from '../../../pipeline/queue/arrivals.ts';
import { labelOf, takeUpload, type Upload } from '../../../pipeline/queue/upload.ts';
import { sourceLimits } from '../../../pipeline/sources/limits.ts';
import { supplyLooseFiles } from '../../../pipeline/transcriptions/loose-files.ts';
import type { ServerContext } from '../app.ts';
import type { Verdict } from '../messages.ts';
import { problemFor } from '../problems.ts';

export interface HeldFile extends Upload {
  readonly path: string;
  /** Of its verdict. */
  readonly index: number;
}

const unused = new MinutebookError(
  'not_pdf',
  'The file was not used. To join images into one document, upload them in a ZIP file.',
);

const refusal = (path: string, { code, message }: MinutebookError): Verdict => ({
  result: 'refused',
  name: labelOf(path),
  problem: problemFor(code, message),
});

/** Its verdict is a refusal until `supplyHeld` replaces it. */
export async function holdFile(arrival: Streamed, held: HeldFile[], verdicts: Verdict[]): Promise<void> {
  const { path } = arrival;
  const saved = await takeUpload(await arrival.open(), path, sourceLimits.transcriptionBytes, 'markup').catch(asValue);
  if (!(saved instanceof Error)) held.push({ ...saved, path, index: verdicts.length });
  verdicts.push(refusal(path, saved instanceof Error ? saved : unused));
}

export async function supplyHeld(
  { store, rebuilder }: ServerContext,
  held: readonly HeldFile[],
  accepted: readonly StoredFile[],
  verdicts: Verdict[],
): Promise<void> {
  const files = held.map(({ path, original }) => ({
    ...original,
    path,
    relative: path,
    file: Buffer.from(original.path),
  }));
  const results = await supplyLooseFiles(store, files, accepted);
  for (const { path, index } of held) {
    const result = results.get(path) ?? unused;
    verdicts[index] =
      result instanceof Error ? refusal(path, result) : { result: 'taken', id: result, name: labelOf(path) };
  }
  for (const id of new Set(results.values())) if (typeof id === 'string') await rebuildExtracted(store, rebuilder, id);
}
