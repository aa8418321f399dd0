// The same business is one meeting whatever date it prints, and an undone join leaves only what was hidden.
import { expect, it } from 'vitest';
import { type Office, openOffice, order, run, type Wording } from './revisions.ts';

const location = { op: 'set', fact: 'location', values: { value: 'The Old Forge' } } as const;
const mask = { op: 'mask', selection: { quote: 'Hester Quill' } } as const;
const march = { day: '11 March 2025', subject: 'pond', resident: 'Ivo Marsh' } as const;

async function add(office: Office, name: string, wording?: Wording): Promise<string> {
  const id = await office.save(name, wording);
  await office.import();
  return id;
}

async function asked(office: Office, wanted = 'same-day'): Promise<{ id: string; documents: { id: string }[] }[]> {
  const { doubts } = JSON.parse((await run(office, 'check-up', '--all', '--json')).stdout);
  return doubts.filter(({ kind }: { kind: string }) => kind === wanted);
}

it('follows one meeting through revisions of other names whose dates are weeks and years apart', async () => {
  await using office = await openOffice();
  await office.save('other.pdf', { ...march, day: '5 March 2024' });
  await office.archive.correct(await add(office, 'a.pdf'), [location]);
  const days = { '17 December 2024': '2024-12-17', '2 May 2024': '2024-05-02', '3 June 2042': '2042-06-03' };
  for (const [at, [day, date]] of Object.entries(days).entries()) {
    await add(office, `${'bcd'[at]}.pdf`, { day });
    expect(await office.values("SELECT date, location FROM meetings WHERE preferred AND date > '2024-04'")).toEqual([
      date,
      'The Old Forge',
    ]);
  }
  expect(await asked(office)).toEqual([]);
});

it.each<[string, Wording, number]>([
  ['other business', { subject: 'pond' }, 0],
  ['another sum', { sum: 90 }, 1],
  ['another speaker', { resident: 'Ivo Marsh' }, 1],
  ['other members', { members: 'Cllr Maud Ferris (Chair), Cllr Owen Tarrant, Cllr Colin Webb' }, 1],
])('keeps minutes with %s apart', async (_, wording, questions) => {
  await using office = await openOffice();
  await add(office, 'a.pdf');
  await add(office, 'b.pdf', { day: '17 December 2024', ...wording });
  expect([(await office.dates()).length, (await asked(office)).length]).toEqual([2, questions]);
});

it('takes wording that many meetings print for a template', async () => {
  await using office = await openOffice();
  for (const month of ['March', 'April', 'May']) await office.save(`${month}.pdf`, { day: `5 ${month} 2024` });
  await office.import();
  await add(office, 'June.pdf', { day: '4 June 2024' });
  expect([(await office.dates()).length, await asked(office)]).toEqual([4, []]);
});

it.each([
  ['a corrected.pdf', ['2024-11-12'], 0],
  ['b.pdf', ['2024-11-12', '2024-12-10'], 1],
])('joins %s of the same delivery only if its name says so', async (name, dates, questions) => {
  await using office = await openOffice();
  await office.save('a.pdf');
  await add(office, name, { day: '12 November 2024' });
  expect([await office.dates(), (await asked(office)).length]).toEqual([dates, questions]);
});

it('asks before a join of other business, and its undoing gives the state before', async () => {
  await using office = await openOffice();
  const { archive } = office;
  const first = await add(office, 'a.pdf');
  await archive.correct(first, [location]);
  await archive.metadata({ id: first, set: { shelfMark: 'Box 7' } });
  const december = await add(office, 'a.pdf', { remark: 'Birds nest there.' });
  await archive.correct(december, [mask]);
  const id = await add(office, 'b.pdf', march);
  const state = async () => {
    const { meeting, supplied, review } = (await archive.corrections(id)).record;
    return [
      meeting,
      supplied?.shelfMark,
      review?.status ?? 'unreviewed',
      await order(office, december),
      await office.dates(),
    ];
  };
  const before = await state();
  for (const action of ['join', 'order'])
    expect(await run(office, 'versions', action, december, id)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/different business.*--yes/s),
    });
  expect(await state()).toEqual(before);
  for (const leaving of [december, id]) {
    expect(await order(office, 'join', december, id, '--yes')).toEqual([first, december, id]);
    expect((await archive.corrections(id)).record).toMatchObject({
      meeting: { location: 'The Old Forge' },
      supplied: { shelfMark: 'Box 7' },
    });
    await order(office, 'take-out', leaving);
    expect(await state()).toEqual(before);
    expect(await office.published()).toMatch(/^(?!.*Quill)(?=.*Birds)(?=.*Old Forge).*newts/s);
  }
  expect((await run(office, 'verify')).code).toBe(0);
});

it('keeps what was hidden, and what a person gave, when a copy is one no more', async () => {
  await using office = await openOffice();
  const { archive } = office;
  const old = await add(office, 'a.pdf');
  const id = await add(office, 'b.pdf', { day: '17 December 2024', sum: 90 });
  await archive.correct(old, [location]);
  await archive.correct(old, [mask]);
  for (const each of [old, id]) await archive.metadata({ id: each, set: { shelfMark: 'Box 7' } });
  await run(office, 'check-up', 'settle', (await asked(office))[0]?.id ?? '', 'yes');
  expect((await archive.corrections(id)).record.meeting.location).toBe('The Old Forge');
  await run(office, 'check-up', 'undo-copy');
  const { record } = await archive.corrections(id);
  expect(record.meeting.location).not.toBe('The Old Forge');
  expect(record).toMatchObject({ supplied: { shelfMark: 'Box 7' }, review: { masks: [{}] } });
});

it.each([0, 1])('gives a date to file %i of two of one day', async (at) => {
  await using office = await openOffice();
  await office.save('a.pdf');
  await add(office, 'b.pdf', { subject: 'pond', sum: 90, resident: 'Mr Oakes', closed: '10.15 pm' });
  const [{ id = '', documents = [] } = {}] = await asked(office);
  const chosen = documents[at]?.id ?? '';
  expect((await run(office, 'check-up')).stdout).toMatch(/^(?=.*date of a\.pdf).*date of b\.pdf/s);
  expect((await run(office, 'check-up', 'settle', id, '2025-01-14', '--document', 'x')).stderr).toContain('not about');
  await run(office, 'check-up', 'settle', id, '2025-01-14', '--document', chosen.slice(0, 12));
  expect(await office.values("SELECT id FROM meetings WHERE date = '2025-01-14'")).toEqual([chosen]);
});

it('does not ask again about a missing name, unless its passage has changed', async () => {
  await using office = await openOffice();
  const { archive } = office;
  await archive.correct(await add(office, 'a.pdf'), [mask]);
  const second = await add(office, 'a.pdf', { resident: 'A neighbour' });
  const [hold] = (await archive.corrections(second)).corrections;
  await archive.correct(second, [{ op: 'undo', number: hold?.number }]);
  await add(office, 'a.pdf', { resident: 'A neighbour', remark: 'Birds nest there.' });
  expect(await office.published()).toContain('Birds');
  await add(office, 'a.pdf', { resident: 'The widow at the lodge', remark: 'Birds nest there.' });
  expect(await office.published()).not.toContain('widow');
});

it('does not ask again about words that a person has left public', async () => {
  await using office = await openOffice();
  const { archive } = office;
  const remark = 'The path to Quill Farm is muddy.';
  const old = await add(office, 'a.pdf', { remark });
  const doubts = async (id: string) => (await archive.corrections(id)).record.review?.doubtfulMatches ?? [];
  await archive.correct(old, [{ ...mask, everywhere: true }]);
  const [{ start = 0, end = 0 } = {}] = await doubts(old);
  await archive.correct(old, [{ op: 'dismiss-mask', selection: { start, end } }]);
  await office.save('a.pdf', { remark, sum: 1450 });
  const [replacement] = (await office.import()).replacements ?? [];
  expect([await doubts(replacement?.id ?? ''), replacement?.notCarried]).toEqual([[], undefined]);
  expect(await office.published()).toMatch(/^(?!.*Hester)(?=.*1,450).*Quill Farm/s);
});
