// What the commands say of a file that has replaced another.
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, it } from 'vitest';
import { coverageOf } from '#catalogue/citations/coverage.ts';
import { withheldSummary } from '#catalogue/citations/withheld.ts';
import { minutebook } from '../apps/command.ts';
import { openOffice } from './revisions.ts';

it('says that an approval has lapsed, and counts no replaced file as withheld', async () => {
  await using office = await openOffice();
  const run = (...args: string[]) => minutebook([...args, '--store', office.store]);
  const counts = async () => {
    await run('query', 'SELECT 1', '--public');
    using db = new DatabaseSync(path.join(office.store, 'catalogue.public.sqlite'), { readOnly: true });
    return { ...coverageOf(db, [{}]), summary: withheldSummary(db, {}) };
  };
  const old = await office.save('a.pdf');
  await office.import({});
  await office.archive.correct(old, [{ op: 'clear' }]);
  const id = await office.save('a.pdf', { day: '9 December 2024', resident: 'Mr Oakes, of 14 Orchard Row,' });
  const { stderr } = await run('import', office.folder, '--ocr', 'never');
  expect(stderr).toMatch(new RegExp(`has lapsed .* words have changed.*corrections clear ${id.slice(0, 12)}`));
  expect(stderr).not.toContain('has the approval');
  const { stdout } = await run('publish', '--no-pdf', '--out', office.site);
  expect(stdout).toMatch(/has lapsed.* words have changed.*corrections clear ID/);
  expect(stdout).not.toContain('Nobody has said');
  expect((await run('corrections', 'preview', id)).stderr).toMatch(/contact details: 14 Orchard Row/);
  expect(await counts()).toMatchObject({ withheldMeetings: 1, unreadDocuments: 0 });
  await office.archive.correct(id, [{ op: 'clear' }]);
  expect(await counts()).toMatchObject({ withheldMeetings: 0, unreadDocuments: 0, summary: undefined });
  await run('publication', '--id', id, '--needs-approval');
  expect((await run('publication', '--id', id, '--already-public')).stdout).toContain(
    `minutebook publication --id ${id} --undo --store `,
  );
});
