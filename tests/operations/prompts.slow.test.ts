// A privacy prompt that recurs is answered once, and opens nothing that the user was not shown.
import { beforeAll, expect, it } from 'vitest';
import { openForReading, type ReadCatalogue } from '#catalogue/database.ts';
import { readLogs } from '#catalogue/look-alikes/logs.ts';
import { listPrompts, openingsIn, placesOfPrompt } from '#catalogue/prompts/prompts.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { undoLookAlikes } from '#operations/tasks/look-alikes/batches.ts';
import { openPlaces, setDismissed } from '#operations/tasks/prompts/answers.ts';
import { contactId } from '#pipeline/jobs/review/corrections/contacts.ts';
import { findMaskSuggestions } from '#pipeline/jobs/review/corrections/mask-suggestions.ts';
import type { PromptPlace } from '#schemas/edits/prompts.ts';
import { openArchive } from './archive.ts';
import { officeMinutes, parishMinutes } from './parish.ts';

let [imported, first, second, third] = ['', '', '', ''];
beforeAll(async () => {
  const { add, place } = await openArchive();
  imported = place;
  first = await add(officeMinutes(2021));
  second = await add(officeMinutes(2022));
  third = await add(officeMinutes(2023, '!5. Caretaker (confidential)', 'Resolved that SECRET be paid.'));
});

async function open() {
  const archive = await openArchive(imported);
  const { store, place } = archive;
  const read: ReadCatalogue = async (use) => {
    using db = openForReading((await updateCatalogue({ store, file: `${place}.sqlite` })).file);
    return use(db);
  };
  const idOf = async (kind: string) => (await listPrompts(store, read)).find((each) => each.kind === kind)?.id ?? '';
  const openings = async () => openingsIn(await readLogs(store, read));
  return {
    ...archive,
    read,
    idOf,
    openings,
    places: async () => placesOfPrompt(store, read, await idOf('closure')),
    asked: async (id: string) => (await findMaskSuggestions(store, id)).suggestions.map(({ text }) => text),
    publicYears: async () => [...new Set((await archive.published()).match(/(?<=price list of )\d+/g))].sort(),
    makePublic: (places: PromptPlace[]) => openPlaces(archive, { id: '0000000a' }, places, 'Ann'),
    undo: async () => undoLookAlikes(archive, '0000000a', (await openings())[0]?.documents ?? [], 'Ann'),
  };
}

it('lists what recurs with its places, and nothing that occurs once', async () => {
  const { store, read, idOf, places } = await open();
  expect((await listPrompts(store, read)).sort((a, b) => a.kind.localeCompare(b.kind))).toMatchObject([
    { kind: 'closure', words: ['Confidential Shredding Company'], places: 3, meetings: 3 },
    { kind: 'phone', words: ['01632 960123'], places: 3, dismissed: false },
  ]);
  expect((await places()).map(({ document }) => document)).toEqual([first, second, third]);
  expect((await places())[0]?.text).toMatch(/Company.*price list of 2021 be adopted\.$/s);
  expect((await placesOfPrompt(store, read, await idOf('phone')))[0]?.text).toContain(
    'office on telephone 01632 960123',
  );
});

it('leaves exactly one value public, also in later imports, until that is undone', async () => {
  const { store, read, add, idOf, asked } = await open();
  const id = await idOf('phone');
  expect(await setDismissed(store, read, id, true)).toBe(3);
  const later = await add(officeMinutes(2024, 'Call telephone 01632-960-123 or telephone 01632 960124.'));
  expect([await asked(first), await asked(later)]).toEqual([[], ['01632 960124']]);
  await setDismissed(store, read, id, false);
  expect(await asked(first)).toEqual(['01632 960123']);
});

it('never dismisses a prompt about a person, nor their number', async () => {
  const { store, read, add, idOf, asked } = await open();
  const illness = 'Mrs Alma Quill, on telephone 01632 960123, suffers from asthma.';
  const ids = await Array.fromAsync([2024, 2025, 2026], (year) => add(officeMinutes(year, illness)));
  expect((await listPrompts(store, read)).map(({ kind }) => kind).sort()).toEqual(['closure', 'phone']);
  await setDismissed(store, read, await idOf('phone'), true);
  await expect(setDismissed(store, read, contactId('Alma Quill'), true)).rejects.toMatchObject({ code: 'bad_args' });
  expect((await findMaskSuggestions(store, ids[0] ?? '')).people).toMatchObject([{ text: 'Alma Quill' }]);
  expect(await asked(ids[0] ?? '')).toEqual(['01632 960123']);
});

it('asks about a dismissed number that a sensitive sentence groups differently', async () => {
  const { store, read, add, idOf, asked } = await open();
  await setDismissed(store, read, await idOf('phone'), true);
  const later = await add(officeMinutes(2024, 'Mrs Alma Quill, on telephone 01632 960 123, suffers from asthma.'));
  expect(await asked(later)).toEqual(['01632 960123']);
});

it('opens only the chosen items, and withholds them again on undo', async () => {
  const { add, places, makePublic, publicYears, published, openings, undo } = await open();
  const listed = await places();
  await add(officeMinutes(2024));
  expect(await makePublic(listed.slice(1))).toEqual({ places: 2, skipped: 0, failed: [] });
  expect(await publicYears()).toEqual(['2022', '2023']);
  expect(await published()).not.toContain('SECRET');
  expect(await openings()).toMatchObject([{ author: 'Ann', places: 2 }]);
  expect(await undo()).toEqual({ places: 2, skipped: 0, failed: [] });
  expect([await publicYears(), await openings()]).toEqual([[], []]);
});

it('withholds an item again although its meeting was reviewed and approved since', async () => {
  const { correct, places, makePublic, publicYears, published, openings, undo } = await open();
  await makePublic(await places());
  await correct(first, { op: 'review', clear: true });
  expect(await undo()).toEqual({ places: 3, skipped: 0, failed: [] });
  expect([await publicYears(), await openings()]).toEqual([[], []]);
  expect(await published(first)).toContain('Duck pond');
});

it('skips an item that a person has closed, or whose meeting was approved after it was listed', async () => {
  const { correct, places, makePublic, publicYears } = await open();
  const listed = await places();
  await correct(first, { op: 'close', fact: 'i2' });
  await correct(second, { op: 'clear' });
  expect(await makePublic(listed)).toMatchObject({ places: 1, skipped: 2 });
  expect(await publicYears()).toEqual(['2023']);
});

it('offers no item of an approved meeting, whose appendices nobody would read again', async () => {
  const { add, correct, places } = await open();
  await correct(await add(officeMinutes(2024)), { op: 'clear' });
  expect((await places()).map(({ document }) => document)).toEqual([first, second, third]);
});

it('withholds an item again in a version that came while it was public', async () => {
  const { store, read, add, makePublic, published, undo } = await open();
  const exclusion = 'Resolved that the press and public be excluded.';
  const secret = 'Resolved that the caretaker be paid a bonus for clearing the snow.';
  const minutes = (year: number, ...closing: string[]) => parishMinutes(year, ...closing, '!4. Caretaker', secret);
  const [draft] = await Array.fromAsync([2024, 2025, 2026], (year) => add(minutes(year, exclusion)));
  const prompts = await listPrompts(store, read, draft);
  const listed = (await Array.fromAsync(prompts, ({ id }) => placesOfPrompt(store, read, id))).flat();
  const chosen = listed.filter(({ document, text }) => document === draft && text.includes('snow'));
  expect(await makePublic(chosen)).toMatchObject({ places: 1 });
  expect(await published(await add(minutes(2024)))).toContain('snow');
  await undo();
  expect(await published()).not.toContain('snow');
});

it('leaves an item withheld that has a second closure, or tells of a person’s circumstances', async () => {
  const { add, places, makePublic, publicYears } = await open();
  const inserted = (year: number, at: string, line: string) =>
    officeMinutes(year).flatMap((each) => (each.includes(at) ? [each, line] : each));
  const excluded = await add(inserted(2024, 'telephone', 'Resolved that the press and public be excluded.'));
  const personal = await add(inserted(2025, 'price list', 'Mrs Alma Quill suffers from asthma.'));
  const listed = await places();
  expect(listed.map(({ document }) => document)).toEqual([first, second, third, personal]);
  const misplaced = listed.slice(0, 1).map((place) => ({ ...place, document: excluded }));
  expect(await makePublic([...listed, ...misplaced])).toMatchObject({ places: 3, skipped: 2 });
  expect(await publicYears()).toEqual(['2021', '2022', '2023']);
});
