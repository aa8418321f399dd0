// Which files are versions of one meeting by what they print, which of them counts, and how a person joins meetings.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { revisionOf } from '#catalogue/links/papers/names.ts';
import { fillFolder, makePdf } from '../apps/command.ts';
import { openOffice, order, put, run, versions } from './revisions.ts';

const anonymous = { resident: 'Somebody' };

it.each([
  ['minutes (corrected).pdf', 'minutes v2.pdf'],
  ['Minutes_Rev3.pdf', 'minutes v2.pdf'],
  ['Referat rettet.pdf', 'Referat.pdf'],
  ['Protokoll_korrigierte Fassung.pdf', 'Protokoll.pdf'],
  ['signed/march.pdf', 'unsigned/march.pdf'],
  ['Minutes.pdf', 'Minutes to be approved.pdf'],
  ['Minutes.pdf', 'Minutes (not signed).pdf'],
  ['Referat.pdf', 'Referat ikke underskrevet.pdf'],
  ['Minutes redacted.pdf', 'Minutes final v2.pdf'],
  ['Minutes.pdf', 'Minutes un-redacted.pdf'],
])('takes the name %s for later than %s', (later, earlier) => {
  expect(revisionOf(later)).toBeGreaterThan(revisionOf(earlier));
});

it.each(['name', 'time'])('lets the shorter of two that come together count for its %s', async (sign) => {
  await using office = await openOffice();
  await office.save('a.pdf');
  await office.save(sign === 'name' ? 'a amended.pdf' : 'b.pdf', anonymous);
  if (sign === 'time') fs.utimesSync(path.join(office.folder, 'a.pdf'), 1e9, 1e9);
  expect(await office.import()).not.toHaveProperty('unordered');
  expect(await office.published()).toMatch(/^(?!.*Quill).*Somebody/s);
});

it('publishes neither of two that nothing orders, and fails until a person has chosen', async () => {
  await using office = await openOffice();
  await office.save('other.pdf', { subject: 'pond', day: '5 March 2024', resident: 'Ivo Marsh' });
  await office.save('a.pdf');
  const id = await office.save('b.pdf', anonymous);
  for (const args of [
    ['import', office.folder, '--already-public'],
    ['import', office.folder],
    ['update', '--quiet'],
  ])
    expect(await run(office, ...args)).toMatchObject({ code: 8, stderr: expect.stringContaining('neither is public') });
  expect(await office.published()).toMatch(/^(?!.*rafters).*ducks/s);
  const named = { code: 8, stderr: expect.stringMatching(/(?=.*a\.pdf)(?=.*b\.pdf).*neither is public/) };
  expect(await run(office, 'publish', '--no-pdf', '--out', office.site)).toMatchObject({
    ...named,
    stdout: expect.stringContaining('nothing tells which is later'),
  });
  const exported = (to: string, ...more: string[]) =>
    run(office, 'export', '--to', to, '--out', `${office.site}-${to}`, '--no-remember', ...more);
  expect(await exported('csv', '--all')).toMatchObject({ code: 0 });
  for (const to of ['json', 'csv', 'oparl', 'meilisearch'])
    expect(await exported(to, '--public'), to).toMatchObject(named);
  expect(fs.readFileSync(`${office.site}-csv/export.json`, 'utf8')).not.toContain('a.pdf');
  expect(await exported('json', '--until', '2024-03')).toMatchObject({ code: 0 });
  expect(await versions(office, id)).toMatchObject({ isUnordered: true });
  await order(office, 'order', id);
  expect((await run(office, 'update')).code).toBe(0);
  expect(await office.published()).toMatch(/^(?!.*Quill).*Somebody/s);
});

it('counts many meetings without an order in the summary of an import', async () => {
  await using office = await openOffice();
  await fillFolder(office.folder, 40);
  const { code, stderr } = await run(office, 'import', office.folder, '--quiet');
  expect([code, stderr]).toEqual([8, expect.stringMatching(/\d+ meetings not public until a version is chosen/)]);
});

it('keeps two committees apart that share their members and all but one decision', async () => {
  await using office = await openOffice();
  await office.save('a.pdf', { committee: 'Highway Committee', remark: 'RESOLVED to replace the culvert.' });
  await office.import();
  await office.save('b.pdf', { committee: 'Cemetery Committee', remark: 'RESOLVED to repaint the railings.' });
  await office.import();
  expect(await office.published()).toMatch(/^(?=.*culvert).*railings/s);
  expect(await office.values('SELECT count(same_day_as) FROM meetings')).toEqual([1]);
});

it('keeps two committees apart whose only difference is a motion', async () => {
  await using office = await openOffice();
  for (const [body, aim] of Object.entries({ Highway: 'replace the culvert', Cemetery: 'repaint the railings' })) {
    const motion = (what: string) => `Motion by Councilman Crane, seconded by Councilman Tarbell, to ${what}.`;
    const lines = [
      ...['Town of Hollis Gap', `${body} Committee Meeting Minutes`, 'March 4, 2024'],
      'Present: Supervisor Ann Ledyard, Councilman Roy Tarbell, Councilman Ed Crane',
      ...['1. Call to order', 'Supervisor Ledyard called the meeting to order in the Town Barn.'],
      ...['2. Approval of minutes', motion('approve the minutes'), 'Motion carried 3-0.'],
      ...['3. Public comment', 'Nobody wished to speak, and no letters had been received by the clerk.'],
      ...['4. New business', motion(aim), 'Motion carried 3-0.'],
    ];
    put(office, `${body}.pdf`, await makePdf([{ lines }]));
    await office.import();
  }
  expect(await office.values('SELECT sum(preferred) FROM meetings')).toEqual([2]);
});

it('joins a draft under the heading of another committee with minutes that only leave out a name', async () => {
  await using office = await openOffice();
  await office.save('a.pdf', { kind: 'Draft minutes', committee: 'Planning Committee' });
  await office.import();
  await office.save('b.pdf', { committee: 'Finance Committee', ...anonymous });
  await office.import();
  expect(await office.published()).toMatch(/^(?!.*Quill).*Somebody/s);
});

it('reports two without an order that spell their body differently', async () => {
  await using office = await openOffice();
  await office.save('a.pdf', { committee: 'Highway Committee' });
  await office.save('b.pdf', { committee: 'Highways Committee', ...anonymous });
  expect((await office.import()).unordered).toHaveLength(1);
});

it.each(['correction', 'metadata'])('joins minutes by the date that they print, despite a %s', async (how) => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  if (how === 'metadata') await office.archive.metadata({ id: old, set: { date: '2024-11-12' } });
  else await office.archive.correct(old, [{ op: 'set', fact: 'date', values: { value: '2024-11-12' } }]);
  const id = await office.save('signed.pdf', { sum: 1450 });
  await office.import();
  const draft = await office.save('draft.pdf', { kind: 'Draft minutes', sum: 1300 });
  await office.import();
  expect([await office.dates(), await order(office, id)]).toEqual([['2024-11-12'], [draft, old, id]]);
});

it('joins two meetings, undoes a take-out, and passes on a given date at once', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf', { kind: 'Approved minutes' });
  await office.import();
  const id = await office.save('a.pdf', anonymous);
  await office.import();
  expect(await versions(office, 'take-out', id)).toMatchObject({ apart: [{ id: old }] });
  expect(await versions(office, 'join', id, old)).toMatchObject({ versions: [{ id: old }, { id }], apart: [] });
  expect((await run(office, 'versions', 'join', id, old)).stderr).toContain('one meeting already');

  const draft = await office.save('b.pdf', { kind: 'Draft minutes', day: '14 January 2025', subject: 'pond' });
  const signed = await office.save('c.pdf', {
    day: '14 January 2025',
    subject: 'clock',
    sum: 90,
    resident: 'Ivo Marsh',
    closed: '10.15 pm',
  });
  await office.import();
  await office.archive.metadata({ id: draft, set: { date: '2025-01-21' } });
  expect(await office.dates()).toHaveLength(3);
  expect(await order(office, 'join', signed, draft, '--yes')).toEqual([draft, signed]);
  expect((await run(office, 'query', 'SELECT max(date) FROM held_meetings')).stdout).toContain('2025-01-21');
});
