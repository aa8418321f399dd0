// A stored page whose redacted region an earlier release did not read.
import { hash } from 'node:crypto';
import { expect, it } from 'vitest';
import { missedRedactions } from '#pipeline/readers/formats/transcriptions/missed-redactions.ts';
import { packed } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { parseTranscription } from '#pipeline/readers/formats/transcriptions/sandboxed/parse.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import { coords, head, pageFile } from './page-files.ts';

const file = pageFile(
  head,
  `<UnknownRegion custom="regionType {type:Blackening;}">${coords(1, 2, 3, 4)}</UnknownRegion>`,
);

it.each([
  ['lacks', pageFile(head), [[7, [[1, 2, 3, 4]]]]],
  ['has', file, []],
])('compares its file with a page that %s the area', async (_, parsed, missed) => {
  const [store, sha256] = [openMemoryStore(), hash('sha256', file)];
  const json = JSON.stringify(parseTranscription(Buffer.from(parsed))?.pages[0]);
  const { entry, bytes } = packed({ page: 7, name: '7.xml', sha256, format: 'page', producer: null }, json);
  await store.putIfAbsent(keys.transcriptionFile(sha256, sha256), Buffer.from(file));
  await store.putIfAbsent(keys.transcribedPage(sha256, entry.content), bytes);
  expect([...(await missedRedactions(store, sha256, [entry]))]).toEqual(missed);
});
