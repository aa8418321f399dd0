// A later version may find one meeting where an earlier one found two.
import { expect, it } from 'vitest';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { archiveOf, minutes } from '#tests/assist/samples.ts';
import { fileOf, importFile, keysIn, meetingsIn } from './samples.ts';

/** The second page loses its heading, so that no boundary is detected there any more. */
async function extractAsOne(archive: Awaited<ReturnType<typeof archiveOf>>) {
  const { store } = archive;
  const { document } = fileOf('', [minutes(2031), ['', '', '', ...minutes(2032).slice(3)]]);
  for (const key of await keysIn(store)) if (key.startsWith('pages/')) await store.delete(key);
  await importFile(store, { ...archive, document }, { ...defaultConfiguration, ocr: 'never' });
  return meetingsIn(store);
}

it("joins the meetings under the file's id", async () => {
  const archive = await archiveOf(minutes(2031), minutes(2032));
  expect(await meetingsIn(archive.store)).toHaveLength(2);
  expect((await extractAsOne(archive)).map(({ id }) => id)).toEqual([archive.id]);
});

it('keeps a corrected meeting, with its id and its correction', async () => {
  const archive = await archiveOf(minutes(2031), minutes(2032));
  const ids = (await meetingsIn(archive.store)).map(({ id }) => id);
  await saveCorrection(archive, ids[1] ?? '', { author: 'A', edits: [{ op: 'close', fact: 'i3' }] });
  const meetings = await extractAsOne(archive);
  expect(meetings.map(({ id }) => id)).toEqual(ids);
  expect(meetings[1]?.review).toMatchObject({ status: 'corrected', unanchored: [] });
});
