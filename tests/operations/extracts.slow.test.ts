// Masks and closures pass between an extract and its own item of the minutes, and leave the other items public.
import { describe, expect, it } from 'vitest';
import { mask, openArchive } from './archive.ts';

const heading = ['Thornwick Parish Council', 'Minutes of the meeting held on 9 January 2024'];
const formula = 'Resolved that the report of the clerk be received and that the recommendation in it be approved.';
const items = [
  ['!1. Allotments', 'A letter from Hester Quill about the hedge was read.', formula],
  ['!2. Bus shelter', 'Three estimates had come from local painters.', formula],
  ['!3. Caretaker', 'He is given a final reprimand.', formula],
];
const minutes = [...heading, 'Present: Maud Ferris (Chair), Owen Tarrant, Priya Nandy', ...items.flat()];
const words = ['hedge', 'painters', 'reprimand'];

async function archiveOf(whole: string[] | null, extracts = items) {
  const archive = await openArchive();
  const main = whole && (await archive.add(whole));
  const ids = await Array.fromAsync(extracts, (lines) => archive.add([...heading, ...lines]));
  /** For each document, the items that the public can read. */
  const shown = () =>
    Array.fromAsync([main ?? [], ids].flat(), async (id) => {
      const view = await archive.published(id);
      return words.filter((word) => view.includes(word)).join(' ');
    });
  return { ...archive, main: main ?? '', ids, shown };
}

const closedItemThree = ['hedge painters', 'hedge', 'painters', ''];

describe('beside the whole minutes', () => {
  it('closing an extract closes its item alone', async () => {
    const archive = await archiveOf(minutes);
    await archive.correct(archive.ids[2] ?? '', { op: 'close', fact: 'i1' });
    expect(await archive.shown()).toEqual(closedItemThree);
  });

  it('closing an item closes its extract alone', async () => {
    const archive = await archiveOf(minutes);
    await archive.correct(archive.main, { op: 'close', fact: 'i3' });
    expect(await archive.shown()).toEqual(closedItemThree);
  });

  it.each(['minutes', 'extract'])('an item that only the %s mark as closed is closed in both', async (which) => {
    const marked = (lines: string[]) => lines.map((line) => line.replace('Caretaker', 'Caretaker (confidential)'));
    const archive = await (which === 'minutes' ? archiveOf(marked(minutes)) : archiveOf(minutes, items.map(marked)));
    expect(await archive.shown()).toEqual(closedItemThree);
  });

  const confidential = ['CONFIDENTIAL - NOT FOR PUBLICATION', ...minutes];
  const exclusion = 'Resolved that the press and public be excluded for the remainder of the meeting.';

  it.each([
    ['a wholly closed document', confidential, ['', '', '', '']],
    ['the items after an exclusion', minutes.toSpliced(9, 0, exclusion), closedItemThree],
    ['a possibly closed item', [...minutes, 'The details were discussed in closed session.'], closedItemThree],
  ])('the extracts of %s are withheld like their items', async (_, whole, expected) => {
    expect(await (await archiveOf(whole)).shown()).toEqual(expected);
  });

  it('a closed edition leaves public the extracts of what the open edition shows', async () => {
    const archive = await archiveOf(confidential);
    await archive.add(minutes.slice(0, -3));
    expect(await archive.shown()).toEqual(['', 'hedge', 'painters', '']);
  });

  it('an extract is closed by a draft although the approved minutes omit its item', async () => {
    const archive = await archiveOf(['DRAFT', ...minutes.with(9, '!3. Caretaker (confidential)')]);
    await archive.add(minutes.slice(0, -3));
    expect(await archive.shown()).toEqual(closedItemThree);
  });

  it('closing an extract closes a fuller extract of the same item', async () => {
    const named = ['!3. Caretaker', 'Resolved that a reprimand be noted.'];
    const archive = await archiveOf([...minutes.slice(0, -3), ...named], [...items, named]);
    await archive.correct(archive.ids[3] ?? '', { op: 'close', fact: 'i1' });
    expect(await archive.shown()).toEqual([...closedItemThree, '']);
  });

  it.each(['minutes', 'extract'])('a mask in the %s is in both, and withholds nothing', async (which) => {
    const archive = await archiveOf(minutes);
    await archive.correct(which === 'minutes' ? archive.main : (archive.ids[0] ?? ''), mask('Hester Quill'));
    await archive.correct(archive.main, mask('Priya Nandy'));
    expect(await archive.shown()).toEqual([words.join(' '), ...words]);
    expect(await archive.published()).not.toMatch(/Quill|Nandy/);
  });

  it('an extract is withheld if the words masked in its item are not found in it', async () => {
    const reworded = items.map((lines) => lines.map((line) => line.replace('Hester Quill', 'the miller')));
    const archive = await archiveOf(minutes, reworded);
    await archive.correct(archive.main, mask('Hester Quill'));
    expect(await archive.shown()).toEqual([words.join(' '), '', 'painters', 'reprimand']);
  });
});

it('without the minutes, extracts share their masks but not their closures', async () => {
  const archive = await archiveOf(
    null,
    items.with(1, ['!2. Bus shelter', 'Hester Quill knows two painters.', formula]),
  );
  await archive.correct(archive.ids[0] ?? '', mask('Hester Quill'));
  await archive.correct(archive.ids[2] ?? '', { op: 'close', fact: 'i1' });
  expect(await archive.shown()).toEqual(['hedge', 'painters', '']);
  expect(await archive.published()).not.toContain('Quill');
});

it('does not take an extract for the file of a closed item that mentions its title', async () => {
  const shelter = ['!2. Shelter at the Millbrook crossroads', 'Three estimates had come from local painters.', formula];
  const caretaker = ['!3. Caretaker', 'He gets a reprimand, see Shelter at the Millbrook crossroads.', formula];
  const archive = await archiveOf(null, [shelter, caretaker]);
  await archive.correct(archive.ids[1] ?? '', { op: 'close', fact: 'i1' });
  expect(await archive.shown()).toEqual(['painters', '']);
});
