// The feeds of a site as rss-parser reads them, and the decisions on its home page.
import fs from 'node:fs';
import path from 'node:path';
import Parser from 'rss-parser';
import { afterAll, expect, it } from 'vitest';
import { saveSearch } from '#catalogue/news/followed.ts';
import { paths } from '#exports/site/paths.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { decision, section } from '#tests/catalogue/invented.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import {
  brokenLinks,
  decided,
  everyText,
  filesOf,
  freshSite,
  meeting,
  publish,
  put,
  read,
  storeWith,
} from './publishing.ts';

afterAll(removeFolders);

const feedIn = (out: string, file: string = paths.feed) => new Parser().parseString(read(out, file));
const english = { language: 'en', organization: 'Town of Elm' } as const;
const board = meeting('board', {
  ...english,
  body: 'Town Board',
  date: '2024-03-04',
  items: [
    decided(1, 'Agenda', { decisions: [decision(1, 'The agenda was adopted.', { kind: 'procedure' })] }),
    decided(2, 'Roof <b> & ]]>', { decisions: [decision(2, 'Mend <script>it</script>.', { outcome: 'adopted' })] }),
    decided(3, 'Pier', { decisions: [decision(3, 'See the pier.', { outcome: 'rejected', doubtful: true })] }),
  ],
});
const parks = meeting('parks', {
  ...english,
  body: 'Parks Committee',
  date: '2024-05-06',
  items: [decided(1, 'Benches', { decisions: [] })],
});

it('has a feed for the site and for each body, which their pages name', async () => {
  const budget = meeting('budget', { ...english, date: '2024-06-01', more: { documentKind: 'other' } });
  const [store, out] = [await storeWith(board, parks, budget), emptyFolder()];
  await publish(store, out);
  const feed = await feedIn(out);
  expect(feed).toMatchObject({ title: 'Town of Elm', link: 'index.html', lastBuildDate: '2024-05-06T12:00:00Z' });
  expect(feed.items.map(({ title, link, isoDate }) => [title, link, isoDate])).toEqual([
    ['Parks Committee, 6 May 2024', paths.meeting(parks.id), '2024-05-06T12:00:00.000Z'],
    ['Town Board, 4 March 2024', paths.meeting(board.id), '2024-03-04T12:00:00.000Z'],
  ]);
  expect(feed.items[0]?.contentSnippet).toContain('Benches');
  for (const shown of [feed.items[1]?.content, read(out, paths.home)]) {
    expect(shown).toMatch(/Roof &#60;b.*Adopted.*Mend &#60;script.*Pier.*Outcome unclear.*Machine-read/s);
    expect(shown).toMatch(/<p><span class="badge adopted">Adopted<\/span> <span lang="en">Mend/);
    expect(shown).not.toMatch(/Rejected|agenda was adopted/);
  }
  const own = paths.bodyFeed('town-of-elm--town-board');
  expect((await feedIn(out, own)).items).toMatchObject([
    { id: feed.items[1]?.id, link: `../${paths.meeting(board.id)}` },
  ]);
  const page = read(out, paths.body('town-of-elm--town-board'));
  for (const file of [own, paths.feed]) {
    expect(page).toMatch(new RegExp(`<link rel="alternate" type="application/atom\\+xml"[^>]* href="../../${file}"`));
    expect(page).toContain(`<a href="../../${file}">`);
  }
  expect(brokenLinks(out)).toEqual([]);
  expect(await freshSite(await storeWith(budget, parks, board))).toEqual(hashesBelow(out));

  await publish(store, out, { baseUrl: 'https://example.org/a&b' });
  const absolute = await feedIn(out, own);
  expect(absolute.feedUrl).toBe(`https://example.org/a&b/${own}`);
  expect(absolute.items).toMatchObject([
    { id: feed.items[1]?.id, link: `https://example.org/a&b/${paths.meeting(board.id)}` },
  ]);
  expect(absolute.items[0]?.content).toContain('href="https://example.org/a&#38;b/meetings/');
});

it('keeps the id of an entry when a draft is replaced, and drops a withdrawn meeting', async () => {
  const version = (name: string, approvalStatus: 'draft' | 'approved') =>
    meeting(name, {
      items: [decided(1, 'Ny skole', { sections: [section('Skolen bygges ved åen til sommer')] })],
      more: { approvalStatus },
    });
  // Without a log of their imports, only the site's history tells which came first.
  const [draft, final] = [version('draft', 'draft'), version('final b', 'approved')];
  const later = final.id < draft.id ? final : version('final', 'approved');
  expect(later.id < draft.id).toBe(true);
  const [store, out] = [await storeWith(draft, parks), emptyFolder()];
  await publish(store, out);
  const idOf = async ({ id }: { id: string }) =>
    (await feedIn(out)).items.find(({ link }) => link === paths.meeting(id))?.id;
  const before = await idOf(draft);
  expect(before).toMatch(/^urn:uuid:[0-9a-f]{8}-[0-9a-f]{4}-8/);
  put(store, later);
  put(store, { ...parks, supplied: { restricted: true } });
  await publish(store, out);
  expect(await idOf(later)).toBe(before);
  expect((await feedIn(out)).items).toHaveLength(1);
  expect(filesOf(out, 'feeds/*')).toHaveLength(1);
});

it('keeps the feed of a renamed body current', async () => {
  const [store, out] = [await storeWith(board), emptyFolder()];
  await publish(store, out);
  const [former = ''] = filesOf(out, 'feeds/*');
  put(store, { ...board, meeting: { ...board.meeting, body: 'Select Board' } });
  await publish(store, out);
  expect(filesOf(out, 'feeds/*')).toHaveLength(2);
  expect((await feedIn(out, former)).items).toMatchObject([{ title: 'Select Board, 4 March 2024' }]);
});

it('gives an undated meeting a valid entry, and writes no other year again for a new meeting', async () => {
  const [store, out] = [await storeWith(board, meeting('bare', { date: null })), emptyFolder()];
  await publish(store, out);
  expect((await feedIn(out)).items[1]?.isoDate).toBe('1970-01-01T12:00:00.000Z');
  const inode = () => fs.statSync(path.join(out, paths.decisionsOf('2024'))).ino;
  const before = inode();
  put(store, meeting('next', { ...english, body: 'Town Board', date: '2025-01-06' }));
  await publish(store, out);
  expect([inode(), read(out, paths.decisionsOf('2025'))]).toEqual([before, expect.stringContaining('>next<')]);
});

it('has a timeline and a feed for a published search, with only what the site shows', async () => {
  const about = (name: string, date: string, more = {}) =>
    meeting(name, {
      ...english,
      body: 'Town Board',
      date,
      items: [decided(1, `${name} piers`), decided(2, name)],
      more,
    });
  const [june, july] = [about('June', '2024-06-03'), about('July', '2024-07-01')];
  const waiting = about('Zorblatt', '2024-08-05', { review: undefined });
  const [store, out] = [await storeWith(board, june, waiting), emptyFolder()];
  await publish(store, out);
  const search = { name: 'The <pier>', query: { q: 'pier' }, published: true };
  const { id } = await saveSearch(store, search);
  await saveSearch(store, { name: 'Private roofs', query: { q: 'roof' }, published: false });
  const senate = await saveSearch(store, { name: 'Senate', query: { q: '', body: 'Senate' }, published: true });
  const keyword = await saveSearch(store, { name: 'Roof', query: { q: '', keyword: 'roof' }, published: true });
  const entries = async (of = id) => {
    await publish(store, out);
    return (await feedIn(out, paths.followed(of, 'xml'))).items;
  };
  const before = await entries();
  expect(before.map(({ title }) => title)).toEqual(['Town Board, 3 June 2024', 'Town Board, 4 March 2024']);
  expect(before[1]?.contentSnippet).toMatch(/^3 Pier/);
  expect((await feedIn(out)).items.map((entry) => entry.id)).not.toContain(before[0]?.id);
  expect(read(out, paths.followed(id))).toMatch(/rel="alternate".*The &#60;pier.*June piers.*Adopted.*3 Pier/s);
  expect(read(out, paths.followed(senate.id))).toContain('Nothing has been found');
  expect(await entries(keyword.id)).toMatchObject([{ title: 'Town Board, 4 March 2024' }]);
  expect(read(out, paths.home)).toContain(paths.followed(id));
  expect(everyText(out)).not.toMatch(/Zorblatt|Private roofs/);
  expect(brokenLinks(out)).toEqual([]);

  put(store, july);
  put(store, { ...june, items: [decided(1, 'Jetty')] });
  expect(await entries()).toMatchObject([{ title: 'Town Board, 1 July 2024' }, { id: before[1]?.id }]);
  expect(hashesBelow(out)).toEqual(await freshSite(store));
  await saveSearch(store, { ...search, published: false });
  await publish(store, out);
  expect(everyText(out)).not.toContain(id);
});

it('keeps the id of each feed when the title, the address or the name of a body changes', async () => {
  const store = await storeWith(board, parks);
  const { id } = await saveSearch(store, { name: 'Pier', query: { q: 'pier' }, published: true });
  const idsWith = async (body: string, options = {}) => {
    const out = emptyFolder();
    await publish(store, out, options);
    const files = [paths.feed, paths.bodyFeed(`town-of-elm--${body}`), paths.followed(id, 'xml')];
    return files.map((file) => /<id>(urn:uuid:[^<]+)/.exec(read(out, file))?.[1]);
  };
  const before = await idsWith('town-board');
  expect(new Set(before).size).toBe(3);
  expect(await idsWith('town-board', { title: 'Elm minutes', baseUrl: 'https://example.org/' })).toEqual(before);
  put(store, { ...board, meeting: { ...board.meeting, body: 'Select Board' } });
  expect(await idsWith('select-board', { baseUrl: 'https://example.org/new' })).toEqual(before);
  expect((await idsWith('parks-committee', { body: 'Parks Committee' })).slice(0, 2)).not.toContain(before[0]);
});
