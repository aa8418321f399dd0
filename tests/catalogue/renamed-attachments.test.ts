// A user's link to an attachment outlasts a new reading of its name.
import path from 'node:path';
import { expect, it } from 'vitest';
import { paperEditFor } from '#catalogue/links/edits/papers.ts';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { reading, testFolder, updated } from './archive.ts';
import { inventedVersion, keep, section, storeOf } from './invented.ts';
import { linksIn, listing, march, minutesAt, paperAt } from './papers.ts';

const sections = [section('2031-10432 - Boat prices\nPublic Hearing Notice\nSite map', { role: 'attachments' })];
const minutes = (...names: string[]) => minutesAt('m.pdf', march, [listing(1, 'Boats', names, { sections })]);

it.each([
  ['a2', 'a1'],
  ['a3', 'a2'],
])('follows %s to %s if its name and its place have both changed', async (before, after) => {
  const [old, paper] = [minutes('the prices', '2031-10432 - Boat prices', 'Hearing Notice'), paperAt('x.pdf')];
  const store = await storeOf(old, paper);
  const { file } = await updated(store, path.join(testFolder(), 'catalogue.sqlite'));
  const request = { action: 'link', paper: paper.id, target: `${old.id}.i1.${before}` } as const;
  await appendEdit(
    store,
    reading(file, (db) => paperEditFor(db, request)),
  );
  await store.delete(keys.record(old.id, inventedVersion));
  await keep(store, minutes('Boat prices', 'Public Hearing Notice', 'Site map'), '0.1.0-2');
  await updated(store, file);
  expect(linksIn(file)).toEqual([`x.pdf > m.pdf.i1.${after}`]);
});
