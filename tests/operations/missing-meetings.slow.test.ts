// Meetings whose minutes are approved later, but which the archive lacks.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { coverageOf } from '#catalogue/citations/coverage.ts';
import { openForReading } from '#catalogue/database.ts';
import { makePdf, minutebook } from '../apps/command.ts';
import { minutes, openOffice } from './revisions.ts';

/** The day of each meeting, and the minutes that it approves. */
const series = {
  '9 January 2024': 'the meeting held on 12 December 2023', // before the archive begins
  '12 March 2024': 'the meeting held on 13 February 2024', // missing
  '9 April 2024': 'the meeting held on 11 March 2024', // a misprint
  '14 May 2024': 'the Planning Committee meeting held on 25 April 2024',
  '11 June 2024': 'the meeting held on 14 May 2024', // withheld below
  '10 September 2024': 'the meeting held on 9 July 2024', // in a file that cannot be read
};

it('lists a missing meeting in the check-up and beside counts, until it is dismissed or imported', async () => {
  await using office = await openOffice();
  const save = async (day: string, approved: string) => {
    const lines = minutes({ day, sum: 100 + Number.parseInt(day, 10) });
    lines.splice(3, 3, '1. Minutes', `RESOLVED that the minutes of ${approved} be approved.`);
    fs.writeFileSync(path.join(office.folder, `${day}.pdf`), await makePdf([{ lines }]));
  };
  const run = async (...args: string[]) => (await minutebook([...args, '--store', office.store])).stdout;
  const json = async (...args: string[]) => JSON.parse(await run(...args, '--json'));
  const doubts = async (...more: string[]) =>
    (await json('check-up', ...more)).doubts.filter(({ kind }: { kind: string }) => kind === 'missing-meeting');
  for (const [day, approved] of Object.entries(series)) await save(day, approved);
  fs.writeFileSync(path.join(office.folder, '2024-07-09.pdf'), '%PDF-1.4 cut off');
  await office.import();
  await run('publication', path.join(office.folder, '14 May 2024.pdf'), '--needs-approval');
  expect((await json('decisions', '--public', '--from', '2024-05', '--until', '2024-05')).total).toBe(0);

  const [doubt, ...others] = await doubts();
  expect([doubt.dates, doubt.documents[0].name, others]).toEqual([['2024-02-13'], '12 March 2024.pdf', []]);
  expect(await run('check-up')).toMatch(/lacks the minutes of .* of 2024-02-13/);
  for (const command of [['decisions', '--count-by', 'month'], ['stats'], ['spending']])
    expect(await run(...command)).toMatch(/lacks at least 1 meeting of this period: .* 2024-02-13/);
  for (const command of ['decisions --from 2024-03', 'spending --year 2023', 'decisions --public', 'spending --public'])
    expect(await json(...command.split(' '))).not.toHaveProperty('missingMeetings');
  {
    const { missingMeetings } = await json('stats');
    using db = openForReading(path.join(office.store, 'catalogue.sqlite'));
    const counts = [{}, { from: '2024-03' }].map((scope) => coverageOf(db, [scope], [], missingMeetings));
    expect(counts.map((each) => each.missingMeetings)).toEqual([1, 0]);
  }

  await run('check-up', 'dismiss', doubt.id);
  expect(await doubts()).toEqual([]);
  expect(await json('stats')).not.toHaveProperty('missingMeetings');
  await save('13 February 2024', 'the meeting held on 9 January 2024');
  await office.import({});
  expect(await doubts('--all')).toEqual([]);
});
