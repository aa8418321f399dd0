// The frozen store 0.11.0-confirmed (see fixtures/stores/README.md). servers.integration.test.ts tests its notification.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { findProfile, readStoredProfile } from '#pipeline/stages/profiles/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { documentOf } from '../extractors/typeset.ts';
import { cliFor, copyFrozen } from './frozen-store.ts';

it('opens the whole store, and keeps a doubt about the chair dismissed', async () => {
  const { json, upgrade } = cliFor(copyFrozen('0.11.0-confirmed'));
  expect(await json('verify')).toMatchObject({ faults: [], unverified: [] });
  expect(await json('check-up', '--all')).toMatchObject({
    meetings: 2,
    doubts: expect.arrayContaining([expect.objectContaining({ kind: 'unknown-chair', dismissed: true })]),
  });
  await upgrade('0.11.0-confirmed');
});

it('leaves the names and roles that the profile has confirmed to the tagger', async () => {
  const store = await openFolderStore(copyFrozen('0.11.0-confirmed'), { create: false });
  const stored = await findProfile(store, 'Saltmere Parish Council, Parish Council');
  const profiles = [await readStoredProfile(store, stored)];
  // Without `confirmed`, the profile shortens the organisation's name and makes Ida Lund a member.
  const minutes = documentOf(
    [
      'Saltmere Harbour Committee',
      'Minutes of the meeting held on 4 July 2021',
      'Present: Cllr Alma Quill (Chair), Cllr Bo Marlow, Cllr Cora Tennant,',
      'Cllr Dexter Oakes, Cllr Edith Pryor, Cllr Ida Lund (WDC), Cllr Tom Rusk (WCC)',
      '1. The pier',
      'It was resolved to paint the pier.',
    ].flatMap((line) => [line, '']),
  );
  const { record: plain } = await extractPages(minutes);
  const { record } = await extractPages(minutes, undefined, undefined, { profiles, force: true });
  expect(record.extraction.profile?.hash).toBe(stored.hash);
  expect(record).toMatchObject({
    meeting: { organization: plain.meeting.organization },
    attendance: plain.attendance.map(({ name, role }) => ({ name, role })),
  });
});
