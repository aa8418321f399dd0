// The frozen store 0.17.0 (see fixtures/stores/README.md).
import { expect, it } from 'vitest';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('keeps topics, a proxy, a merged payee and a copy, also in a new extraction', async () => {
  const { json, run, upgrade } = cliFor(copyFrozen('0.17.0'));
  const expectEffects = async () => {
    expect((await json('decisions')).decisions).toMatchObject([
      { file: 'april.txt', topic: null, sums: [{ value: 900, payee: 'Plum Joinery Ltd', counted: true }] },
      { file: 'april.txt', topic: null },
      { file: 'march.txt', topic: 'transport', sums: [{ value: 4200, payee: 'Plum Joinery Ltd', counted: true }] },
      { file: 'march.txt', topic: 'culture' },
    ]);
    const sql = `SELECT a.name, h.name AS holder, (SELECT count(*) FROM meetings WHERE superseded_by IS NULL) AS meetings
      FROM attendance a JOIN attendance h ON h.id = a.proxy_holder`;
    expect((await run('query', sql, '--format', 'csv')).stdout).toContain('Dora Wren,Boris Plum,2');
  };
  await expectEffects();
  await upgrade('0.17.0');
  await expectEffects();
});
