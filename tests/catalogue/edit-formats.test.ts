import { expect, it } from 'vitest';
import { itemOf, referenceToItem } from '#catalogue/links/edits/items.ts';
import { appendEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { reading } from './archive.ts';
import { archiveOf } from './edited-archive.ts';
import { item, on, sha256, storeOf } from './invented.ts';

it('stores each edit in the oldest format that holds it, and undoes each subject apart', async () => {
  const store = await storeOf();
  await appendEdit(store, { subject: 'matter', action: 'settle', targets: [] });
  await appendEdit(store, { subject: 'roster', action: 'remove', targets: [] });
  await appendEdit(store, { subject: 'person', action: 'rename', targets: [], name: 'Anna Holm' });
  await undoEdit(store, 'matter');
  await appendEdit(store, { subject: 'organization', action: 'confirm', targets: [], currency: 'USD' });
  const stored = await Promise.all([1, 2, 3, 4, 5].map((number) => store.get(`links/00000${number}.json`)));
  expect(stored.map((bytes) => JSON.parse(Buffer.from(bytes ?? []).toString()).formatVersion)).toEqual([2, 2, 1, 2, 3]);
  expect((await readEdits(store)).map(({ action }) => action)).toEqual(['remove', 'rename', 'confirm']);
});

it('finds an item again after its document was read differently', async () => {
  const at = (page: number) => ({ pageStart: page, evidence: on(page) });
  const archive = await archiveOf({ name: 'a', items: [item(1, 'Budget', at(1)), item(2, 'Harbour road', at(2))] });
  const reference = reading(archive.file, (db) => referenceToItem(db, `${sha256('a')}.i2`));
  expect(JSON.stringify(reference)).not.toMatch(/harbour/i);
  const after = async (...items: ReturnType<typeof item>[]) => {
    await archive.put({ name: 'a', items });
    await archive.list('body');
    return reading(archive.file, (db) => itemOf(db, reference))?.split('.')[1];
  };
  expect(await after(item(1, 'Opening', at(1)), item(2, 'Budget', at(1)), item(3, 'Harbour road', at(2)))).toBe('i3');
  expect(await after(item(1, 'Harbour road and its lights', at(2)))).toBe('i1');
  expect(await after(item(1, 'Opening', at(1)), item(2, 'Budget', at(1)))).toBeUndefined();
});
