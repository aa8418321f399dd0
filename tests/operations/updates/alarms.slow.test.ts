// An update says what its outputs lack, for as long as they do.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import type { PushSummary } from '#exports/push/push.ts';
import { problemsOfData } from '#operations/updates/output-problems.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import { clerkIn, meetings } from './clerk.ts';

it('fails while the website lacks a file without an answer, or a stored output is damaged', async () => {
  const { at, must, run, save, update } = clerkIn();
  await save('web/1.pdf', meetings.december);
  await must('import', 'web', '--already-public', '--ocr', 'never');
  await must('publish', '--out', 'site', '--no-pdf');
  await save('office/2.pdf', meetings.january);
  await must('import', 'office', '--ocr', 'never');
  expect(await update()).toMatchObject({ code: 8, problems: ['new unanswered'] });
  expect(await run('update', '--quiet')).toMatchObject({ code: 8, stderr: expect.stringContaining('Left out 1') });
  await must('publication', 'office', '--needs-approval');
  const { code, problems, outputs } = await update();
  expect([code, problems]).toEqual([0, []]);

  for (const file of fs.globSync(at('minutes-store/updates/places', outputs[0]?.id ?? '', '*')))
    fs.writeFileSync(file, '{');
  expect(await run('update', '--quiet')).toMatchObject({ code: 10, stderr: expect.stringContaining('is damaged') });
});

it('counts an index as behind also for documents that this push has not sent', () => {
  const codesWith = (document: object, summary = {}) =>
    problemsOfData(summary as PushSummary, { one: document } as unknown as Checked).map(
      ({ code, isAlarm }) => isAlarm && code,
    );
  for (const document of [{ isStale: true }, { hold: 'outdated' }, { hold: 'damaged' }])
    expect(codesWith(document)).toEqual(['behind']);
  expect(codesWith({ hold: 'superseded', isStale: true })).toEqual([]);
  expect(codesWith({}, { unanswered: 2 })).toEqual(['unanswered']);
});
