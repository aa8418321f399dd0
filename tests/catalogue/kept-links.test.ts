// An update keeps the links of people that a correction does not reach, and finds the others again.
import path from 'node:path';
import { expect, it } from 'vitest';
import { dumped, reading, testFolder, updated } from './archive.ts';
import { ballot, decision, inventedRecord, item, keep, on, person, storeOf, vote } from './invented.ts';

const usual = {
  title: 'Valg af formand',
  outcome: 'elected',
  elected: 'Anna Holm',
  role: 'member',
  voter: 'Lind',
  mover: 'Holm',
  dissenter: 'Carl Dam',
  body: 'Byrådet',
};

function meeting(year, more = {}) {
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
