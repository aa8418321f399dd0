// A bucket as a source, with the store on MinIO too.
import fs from 'node:fs';
import { zipSync } from 'fflate';
import { Client } from 'minio';
import { expect, it, onTestFinished } from 'vitest';
import { docx, paragraph, run as textRun } from '#tests/pipeline/formats/documents.ts';
import { startS3 } from '#tests/servers/s3.ts';
import { minutes, pdfOf } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

it('imports the new and changed objects of a prefix, and respects the lease of another machine', async () => {
  const s3 = await startS3('minio');
  onTestFinished(() => s3.kill().then(() => fs.rmSync(s3.folder, { recursive: true, force: true })));
  const client = new Client({ ...s3.service, endPoint: '127.0.0.1', port: s3.port, useSSL: false });
  await client.makeBucket('scans');
  const put = (key: string, bytes: Uint8Array) => client.putObject('scans', key, Buffer.from(bytes));
  const environment: Record<string, string> = { ...s3.environment, MINUTEBOOK_STORE: 's3://scans/store' };
  const { at, must, run, update, column } = clerkIn(environment);
  environment.XDG_CACHE_HOME = at('cache');
  await put('in/december.pdf', (await pdfOf(meetings.december)).bytes);
  await put('in/later.zip', zipSync({ 'january.pdf': (await pdfOf(meetings.january)).bytes }));
  await must('import', 's3://scans/in/', '--already-public', '--ocr', 'never');
  expect(await update()).toMatchObject({ code: 0, states: 'unchanged' });

  await put('in/february.pdf', (await pdfOf(meetings.february)).bytes);
  await client.removeObject('scans', 'in/december.pdf');
  expect(await update()).toMatchObject({ sources: [{ count: 1, problems: [{ code: 'gone', path: 'december.pdf' }] }] });
  expect(await column('SELECT date FROM held_meetings ORDER BY 1')).toEqual(['2024-12-10', '2025-01-14', '2025-02-11']);

  await put('in/closed/march.pdf', (await pdfOf({ day: '11 March 2025', subject: 'pond' })).bytes);
  await update();
  await must('publication', 's3://scans/in/closed', '--needs-approval');
  await put('in/closed/april.pdf', (await pdfOf({ day: '8 April 2025', subject: 'clock' })).bytes);
  await put('in/may.pdf', (await pdfOf({ day: '13 May 2025' })).bytes);
  await update();
  const waiting = "SELECT name FROM documents WHERE publication_answer IS NOT 'already-public' ORDER BY 1";
  expect(await column(waiting)).toEqual(['april.pdf', 'march.pdf']);

  const lines = minutes({ day: '10 June 2025', subject: 'clock' });
  await put('in/june.docx', docx(lines.map((line) => paragraph(textRun(line))).join('')));
  await put('in/~$june.docx', Buffer.from('The owner of an open file.'));
  expect(await update()).toMatchObject({ code: 0, sources: [{ count: 1 }] });
  expect(await column('SELECT max(date) FROM held_meetings')).toEqual(['2025-06-10']);

  const lease = { holder: 'another machine', until: Date.now() + 60_000 };
  await put('store/updates/lease/000000099.json', Buffer.from(JSON.stringify(lease)));
  expect(await run('update')).toMatchObject({ code: 1, stderr: expect.stringContaining('Another update') });
});
