// The frozen store 0.16.0 (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps the kinds of decisions and the payees, read or corrected, also in a new extraction', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.16.0'));
  const expectEffects = async () => {
    expect((await json('decisions')).decisions).toMatchObject([
      { kind: 'procedure' },
      { kind: 'business', sums: [{ value: 4200, payee: 'Plum Joinery Ltd', counted: true }] },
      { kind: 'business', sums: [{ value: 400, payee: 'Dexter Oakes', counted: true }] },
      { kind: 'step' },
    ]);
  };
  await expectEffects();
  await upgrade('0.16.0');
  await expectEffects();
});
