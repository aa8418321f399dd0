// A file from the web is public only while its publisher shows its words, however it is taken back.
import { beforeEach, expect, it, vi } from 'vitest';
import { everyText } from '../../exports/site/publishing.ts';
import { sitePage, startCouncilSite } from '../../servers/council-site.ts';
import { danishMeetings, startFirstAgenda } from '../../servers/firstagenda.ts';
import { minutes, pdfOf, type Wording } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

const { december, january, february } = meetings;

async function published(files: Record<string, Wording>, validators: 'both' | 'date' | 'none' = 'both') {
  const [council, clerk] = [Object.assign(await startCouncilSite(), { validators }), clerkIn()];
  const put = async (name: string, wording: Wording) => council.put(`2025/${name}.pdf`, (await pdfOf(wording)).bytes);
  for (const [name, wording] of Object.entries(files)) await put(name, wording);
  await clerk.must('import', council.url, '--already-public', '--ocr', 'never');
  await clerk.must('publish', '--out', 'site', '--no-pdf');
  const shows = (...words: string[]) => words.filter((word) => everyText(clerk.at('site')).includes(word));
  return { ...clerk, council, put, shows };
}

const day = 86_400_000;
const passDays = (days: number) => vi.setSystemTime(Date.now() + days * day);

// With a clock that is ahead of its files, a store sweeps those away that are still being written.
beforeEach(() => {
  vi.useFakeTimers({ now: Date.now() - 400 * day, toFake: ['Date'], shouldAdvanceTime: true, advanceTimeDelta: 1 });
  return () => void vi.useRealTimers();
});

it('takes any answer but the file for a take-down once its link has gone, and only then', async () => {
  const { council, put, shows, update } = await published({ a: december, b: january });
  council.route('/', { body: sitePage('Welcome', '') });
  for (const reply of [
    { status: 301, headers: { location: '/' } },
    { status: 403 },
    { body: sitePage('Not found', '') },
  ]) {
    council.route('/files/2025/a.pdf', reply);
    expect([(await update()).code !== 0, shows('rafters')]).toEqual([true, ['rafters']]);
    council.unlink('2025/a.pdf');
    expect([(await update()).problems, shows('rafters', 'newts')]).toEqual([['new taken_down'], ['newts']]);
    council.fail('2025/a.pdf', null);
    await put('a', december);
    expect([(await update()).code, shows('rafters')]).toEqual([0, ['rafters']]);
  }
  council.unlink('2025/a.pdf');
  for (const name of ['a', 'b']) council.fail(`2025/${name}.pdf`, 403);
  await update();
  expect(shows('rafters', 'newts')).toEqual(['rafters', 'newts']);
});

it('withdraws a wrong upload, but not the meeting whose address the next one gets', async () => {
  const staffing = {
    day: '2 April 2024',
    committee: 'Staffing Committee',
    resident: 'Hobart Quennell',
    subject: 'pond',
  } as const;
  const early = { day: '12 November 2024', resident: 'Ada Moors', subject: 'clock', sum: 77 } as const;
  const { put, shows, update } = await published({
    latest: staffing,
    '2025-02-11': early,
    old: { day: '5 March 2024', sum: 9 },
  });
  await put('latest', december);
  expect(await update()).toMatchObject({ code: 8, problems: ['new taken_down'] });
  await put('latest', january);
  expect(await update()).toMatchObject({ code: 0, problems: ['old taken_down'] });
  await put('2025-02-11', february);
  await update();
  expect(shows('Quennell', 'Moors', 'Quill', 'Marsh', 'Birch')).toEqual(['Quill', 'Marsh', 'Birch']);
});

it.each(['14 January 2024', '10 December 2024', 'a wet evening'])(
  'keeps the meeting before minutes of %s at a reused address, and asks about their date',
  async (day) => {
    const { must, put, shows, update } = await published({
      latest: december,
      c: { day: '5 March 2023', resident: 'Ada Moors', subject: 'clock', sum: 9 },
    });
    const misdated = { ...january, day, sum: 70, closed: '9.15 pm' };
    await put('latest', misdated);
    expect([(await update()).problems, shows('Quill', 'Marsh')]).toEqual([[], ['Quill', 'Marsh']]);
    const { doubts } = JSON.parse(await must('check-up', '--all', '--json'));
    const { id } = await pdfOf(misdated);
    expect(doubts).toContainEqual(
      expect.objectContaining({ action: 'date', documents: expect.arrayContaining([expect.objectContaining({ id })]) }),
    );
    await put('latest', february);
    expect([(await update()).problems, shows('Quill', 'Marsh', 'Birch')]).toEqual([[], ['Quill', 'Marsh', 'Birch']]);
  },
);

it('gives a lost link as the latest news, without the delivery before it', async () => {
  const { council, must, update } = await published({ a: december, b: january, c: february });
  council.unlink('2025/a.pdf');
  for (let count = 0; count < 3; count++) {
    await update();
    expect(JSON.parse(await must('news', '--json'))).toMatchObject({ meetings: { total: 0 }, vanished: { total: 1 } });
  }
});

it('withdraws earlier minutes of the same body when the right file is put back over them', async () => {
  const { put, shows, update } = await published({ latest: january, c: february });
  for (const wording of [december, january]) {
    await put('latest', wording);
    await update();
  }
  expect(shows('Quill', 'Marsh')).toEqual(['Marsh']);
});

it('withdraws older minutes that were uploaded by mistake between two meetings', async () => {
  const { put, shows, update } = await published({
    latest: january,
    c: { day: '5 March 2024', resident: 'Ada Moors' },
  });
  for (const wording of [december, february]) {
    await put('latest', wording);
    await update();
  }
  expect(shows('Quill', 'Birch')).toEqual(['Birch']);
});

it('says that an overwritten version is not public when a person goes back to it', async () => {
  const { must, put, shows, update } = await published({ a: december, b: january });
  const { id } = await pdfOf(december);
  await put('a', { ...december, resident: 'Somebody' });
  await update();
  expect(await must('versions', 'order', id)).toContain('no longer shows it');
  expect([(await update()).problems, shows('rafters')]).toEqual([['new taken_down'], []]);
  await must('corrections', 'clear', id);
  expect([(await update()).problems, shows('Quill', 'Somebody')]).toEqual([[], ['Quill']]);
});

it('keeps the revision of a withdrawn document from the public when a pause ends', async () => {
  const { must, put, shows, update } = await published({ a: december, b: january });
  await must('publication', '--id', (await pdfOf(december)).id, '--needs-approval');
  await must('publication', '--all', '--needs-approval');
  const revised = { ...december, remark: 'Birds nest there.' };
  await put('a', revised);
  await update();
  await must('publication', '--all', '--already-public');
  await update();
  expect(shows('rafters', 'newts')).toEqual(['newts']);
  await must('publication', '--id', (await pdfOf(revised)).id, '--already-public');
  await must('publication', '--all', '--already-public');
  await update();
  expect(shows('Birds')).toEqual(['Birds']);
});

it('withdraws a paper that minutes of a later day have overwritten', async () => {
  const { must, put, shows, update } = await published({ latest: december, c: february });
  await must('metadata', '--id', (await pdfOf(december)).id, '--set', 'documentKind=other');
  await put('latest', january);
  expect([(await update()).problems, shows('Quill', 'Marsh')]).toEqual([['new taken_down'], ['Marsh']]);
});

it.each(['a', 'b'])('publishes the other of two versions without an order when %s is taken down', async (name) => {
  const { council, put, shows, update } = await published({ c: january, d: february }, 'none');
  await put('a', december);
  await put('b', { ...december, resident: 'Somebody' });
  expect([(await update()).code, shows('rafters')]).toEqual([8, []]);
  council.unlink(`2025/${name}.pdf`);
  council.fail(`2025/${name}.pdf`, 404);
  await update();
  expect(shows('Quill', 'Somebody')).toEqual([name === 'a' ? 'Somebody' : 'Quill']);
  expect((await update()).code).toBe(0);
});

it.each([false, true])('lets the version count that is put back (sources keep: %s)', async (keeps) => {
  const { council, must, put, shows, update } = await published({ a: december });
  if (keeps) await must('sources', 'keep', council.url);
  for (const resident of ['Ottilie Brandwick', 'Hester Quill', 'Ottilie Brandwick']) {
    await put('a', { ...december, resident });
    await update();
    expect(shows('Ottilie Brandwick', 'Hester Quill')).toEqual([resident]);
  }
  expect(await update()).toMatchObject({ code: 0, problems: [] });
});

it('goes back to a draft only while it is linked and its minutes are gone', async () => {
  const draft = { ...december, kind: 'Draft minutes', remark: 'Birds nest there.' };
  const { council, put, shows, update } = await published({ first: draft, signed: december, b: january });
  council.fail('2025/signed.pdf', 404);
  expect([(await update()).problems, shows('Birds')]).toEqual([['new restored'], ['Birds']]);
  council.fail('2025/signed.pdf', null);
  await update();
  expect(shows('Birds', 'rafters')).toEqual(['rafters']);
  await put('first', draft);
  council.unlink('2025/first.pdf');
  council.fail('2025/signed.pdf', 404);
  expect([(await update()).problems, shows('Birds', 'rafters')]).toEqual([['new taken_down'], []]);
});

it('compares the words of minutes that are a web page without a link', async () => {
  const { council, shows, update } = await published({ b: january, c: february });
  const page = (wording: Wording) => ({
    body: sitePage(
      'Minutes',
      minutes(wording)
        .map((line) => `<p>${line}</p>`)
        .join(''),
    ),
  });
  const list = (more: string) =>
    council.route('/minutes', { body: sitePage('Minutes', `<a href="/minutes/2025">2025</a> ${more}`) });
  list('<a href="/record/7">Minutes, 10 December 2024</a>');
  council.route('/record/7', page(december));
  await update();
  list('');
  expect([(await update()).problems, shows('Quill')]).toEqual([['new gone'], ['Quill']]);
  council.route('/record/7', page({ ...december, resident: 'A resident' }));
  await update();
  expect(shows('Quill', 'rafters')).toEqual(['rafters']);
  council.route('/record/7', { body: sitePage('Page not found', '') });
  await update();
  expect(shows('rafters', 'newts')).toEqual(['newts']);
});

it('finds an older file that is put back with its old date within a week', async () => {
  const { council, shows, update } = await published({ a: december }, 'date');
  const { bytes } = await pdfOf({ ...december, resident: 'A resident' });
  council.route('/files/2025/a.pdf', ({ headers }, response) =>
    headers['if-modified-since'] ? response.writeHead(304).end() : response.writeHead(200).end(bytes),
  );
  passDays(7);
  await update();
  expect(shows('Quill', 'rafters')).toEqual(['rafters']);
});

it('follows FirstAgenda when minutes become an agenda, and when old ones are corrected after an outage', async () => {
  const { council, culture, later } = danishMeetings();
  const all = [council, culture, later];
  const portal = await startFirstAgenda(all);
  const { at, must, update } = clerkIn();
  await must('import', portal.url, '--already-public');
  await must('publish', '--out', 'site', '--no-pdf');
  later.isHeld = false;
  expect(await update()).toMatchObject({ code: 8, problems: ['new taken_down'] });
  expect(everyText(at('site'))).not.toContain('snerydder');
  later.isHeld = true;
  Object.assign(culture.items[0] ?? {}, { text: 'Lånerne ønsker åbent om mandagen.' });
  // The one update of the week that compares everything finds no meeting.
  passDays(7);
  const listed = all.splice(0);
  expect((await update()).states).toMatch(/^failed/);
  all.push(...listed);
  await update();
  expect(everyText(at('site'))).toMatch(/^(?!.*søndagen)(?=.*snerydder).*mandagen/s);
});

it('raises an alarm for a file of which it cannot tell for a month, until it can', async () => {
  const { council, shows, update } = await published({ a: december, b: january });
  council.fail('2025/a.pdf', 403);
  await update();
  passDays(29);
  expect(await update()).toMatchObject({ code: 0, problems: ['old sign_in'] });
  for (const age of ['new', 'old']) {
    passDays(1);
    expect(await update()).toMatchObject({ code: 8, problems: expect.arrayContaining([`${age} unchecked`]) });
  }
  council.fail('2025/a.pdf', null);
  expect([(await update()).problems, shows('rafters')]).toEqual([[], ['rafters']]);
});

it('withdraws nothing in a year of updates from publishers who take nothing back', async () => {
  const { council, must, put, shows, update } = await published(
    { latest: december, old: { day: '5 March 2020', resident: 'Ada Moors', sum: 9 } },
    'none',
  );
  const { council: first, culture } = danishMeetings();
  await must('import', (await startFirstAgenda([first, culture])).url, '--already-public');
  const events: Record<number, () => unknown> = {
    4: () => put('latest', january),
    9: () => put('latest', february),
    20: () => council.outage(true),
    21: () => council.outage(false),
    30: async () => {
      await put('moved', { day: '5 March 2020', resident: 'Ada Moors', sum: 9 });
      council.unlink('2025/old.pdf');
      council.route('/files/2025/old.pdf', { status: 301, headers: { location: '/minutes' } });
    },
  };
  const words = ['Quill', 'Moors', 'cykelsti', 'søndagen'];
  for (let week = 1; week <= 53; week++) {
    passDays(7);
    await events[week]?.();
    const { problems } = await update();
    expect([week, problems, shows(...words)]).toEqual([week, week === 20 ? ['new unavailable'] : [], words]);
  }
  expect(shows('Marsh', 'Birch')).toHaveLength(2);
}, 300_000);
