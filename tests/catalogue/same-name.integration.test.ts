// Two S3 servers that each have a store of one name.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { clerkIn, meetings } from '../operations/updates/clerk.ts';
import { startS3 } from '../servers/s3.ts';

it('keeps a catalogue for each, whatever address leads to it, and deletes the one that they shared', async () => {
  const { root, at, save } = clerkIn();
  const shared = at('cache', 'minutebook', `${hash('sha256', 's3://minutes')}.public.sqlite`);
  fs.mkdirSync(at('cache', 'minutebook'), { recursive: true });
  fs.writeFileSync(shared, 'Hester Quill');
  const environments = await Array.fromAsync(['december', 'january'] as const, async (month) => {
    const s3 = await startS3('minio');
    onTestFinished(() => s3.kill().then(() => fs.rmSync(s3.folder, { recursive: true, force: true })));
    const environment = { ...s3.environment, MINUTEBOOK_STORE: 's3://minutes', XDG_CACHE_HOME: at('cache') };
    await save(`${month}/minutes.pdf`, meetings[month]);
    await clerkIn(environment, root).must('import', month, '--already-public', '--ocr', 'never');
    await clerkIn(environment, root).must('catalogue');
    return { ...environment, MINUTEBOOK_S3_ENDPOINT: `http://localhost:${s3.port}` };
  });
  const dates = await Array.fromAsync(environments, (environment) =>
    clerkIn(environment, root).must('query', 'SELECT date FROM meetings', '--format', 'csv', '--no-update'),
  );
  expect(dates.map((text) => text.match(/[\d-]{10}/g))).toEqual([['2024-12-10'], ['2025-01-14']]);
  expect(fs.existsSync(shared)).toBe(false);
});
