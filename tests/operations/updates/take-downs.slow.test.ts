// What a council takes off its site leaves our public output, and no change of a file goes unnoticed.
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { everyText } from '#tests/exports/site/publishing.ts';
import { sitePage, startCouncilSite } from '#tests/servers/council-site.ts';
import { plainPdf } from '#tests/servers/firstagenda.ts';
import { startMock } from '#tests/servers/mock.ts';
import { pdfOf, type Wording } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

const words = { december: 'rafters', january: 'newts', february: 'pinion' } as const;
const months = Object.keys(words) as (keyof typeof words)[];

async function published(validators: 'both' | 'date' | 'none' = 'both', answer = '--already-public') {
  const council = Object.assign(await startCouncilSite(), { validators });
  const clerk = clerkIn();
  async function put(file: string, wording: Wording): Promise<string> {
    const { bytes, id } = await pdfOf(wording);
    council.put(file, bytes);
    return id;
  }
  const ids = await Array.fromAsync(months, (month) => put(`2025/${month}.pdf`, meetings[month]));
  await clerk.must('import', council.url, answer, '--ocr', 'never');
  if (answer === '--needs-approval') for (const id of ids) await clerk.must('corrections', 'clear', id);
  await clerk.must('publish', '--out', 'site', '--no-pdf');
  council.downloads();
  const site = () => everyText(clerk.at('site'));
  function remove(month: string, status = 404): void {
    council.unlink(`2025/${month}.pdf`);
    council.fail(`2025/${month}.pdf`, status);
  }
  const shown = () => months.filter((month) => site().includes(words[month])).join(' ');
  return { ...clerk, council, ids, put, remove, site, shown };
}

it('withdraws a file that its own address no longer has, until it returns or is approved', async () => {
  const { council, column, ids, must, remove, shown, update } = await published();
  council.unlink('2025/december.pdf');
  expect(await update()).toMatchObject({ code: 0, problems: ['new gone'] });
  council.fail('2025/december.pdf', 500);
  expect((await update()).problems).toEqual(['new unavailable', 'old gone']);
  expect(shown()).toBe('december january february');

  remove('december', 410);
  expect(await update()).toMatchObject({ code: 8, problems: ['new taken_down'] });
  expect(shown()).toBe('january february');
  expect(await must('publish', '--out', 'site', '--no-pdf')).toContain('Its publisher has taken it down.');
  expect(await must('search', 'rafters', '--public', '--json')).not.toContain('Ashby');
  expect(await column('SELECT count(*) FROM held_meetings')).toEqual(['3']);
  await must('publication', '--all', '--already-public');
  expect(await update()).toMatchObject({ code: 0, problems: ['old taken_down'] });
  expect(shown()).toBe('january february');

  // It returns, and a link stays whose file is gone.
  council.fail('2025/december.pdf', null);
  council.fail('2025/january.pdf', 404);
  expect(await update()).toMatchObject({ code: 8, problems: ['new gone', 'new taken_down'] });
  expect(shown()).toBe('december february');
  await must('corrections', 'clear', ids[1] ?? '');
  expect(await update()).toMatchObject({ code: 0, problems: ['old gone'] });
  expect(shown()).toBe('december january february');
});

it('counts no approval from before the take-down, and says so in an import too', async () => {
  const { at, council, ids, must, remove, run, shown, update } = await published('both', '--needs-approval');
  remove('december');
  expect(await run('import', council.url)).toMatchObject({ code: 8, stderr: expect.stringContaining('taken down') });
  await update();
  expect(shown()).toBe('january february');
  await must('corrections', 'clear', ids[0] ?? '');
  await update();
  expect(shown()).toBe('december january february');
  await must('remove', ids[0] ?? '', '--yes');
  expect(fs.globSync('take-downs/*/*', { cwd: at('minutes-store') })).toEqual([]);
});

it('withdraws neither a moved file nor minutes whose draft has gone, and no new version of a withdrawn one', async () => {
  const { put, remove, shown, site, update } = await published();
  remove('december');
  await put('2024/moved.pdf', meetings.december);
  remove('january');
  await put('2025/signed.pdf', { ...meetings.january, kind: 'Approved minutes' });
  remove('february');
  expect(await update()).toMatchObject({ code: 8, problems: ['new taken_down'] });
  expect(shown()).toBe('december january');
  await put('2025/corrected.pdf', { ...meetings.february, resident: 'A resident' });
  expect(await update()).toMatchObject({ code: 0, problems: [] });
  expect([shown(), site().includes('Una Birch')]).toEqual(['december january february', false]);
});

it('withdraws nothing when the list or most files vanish, and fails until that is dismissed', async () => {
  const { council, must, put, remove, shown, update } = await published();
  for (const month of ['december', 'january']) remove(month);
  council.route('/minutes', { status: 404 });
  for (const age of ['new', 'old']) expect(await update()).toMatchObject({ code: 8, problems: [`${age} not_found`] });
  council.route('/minutes', { body: sitePage('Minutes', '<a href="/minutes/2025">2025</a>') });
  for (const age of ['new', 'old']) {
    const { code, states, problems } = await update();
    expect([code, states]).toEqual([8, 'failed unchanged']);
    expect(problems.sort()).toEqual([`${age} missing`, `${age} missing`, `${age} vanished`]);
  }
  expect(shown()).toBe('december january february');

  await must('sources', 'dismiss', council.url);
  await put('2025/march.pdf', { day: '11 March 2025' });
  remove('february');
  expect(await update()).toMatchObject({ code: 8, problems: ['new taken_down'] });
  expect(shown()).toBe('december january');
});

it('asks for a file that an agenda system no longer lists, and does not bring back one that it has hidden', async () => {
  const files = months.map((month) => plainPdf(['Minutes', '1. Repairs', `RESOLVED to count the ${words[month]}.`]));
  const statuses = new Map(['2024-12-10', '2025-01-14', '2025-02-11'].map((day) => [day, 'Final']));
  const days = [...statuses.keys()];
  const { url } = await startMock(({ url: { pathname, origin } }) => {
    const file = files[days.indexOf(pathname.slice(1, -4))];
    if (file) return { body: file };
    const events = Array.from(statuses, ([day, status]) => ({
      ...{ EventId: days.indexOf(day) + 1, EventDate: day, EventBodyName: 'Parish Council' },
      ...{ EventAgendaFile: null, EventAgendaStatusName: 'Final' },
      ...{ EventMinutesFile: `${origin}/${day}.pdf`, EventMinutesStatusName: status },
    }));
    return pathname === '/v1/elm/events' ? { body: events } : { status: 404 };
  });
  const { run } = clerkIn();
  const lost = async () => {
    const { code, stdout } = await run(
      'import',
      `${url}/v1/elm/events`,
      '--already-public',
      '--ocr',
      'never',
      '--json',
    );
    return [code, JSON.parse(stdout).gone?.map(({ state }: { state?: string }) => state ?? 'unlisted')];
  };
  expect(await lost()).toEqual([0, undefined]);
  statuses.delete('2024-12-10');
  statuses.set('2025-01-14', 'Hidden');
  const [code, states] = await lost();
  expect([code, states.sort()]).toEqual([8, ['taken-down', 'unlisted']]);
  statuses.delete('2025-01-14');
  expect((await lost())[1].sort()).toEqual(['taken-down', 'unlisted']);
});

it('keeps such files public for a source that is told so', async () => {
  const { council, must, remove, shown, update } = await published();
  remove('december');
  await update();
  await must('sources', 'keep', council.url);
  await must('import', council.url);
  expect(await must('sources')).toContain('stay public');
  expect([(await update()).code, shown()]).toEqual([0, 'december january february']);
  await must('sources', 'keep', council.url, '--undo');
  expect([(await update()).code, shown()]).toEqual([8, 'january february']);
});

it('hides a masked name before it asks a source', async () => {
  const { council, must, site, update } = await published();
  await must('masks', 'add', 'Ivo Marsh');
  const seen: boolean[] = [];
  council.route('/minutes', (_, response) => {
    seen.push(site().includes('Ivo Marsh'));
    response.writeHead(404).end();
  });
  expect((await update()).states).toBe('failed updated');
  expect(new Set(seen)).toEqual(new Set([false]));
});

it('fetches the last year of files without validators each time, and older ones weekly', async () => {
  const { at, council, put, site, update } = await published('none');
  await put('2020/old.pdf', { day: '10 March 2020', sum: 1234 });
  await update();
  council.downloads();
  const logs = () => fs.globSync('runs/*', { cwd: at('minutes-store') }).map((key) => at('minutes-store', key));
  const before = logs();
  await update();
  expect([council.downloads().sort(), logs()]).toEqual([months.map((month) => `2025/${month}.pdf`).sort(), before]);

  await put('2025/january.pdf', { ...meetings.january, resident: 'Ada Moors' });
  await put('2020/old.pdf', { day: '10 March 2020', sum: 4321 });
  await update();
  expect(['Ivo Marsh', 'Ada Moors', '4,321'].map((each) => site().includes(each))).toEqual([false, true, false]);
  const earlier = (line: string) => line.replace(/"time":"(\d{4})/, (_, year) => `"time":"${year - 1}`);
  for (const log of logs()) fs.writeFileSync(log, fs.readFileSync(log, 'utf8').replace(/.*"downloaded".*/g, earlier));
  await update();
  expect(site()).toContain('4,321');
});

it('compares what it has downloaded, trusts a date only at the same final address, and keeps an error page a failure', async () => {
  const { council, put, site, update } = await published('date');
  const headers = { 'content-type': 'application/pdf', 'last-modified': 'Mon, 01 Jan 2024 00:00:00 GMT' };
  async function serve(path: string, wording: Wording, isConditional: boolean): Promise<void> {
    const { bytes } = await pdfOf(wording);
    council.route(path, (request, response) => {
      if (isConditional && request.headers['if-modified-since']) response.writeHead(304).end();
      else response.writeHead(200, headers).end(bytes);
    });
  }
  for (const sum of [1111, 2222]) {
    await serve('/files/2025/december.pdf', { ...meetings.december, sum }, false);
    await serve(`/media/${sum}.pdf`, { ...meetings.january, sum: sum + 1 }, true);
    council.route('/files/2025/january.pdf', { status: 302, headers: { location: `/media/${sum}.pdf` } });
    await update();
    for (const each of [sum, sum + 1]) expect(site()).toContain(each.toLocaleString('en'));
  }
  await put('2025/february.pdf', meetings.february);
  council.route('/files/2025/december.pdf', { headers, body: sitePage('Something went wrong', '') });
  for (const age of ['new', 'old']) expect((await update()).problems).toEqual([`${age} not_a_document`]);
});
