// The frozen store 0.13.0-defaults (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the organization, body, currency and counted sum, also in a new extraction', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.13.0-defaults'));
  const years = [{ organization: 'Elm Park Owners', body: 'Board', currency: 'USD', total: 6250, confirmedTotal: 450 }];
  expect(await json('spending')).toMatchObject({ years });
  // The limit gives the records a new version even in the release that wrote them.
  await upgrade('0.13.0-defaults', () =>
    json('reextract', '--apply', '--jobs', '1', '--limit', 'worker.documentSeconds=999'),
  );
  expect(await json('spending')).toMatchObject({ years });
});
