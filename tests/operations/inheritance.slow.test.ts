// Masks and closures reach the other versions of a meeting, and the other spellings of a name.
import { expect, it } from 'vitest';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { addArchiveMask, removeArchiveMask } from '#pipeline/jobs/review/archive-masks.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { hasSettledKind } from '#pipeline/stages/edits/kept-kind.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import { draft, mask, openArchive, signed } from './archive.ts';

it('hides in a new version what is hidden in the draft, also after the draft is removed', async () => {
  const archive = await openArchive();
  const old = await archive.add(draft);
  await archive.correct(old, mask('Hester Quill'), mask('Owen Tarrant', false));
  await archive.correct(old, { op: 'close', fact: 'i3' });
  const id = await archive.add(signed);
  expect(await archive.inherit()).toMatchObject([{ id, added: { length: 3 } }]);
  expect(await archive.inherit()).toEqual([]);
  await deleteFile(archive.store, old);
  await archive.add([...signed, '!4. Next meeting', 'The council meets again in February.']);
  await archive.inherit();
  const published = await archive.published();
  expect(published).not.toMatch(/Quill|reprimand|Tarrant said/);
  expect(published).toMatch(/Owen Tarrant had obtained.*meets again|meets again.*Owen Tarrant had obtained/);
});

it('withholds a version in which a mask or a closed item is not found, until a person decides', async () => {
  const archive = await openArchive();
  const reworded = signed.map((line) => line.replace('Hester Quill', 'the lady at the mill'));
  const [old, id] = [
    await archive.add([...draft, '!4. Clerk', 'Her pay was cut by half.']),
    await archive.add(reworded),
  ];
  await archive.correct(old, mask('Hester Quill'));
  await archive.correct(old, { op: 'close', fact: 'i4' });
  await archive.inherit();
  const { corrections, undoable } = (await readCorrections(archive.store, id)).state;
  expect(undoable).toBeNull();
  expect(corrections).toMatchObject(
    ['Hester Quill', '4 Clerk'].map((quote) => ({ inherited: true, changes: [{ unplaced: true, quote }] })),
  );
  for (const { number } of corrections) {
    expect(await archive.published(id)).toContain('"reason":"mask-unanchored"');
    await archive.correct(id, { op: 'undo', number });
    expect(await archive.inherit()).toEqual([]);
  }
  expect(await archive.published(id)).toContain('the lady at the mill');
});

it('closes an item whose marking a copy has lost, but publishes the edition that leaves the item out', async () => {
  const archive = await openArchive();
  await archive.add(draft.map((line) => line.replace('3. Caretaker', '3. Caretaker (confidential)')));
  const ids = [await archive.add(signed), await archive.add(signed.slice(0, -2))];
  await archive.inherit();
  for (const id of ids) expect(await archive.published(id)).toMatch(/^(?!.*reprimand).*shelter/);
});

it('lets only a correction by a person settle the kind of a document', async () => {
  const archive = await openArchive();
  const [old, id] = [await archive.add(draft), await archive.add(signed)];
  await archive.correct(old, { op: 'close', fact: 'i3' });
  await archive.inherit();
  const recordOf = async (which: string) => (await readCorrections(archive.store, which)).state.record;
  const heir = await recordOf(id);
  expect([heir.items[2]?.public, heir.review?.status, hasSettledKind(heir)]).toEqual([false, 'unreviewed', false]);
  expect(hasSettledKind(await recordOf(old))).toBe(true);
});

it('masks the spellings that the catalogue links to a person, for as long as the name is masked', async () => {
  const archive = await openArchive();
  const names = ['Christopher Holm', 'Christopher Holm', 'Chris Holm', 'Christopher'];
  for (const [index, name] of names.entries())
    await archive.add([
      'Thornwick Parish Council',
      `Minutes of the meeting held on 9 January ${2020 + index}`,
      `Present: Maud Ferris (Chair), Owen Tarrant, ${name}, Priya Nandy`,
      '!1. Precept',
      `Resolved that the precept be £${index + 1},000.`,
    ]);
  await addArchiveMask(archive, 'Christopher Holm', 'Ann');
  await archive.inherit();
  expect(await archive.published()).not.toContain('Chris');
  await removeArchiveMask(archive, 'Christopher Holm', 'Ann');
  expect(await archive.published()).toMatch(/^(?=.*"Chris Holm")(?=.*"Christopher")/);
});

it.each([
  ['Allan Birk', 'Alan Birk genvalgt', ['Alan Birk']],
  ['Kim Holm', 'HOLT, Kim was there', ['HOLT, Kim']],
  ['Søren Dam', 'Saren P. Dam og Søren Damms hus', ['Saren P. Dam', 'Søren Damms']],
  ['Allan Birk', 'Alan Berk, A. Berk and Ole Krog', []],
])('asks whether a name that differs from %s by one letter is the same: %s', (quote, text, expected) => {
  const similar = matchesIn(searchable(text), quote, 'da').filter(({ reason }) => reason === 'similar-spelling');
  expect(similar.map(({ start, end }) => text.slice(start, end))).toEqual(expected);
});
