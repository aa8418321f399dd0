// The frozen store 0.11.0-reread (see fixtures/stores/README.md). These expectations must hold for every later release.
import { expect, it } from 'vitest';
import { cliFor, copyFrozen, newFolder } from './frozen-store.ts';
import { expectEditsHold, readWorn } from './worn-scan.ts';

it('keeps the readings of the second engine, and takes corrections, on a machine without its models', async () => {
  const folder = copyFrozen('0.11.0-reread');
  const { json, upgrade } = cliFor(folder, { MINUTEBOOK_OCR_MODELS: newFolder() });
  // The limit gives the record a new version even in the release that wrote it.
  await upgrade('0.11.0-reread');
  await json('corrections', 'clear', (await readWorn(folder)).record.id);
  const { record } = await readWorn(folder);
  expect(record.extraction.coverage.secondEnginePages).toEqual([1, 2]);
  expect(record.review?.clearance).toBe('cleared');
  await expectEditsHold(folder);
  expect(await json('verify')).toMatchObject({ faults: [] });
});
