// A correction is offered wherever else it fits, and is saved and undone there as one batch.
import { beforeAll, expect, it } from 'vitest';
import { checkUpOfStore } from '#catalogue/check-up/check-up.ts';
import { openForReading, type ReadCatalogue } from '#catalogue/database.ts';
import { findOffer } from '#catalogue/look-alikes/offers.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { correctLookAlikes, undoLookAlikes } from '#operations/tasks/look-alikes/batches.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { LookAlike } from '#schemas/edits/look-alikes.ts';
import { mask, openArchive } from './archive.ts';
import { missed, parishMinutes } from './parish.ts';

let [imported, first, second, third] = ['', '', '', ''];
beforeAll(async () => {
  const { add, place } = await openArchive();
  imported = place;
  first = await add(parishMinutes(2021));
  second = await add(parishMinutes(2022));
  third = await add(parishMinutes(2023));
});

async function open() {
  const archive = await openArchive(imported);
  const { store, place } = archive;
  const read: ReadCatalogue = async (use) => {
    using db = openForReading((await updateCatalogue({ store, file: `${place}.sqlite` })).file);
    return use(db);
  };
  const record = async (id: string) => (await readCorrections(store, id)).state.record;
  return {
    ...archive,
    read,
    record,
    outcomes: async (id: string, item: number) =>
      (await record(id)).items[item - 1]?.decisions.map(({ outcome }) => outcome),
    async offered(edit: Edit) {
      const { undoable } = await archive.correct(first, edit);
      return (await findOffer(store, read, { document: first, number: undoable ?? 0 })).lookAlikes;
    },
    remaining: async () => (await findOffer(store, read)).lookAlikes,
    apply: (lookAlikes: LookAlike[], declined: string[] = []) =>
      correctLookAlikes(archive, { batch: { id: '0000000a' }, author: 'Ann', lookAlikes, declined }),
  };
}

const ticked = (found: LookAlike[]) => found.filter(({ sure }) => sure).map(({ document }) => document);
const deletion: Edit = { op: 'delete', fact: 'i1.d1' };
const addition: Edit = { op: 'add', role: 'decision', selection: { quote: missed }, values: { outcome: 'adopted' } };

it('deletes a false decision everywhere, only once, and undoes that together', async () => {
  const archive = await open();
  const found = await archive.offered(deletion);
  expect(ticked(found)).toEqual([second, third]);
  expect(await archive.apply(found)).toEqual({ places: 2, skipped: 0, failed: [] });
  expect(await archive.apply(found)).toEqual({ places: 0, skipped: 2, failed: [] });
  expect(await archive.outcomes(third, 1)).toEqual([]);
  await archive.correct(third, { op: 'review' });
  const undone = await undoLookAlikes(archive, '0000000a', [third, second], 'Ann');
  expect(undone).toMatchObject({ places: 1, failed: [{ document: third }] });
  expect([await archive.outcomes(first, 1), await archive.outcomes(second, 1)]).toEqual([[], ['adopted']]);
  expect(await archive.remaining()).toEqual([]);
});

it('adds a missed decision with the outcome that was chosen afterwards, but not where it was dismissed', async () => {
  const { correct, offered, apply, outcomes } = await open();
  await correct(third, { op: 'dismiss-suggestion', role: 'decision', selection: { quote: missed } });
  await correct(first, addition);
  const found = await offered({ op: 'set', fact: 'i3.d1', values: { outcome: 'postponed' } });
  expect(found).toMatchObject([{ document: second, op: 'add', text: missed, sure: true }]);
  await apply(found);
  expect(await outcomes(second, 3)).toEqual(['postponed']);
});

it('copies the kind of an amount and a role, but no figure or typed text', async () => {
  const { offered, apply, record } = await open();
  await apply(
    await offered({ op: 'set', fact: 'i2.d1', values: { amounts: [{ value: 421, currency: 'GBP', kind: 'fee' }] } }),
  );
  await apply(await offered({ op: 'set', fact: 'p3', values: { role: 'staff', name: 'Typed Name' } }));
  const { items, attendance } = await record(third);
  expect(items[1]?.decisions[0]?.amounts).toMatchObject([{ value: 423, kind: 'fee' }]);
  expect(attendance[2]).toMatchObject({ name: 'Priya Nandy', role: 'staff' });
});

it('does not tick an absence, or a similar wording', async () => {
  const { offered, add } = await open();
  const absences = await offered({ op: 'set', fact: 'p2', values: { status: 'excused' } });
  expect(absences.map(({ sure }) => sure)).toEqual([false, false]);
  const other = await add(parishMinutes(2024).map((line) => line.replace('pond gets its', 'pond never gets its')));
  const found = await offered(addition);
  expect([ticked(found), found.at(-1)?.document]).toEqual([[second, third], other]);
});

it('overwrites no fact that a person has checked, even after the list was made', async () => {
  const { offered, apply, correct, remaining } = await open();
  const found = await offered({ op: 'set', fact: 'i1.d1', values: { outcome: 'noted' } });
  await correct(second, { op: 'accept', fact: 'i1.d1' });
  expect(await remaining()).toEqual([]);
  await correct(third, { op: 'review' });
  expect(await apply(found)).toEqual({ places: 0, skipped: 2, failed: [] });
});

it('leaves hidden text, and the outline around it, as it is', async () => {
  const { offered, apply, correct, published } = await open();
  const found = [...(await offered(addition)), ...(await offered({ op: 'merge', fact: 'i2' })).slice(0, 1)];
  await correct(second, { op: 'close', fact: 'i3' });
  await correct(third, mask('weeding'));
  const before = await published();
  expect(await apply(found)).toEqual({ places: 0, skipped: 3, failed: [] });
  expect(await published()).toBe(before);
});

it('offers all corrections for a later import as one entry, without the places that were declined', async () => {
  const { offered, apply, add, remaining, store, read } = await open();
  await apply(await offered(deletion));
  await apply(
    [],
    (await offered(addition)).map(({ id }) => id),
  );
  const later = await add(parishMinutes(2025));
  expect((await checkUpOfStore(store, read)).lookAlikes).toBe(2);
  expect(await remaining()).toMatchObject([
    { document: later, op: 'delete' },
    { document: later, op: 'add' },
  ]);
});

it('ticks a chair only where the same words give the office', async () => {
  const { add, correct, remaining } = await open();
  const withoutChair = (year: number, line: string) =>
    add(parishMinutes(year, line).map((each) => each.replace(' (Chair)', '')));
  const example = await withoutChair(2024, 'As ever Owen Tarrant rang the bell.');
  const same = await withoutChair(2025, 'As ever Owen Tarrant rang the bell.');
  await withoutChair(2026, 'A letter from Owen Tarrant was lost.');
  await correct(example, { op: 'set', fact: 'p2', values: { role: 'chair' } });
  expect(ticked(await remaining())).toEqual([same]);
});

it('ticks a missed attendee only as a whole entry of the same list', async () => {
  const { add, correct, remaining, apply, record } = await open();
  const withList = (year: number, names: string) => add(parishMinutes(year, `Weeding rota: ${names}`));
  const example = await withList(2024, 'Hale, Quill');
  const same = await withList(2025, 'Quill, Hale');
  await withList(2026, 'Hale, the brother of Quill');
  await correct(example, { op: 'add', role: 'attendee', selection: { quote: 'Quill' } });
  const found = await remaining();
  expect(ticked(found)).toEqual([same]);
  await apply(found);
  expect((await record(same)).attendance.map(({ name }) => name)).toContain('Quill');
});

it('ticks an added vote only once it has a result, and copies that', async () => {
  const { offered, apply, record } = await open();
  const incomplete = await offered({ op: 'add', role: 'vote', selection: { quote: missed } });
  expect(incomplete.map(({ sure }) => sure)).toEqual([false, false]);
  const found = await offered({ op: 'set', fact: 'i3.v1', values: { result: 'pass' } });
  expect(ticked(found)).toEqual([second, third]);
  await apply(found);
  expect((await record(third)).items[2]?.votes).toMatchObject([{ result: 'pass' }]);
});

it('ticks a decision only where its motion ended in the same way', async () => {
  const { add, correct, remaining } = await open();
  const endings = [
    'For: 3. Against: 0.',
    'For: 1. Against: 2.',
    'The motion was lost.',
    'The motion was withdrawn.',
    'Nobody seconded this.',
  ];
  const [carried] = await Array.fromAsync(endings, (ending, i) =>
    add(parishMinutes(2010 + i, 'There was some talk about the ducks.', ending)),
  );
  await correct(first, addition);
  expect(ticked(await remaining())).toEqual([carried, second, third]);
});

it('shows what a bare "Approved" is about', async () => {
  const { add, correct, store, read } = await open();
  const asking = (year: number, thing: string) =>
    add(parishMinutes(year, '!4. Requests', `The scouts asked for ${thing}.`, 'Approved.'));
  const document = await asking(2024, 'a tent');
  await asking(2025, 'a canoe');
  const { undoable } = await correct(document, { op: 'set', fact: 'i4.d1', values: { outcome: 'noted' } });
  const { lookAlikes } = await findOffer(store, read, { document, number: undoable ?? 0 });
  expect(lookAlikes).toMatchObject([{ text: 'Approved.', subject: 'The scouts asked for a canoe.' }]);
});
