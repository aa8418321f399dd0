// The tags and operation ids of the OpenAPI document, from which generators name a client's classes and methods.
import { expect, it } from 'vitest';
import { buildServer } from '#apps/server/server.ts';
import { testContext } from './context.ts';

type Operations = Record<string, { operationId: string; tags: string[] }>;

it('gives every operation an id of its own, and one of the listed tags', async () => {
  await using app = await buildServer({ context: testContext(), board: null, logLevel: 'silent' });
  const { paths, tags } = (await app.inject('/openapi.json')).json();
  const operations = Object.values<Operations>(paths).flatMap(Object.values);
  for (const { operationId, tags: own } of operations) {
    expect(operationId).toMatch(/^(?:get|post|put|patch|delete)[A-Z]\w+$/);
    expect(own.map((name: string) => ({ name }))).toEqual([expect.toBeOneOf(tags)]);
  }
  expect(new Set(operations.map(({ operationId }) => operationId)).size).toBe(operations.length);
  expect([paths['/v1/documents/{id}/record'].get, paths['/v1/spending.csv'].get]).toMatchObject([
    { operationId: 'getDocumentsByIdRecord', tags: ['documents'] },
    { operationId: 'getSpendingCsv', tags: ['decisions'] },
  ]);
});
