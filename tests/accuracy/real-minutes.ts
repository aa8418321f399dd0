// Parses and extracts each real PDF once in a run, however many test files ask for it.
import { hash, randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { afterAll, inject } from 'vitest';
import type { Minutes } from '#extractors/validation/record-build.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { openReaderPool, type ReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import type { ReadDocument } from '#schemas/pages.ts';

export interface RealMinutes {
  /** As the PDF reader gives them. */
  pagesOf(file: string): Promise<ReadDocument>;
  /** Without OCR. */
  minutesOf(file: string): Promise<Pick<Minutes, 'record' | 'text'>>;
}

async function once<Value>(key: string, make: () => Promise<Value>): Promise<Value> {
  const file = path.join(inject('runFolder'), hash('sha256', key));
  if (fs.existsSync(file)) return deserialize(fs.readFileSync(file));
  const [value, part] = [await make(), `${file}.${randomUUID()}`];
  fs.writeFileSync(part, serialize(value));
  fs.renameSync(part, file);
  return value;
}

/** Call it at the top of a file or suite, which then closes the reader. */
export function useRealMinutes(): RealMinutes {
  let pool: Promise<ReaderPool> | undefined;
  afterAll(async () => (await pool)?.close());
  const pagesOf: RealMinutes['pagesOf'] = (file) =>
    once(`pages ${file}`, async () => {
      pool ??= openReaderPool({ size: 1 });
      return (await pool).read(file);
    });
  return {
    pagesOf,
    minutesOf: (file) =>
      once(`minutes ${file}`, async () => {
        const bytes = fs.readFileSync(file);
        const original = { sha256: hash('sha256', bytes), name: path.basename(file), size: bytes.length };
        const { record, text } = await extractPages(await pagesOf(file), original);
        return { record, text };
      }),
  };
}
