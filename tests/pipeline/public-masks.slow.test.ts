// Masks random passages of the golden records.
import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { tokenize } from '#extractors/annotations/quotes.ts';
import { layOut } from '#extractors/layout/lay-out.ts';
import { goldenCases, goldenFolder } from '#fixtures/golden.ts';
import { fieldPolicies } from '#pipeline/public/fields.ts';
import { publicView } from '#pipeline/public/view.ts';
import { openReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { minutesRecord } from '#schemas/record.ts';

const readers = await openReaderPool({ size: 1 });
afterAll(() => readers.close());

/** The words of the fields that hold text from the document. */
function wordsIn(value: unknown, owner: string): string[] {
  if (typeof value === 'string') return tokenize(value).map(({ key }) => key);
  if (Array.isArray(value)) return value.flatMap((entry) => wordsIn(entry, owner));
  return Object.entries(value ?? {}).flatMap(([field, content]) =>
    field !== 'message' && /text|nested/.test(fieldPolicies.get(`${owner}.${field}`) ?? '')
      ? wordsIn(content, field)
      : [],
  );
}

it.each(goldenCases)(
  '$folder: a masked passage leaves none of its own words, and takes no others',
  async ({ folder }) => {
    const file = (name: string) => path.join(goldenFolder, folder, name);
    const golden = minutesRecord.parse(JSON.parse(fs.readFileSync(file('expected.json'), 'utf8')));
    const { text } = layOut(await readers.read(file('source.pdf')));
    const tokens = tokenize(text);
    const before = new Set(
      wordsIn(
        publicView(golden).record?.items.map(({ sections }) => ({ sections })),
        'items',
      ),
    );
    const passages = fc.tuple(fc.noBias(fc.nat(tokens.length - 1)), fc.integer({ min: 1, max: 40 }));
    let checked = 0;
    await fc.assert(
      fc.property(passages, ([first, length]) => {
        const masked = tokens.slice(first, first + length);
        const masks = [{ start: masked[0]?.start ?? 0, end: masked.at(-1)?.end ?? 0 }];
        const review = {
          status: 'unreviewed',
          unanchored: [],
          openedItems: [],
          closedText: [],
          closedNames: [],
          masks,
        };
        const { record } = publicView(minutesRecord.parse({ ...golden, review }), text);
        const shown = new Set(wordsIn(minutesRecord.parse(record), 'record'));
        const inside = new Set(masked.map(({ key }) => key));
        const unique = inside.difference(new Set(tokens.toSpliced(first, length).map(({ key }) => key)));
        checked += unique.size;
        expect([...unique.intersection(shown)]).toEqual([]);
        expect([...before.difference(inside).difference(shown)]).toEqual([]);
      }),
      { seed: 31, numRuns: 25 },
    );
    expect(checked).toBeGreaterThan(10);
  },
);
