// An update says what its outputs lack, for as long as they do.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { problemsOfEntries } from '#operations/updates/output-problems.ts';
import { type Absence, countLeftOut } from '#pipeline/public/missing.ts';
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

it('raises an alarm for outdated, damaged and unanswered documents, but not for a choice', () => {
  const alarmsFor = (absence: Absence) =>
    problemsOfEntries(countLeftOut([{ absence }], { isImporting: false, rejected: 0, dismissed: 0 })).map(
      ({ code, isAlarm }) => isAlarm && code,
    );
  for (const absence of ['outdated', 'damaged'] as const) expect(alarmsFor(absence)).toEqual(['behind']);
  for (const absence of ['superseded', 'closed', 'needs-approval'] as const) expect(alarmsFor(absence)).toEqual([]);
  expect(alarmsFor('unanswered')).toEqual(['unanswered']);
});
