// The short ids in a tool's reply can be given to the other tools.
import { expect, it } from 'vitest';
import { withFullIds } from '#catalogue/citations/ids.ts';
import { type Reader, toolReply } from '#catalogue/citations/replies.ts';
import { catalogueOf, reading } from './archive.ts';
import { decision, inventedRecord, item, person } from './invented.ts';

const meetings = (organization: string | null) =>
  (['postponed', 'adopted'] as const).map((outcome, at) =>
    inventedRecord({
      ...{ name: outcome, organization, date: `2024-0${at + 3}-04`, attendance: [person(1, 'Anna Holm')] },
      items: [item(1, 'Ny cykelsti langs Klitvej', { decisions: [decision(1, 'Sagen blev drøftet.', { outcome })] })],
    }),
  );

it('opens a case without a number by the id that a search gives', async () => {
  reading(await catalogueOf(...meetings('Klithede Kommune')), (db) => {
    const call = (tool: Reader, input: object) => JSON.parse(toolReply(db, tool, input, { maxBytes: 24_000 })).results;
    const [, { case: id }] = call('search', { query: 'cykelsti' });
    expect(id).toMatch(/\/[0-9a-f]{12}\.i1$/);
    expect(call('case', { id })).toMatchObject([{ case: id }, { date: '2024-03-04' }, { date: '2024-04-04' }]);
  });
});

it('keeps the ids of a body and a person whose organization is unknown', async () => {
  reading(await catalogueOf(...meetings(null)), (db) => {
    const rows = db.prepare('SELECT id FROM bodies UNION SELECT id FROM people').all();
    const ids = rows.map(({ id }) => `'${id}'`).join();
    expect(ids).toMatch(/\/[0-9a-f]{12}\b/);
    expect(withFullIds(db, ids)).toBe(ids);
  });
});
