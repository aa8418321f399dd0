// A council's site changes three times. After each update, the archive, the website, its feed and Meilisearch agree.
import fs from 'node:fs';
import Parser from 'rss-parser';
import { expect, it, onTestFinished } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { end, start, until } from '#tests/apps/command.ts';
import { everyText } from '#tests/exports/site/publishing.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { meilisearchKey, startMeilisearch } from '#tests/servers/meilisearch.ts';
import { indexContent, searchEnvironment } from '#tests/servers/search.ts';
import { pdfOf, type Wording } from '../revisions.ts';
import { clerkIn, meetings } from './clerk.ts';

it('follows new minutes, a replaced file, a dead link, HTTP 429 and an outage', async () => {
  const [council, engine] = await Promise.all([startCouncilSite(), startMeilisearch()]);
  onTestFinished(engine.close);
  const { at, must, update, column } = clerkIn(searchEnvironment);
  async function put(file: string, wording: Wording): Promise<string> {
    const { bytes, id } = await pdfOf(wording);
    council.put(file, bytes);
    return id;
  }
  /** `ids` are in the order of the meetings, and `imported` in that of their files' arrival. */
  async function expectEverywhere(ids: string[], downloads: string[], imported = ids): Promise<string[]> {
    expect(council.downloads()).toEqual(downloads);
    expect(await column('SELECT id FROM held_meetings ORDER BY date')).toEqual(ids);
    const pages = ids.map((id) => paths.meeting(id));
    const feed = await new Parser().parseString(fs.readFileSync(at('site', paths.feed), 'utf8'));
    expect(feed.items.map(({ link }) => link).reverse()).toEqual(imported.map((id) => paths.meeting(id)));
    for (const page of pages) expect(fs.readFileSync(at('site', page), 'utf8')).toContain('Ashby Roofing');
    const hits = Object.values(await indexContent('meilisearch', engine.url, 'minutebook-items'));
    expect(new Set(hits.map(({ id }) => id.slice(0, 64)))).toEqual(new Set(ids));
    return [everyText(at('site')), JSON.stringify(feed), JSON.stringify(hits)];
  }

  const december = await put('2024/december.pdf', meetings.december);
  await must('import', council.url, '--already-public', '--ocr', 'never');
  await must('publish', '--out', 'site', '--no-pdf');
  await must('push', '--to', 'meilisearch', '--url', engine.url);
  await expectEverywhere([december], ['2024/december.pdf']);

  // New minutes, from a site that asks to wait.
  const january = await put('2025/january.pdf', meetings.january);
  council.throttle(2, 1);
  expect(await update()).toMatchObject({ code: 0, problems: [], news: { meetings: { listed: [{ id: january }] } } });
  expect(council.requests.filter(({ status }) => status === 429)).toHaveLength(2);
  await expectEverywhere([december, january], ['2025/january.pdf']);

  // A replaced file, and a dead link.
  const revised = await put('2024/december.pdf', { ...meetings.december, sum: 1900 });
  const february = await put('2025/february.pdf', meetings.february);
  council.fail('2025/february.pdf', 404);
  expect(await update()).toMatchObject({
    code: 8,
    problems: ['new not_found'],
    news: { meetings: { total: 0 }, replaced: { listed: [{ id: revised }] } },
  });
  for (const text of await expectEverywhere([revised, january], ['2024/december.pdf'], [january, revised]))
    expect(text).toContain('1,900');
  const logs = fs.readdirSync(at('minutes-store', 'runs'));
  expect(await update()).toMatchObject({ code: 0, problems: ['old not_found'], states: 'updated unchanged unchanged' });
  expect(fs.readdirSync(at('minutes-store', 'runs'))).toEqual(logs);

  // An outage. A mask reaches the outputs all the same.
  council.outage(true);
  await must('masks', 'add', 'Ivo Marsh');
  expect(await update()).toMatchObject({
    code: 8,
    problems: ['old not_found', 'new unavailable'],
    states: 'failed updated updated',
  });
  for (const text of await expectEverywhere([revised, january], [], [january, revised]))
    expect(text).not.toContain('Ivo Marsh');
  expect(await update()).toMatchObject({ code: 8, states: 'failed unchanged unchanged' });

  council.outage(false);
  council.fail('2025/february.pdf', null);
  expect(await update()).toMatchObject({ code: 0, problems: [], news: { meetings: { listed: [{ id: february }] } } });
  await expectEverywhere([revised, january, february], ['2025/february.pdf'], [january, revised, february]);
  expect(everyText(at('minutes-store', 'updates'))).not.toContain(meilisearchKey);
});

it('reports what a killed first update has read', async () => {
  const council = await startCouncilSite();
  const { at, must, root, save, update } = clerkIn();
  await save('in/december.pdf', meetings.december);
  council.put('2025/february.pdf', (await pdfOf(meetings.february)).bytes);
  for (const source of ['in', council.url]) await must('import', source, '--already-public', '--ocr', 'never');
  const id = await save('in/january.pdf', meetings.january);
  const running = start(['update', '--jobs', '1'], root);
  council.route('/minutes', () => undefined);
  await until(() => fs.existsSync(at('minutes-store', 'records', id)));
  running.kill('SIGKILL');
  await end(running);
  council.route('/minutes', { status: 404 });
  expect((await update()).news.meetings.listed).toMatchObject([{ id }]);
});
