// Reads the first page of a downloaded PDF, for a list that does not say what its files are.
import { openReaderPool, type ReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export class FirstPages {
  #pool: Promise<ReaderPool> | undefined;

  /** Empty if the file cannot be read, which its import then reports. */
  async textOf(file: string, signal: AbortSignal): Promise<string> {
    this.#pool ??= openReaderPool({ size: 1, limits: { pages: 1 } });
    const read = await (await this.#pool).read(file, signal).catch((error: unknown) => {
      if (!(error instanceof MinutebookError)) throw error;
    });
    return read?.pages[0]?.words.flatMap(({ text, hidden }) => (hidden ? [] : text)).join(' ') ?? '';
  }

  async close(): Promise<void> {
    await (await this.#pool)?.close();
  }
}
