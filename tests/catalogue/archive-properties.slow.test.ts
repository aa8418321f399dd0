// What the order of import and one wrong document may change.
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { catalogueOf, dumped, testFolder, updated } from './archive.ts';
import { board, firstNames, lines, meeting, surnames } from './club.ts';
import { item, keep, person, section, storeOf } from './invented.ts';

describe('for any archive', () => {
  const runs = { seed: Number(process.env.FUZZ_SEED ?? 63), numRuns: Number(process.env.FUZZ_CASES ?? 12) };
  const forms = [board, surnames, firstNames, board.map((name) => name.replace(/\w+ /, `${name[0]}. `))];

  /** The lists change their form every four meetings, and one member may be missing. */
  const archives = fc
    .record({
      organization: fc.constantFrom('Elm Rowing Club', null),
      periods: fc.array(fc.constantFrom(...forms.filter((form) => form !== firstNames)), {
        minLength: 1,
        maxLength: 2,
      }),
      informal: fc.boolean(),
      missing: fc.array(fc.nat(14), { minLength: 16, maxLength: 16 }),
    })
    .map(({ organization, periods, informal, missing }) =>
      [...(informal ? [firstNames] : []), board, ...periods].flatMap((form, period) =>
        [0, 1, 2, 3].map((at) => {
          const month = 4 * period + at;
          return meeting(
            month,
            form.filter((_, index) => at < 2 || index !== missing[month]),
            { organization },
          );
        }),
      ),
    );

  const faults = fc.oneof(
    fc.record({ organization: fc.constantFrom('Harbour Trust', 'Elm', 'Elm Rowing Club Hall', 'Ada Finch') }),
    fc.record({ body: fc.constantFrom('Harbour Committee', 'Bord', 'The Meeting') }),
    fc.record({ date: fc.constantFrom('1920-03-04', '2019-02-02', '2020-03-10', '2024-05-06') }),
    fc
      .constantFrom('Zoe Quill', 'Dan Quilt', 'Dan Peter Quill', 'Ada Quill', 'Resolution', 'Quill Marsh')
      .map((wrong) => ({ attendance: board.map((name, at) => person(at + 1, name === 'Dan Quill' ? wrong : name)) })),
  );

  it('the order of import does not matter', async () => {
    const orders = fc
      .tuple(archives, faults)
      .map(([records, fault]) => [...records, meeting(20, board, fault)])
      .chain((records) => fc.shuffledSubarray(records, { minLength: records.length }));
    const property = fc.property(orders, async (records) => {
      const [store, file] = [await storeOf(), path.join(testFolder(), 'catalogue.sqlite')];
      for (const [at, record] of records.entries()) {
        await keep(store, record);
        if (at % 3 === 0) await updated(store, file);
      }
      await updated(store, file);
      expect(dumped(file)).toEqual(dumped(await catalogueOf(...records.toReversed())));
    });
    await fc.assert(property, { ...runs, numRuns: Math.ceil(runs.numRuns / 3) });
  });

  it('one added document with a wrong organization, body, date or name changes nothing about the others', async () => {
    const property = fc.property(archives, faults, async (records, fault) => {
      const { organization } = records[0]?.meeting ?? {};
      const business = [item(1, 'New oars', { sections: [section('Twelve oars were ordered for 900 pounds.')] })];
      const added = meeting(records.length, board, { organization: organization ?? null, items: business, ...fault });
      // The id of an organization without a name holds that of one of its documents, so it is left out.
      const facts = (file: string) =>
        lines(
          file,
          `SELECT m.id, m.date, m.preferred, b.organization, b.name AS body, a.name, p.name AS linked, p.ambiguous, p.member, p.id AS person
            FROM meetings m LEFT JOIN bodies b ON b.id = m.body_id JOIN attendance a ON a.meeting = m.id JOIN people p ON p.id = a.person
            WHERE m.id <> '${added.id}' ORDER BY a.id`,
        ).map((line) => line.replace(/\/[0-9a-f]{12}\//, '/'));
      expect(facts(await catalogueOf(...records, added))).toEqual(facts(await catalogueOf(...records)));
    });
    await fc.assert(property, { ...runs, numRuns: 3 * runs.numRuns });
  });
});
