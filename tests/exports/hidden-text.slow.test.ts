import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hiddenSentences, hiddenText } from '#fixtures/hostile/hidden.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { minutebook } from '../apps/command.ts';
import { emptyFolder, everyWord, exported, publicFormats, removeFolders } from './exporting.ts';

afterAll(removeFolders);

describe('minutes with hidden sentences, read from their PDF', () => {
  let store: Store;
  beforeAll(async () => {
    const folder = emptyFolder();
    fs.writeFileSync(path.join(folder, 'hidden.pdf'), hiddenText());
    const { code } = await minutebook([
      'import',
      path.join(folder, 'hidden.pdf'),
      '--store',
      path.join(folder, 'store'),
      '--quiet',
    ]);
    expect(code).toBe(0);
    store = await openFolderStore(path.join(folder, 'store'), { create: false });
  });

  it.each(publicFormats.filter((name) => name !== 'parquet'))('go to %s without any of them', async (format) => {
    const result = await exported(store, format, { onlyPublic: true });
    expect(result.summary.documents).toBe(1);
    const words = await everyWord(format, result);
    const hidden = hiddenSentences.map(({ text }) => text).flatMap((text) => [text, text.split(' ')[0] ?? text]);
    expect(hidden.filter((text) => words.includes(text))).toEqual([]);
  });
});
