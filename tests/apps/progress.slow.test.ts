// Commands that go through a whole archive say what they are doing, also without a terminal.
import path from 'node:path';
import { expect, it } from 'vitest';
import { inventedMeeting, putRecord } from '#bench/invented-archive.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { testFolder } from '../catalogue/archive.ts';
import { minutebook } from './command.ts';

it('shows the steps of building the catalogue, of masking and of publishing', async () => {
  const store = await openFolderStore(testFolder(), { create: true });
  for (let seed = 0; seed < 50; seed++) {
    const record = inventedMeeting(seed);
    putRecord(store.place, { ...record, items: record.items.slice(2, 3) }, buildWith(defaultConfiguration).version);
  }
  const stderrOf = async (...args: string[]) => {
    const { code, stderr } = await minutebook([...args, '--store', store.place]);
    expect(code, stderr).toBe(0);
    return stderr;
  };
  const site = ['--out', path.join(testFolder(), 'site'), '--unreviewed', '--no-pdf'];
  expect(await stderrOf('publish', ...site)).toMatch(
    /Adding 50 documents to the catalogue.*Linking.*Reading records.*Linking.*pages.*downloads.*search index.*into place/su,
  );
  expect(await stderrOf('catalogue', '--rebuild')).toMatch(/^Adding 50 documents to the catalogue.*Linking.*built/su);
  expect(await stderrOf('catalogue', '--rebuild', '--quiet')).toBe('');
  expect(await stderrOf('masks', 'add', 'Xylia Quartz')).toContain('Searching 50 files');
});
