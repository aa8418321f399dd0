// The frozen store 0.11.0-worn (see fixtures/stores/README.md). These expectations must hold for every later release.
import { expect, it } from 'vitest';
import { isCleared } from '#pipeline/public/clearance.ts';
import { testModels } from '../pipeline/ocr/paddle/test-models.ts';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';
import { changeCachedOcr, expectEditsHold, expectInkCovered, readWorn, scrambled } from './worn-scan.ts';

const folder = copyFrozen('0.11.0-worn');
const { json, run, upgrade } = cliFor(folder, { MINUTEBOOK_OCR_MODELS: newFolder() });

it('keeps masks, closures and corrections through `upgrade`', async () => {
  const before = await readWorn(folder);
  expect(isCleared(before.record)).toBe(true);
  expect(await upgrade('0.11.0-worn')).not.toHaveProperty('lostApprovals');
  const after = await readWorn(folder);
  expect(after.ref.version).not.toBe(before.ref.version);
  expect(isCleared(after.record)).toBe(true);
  await expectEditsHold(folder);
  await expectInkCovered(folder);
});

it('keeps them when the words under them are misread or unread, and lets the clearance lapse', async () => {
  changeCachedOcr(folder, (word) => {
    if (/^H.st.r$/.test(word.text)) return [];
    const isEdited = /^(?:W..dl|P.r.gr|B..z.l|Cora|R..d$|Complaint|s.v.n|press|public|excluded|village)/i.test(
      word.text,
    );
    return [isEdited ? scrambled(word) : word];
  });
  // The limit gives the record a new version, as an upgrade would.
  const report = await json('reextract', '--apply', '--jobs', '1', '--limit', 'worker.documentSeconds=998');
  const { record, text } = await readWorn(folder);
  expect(report.lostApprovals).toMatchObject([{ id: record.id, name: 'worn.pdf' }]);
  expect(text).not.toMatch(/W..dl|excluded/);
  expect(record.review?.clearance).toBe('lapsed');
  await expectEditsHold(folder);
  await expectInkCovered(folder);
});

it('names a document that loses its approval in `retry`', async () => {
  const changed = copyFrozen('0.11.0-worn');
  changeCachedOcr(changed, (word) => [/^village/i.test(word.text) ? scrambled(word) : word]);
  const { code, stderr } = await cliFor(changed, { MINUTEBOOK_OCR_MODELS: newFolder() }).run('retry', '--quiet');
  const { record } = await readWorn(changed);
  expect([code, isCleared(record)]).toEqual([0, false]);
  expect(stderr.replaceAll(/\s+/gu, ' ')).toMatch(
    new RegExp(
      `worn.pdf is no longer approved .* new public words on page \\d.* corrections clear ${record.id.slice(0, 12)}`,
    ),
  );
});

it('keeps them with the second engine, whose reading lasts without its models until it is undone', async () => {
  const first = await readWorn(folder);
  const reread = ['reread', first.record.id, '--pages', '1,2', '--jobs', '1'];
  expect(await run(...reread)).toMatchObject({ code: 1, stderr: expect.stringContaining('download-ocr-models') });
  const done = await cliFor(folder, { MINUTEBOOK_OCR_MODELS: testModels() }).json(...reread);
  expect(done.files).toMatchObject([{ pages: [1, 2], problem: null }]);
  const { record, text } = await readWorn(folder);
  expect(record.extraction.coverage.secondEnginePages).toEqual([1, 2]);
  await expectEditsHold(folder);
  await expectInkCovered(folder);

  await json('reextract', '--apply', '--jobs', '1', '--limit', 'worker.documentSeconds=999');
  expect((await readWorn(folder)).text).toBe(text);
  expect(await json('verify')).toMatchObject({ faults: [] });

  await json('corrections', 'undo', record.id);
  expect((await readWorn(folder)).text).toBe(first.text);
  await expectEditsHold(folder);
});
