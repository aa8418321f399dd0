// Runs the PDFs of fixtures/public through every public output.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { search } from '#catalogue/search/search.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { granted, testContext } from '../apps/server/context.ts';
import { reading, testFolder } from '../catalogue/archive.ts';
import { assumeProtected, withBoundary } from '../protected.ts';
import { everyWord, exported, publicFormats, removeFolders } from './exporting.ts';
import { idOf, storeOf } from './invented.ts';

const folder = path.join(import.meta.dirname, '../../fixtures/public');
const secrets = /SECRET\d|Fiktivsen|grievance|sygemeldt|\b0\d\.?01\.?90\D{0,3}000\d/u;
const records: MinutesRecord[] = [];

beforeAll(async () => {
  const readers = await openReaderPool({ size: 1 });
  try {
    for (const name of fs.readdirSync(folder)) {
      const pages = await readers.read(path.join(folder, name));
      records.push((await extractPages(pages, { name, size: 1, sha256: idOf(name) })).record);
    }
  } finally {
    await readers.close();
  }
}, 60_000);
afterAll(removeFolders);

const withoutClosures = ({ closures: _closures, ...record }: MinutesRecord) => ({
  ...record,
  items: record.items.map((item) => ({ ...item, public: null })),
});

describe.each([
  ['current records', () => storeOf(records)],
  ['records without closures', () => storeOf(records.map(withoutClosures))],
])('the public view of %s', (_name, newStore) => {
  it.each(publicFormats)('exports only open items to %s', async (format) => {
    const result = await exported(await newStore(), format, { onlyPublic: true }, undefined, undefined, {
      allVersions: true,
    });
    const words = await everyWord(format, result);
    expect(words).not.toMatch(secrets);
    for (const title of [
      'Separatkloakering',
      'Ansøgning fra',
      'Playground',
      'Exclusion',
      'New benches',
      'Nye benker',
      'about a hedge',
      'Shut-off appeal',
    ])
      expect(words).toContain(title);
    expect(result.summary).toMatchObject({ documents: 9, items: 26, withheld: 7 });
    const reasons = result.text('withheld.ndjson').match(/closed-\w+/gu);
    expect(reasons?.sort()).toEqual(['closed-document', 'closed-item', 'closed-item', 'closed-part', 'closed-session']);
    expect(result.text('withheld.ndjson').match(/possibly-closed/gu)).toHaveLength(2);
  });

  it('cannot be searched for hidden text', async () => {
    const [store, file] = [await newStore(), path.join(testFolder(), 'catalogue.sqlite')];
    const found = (query: string) => reading(file, (db) => search(db, query, {}, 10));
    const hidden = ['secret*', 'Fiktivsen', '0201900002', '0301*'];
    await updateCatalogue({ store, file });
    expect(hidden.filter((query) => found(query).total > 0)).toEqual(hidden);
    await updateCatalogue({ store, file, public: (await assumeProtected(store)).checked });
    expect(hidden.filter((query) => found(query).total > 0)).toEqual([]);
    expect(JSON.stringify(found('ansøger -0201900002').hits)).toContain('█');
  });

  it('is all that a public server key can read', async () => {
    const [store, visitor, clerk] = [await newStore(), await granted('public'), await granted('public', 'read')];
    const parts = {
      ...testContext([...visitor.known, ...clerk.known]),
      ...withBoundary(store),
      feed: openChangeFeed(store),
    };
    const app = await buildServer({ context: parts, board: null, logLevel: 'silent' });
    onTestFinished(() => app.close());
    const get = (url: string, { key } = visitor) => app.inject({ url, headers: { authorization: `Bearer ${key}` } });
    for (const { id, file } of records) {
      const response = await get(`/v1/documents/${id}/record`);
      expect(response.statusCode).toBe(file.name.includes('whole') ? 404 : 200);
      expect(response.body).not.toMatch(secrets);
      // Redacted text is in no record, public or not.
      expect(secrets.test((await get(`/v1/documents/${id}/record`, clerk)).body)).toBe(!file.name.startsWith('redact'));
      for (const route of ['', '/text', '/original', '/revised'])
        expect((await get(`/v1/documents/${id}${route}`)).statusCode).toBe(403);
    }
    const { changes } = (await get('/v1/changes')).json();
    expect(changes).toContainEqual(
      expect.objectContaining({ document: idOf('da-doors.pdf'), items: 2, removed: ['i3'] }),
    );
    expect(changes).toContainEqual(
      expect.objectContaining({ document: idOf('da-whole-lukket-referat.pdf'), op: 'delete' }),
    );
  });
});
