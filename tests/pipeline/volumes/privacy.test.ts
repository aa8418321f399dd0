// Changes to a volume that must not open its other meetings.
import { expect, it } from 'vitest';
import { correctedLine } from '#pipeline/jobs/review/corrections/lines.ts';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { findCorrections, withLayout } from '#pipeline/jobs/review/corrections/state.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import { archiveOf, minutes } from '#tests/assist/samples.ts';
import { assumeProtected } from '#tests/protected.ts';
import { fileOf, importFile, keysIn, meetingsIn } from './samples.ts';

const published = async (store: Store) =>
  Array.fromAsync(
    await meetingsIn(store),
    async ({ ref, ...record }) => (await readPublicView(await assumeProtected(store), record, ref.version)).record,
  );

it.each<[Edit, number]>([
  [{ op: 'close', fact: 'i3' }, 0],
  [{ op: 'mask', selection: { quote: 'Dexter Oakes' } }, 0],
  [{ op: 'clear' }, 3],
])('after %j, the meetings of a reflowed volume publish %i items', async (edit, count) => {
  const first = minutes(2031, 'Dexter Oakes wants a gate.');
  const archive = await archiveOf(first, minutes(2032));
  const { store, id } = archive;
  await saveCorrection(archive, id, { author: 'A', edits: [edit] });
  const { document } = fileOf('', [first.slice(0, 8), first.slice(8), minutes(2032)]);
  document.info.typeset = { revised: 'reflowed' };
  for (const key of await keysIn(store)) if (key.startsWith('pages/')) await store.delete(key);
  const rebuild = async () =>
    void (await importFile(store, { ...archive, document }, { ...defaultConfiguration, ocr: 'never' }));
  await rebuild();
  const meetings = await meetingsIn(store);
  expect(meetings.map(({ file }) => file.part?.firstPage)).toEqual([1, 3]);
  const counts = async () => (await published(store)).map((record) => record?.items.length ?? 0);
  expect(await counts()).toEqual([count, count]);
  if (count > 0) return;
  expect(JSON.stringify(await published(store))).not.toMatch(/Dexter|Finch/);
  await saveCorrection({ store, rebuilder: { ...archive.rebuilder, rebuild } }, meetings[1]?.id ?? '', {
    author: 'A',
    edits: [{ op: 'undo' }],
  });
  expect(await counts()).toEqual([0, 3]);
});

it('refuses to correct the marking on a cover away', async () => {
  const store = openMemoryStore();
  const file = fileOf('book.pdf', [['!Minute Book', '', 'Confidential'], minutes(2031), minutes(2032)]);
  for (const word of file.document.pages[0]?.words ?? []) word.line = Number(word.text === 'Confidential');
  await importFile(store, file);
  expect(await published(store)).toEqual([null, null]);
  const source = await withLayout(store, await findCorrections(store, file.id));
  const edit = (quote: string, text: string) => () =>
    source && correctedLine(source, { op: 'line', selection: { quote }, text });
  expect(edit('Confidential', 'Continental')).toThrow('other meetings');
  expect(edit('Confidential', '')).toThrow('other meetings');
  expect(edit('Confidential', 'CONFIDENTIAL')).not.toThrow();
  expect(edit('Minute Book', 'Minute Books')).not.toThrow();
});
