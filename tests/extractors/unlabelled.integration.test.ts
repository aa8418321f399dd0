// Every unlabelled document gives a valid record that reports missing text and documents that are not minutes.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openReaderPool, type ReaderPool } from '../../pipeline/formats/pdf-reader/pool.ts';
import { extractPages } from '../../pipeline/workers/extract-pages.ts';
import { type MinutesRecord, minutesRecord } from '../../schemas/record.ts';
import { shared, whereShared } from '../shared.ts';
import { misreadings } from './rereading.ts';

const corpus = path.join(shared, 'corpus', 'unlabelled');
const present = whereShared(corpus);
const folders = present ? fs.readdirSync(corpus).sort() : ['every folder'];

describe.skipIf(!present)('the unlabelled documents (skipped without the real minutes)', () => {
  let pool: ReaderPool;
  beforeAll(async () => {
    pool = await openReaderPool({ size: 1 });
  });
  afterAll(async () => {
    await pool.close();
  });

  async function recordOf(file: string): Promise<MinutesRecord> {
    const original = { sha256: '0'.repeat(64), name: path.basename(file), size: 1 };
    const { record, text } = await extractPages(await pool.read(file), original);
    expect(misreadings(record, text), file).toEqual([]);
    return minutesRecord.parse(record);
  }

  describe.each(folders)('in %s', (folder) => {
    const files = fs.globSync('*.pdf', { cwd: path.join(corpus, folder) }).sort();

    it('exist', () => expect(files).not.toEqual([]));

    it.each(files)('%s gives a valid record that says what it lacks', async (name) => {
      const record = await recordOf(path.join(corpus, folder, name));
      const codes = record.issues.map(({ code }) => code);
      if (record.extraction.coverage.characters === 0) expect(codes, name).toContain('PAGE_WITHOUT_TEXT');
      else if (folder === 'not-minutes') expect(['other', 'agenda'], name).toContain(record.documentKind);
    });
  });
});
