// The frozen store of 0.3.0 (see fixtures/stores/README.md). These expectations must hold for every later release.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { hashesBelow } from '../apps/command.ts';
import { missed } from '../assist/samples.ts';
import { cliFor, newFolder } from './frozen-store.ts';

const release = path.join(import.meta.dirname, '..', '..', 'fixtures', 'stores', '0.3.0');
const frozen = path.join(release, 'store');

const secondItems = `
  select m.date, d.shelf_mark, d.review, b.name as body, x.text, x.outcome
  from meetings m join documents d on d.id = m.id left join bodies b on b.id = m.body_id
  join items i on i.meeting = m.id and i.number = '2' join decisions x on x.item = i.id order by m.date`;

it('serves a store of 0.3.0, and applies its stored inputs in a new extraction', async () => {
  const { store, json, upgrade } = cliFor(newFolder());
  fs.cpSync(frozen, store, { recursive: true });
  const expected = [
    { date: '2024-03-02', shelf_mark: 'A-12', body: 'Full Council', outcome: 'adopted' },
    { date: '2024-03-03', shelf_mark: 'A-12', body: 'Full Council', outcome: 'rejected', review: 'reviewed' },
    { date: '2031-03-04', shelf_mark: null, text: missed },
  ];
  expect(await json('query', secondItems)).toMatchObject(expected);
  const cursor = fs.readFileSync(path.join(release, 'cursor.txt'), 'utf8').trim();
  const { changes } = await json('changes', '--since', cursor);
  expect(changes.map(({ op }: { op: string }) => op)).toEqual(['upsert', 'upsert', 'delete']);

  const again = await upgrade('0.3.0');
  expect(again).toMatchObject({ read: 2, failed: 0 });
  expect(await json('query', secondItems)).toMatchObject(expected);
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(hashesBelow(store)).toMatchObject(hashesBelow(frozen, (file) => !file.startsWith('catalogue')));
});
