// Runs tables of minutes and expected facts through the product. See CONTRIBUTING.md.
import { beforeAll, describe, expect, it } from 'vitest';

export interface Miss {
  readonly found: unknown;
}

/** `read` runs the pipeline, tagger included, and gives the part of the record that the case is about. */
export type Case = readonly [name: string, read: () => Promise<unknown>, expected: unknown, miss?: Miss | undefined];

/** Marks a case as a known miss. `found` is the product's wrong result, so that a miss cannot get worse unnoticed. */
export function miss(found: unknown): Miss {
  return { found };
}

/** The cases of rows that hold an input and the facts expected of it. A row is named by its input. */
export function rows<Input extends string | readonly string[]>(
  topic: string,
  read: (input: Input) => Promise<unknown>,
  table: readonly (readonly [input: Input, expected: unknown, miss?: Miss])[],
): Case[] {
  return table.map(([input, ...facts]) => [`${topic}: ${[input].flat().join('\n')}`, () => read(input), ...facts]);
}

/** Makes a test of each case. */
export function testFacts(cases: readonly Case[]): void {
  const names = new Set<string>();
  for (const [title, read, expected, known] of cases) {
    const name = title.replaceAll('\n', ' / ');
    if (names.has(name)) throw new Error(`Two cases are named "${name}". Give them different topics.`);
    names.add(name);
    if (known) testMiss(name, read, expected, known);
    else it(name, async () => expect(await read()).toStrictEqual(expected));
  }
}

/** Reads in a hook, because `it.fails` would also accept a crash or another wrong result. */
function testMiss(name: string, read: Case[1], expected: unknown, known: Miss): void {
  describe(name, () => {
    let found: unknown;
    beforeAll(async () => {
      found = await read();
      expect(found, 'This case is now right, so remove its miss').not.toStrictEqual(expected);
      expect(found, 'This known miss now has another wrong result').toStrictEqual(known.found);
    });
    it.fails('known miss', () => expect(found).toStrictEqual(expected));
  });
}
