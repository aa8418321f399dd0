import fs from 'node:fs';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { fillFolder, minutebook } from '../../apps/command.ts';
import { startS3 } from '../../servers/s3.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, filesOf } from './publishing.ts';

afterAll(removeFolders);

it('publishes an S3 store with its PDFs', async () => {
  const s3 = await startS3('minio');
  onTestFinished(async () => {
    await s3.kill();
    fs.rmSync(s3.folder, { recursive: true, force: true });
  });
  const [inbox, out, cache] = [emptyFolder(), emptyFolder(), emptyFolder()];
  const run = (...args: string[]) =>
    minutebook([...args, '--store', 's3://minutes/site', '--json'], inbox, {
      ...s3.environment,
      XDG_CACHE_HOME: cache,
    });
  await fillFolder(inbox, 1);
  expect((await run('import', inbox)).code).toBe(0);
  expect(JSON.parse((await run('publish', '--out', out, '--unreviewed')).stdout)).toMatchObject({ published: 1 });
  expect(filesOf(out, '**/*.pdf')).toHaveLength(1);
  expect(brokenLinks(out)).toEqual([]);
  expect(filesOf(cache, '**/*.site-*')).toHaveLength(1);
});
