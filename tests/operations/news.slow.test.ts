// What is new, and followed searches, through the command line.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { newsText } from '#apps/cli/views/news-view.ts';
import { publishedSearches } from '#catalogue/news/published.ts';
import { news } from '#catalogue/news/schema.ts';
import { timelineOf } from '#catalogue/news/timeline.ts';
import { openLocalResources } from '#operations/archive/local.ts';
import { noteUpdate } from '#operations/updates/history.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { minutebook } from '../apps/command.ts';
import { openOffice } from './revisions.ts';

it('reports each meeting, replaced file and hit once', async () => {
  await using office = await openOffice();
  const run = async (...args: string[]) => (await minutebook([...args, '--store', office.store])).stdout;
  const since = async (moment: string) => news.parse(JSON.parse(await run('news', '--json', '--since', moment)));
  await office.save('december.pdf');
  await office.import();
  expect(await run('follow', 'Hedges', 'hedge')).toContain('Following Hedges  hedge  (private)');
  await run('follow', 'Drains', 'drains', '-culvert');
  await run('follow', 'Bees', 'bees');

  const first = new Date().toISOString();
  const january = await office.save('january.pdf', { day: '14 January 2025', subject: 'pond' });
  await office.import({ needsApproval: true });
  const text = await run('news');
  expect(text).toMatch(/1 new meeting\n {2}2025-01-14 .* january.pdf\n {4}The pond {2}adopted\n {4}Allotments/);
  expect(text).toMatch(/1 new hit for “Hedges”\n {2}2025-01-14 .* Allotments {2}adopted/);
  expect(text).toContain('for approval before publication');
  expect((await since(first)).waiting.listed.map(({ id }) => id)).toContain(january);
  expect((await since('2001-01-01')).meetings.total).toBe(2);

  await noteUpdate(await openFolderStore(office.store, { create: false }), {
    started: '2001-01-01T00:00:00.000Z',
    ended: new Date().toISOString(),
    added: 2,
  });
  expect(await run('news')).toContain('2 new meetings');

  const second = new Date().toISOString();
  await office.archive.correct(january, [{ op: 'set', fact: 'i2', values: { title: 'The village pond' } }]);
  fs.copyFileSync(path.join(office.folder, 'january.pdf'), path.join(office.folder, 'copy.pdf'));
  await office.import({});
  expect(await run('news', '--since', second)).toContain('Nothing is new.');

  await office.save('december.pdf', { remark: 'One tenant keeps bees.' });
  await office.import({});
  expect(await since(second)).toMatchObject({
    meetings: { total: 0 },
    replaced: { total: 1, listed: [{ date: '2024-12-10', earlier: ['december.pdf'] }] },
    searches: [{ name: 'Bees', total: 1, listed: [{ title: 'Allotments' }] }],
  });
  expect(await run('follow', 'hedges')).toMatch(/2 hits\n\n2024-12-10.*hedge be cut back.*2025-01-14/s);
});

it('gives a followed question the hits of its search, with the words that matched, and undoes its removal', async () => {
  await using office = await openOffice();
  const run = async (...args: string[]) => (await minutebook([...args, '--store', office.store])).stdout;
  await office.save('december.pdf');
  await office.import();
  const question = 'When will the hedge be trimmed?';
  await run('follow', 'Hedge', question, '--publish');
  await run('follow', 'Words', 'hedge', 'trimmed');
  const { hits, partial } = await office.archive.search(question);
  const { steps } = JSON.parse(await run('follow', 'Hedge', '--json'));
  expect([hits, steps]).toMatchObject([[], [{ item: partial?.[0]?.item, missing: ['trimmed'] }]]);
  expect(await run('follow', 'Hedge')).toMatch(/matched: .*hedge.*lacks: trimmed/s);
  expect(await run('follow', 'Words')).toContain('0 hits');
  await office.save('january.pdf', { day: '14 January 2025', subject: 'pond' });
  await office.import();
  expect(await run('news')).toMatch(/new hits? for “Hedge”/);

  expect(await run('follow', 'Hedge', '--remove')).toContain('follow --undo');
  expect(await run('follow')).not.toContain(question);
  expect(await run('follow', '--undo')).toContain(`Following Hedge  ${question}  (published)`);
  expect((await minutebook(['follow', '--undo', '--store', office.store])).stderr).toContain('no removal');
});

it('reports a file that failed at first when it is read, and only then', async () => {
  await using office = await openOffice();
  const run = async (...args: string[]) => (await minutebook([...args, '--store', office.store, '--jobs', '1'])).stdout;
  const dates = async (...args: string[]) =>
    news.parse(JSON.parse(await run('news', '--json', ...args))).meetings.listed.map(({ date }) => date);
  await office.save('december.pdf');
  await office.import();
  await office.save('january.pdf', { day: '14 January 2025', subject: 'pond' });
  // December fails too, but it has been read before.
  expect(await run('import', office.folder, '--limit', 'outputBytes=10')).toMatch(/failed +2/);
  expect(await dates()).toEqual(['2024-12-10']);

  const failed = new Date().toISOString();
  await run('retry', '--limit', 'outputBytes=1000000');
  expect([await dates(), await dates('--since', failed)]).toEqual([['2025-01-14'], ['2025-01-14']]);
  const read = new Date().toISOString();
  await run('corrections', 'set', 'january.pdf', 'i2', 'title=The village pond');
  expect(await dates('--since', read)).toEqual([]);
});

it('publishes a search only on request, with its public hits and without masked words', async () => {
  await using office = await openOffice();
  const run = (...args: string[]) => minutebook([...args, '--store', office.store]);
  const december = await office.save('december.pdf');
  await office.import();
  await office.save('january.pdf', { day: '14 January 2025', subject: 'pond' });
  await office.archive.import(path.join(office.folder, 'january.pdf'), { jobs: 1, ocr: 'never', needsApproval: true });
  const shown = async () => {
    const { catalogue, protect, close } = await openLocalResources({ store: office.store, jobs: 1 });
    return await Array.fromAsync(await publishedSearches(await protect()), (search) =>
      catalogue.read(true, (db) => [search.name, ...timelineOf(db, search).steps.map(({ date }) => date)]),
    ).finally(close);
  };
  await run('follow', 'Hedges', 'hedge');
  expect(await shown()).toEqual([]);
  await run('follow', 'Hedges', '--publish');
  await run('follow', 'Questions', 'Hester Quill', '--publish');
  await run('follow', 'Neighbours', 'drains', 'quill', '--publish');
  await office.archive.correct(december, [{ op: 'mask', selection: { quote: 'Hester Quill' } }]);
  expect(await shown()).toEqual([['Hedges', '2024-12-10']]);
  expect((await office.archive.publish(office.site, { pdf: false })).withheldTexts).toEqual([
    'Neighbours',
    'Questions',
  ]);
  await run('follow', 'Neighbours', '--remove');
  expect((await run('follow')).stdout).toMatch(/Questions .* it has masked words/);
  await run('follow', 'Hedges', 'hedge', 'tenants');
  expect(await shown()).toEqual([]);

  expect((await run('follow', 'Bad', 'OR', 'hedge')).code).not.toBe(0);
  expect((await run('follow', 'Bad', 'hedge', '--body', 'Senate')).stderr).toContain('No body matches');
  expect((await run('follow', 'Bad')).stderr).toContain('No followed search is named "Bad"');
  expect((await run('news', '--since', 'May')).stderr).toContain('Give a day such as');
  await run('follow', 'questions', '--remove');
  const [file = '', ...others] = fs.globSync(path.join(office.store, 'searches/*/*.json'));
  expect(others).toEqual([]);
  fs.chmodSync(file, 0o600);
  fs.writeFileSync(file, '{');
  expect((await run('verify')).stdout).toContain('A followed search is damaged.');
  expect((await run('news')).stdout).toContain('1 new meeting');
});

it('stays short after a large import', () => {
  const item = { item: 'a.i1', number: '1', title: 'Roof '.repeat(99), outcomes: ['adopted'], uncertainOutcomes: [] };
  const meeting = { id: 'a', date: '2024-01-01', body: 'Council', file: 'a.pdf' };
  const many = <Entry>(entry: Entry) => ({ total: 2000, listed: Array(200).fill(entry) });
  const none = { total: 0, listed: [] };
  const text = newsText({
    ...{ since: null, papers: 9, waiting: many(meeting), replaced: many({ ...meeting, earlier: ['b.pdf'] }) },
    meetings: many({ ...meeting, business: Array(80).fill(item) }),
    ...{ vanished: none, shortened: none, unordered: none, lostCorrections: none },
    searches: Array(30).fill({ id: 'b', name: 'Roof', ...many({ ...meeting, ...item }) }),
  });
  expect(text).toContain('and 1,995 more');
  expect(text.split('\n').length).toBeLessThan(75);
});
