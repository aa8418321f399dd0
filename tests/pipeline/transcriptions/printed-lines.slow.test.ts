// Corrections of the text that a PDF has itself.
import { afterAll, afterEach, expect, it } from 'vitest';
import { misreadPdf } from '#fixtures/misread.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { readCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { openRebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { pagePlans } from '#pipeline/public/pdf/page-plans.ts';
import { readPublicMeeting } from '#pipeline/public/pdf/public-pdf.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { removeFolders } from '#tests/exports/exporting.ts';
import { assumeProtected } from '#tests/protected.ts';
import { importedStore } from './stored-book.ts';

const store = await importedStore({ 'minutes.pdf': misreadPdf() }, '--jobs', '1');
const rebuilder = openRebuilder({ store, address: store.place });
afterAll(() => rebuilder.close().then(removeFolders));
const [id = ''] = await Array.fromAsync(currentRecords(store), (found) => found.id);
const save = (edit: Edit) => saveCorrection({ store, rebuilder }, id, { author: 'Edith', edits: [edit] });
const line = (quote: string, text: string) => save({ op: 'line', selection: { quote }, text });
const readPicture = () => save({ op: 'read-picture', page: 1 });

/** The whole text, and the text and image of the public PDF. */
async function shown() {
  const { state, document } = await readCorrections(store, id);
  const { meeting } = await readPublicMeeting(
    await assumeProtected(store),
    state.record,
    document.record?.version ?? '',
  );
  const [plan] = await Array.fromAsync(pagePlans(meeting, async () => () => [1, 0, 0, 1, 0, 0]));
  const published = plan?.lines.flatMap(({ words }) => words.map(({ text }) => text)).join(' ');
  return { text: meeting.layout.text, published, isTypeset: plan?.redactions.scan?.hides === 'all' };
}

afterEach(async () => {
  while ((await readCorrections(store, id)).state.undoable) await save({ op: 'undo' });
});

it('keeps masks and closures when lines are corrected, and does not publish the old image', async () => {
  await save({ op: 'mask', selection: { quote: 'Boh Huhhard' } });
  await line('Huhhard', 'A letter from Robert Smythe was read to the meeting.');
  const { record } = await line('confidential', '2. Staff');
  expect(record.review?.unanchored).toEqual([]);
  const { text, published, isTypeset } = await shown();
  expect(text).toMatch(/from Robert Smythe was .*salary/s);
  expect(published).toContain('A letter from was read to the meeting.');
  expect(published).not.toMatch(/Smythe|salary|Quillfeather/);
  expect(isTypeset).toBe(true);
});

it('reads a page from its picture, and keeps its masks, closures and corrections', async () => {
  await save({ op: 'mask', selection: { quote: 'Boh Huhhard' } });
  await save({ op: 'close', fact: 'i3' });
  await save({ op: 'set', fact: 'i1', values: { title: 'The green' } });
  await line('no longer safe', 'The Clerk reported that the seat is unsafe.');
  const { record, corrections } = await readPicture();
  expect(corrections.at(-1)?.changes).toEqual([{ op: 'set', picture: true, page: 1 }]);
  expect([record.items[0]?.title, record.review?.unanchored]).toEqual(['The green', []]);
  const { text, published, isTypeset } = await shown();
  expect(text).toMatch(/seat is unsafe\.\s+A letter from Bob Hubbard .*bench be repaired at a cost of 380/s);
  expect(text).not.toMatch(/Quillfeather|no longer/);
  expect(published).toContain('A letter from was read');
  expect(published).not.toMatch(/Hubbard|salary|accounts/);
  expect(isTypeset).toBe(true);
  await expect(readPicture()).rejects.toThrow('comes from there already');

  await line('380', 'RESOLVED: that the bench be sold.');
  expect((await shown()).text).toContain('bench be sold');
  await expect(save({ op: 'undo', number: corrections.at(-1)?.number })).rejects.toThrow('Undo them first');
  await save({ op: 'undo' });
  await save({ op: 'undo' });
  expect((await shown()).text).toContain('hencb');
});
