// Every evidence span of every dev document reads back to the fact it stands for.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openReaderPool, type ReaderPool } from '../../pipeline/formats/pdf-reader/pool.ts';
import { extractPages } from '../../pipeline/workers/extract-pages.ts';
import { shared, whereShared } from '../shared.ts';
import { misreadings } from './rereading.ts';

const corpus = path.join(shared, 'corpus', 'dev');
const present = whereShared(corpus);
const documents = present
  ? fs
      .readdirSync(corpus, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.pdf'))
      .sort()
  : [];

describe.skipIf(!present)('evidence of the dev documents (skipped without the real minutes)', () => {
  let pool: ReaderPool;
  beforeAll(async () => {
    pool = await openReaderPool({ size: 1 });
  });
  afterAll(async () => {
    await pool.close();
  });

  it.each(documents)('reads back in %s', async (name) => {
    const document = await pool.read(path.join(corpus, name));
    const original = { sha256: '0'.repeat(64), name, size: 1 };
    const { record, text } = await extractPages(document, original);
    expect(misreadings(record, text)).toEqual([]);
  });
});
