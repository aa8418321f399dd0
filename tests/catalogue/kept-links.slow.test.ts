// An update keeps the links of people that a correction does not reach, and finds the others again.
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { describe, expect, it } from 'vitest';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { rosterEditFor } from '#catalogue/links/edits/roster-requests.ts';
import { undoEdit } from '#catalogue/links/edits/undo.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { assumeProtected } from '../protected.ts';
import { dumped, reading, testFolder, updated } from './archive.ts';
import * as club from './club.ts';
import { ballot, decision, inventedRecord, item, keep, on, person, sha256, storeOf, vote } from './invented.ts';

const usual = {
  title: 'Valg af formand',
  outcome: 'elected',
  elected: 'Anna Holm',
  role: 'member',
  voter: 'Lind',
  mover: 'Holm',
  dissenter: 'Carl Dam',
  body: 'Byrådet',
} as const;

function meeting(year: number, more: object = {}) {
  const { title, outcome, elected, role, voter, mover, dissenter, body } = { ...usual, ...more };
  const decisions = [
    decision(1, 'Valgt.', {
      outcome,
      elected: [{ name: elected, office: 'formand', evidence: on(3) }],
      dissent: [{ person: dissenter, group: null, text: 'Imod.' }],
    }),
  ];
  const votes = [vote(1, [ballot('Anna Holm', 'p1', 'yes'), ballot(voter, null, 'no')], { mover, seconder: 'Dam' })];
  return inventedRecord({
    name: `minutes ${year}`,
    date: `${year}-03-04`,
    body,
    attendance: [person(1, 'Anna Holm', { role }), person(2, 'Bo Lind'), person(3, 'Carl Dam')],
    items: [item(1, title, { decisions, votes })],
  });
}

it.each([
  ['the title', {}, { title: 'Konstituering' }],
  ['the title of a meeting without a body', { body: null }, { title: 'Konstituering' }],
  ['the outcome of an election', {}, { outcome: 'rejected' }],
  ['who was elected', {}, { elected: 'Bo Lind' }],
  ['a role', {}, { role: 'treasurer' }],
  ['a voter', {}, { voter: 'Dam' }],
  ['the mover', {}, { mover: 'Lind' }],
  ['who dissents', {}, { dissenter: 'Bo Lind' }],
])('equals a rebuild after a correction of %s', async (_, before, after) => {
  const first = meeting(2020, before);
  const store = await storeOf(first, ...[2021, 2022, 2023].map((year) => meeting(year, { ...before, role: 'chair' })));
  const { file } = await updated(store, path.join(testFolder(), 'grown.sqlite'));
  const terms = reading(file, (db) => db.prepare('SELECT 1 FROM office_terms WHERE meeting = ?').all(first.id));
  expect(terms).not.toEqual([]);

  for await (const { key } of store.list(`records/${first.id}/`)) await store.delete(key);
  await keep(store, meeting(2020, { ...before, ...after }), '0.1.0-corrected');
  await updated(store, file);
  const rebuilt = await updated(store, path.join(testFolder(), 'fresh.sqlite'), { rebuild: true });
  expect(dumped(file)).toEqual(dumped(rebuilt.file));
});

describe.each(['full', 'public'])('the %s catalogue equals a rebuild', (view) => {
  const text = 'Anna Holm, Bo Lind, Carl Dam';
  const retitled = { title: 'Konstituering' };
  const series = [meeting(2020), ...[2021, 2022, 2023].map((year) => meeting(year, { role: 'chair' }))] as const;
  const held = (record: MinutesRecord, more: object) => ({ ...record, meeting: { ...record.meeting, ...more } });
  const withReview = (record: MinutesRecord, more: object): MinutesRecord => ({
    ...record,
    review: { status: 'corrected', unanchored: [], openedItems: [], closedText: [], closedNames: [], ...more },
  });

  async function archiveOf(...records: MinutesRecord[]) {
    const [store, folder] = [await storeOf(), testFolder()];
    const put = async (record: MinutesRecord, version: string) => {
      for await (const { key } of store.list('')) if (key.includes(record.id)) await store.delete(key);
      await keep(store, { ...record, extraction: { ...record.extraction, textSha256: sha256(text) } }, version);
      await store.putIfAbsent(keys.text(record.id, version), Buffer.from(text));
    };
    const update = async (name: string, rebuild = false) => {
      const checked = view === 'public' ? (await assumeProtected(store)).checked : undefined;
      return (await updateCatalogue({ store, file: path.join(folder, name), public: checked, rebuild })).file;
    };
    for (const record of records) await put(record, '0.1.0-1');
    const file = await update('grown.sqlite');
    let corrections = 1;
    return {
      store,
      rows: (sql: string) => club.lines(file, sql),
      edit: (make: (db: DatabaseSync, request: never) => Parameters<typeof appendEdit>[1], request: object) =>
        appendEdit(
          store,
          reading(file, (db) => make(db, request as never)),
        ),
      async correct(record: MinutesRecord) {
        corrections += 1;
        await put(record, `0.1.0-${corrections}`);
        expect(dumped(await update('grown.sqlite'))).toEqual(dumped(await update('fresh.sqlite', true)));
      },
    };
  }

  it.each([
    ['a merge of people', editFor, { subject: 'person', action: 'merge', targets: ['Bo Lind', 'Carl Dam'] }],
    ['a new name of the body', editFor, { subject: 'body', action: 'rename', targets: ['Byrådet'], name: 'Tinget' }],
    ['a given office', rosterEditFor, { action: 'set-office', person: 'Lind', office: 'formand', from: '2022-01-01' }],
    ['a removed name', rosterEditFor, { action: 'remove', person: 'Anna Holm' }],
  ])('after a correction with %s, after the next, and after one with its undoing', async (_, make, request) => {
    const archive = await archiveOf(...series);
    await archive.edit(make, request);
    await archive.correct(meeting(2020, retitled));
    await archive.correct(meeting(2020, { title: 'Valg' }));
    await undoEdit(archive.store, 'subject' in request ? (request.subject as 'person' | 'body') : 'roster');
    await archive.correct(meeting(2020));
  });

  it('after a review that confirms an office', async () => {
    const record = meeting(2020, { role: 'chair' });
    const archive = await archiveOf(record);
    await archive.correct(withReview(record, { status: 'reviewed' }));
    expect(archive.rows('SELECT confirmed FROM office_terms')).toEqual(['1']);
  });

  it('after the masking of a name, and its undoing', async () => {
    const attendance = series[0].attendance.with(1, person(2, 'Bo Lind', { evidence: on(1, 11, 18) }));
    const record = { ...series[0], attendance };
    const archive = await archiveOf(record, ...series.slice(1));
    await archive.correct(withReview(record, { masks: [{ start: 11, end: 18 }], maskedQuotes: ['Bo Lind'] }));
    expect(archive.rows('SELECT count(person) FROM attendance')).toEqual([view === 'public' ? '11' : '12']);
    await archive.correct(record);
  });

  it('after the closing of an election', async () => {
    const archive = await archiveOf(...series);
    await archive.correct({ ...series[0], items: series[0].items.map((each) => ({ ...each, public: false })) });
    expect(archive.rows('SELECT count(*) FROM elections')).toEqual([view === 'public' ? '3' : '4']);
  });

  it('after a correction in a body with one meeting', async () => {
    const archive = await archiveOf(club.meeting(0, club.board), ...series);
    await archive.correct(club.meeting(0, club.board, { items: [item(1, 'Boats')] }));
    await archive.correct(held(club.meeting(0, club.board, { items: [item(1, 'Boats')] }), { location: 'Boathouse' }));
    expect(archive.rows('SELECT count(*) FROM people GROUP BY body_id ORDER BY 1')).toEqual(['3', '5']);
  });

  it('after corrections of a joint meeting', async () => {
    const joint = (more: object) =>
      club.meeting(9, [...club.board, ...club.strangers], { body: 'Joint Board and Regatta Committee', ...more });
    const committee = club.months(4, 4, club.strangers, { body: 'Regatta Committee' });
    const archive = await archiveOf(...club.months(0, 4, club.board), ...committee, joint({}));
    expect(archive.rows('SELECT max(position) FROM meeting_bodies')).toEqual(['2']);
    await archive.correct(joint({ items: [item(1, 'Boats')] }));
    await archive.correct(joint({ body: 'Board' }));
  });

  it('after corrections of either version of a meeting', async () => {
    const copy = (more: object = {}) => ({
      ...meeting(2020, more),
      id: sha256('copy'),
      file: inventedRecord({ name: 'copy' }).file,
    });
    const archive = await archiveOf(...series, { ...copy(), approvalStatus: 'draft' });
    expect(archive.rows('SELECT id FROM meetings WHERE NOT preferred')).toEqual([sha256('copy')]);
    await archive.correct(held(series[0], { location: 'Rådhuset' }));
    await archive.correct(held({ ...copy(), approvalStatus: 'draft' }, { location: 'Rådhuset' }));
    await archive.correct({ ...copy(), approvalStatus: 'approved' });
    expect(archive.rows('SELECT id FROM meetings WHERE NOT preferred')).toEqual([series[0].id]);
  });

  it("after corrections of the general meeting that elects a board's chair", async () => {
    const general = (title: string, name: string) => {
      const elected = [{ name, office: 'Chair of the Board', evidence: on(3) }];
      const items = [item(5, title, { decisions: [decision(5, 'Elected.', { outcome: 'elected', elected })] })];
      return club.meeting(0, [], { body: 'General Assembly', items });
    };
    const archive = await archiveOf(general('Election', 'Cora Reed'), ...club.months(1, 4, club.board));
    const chairs = () =>
      archive.rows("SELECT person FROM office_terms WHERE item NOT NULL AND person LIKE '%/board/%'");
    await archive.correct(general('Officers', 'Cora Reed'));
    expect(chairs()).toEqual(['elm-rowing-club/board/cora-reed']);
    await archive.correct(general('Officers', 'Ada Finch'));
    expect(chairs()).toEqual(['elm-rowing-club/board/ada-finch']);
  });
});
