// The frozen stores 0.13.0-defaults and 0.13.0-identities (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the organization, body, currency and counted sum, also in a new extraction', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.13.0-defaults'));
  const years = [{ organization: 'Elm Park Owners', body: 'Board', currency: 'USD', total: 6250, confirmedTotal: 450 }];
  expect(await json('spending')).toMatchObject({ years });
  await upgrade('0.13.0-defaults');
  expect(await json('spending')).toMatchObject({ years });
});

it('keeps two confirmed organizations, their ids and their later names', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.13.0-identities'));
  const bodies = [
    { id: 'elm-park-owners.1/board', organization: 'Elm Park Trust', name: 'Trustees', meetings: 2 },
    { id: 'oak-rowing-club/committee-meeting', organization: 'Oak Rowing Club', meetings: 1 },
  ];
  expect(await json('bodies')).toMatchObject({ bodies });
  await upgrade('0.13.0-identities');
  expect(await json('bodies')).toMatchObject({ bodies });
});
