// A revised file takes over from the one before it, and another meeting under the same name does not.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { minutebook } from '../apps/command.ts';
import { minutes, openOffice, run, type Wording } from './revisions.ts';

const mask = { op: 'mask', selection: { quote: 'Hester Quill' } } as const;
const payee = { op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby and Daughters' } } as const;
const payees = 'SELECT a.payee FROM amounts a JOIN decisions d ON d.id = a.decision JOIN items i ON i.id = d.item';
const countedPayees = `${payees} JOIN meetings m ON m.id = i.meeting WHERE m.preferred`;

it.each<[string, string, Wording, string[]]>([
  ['a corrected day', 'a.pdf', { day: '9 December 2024' }, ['2024-12-09']],
  ['a corrected year', 'a.pdf', { day: '10 December 2023' }, ['2023-12-10']],
  ['a corrected day under another name', 'b.pdf', { day: '9 December 2024' }, ['2024-12-09']],
  ['another closing time', 'b.pdf', { closed: '9.05 pm', remark: 'Cllr Nandy had warned of this.' }, ['2024-12-10']],
  [
    'another meeting of that day',
    'a.pdf',
    { subject: 'pond', sum: 90, resident: 'Mr Oakes', closed: '10.15 pm' },
    ['2024-12-10', '2024-12-10'],
  ],
  ['another meeting', 'a.pdf', { day: '11 December 2024', subject: 'pond' }, ['2024-12-10', '2024-12-11']],
  ['the next meeting on the template', 'a.pdf', { day: '14 January 2025' }, ['2024-12-10', '2025-01-14']],
  ['the template under another name', 'b.pdf', { day: '10 March 2025' }, ['2024-12-10', '2025-03-10']],
])('counts each meeting once after %s', async (_, name, wording, dates) => {
  await using office = await openOffice();
  await office.save('a.pdf', { next: '14 January 2025' });
  await office.import();
  await office.save(name, { next: '14 January 2025', ...wording });
  await office.import();
  expect(await office.dates()).toEqual(dates);
});

it('keeps an overwritten file from the public, whatever happens to its copies and to the run logs', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf', { kind: 'Approved minutes' });
  await office.import();
  const id = await office.save('a.pdf', { resident: 'A resident' });
  expect((await office.import()).replacements).toEqual([
    { name: 'a.pdf', id, replaces: [old], earlierNames: ['a.pdf'] },
  ]);
  const check = async () => {
    expect(await office.values('SELECT id FROM meetings WHERE preferred')).toEqual([id]);
    expect(await office.published()).toMatch(/^(?!.*Quill).*drains/s);
    expect(fs.readFileSync(path.join(office.site, 'meetings', `${old.slice(0, 16)}.html`), 'utf8')).toContain(
      id.slice(0, 16),
    );
  };
  await check();
  await office.save('a.pdf', { kind: 'Approved minutes' });
  await office.import();
  await check();
  for (const name of ['runs', 'catalogue.sqlite']) fs.rmSync(path.join(office.store, name), { recursive: true });
  await check();
  await office.archive.remove(old);
  await check();
  await office.import();
  await check();
});

it('protects both in doubt, asks once, and follows the answer', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  await office.archive.correct(old, [mask]);
  await office.save('a.pdf', {
    day: '12 November 2024',
    remark: 'It cannot be cut while birds nest.',
    closed: '9.05 pm',
  });
  await office.import();
  expect(await office.dates()).toHaveLength(2);
  expect(await office.published()).not.toContain('Quill');
  const run = (...args: string[]) => minutebook(['check-up', ...args, '--store', office.store]);
  const { doubts } = JSON.parse((await run('--json')).stdout);
  const asked = doubts.filter(({ kind }: { kind: string }) => kind === 'same-day');
  expect(asked).toMatchObject([{ dates: ['2024-11-12', '2024-12-10'] }]);
  expect((await run()).stdout).toContain('may be a corrected copy');
  await run('settle', asked[0].id, 'yes');
  expect(await office.dates()).toEqual(['2024-11-12']);
  await office.published();
  await run('undo-copy');
  expect(await office.dates()).toHaveLength(2);
});

it('withholds the successor only if a masked name may be there in other words', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  await office.archive.correct(old, [mask]);
  await office.save('a.pdf', { resident: '' });
  expect((await office.import()).replacements?.[0]).not.toHaveProperty('isWithheld');
  expect(await office.published()).toContain('drains');
  await office.save('a.pdf', { resident: 'The widow at the lodge' });
  expect((await office.import()).replacements).toMatchObject([{ isWithheld: true }]);
  expect(await office.published()).not.toContain('widow');
});

it('counts both again if a person gives each its date', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf');
  await office.import();
  const id = await office.save('a.pdf', { day: '9 December 2024' });
  await office.import();
  await office.archive.metadata({ id, set: { date: '2024-12-09' } });
  await office.archive.metadata({ id: old, set: { date: '2024-12-10' } });
  expect(await office.dates()).toEqual(['2024-12-09', '2024-12-10']);
});

it('carries the corrections whose words are still there, names the others, and respects an undo', async () => {
  await using office = await openOffice();
  const { archive } = office;
  const old = await office.save('a.pdf');
  await office.import();
  await archive.correct(old, [payee]);
  await archive.correct(old, [{ op: 'set', fact: 'date', values: { value: '2024-12-11' } }]);
  await archive.metadata({ id: old, set: { shelfMark: 'Box 7' } });
  const id = await office.save('a.pdf', { day: '9 December 2024', resident: 'A resident of Orchard Row' });
  expect((await office.import()).replacements).toMatchObject([{ notCarried: [{ document: old, correction: 2 }] }]);
  expect(await office.values(countedPayees)).toEqual(['Ashby and Daughters']);
  expect(await office.dates()).toEqual(['2024-12-09']);
  const { record, corrections } = await archive.corrections(id);
  expect(record).toMatchObject({ supplied: { shelfMark: 'Box 7' }, review: { status: 'corrected', unanchored: [] } });
  await archive.correct(id, [{ op: 'undo', number: corrections[0]?.number }]);
  await office.save('a.pdf', { day: '9 December 2024', remark: 'Birds nest there.' });
  await office.import();
  expect(await office.values(countedPayees)).toEqual(['Ashby Roofing']);
});

it('keeps an approval while the public words are the same', async () => {
  await using office = await openOffice();
  const old = await office.save('a.pdf', { remark: 'Birds nest there.' });
  await office.import({ needsApproval: true });
  await office.archive.correct(old, [mask]);
  await office.archive.correct(old, [{ op: 'clear' }]);
  await office.save('a.pdf', { remark: 'Birds nest there!' });
  await office.import({ needsApproval: true });
  expect(await office.published()).toMatch(/^(?!.*Quill).*Birds nest there!/s);
  const id = await office.save('a.pdf', { remark: 'Mr Zorblatt objects.' });
  await office.import({ needsApproval: true });
  expect(await office.published()).not.toMatch(/Zorblatt|Quill|Birds/);
  const { review } = (await office.archive.corrections(id)).record;
  expect(review).toMatchObject({ clearance: 'lapsed', newText: [{ page: 1 }] });
  expect(review?.newText?.map(({ start, end }) => end - start)).toEqual(['Mr Zorblatt objects'.length]);
});

it('shows the approver what a version has lost, with masked words as bars, and compares any two', async () => {
  await using office = await openOffice();
  const first = await office.save('a.pdf', { remark: 'Ivo Marsh says that it should not be cut.' });
  await office.import({ needsApproval: true });
  await office.archive.correct(first, [{ op: 'clear' }]);
  const second = await office.save('a.pdf', { remark: 'Ivo Marsh says that it should be cut.' });
  await office.import({ needsApproval: true });
  expect(await office.published()).not.toContain('should be cut');
  const third = await office.save('a.pdf', { remark: 'It should be cut.', sum: 1900 });
  await office.import({ needsApproval: true });
  await run(office, 'masks', 'add', 'Ivo Marsh');
  const { corrections } = await office.archive.corrections(third);
  for (const { number, changes } of corrections)
    if (changes[0]?.unplaced) await office.archive.correct(third, [{ op: 'undo', number }]);
  const compared = await run(office, 'corrections', 'preview', second, '--against', first);
  expect(compared.stdout).toMatch(/^page 1: [^[{]*should \[-not-\] be cut[^[{]*$/);
  const { stderr } = await run(office, 'corrections', 'clear', third);
  expect(stderr).toMatch(/£1,\[-400-\]\{\+900\+\}.*\[-█[█ ]* says that-\].*\[-not-\]/s);
  expect(stderr).not.toContain('Marsh');
  expect(await office.published()).toContain('should be cut');
});

it('refuses a public search without an update while its catalogue lacks a mask', async () => {
  await using office = await openOffice();
  const id = await office.save('a.pdf');
  await office.import();
  const search = (...options: string[]) => run(office, 'search', 'drains', '--public', ...options);
  await search();
  await office.archive.metadata({ id, set: { shelfMark: 'Box 7' } });
  expect((await search('--no-update')).stdout).toContain('Quill');
  await office.archive.correct(id, [mask]);
  expect(await search('--no-update')).toMatchObject({ stdout: '', stderr: expect.stringMatching(/A mask or closure/) });
  await search();
  expect((await search('--no-update')).stdout).toMatch(/^(?!.*Quill).*drains/s);
});

it.each(['restricted', 'withdrawn'])('hides the draft and the next version of minutes that are %s', async (how) => {
  await using office = await openOffice();
  const { archive } = office;
  await office.save('other.pdf', { subject: 'pond', day: '5 March 2024' });
  await office.save('draft.pdf', { kind: 'Draft minutes' });
  const signed = await office.save('signed.pdf', { kind: 'Approved minutes' });
  await office.import();
  expect(await office.published()).toContain('rafters');
  if (how === 'restricted') await archive.metadata({ id: signed, set: { access: 'closed' } });
  else await archive.answerPublication({ answer: 'needs-approval', documents: [signed] });
  expect(await office.published()).toMatch(/^(?!.*rafters).*ducks/s);
  const id = await office.save('signed.pdf', { kind: 'Approved minutes', remark: 'Birds nest there.' });
  await office.import();
  expect(await office.published()).not.toContain('rafters');
  if (how === 'restricted') await archive.metadata({ id, set: { access: 'open' } });
  else await archive.answerPublication({ answer: 'already-public', documents: [id] });
  expect(await office.published()).toContain('Birds');
});

it('removes the draft and the replaced file with their meeting, unless they are to be kept', async () => {
  await using office = await openOffice();
  const draft = await office.save('draft.pdf', { kind: 'Draft minutes' });
  const old = await office.save('a.pdf');
  await office.import();
  const mistake = await office.save('a.pdf', { remark: 'A mistake.' });
  await office.import();
  await office.archive.remove(mistake, { keepVersions: true });
  expect(await office.values('SELECT id FROM meetings WHERE preferred')).toEqual([old]);
  const id = await office.save('a.pdf', { remark: 'Birds nest there.' });
  await office.import();
  expect((await office.archive.remove(id)).files.map(({ file }) => file)).toEqual([id, old, draft]);
  expect(await office.values('SELECT id FROM documents')).toEqual([]);
  const [stored = ''] = fs.globSync(path.join(office.store, 'versions', '*'));
  expect(JSON.parse(fs.readFileSync(stored, 'utf8')).lists).toEqual([]);
});

it('withholds, and does not erase, an earlier file of another name', async () => {
  await using office = await openOffice();
  await office.save('other.pdf', { subject: 'pond', day: '5 March 2024' });
  const old = await office.save('a.pdf');
  await office.import();
  const id = await office.save('b.pdf', { remark: 'Birds nest there.' });
  await office.import();
  expect(await office.archive.remove(id)).toMatchObject({ files: [{ file: id }], otherVersions: [{ id: old }] });
  expect(await office.published()).toMatch(/^(?!.*rafters).*ducks/s);
});

it('gives a renamed file its new name, and reports one that is gone', async () => {
  await using office = await openOffice();
  const at = (name: string) => path.join(office.folder, name);
  const [id, other] = [
    await office.save('tpyo.pdf'),
    await office.save('b.pdf', { subject: 'pond', day: '5 March 2024' }),
  ];
  await office.import();
  fs.copyFileSync(at('b.pdf'), at('a copy.pdf'));
  expect(await office.import()).not.toHaveProperty('renamed');
  fs.mkdirSync(at('2024'));
  fs.renameSync(at('tpyo.pdf'), at('2024/typo.pdf'));
  for (const name of ['b.pdf', 'a copy.pdf']) fs.rmSync(at(name));
  const report = await office.import();
  expect(report).toMatchObject({ renamed: [{ id, from: 'tpyo.pdf', to: '2024/typo.pdf' }], gone: [{ id: other }] });
  expect((await office.archive.corrections(id)).record.file).toMatchObject({ name: 'typo.pdf', path: '2024/typo.pdf' });
  expect(await office.import()).not.toHaveProperty('renamed');
  expect(await office.dates()).toHaveLength(2);
});

it('takes a corrected text in place of one with a mask, and says so', async () => {
  await using office = await openOffice();
  const file = path.join(office.folder, 'a.txt');
  const run = (wording?: Wording) => {
    fs.writeFileSync(file, minutes(wording).join('\n'));
    return minutebook(['import', file, '--already-public', '--store', office.store]);
  };
  await run();
  const [old] = await office.values('SELECT id FROM documents');
  await office.archive.correct(String(old), [mask]);
  await office.archive.correct(String(old), [payee]);
  const { code, stderr } = await run({ sum: 1450 });
  expect(code).toBe(0);
  expect(stderr).toMatch(
    /a\.txt replaces a\.txt .*\n.*A correction did not carry over.*“RESOLVED.*→ Ashby and Daughters/,
  );
  expect(await office.published()).toMatch(/^(?!.*Quill).*1,450/s);
});
