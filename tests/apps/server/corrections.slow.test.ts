// Correcting through the HTTP API, the library and the CLI, with real workers. The tests build on each other.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Edit } from '#schemas/edits/correction.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { openArchive } from '../../../index.ts';
import { makePdf, minutebook } from '../command.ts';
import {
  correct,
  guild,
  openGuildSite,
  post,
  reviewTwoMeetings,
  scoreOf,
  site,
  stateOf,
  upload,
  urlOf,
} from './guild-site.ts';

beforeAll(openGuildSite);
afterAll(() => site.close());

it('saves one of two concurrent edits, and answers the other with a conflict', async () => {
  const { revision, record } = await stateOf(guild[0]);
  const request = (value: string) => ({
    revision,
    author: 'Ann',
    edits: [{ op: 'set', fact: 'location', values: { value } }],
  });
  expect(
    (await site.ask(urlOf(guild[0]), { key: site.key('read'), method: 'POST', body: request('Loft') })).status,
  ).toBe(403);
  expect((await site.ask(urlOf(guild[0]), { key: site.key('public') })).status).toBe(403);
  const answers = await Promise.all(['Hall', 'Quay'].map((value) => post(urlOf(guild[0]), request(value))));
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 409]);
  expect((await post(urlOf(guild[0]), request('Loft'))).json()).toMatchObject({ code: 'conflict' });
  const undone = await correct(guild[0], { op: 'undo' });
  expect(undone).toMatchObject({
    status: 'unreviewed',
    undoable: null,
    corrections: [{ author: 'Ann (a test)', state: 'undone' }, { author: 'a test' }],
  });
  expect(undone.record).toEqual(record);
});

it('adds, moves, removes and restores a boundary without opening closed text', async () => {
  const text = 'The council discussed the matter. Resolved that it be approved.';
  const first = [
    'Minutes of the Parish Council',
    '12 March 2024',
    '1. Bench',
    text,
    '2. Exclusion of the public',
    'Resolved that the press and public be excluded from the meeting.',
  ];
  const id = await upload(
    await makePdf([
      { lines: first },
      { lines: ['3. Salary of the clerk', text] },
      {
        lines: [
          '4. Lease of the field',
          'Resolved that the lease be signed.',
          '5. Tenders',
          'Resolved that the lowest tender be accepted.',
        ],
      },
    ]),
  );
  const lastPage = async (edit: Edit, of = id) => (await correct(of, edit)).record.file.part?.lastPage;
  const second = hash('sha256', `${id}:3:0`);
  expect(await lastPage({ op: 'add-boundary', selection: { quote: 'Lease of the field' } })).toBe(2);
  expect((await stateOf(second)).record.items.map((item) => item.public)).toEqual([false, false]);
  expect(await lastPage({ op: 'move-boundary', edge: 'end', selection: { quote: 'Salary' } })).toBe(1);
  expect(await lastPage({ op: 'undo' })).toBe(2);
  expect(await correct(second, { op: 'remove-boundary', edge: 'start' })).toMatchObject({
    id,
    record: { items: { length: 5 } },
  });
  expect(await lastPage({ op: 'undo' })).toBe(2);
  expect(await correct(second, { op: 'review' })).toMatchObject({
    status: 'reviewed',
    record: { review: { unanchored: [] } },
  });
  expect((await stateOf(id)).status).not.toBe('reviewed');
});

it('corrects through the library', async () => {
  const archive = await openArchive(site.store);
  const { id, revision } = await archive.corrections(guild[3] ?? '');
  const edits: Edit[] = [{ op: 'set', fact: 'location', values: { value: 'Quay' } }];
  expect((await archive.correct(id, edits, { revision })).record.meeting.location).toBe('Quay');
  await expect(archive.correct(id, edits, { revision })).rejects.toMatchObject({ code: 'conflict' });
  await archive.close();
});

it('does the same from the command line, and passes corrections on', async () => {
  await reviewTwoMeetings();
  const { json } = cliFor(site.store);
  const [id = ''] = guild;
  expect(await json('learn', '--document', id, '--leave-out', guild[3]?.slice(0, 8) ?? '', '--apply')).toMatchObject({
    applied: true,
    updated: 3,
    profiles: [{ leftOut: [{ id: guild[3] }] }],
  });
  expect(await scoreOf(2)).toBeGreaterThan(0.85);
  const { cursor } = await json('changes');
  await json('corrections', 'set', id.slice(0, 8), 'i1.d1', 'outcome=postponed');
  expect((await json('changes', '--since', cursor)).changes).toHaveLength(1);
  const sql =
    "SELECT review FROM documents WHERE id IN (SELECT substr(id, 1, 64) FROM decisions WHERE outcome = 'postponed')";
  expect(await json('query', sql)).toEqual([{ review: 'reviewed' }]);
  const folder = newFolder();
  expect((await json('corrections', 'gold', folder)).files).toHaveLength(3);
  expect(fs.readFileSync(path.join(folder, `${id.slice(0, 12)}.gold.json`), 'utf8')).toContain('postponed');
  expect(JSON.parse((await minutebook(['evaluate', '--gold', '.', '--json'], folder)).stdout).documents).toHaveLength(
    3,
  );
});
