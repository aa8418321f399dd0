// The frozen store 0.11.0-kinds (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.11.0-kinds', 'store');

it('keeps the kind of document that was supplied in 0.11.0', async () => {
  const { store, json, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, store, { recursive: true });
  // The limit gives the record a new version even in 0.11.0.
  const again = await upgrade('0.11.0-kinds');
  expect(again).toMatchObject({ read: 1, failed: 0 });
  expect(await json('query', 'SELECT kind FROM documents')).toEqual([{ kind: 'other' }]);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
