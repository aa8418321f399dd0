// The frozen store 0.11.0-amounts (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { cliFor, newFolder } from './frozen-store.ts';

const frozen = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.11.0-amounts', 'store');

it('keeps the amounts that were counted, left out or unknown in 0.11.0', async () => {
  const { store, json, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, store, { recursive: true });
  const amounts = () => json('query', 'SELECT value, counted, unknown FROM decision_amounts ORDER BY amount');
  const corrected = [
    { value: 900, counted: 1, unknown: 0 },
    { value: 70, counted: 0, unknown: 0 },
  ];
  expect(await amounts()).toEqual([...corrected, { value: 25, counted: 0, unknown: 1 }]);

  // The limit gives the record a new version even in 0.11.0.
  const again = await upgrade('0.11.0-amounts');
  expect(again).toMatchObject({ read: 1, failed: 0 });
  expect(await amounts()).toMatchObject([...corrected, { value: 25 }]);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
});
