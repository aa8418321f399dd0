// Motions that are printed as forms: the mover's name is no decision, and an empty side of the vote rejects nothing.
import { expect, it } from 'vitest';
import { type Language, readPlaced } from './placed-minutes.ts';

async function decisionsIn(language: Language, title: string, rows: readonly string[]) {
  const form = rows.map((row) => row.replace(/^([^:]{1,24}:) /u, '#$1|@170 '));
  const { record } = await readPlaced(language, [`#2. ${title}`, ...form].join('\n'));
  return record.items.filter(({ number }) => number !== '1').flatMap(({ decisions }) => decisions);
}

const action = 'Advance the request of Stonebridge Dairy, Inc. to a second hearing.';
const result = ['RESULT: By roll call, the motion carried 5-0.', '', 'Ayes: Skov, Winter, Brandt, Lind, and Holm.'];

it.each([
  ['MOTION: Commissioner Winter.', 'SECOND: Commissioner Lind.', 'Nays: None.'],
  ['MOTION: Councilmember Winter.', 'SECOND: Councilmember Lind.', 'Nays: None.'],
  ['MOTION: Peter Winter', 'SECOND: Oskar Lind', 'Noes: None'],
  ['MOTION: Winter.', 'SECOND: Lind.', 'Against: none'],
  ['MOVED BY: Trustee Winter.', 'SECONDED BY: Trustee Lind.', 'Opposed: None.'],
  ['MOVER: Alderman Oakes.', 'SECONDER: Alderman Pryor.', 'No: 0'],
  ['MOTION: Vice Mayor Winter, Ward 2.', 'SUPPORTED BY: Mr. Lind.', 'Nays: None. Abstain: None.'],
])('has one adopted decision with its vote: %s %s %s', async (mover, seconder, against) => {
  const decisions = await decisionsIn('en', 'TAX RELIEF', [mover, `ACTION: ${action}`, seconder, ...result, against]);
  expect(decisions.map(({ text, outcome, votes }) => [text, outcome, votes.length])).toEqual([[action, 'adopted', 1]]);
});

it.each<[Language, string, string[]]>([
  [
    'da',
    'Havnen',
    [
      'Forslag: Peter Winter.',
      'Beslutning: Ansøgningen fra mejeriet går videre til anden høring.',
      'For: 5',
      'Imod: Ingen.',
    ],
  ],
  [
    'de',
    'Hafen',
    [
      'Antrag: Stadtrat Winter.',
      'Beschluss: Das Gesuch der Molkerei geht in die Anhörung.',
      'Dafür: 5',
      'Dagegen: keine',
    ],
  ],
  [
    'fr',
    'Port',
    ['Motion : M. Winter.', 'Décision : La demande de la laiterie passe en audition.', 'Pour : 5', 'Contre : aucun'],
  ],
])('has one decision that is not rejected in %s', async (language, title, rows) => {
  const decisions = await decisionsIn(language, title, rows);
  expect(decisions.map(({ text, outcome }) => [text.includes('Winter'), outcome === 'rejected'])).toEqual([
    [false, false],
  ]);
});

it('takes no name for a decision under the label of one', async () => {
  expect(await decisionsIn('en', 'The stile', ['The stile at the mill is broken.', 'ACTION: Cllr Winter.'])).toEqual(
    [],
  );
});

it.each([
  ['Deny the request of Stonebridge Dairy, Inc.', result, 'Nays: None.'],
  [
    action,
    ['RESULT: By roll call, the motion failed 0-5.', '', 'Ayes: None.'],
    'Nays: Skov, Winter, Brandt, Lind, and Holm.',
  ],
])('still rejects: %s', async (moved, vote, against) => {
  const decisions = await decisionsIn('en', 'TAX RELIEF', [
    'MOTION: Commissioner Winter.',
    `ACTION: ${moved}`,
    ...vote,
    against,
  ]);
  expect(decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
});

it.each<[Language, string, string]>([
  ['da', 'Valg af næstformand', 'Beslutning: Maria Brandt.'],
  ['en', 'Election of Vice-Chair', 'Decision: Cllr Maria Brandt.'],
  ['en', 'The depot', 'ACTION: Approve Depot Lease.'],
])('keeps a short decision in %s: %s', async (language, title, row) => {
  expect((await decisionsIn(language, title, [row])).map(({ text }) => text)).toEqual([row.replace(/^.*: /u, '')]);
});
