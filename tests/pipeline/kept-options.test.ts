import { expect, it } from 'vitest';
import { keptOptions } from '#pipeline/stages/edits/kept-options.ts';
import { storeOptions } from '#pipeline/stages/edits/stored-options.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';

it('keeps the languages and --no-split of a file that failed, but not what may have caused that', async () => {
  const store = openMemoryStore();
  const kept = { ocrLanguages: ['fin'], split: false } as const;
  const imported = resolveConfiguration({ ...kept, ocr: 'never', limits: { pages: 1 } });
  await storeOptions(store, buildWith(imported), imported);
  const result = { version: buildWith(imported).version } as never;
  const optionsOf = keptOptions(store, {});
  expect(await optionsOf({ pending: null, record: null, failure: result })).toEqual(resolveConfiguration(kept));
  expect(await optionsOf({ pending: null, record: result, failure: null })).toEqual(imported);
});
