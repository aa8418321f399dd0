// From an import to a confirmed total, with commands.
import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { associationMinutes } from './association.ts';
import { minutebook } from './command.ts';

it('keeps the options of an import for the next one, and confirms sums', async () => {
  const { files, store } = await associationMinutes();
  const run = (...args: string[]) => minutebook([...args, '--store', store]);
  const json = async (...args: string[]) => JSON.parse((await run(...args, '--json')).stdout);
  const whose = ['--organization', 'Elm Park Owners', '--body', 'Board'];
  expect(await run('import', ...files, '--currency', '$')).toMatchObject({
    stderr: expect.stringContaining('three letters'),
  });
  expect(await run('import', ...files.slice(0, 3), ...whose, '--currency', 'usd')).toMatchObject({ code: 0 });
  expect(await run('import', ...files.slice(3))).toMatchObject({ code: 0 });
  expect((await json('spending')).years).toMatchObject([
    {
      organization: 'Elm Park Owners',
      body: 'Board',
      currency: 'USD',
      total: 6000,
      confirmedTotal: 0,
      unknownTotal: 1500,
    },
  ]);

  expect((await json('spending', '--count-by', 'payee', '--from', '2024')).payees).toMatchObject([
    { id: null, total: 5800, unknownTotal: 1500 },
    { name: 'Sea Scouts', total: 200, decisions: 1 },
  ]);
  expect(await json('decisions', '--payee', 'SEA SCOUTS')).toMatchObject({ total: 1 });

  const [fence, roof, pond, grant] = (await json('spending', '--largest')).currencies[0].sums;
  expect([fence.value, roof.value, pond.value, grant.value]).toEqual([9000, 5800, 1500, 200]);
  await run('corrections', 'count', fence.document, '9,000');
  await run('corrections', 'count', roof.document, '$5,800');
  await run('corrections', 'leave-out', pond.document, '1,500');
  await run('corrections', 'count', grant.document, '$450');
  expect((await run('corrections', 'count', grant.document, 'Sea Scouts')).stderr).toMatch(/sum/);
  expect((await run('spending', '--largest')).stdout).toContain(
    '15,250 USD is confirmed, 200 USD unchecked and 0 USD unknown. That is at least nine tenths.',
  );

  expect((await run('spending')).stdout).toMatch(
    /confirmed +unchecked +unknown.*15,250 +200 +0.*assist --largest-sums/s,
  );
  expect((await run('spending', '--count-by', 'payee')).stdout).toMatch(/15,250.*With no confirmed sum:.*Sea Scouts/s);
  expect(await json('assist', '--largest-sums', '--dry-run')).toMatchObject({ selected: 1 });

  await run('bodies', 'confirm', '--currency', 'CAD');
  expect((await json('spending')).years).toMatchObject([{ body: 'Board', currency: 'CAD', total: 15_450 }]);
  await run('bodies', 'undo');
  expect((await json('spending')).years).toMatchObject([{ currency: 'USD' }]);

  const published = async (name: string) => {
    const out = path.join(store, '..', name);
    expect(await run('export', '--to', 'csv', '--public', '--out', out)).toMatchObject({ code: 0 });
    return fs.readFile(path.join(out, 'bodies.csv'), 'utf8');
  };
  await run('bodies', 'confirm', '--organization', 'Friends of Cora Tennant');
  expect(await published('before')).toContain('Tennant');
  expect(await run('masks', 'add', 'Cora Tennant')).toMatchObject({ code: 0 });
  expect(await published('after')).not.toContain('Tennant');
});
