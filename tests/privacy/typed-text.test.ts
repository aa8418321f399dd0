// Text that a user types into a link edit is public only if no mask covers it.
import path from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { appendEdit, type NewEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { nothingChecked } from '#catalogue/protection/boundary.ts';
import { maskTestFor } from '#catalogue/protection/masked-quotes.ts';
import { readPublicEdits } from '#catalogue/protection/typed-text.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { putArchiveMask } from '#pipeline/store/edits/archive-masks.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { archiveOf, minutes } from '../assist/samples.ts';
import { reading } from '../catalogue/archive.ts';
import { keysIn } from '../pipeline/volumes/samples.ts';
import { assumeProtected } from '../protected.ts';
import { scratchFolder } from '../scratch.ts';

async function openArchive() {
  const archive = await archiveOf(minutes(2031, 'Dexter Oakes wants a gate.', 'The rent of Edith Pryor is overdue.'));
  return { ...archive, correct: (edit: Edit) => saveCorrection(archive, archive.id, { author: 'A', edits: [edit] }) };
}

describe('typed text', () => {
  let isMasked: (text: string) => boolean;
  beforeAll(async () => {
    const { store, correct } = await openArchive();
    await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
    await correct({ op: 'mask', selection: { quote: 'The rent of Edith Pryor is overdue.' } });
    for (const quote of ['Søren Ågård', 'Aino Lahti', '14 Orchard Row']) await putArchiveMask(store, quote, 'A');
    isMasked = await maskTestFor(await assumeProtected(store));
  });

  it.each([
    'Committee on the case of Dexter Oakes',
    'OAKES, Dexter',
    'D. Oakes',
    'Dexter Okes',
    'dexter-oakes',
    'The Oakes inquiry',
    'Guardian of Edith Pryor',
    'Udvalget for Soeren Aagaards bo',
    'Aino Lahden työryhmä',
    'Tenants of 14 Orchard Row',
    'Case of SSN 777 77 7777',
  ])('is withheld: %s', (text) => expect(isMasked(text)).toBe(true));

  it.each(['Rent Committee', 'Ben Oakes', 'Orchard Committee', 'Edith Marlow', 'Treasurer', '2031-03-04'])(
    'stays public: %s',
    (text) => expect(isMasked(text)).toBe(false),
  );
});

it('keeps masked names out of the public catalogue until the mask is undone', async () => {
  const { store, correct } = await openArchive();
  const [full, file] = [path.join(scratchFolder(), 'full.sqlite'), path.join(scratchFolder(), 'public.sqlite')];
  await updateCatalogue({ store, file: full });
  const [body = '', person = ''] = reading(full, (db) =>
    ['bodies', 'people'].map((table) => String(db.prepare(`SELECT id FROM ${table}`).get()?.id)),
  );
  for (const request of [
    { subject: 'body', targets: [body], name: 'Gate Committee', organization: 'Friends of Dexter Oakes' },
    { subject: 'person', targets: [person], name: 'Dexter Oakes' },
  ] as const)
    await appendEdit(
      store,
      reading(full, (db) => editFor(db, { action: 'rename', ...request })),
    );
  const published = async (): Promise<string> => {
    await updateCatalogue({ store, file, public: (await assumeProtected(store)).checked });
    return reading(file, (db) =>
      JSON.stringify(['bodies', 'people', 'meetings'].map((table) => db.prepare(`SELECT * FROM ${table}`).all())),
    );
  };
  expect(await published()).toMatch(/Friends of Dexter Oakes.*"name":"Dexter Oakes"/u);
  await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
  expect(await published()).not.toMatch(/oakes/iu);
  expect(await published()).toContain('Gate Committee');
  await correct({ op: 'undo' });
  expect(await published()).toContain('Friends of Dexter Oakes');
});

it('leaves out an edit with other masked text, and all typed text while a mask is unknown', async () => {
  const { store, correct } = await openArchive();
  await correct({ op: 'mask', selection: { quote: 'Dexter Oakes' } });
  const edits: NewEdit[] = [
    { subject: 'roster', action: 'set-office', targets: [], office: 'Guardian of Dexter Oakes' },
    { subject: 'roster', action: 'set-office', targets: [], office: 'Treasurer' },
    { subject: 'matter', action: 'settle', targets: [] },
  ];
  for (const edit of edits) await appendEdit(store, edit);
  const checked = await assumeProtected(store);
  expect(await readPublicEdits(checked)).toMatchObject({
    edits: edits.slice(1),
    withheld: ['Guardian of Dexter Oakes'],
  });
  expect((await readPublicEdits({ ...store, checked: nothingChecked })).edits).toMatchObject(edits.slice(2));
  await store.delete((await keysIn(store)).find((key) => key.includes('/input.')) ?? '');
  expect((await readPublicEdits(checked)).edits).toMatchObject(edits.slice(2));
});
