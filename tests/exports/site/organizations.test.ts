// A joint website of several organizations, and the website of one of them.

import { afterAll, expect, it } from 'vitest';
import { saveSearch } from '#catalogue/news/followed.ts';
import { paths } from '#exports/site/paths.ts';
import { openArchive } from '#operations/archive/archive.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { budget, elm, northElm, oak, region } from '#tests/catalogue/region.ts';
import { emptyFolder, removeFolders } from '../exporting.ts';
import { brokenLinks, everyText, filesOf, freshSite, publish, put, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const key = 'elmby-kommune';
const meetingsIn = (text: string) => region.filter(({ id }) => text.includes(paths.meeting(id)));

it('gives each organization a page, a filter and a feed', async () => {
  const [store, out] = [await storeWith(...region.slice(0, 3)), emptyFolder()];
  await publish(store, out);
  expect(filesOf(out, 'organizations/**')).toEqual([]);
  for (const record of region) put(store, record);
  await publish(store, out);
  expect(filesOf(out, 'organizations/*/*')).toHaveLength(6);
  for (const file of [paths.organization(key), paths.organization(key, 'xml')])
    expect(meetingsIn(read(out, file))).toEqual(region.slice(0, 3));
  for (const file of [paths.home, paths.body(`${key}--byraadet`, '2024')])
    expect(read(out, file)).toContain(paths.organization(key));
  for (const file of [paths.search, paths.decisions])
    expect(read(out, file)).toContain(`<option value="${key}">${elm}`);
  expect(brokenLinks(out)).toEqual([]);
  const fresh = await freshSite(store);
  expect(hashesBelow(out)).toEqual(fresh);
});

it('forwards the page and the feed of an organization that is renamed, or is the last one', async () => {
  const [store, out] = [await storeWith(...region), emptyFolder()];
  await publish(store, out);
  for (const record of region.slice(0, 3))
    put(store, { ...record, meeting: { ...record.meeting, organization: 'Lindeby Kommune' } });
  await publish(store, out);
  expect(read(out, paths.organization(key))).toContain(`url=../../${paths.organization('lindeby-kommune')}`);
  expect(meetingsIn(read(out, paths.organization(key, 'xml')))).toHaveLength(3);
  await publish(store, out, { organization: oak });
  expect(filesOf(out, 'organizations/*/index.html')).toEqual([paths.organization('egeskov-kommune')]);
  expect(read(out, paths.organization('egeskov-kommune'))).toContain(`url=../../${paths.home}`);
});

it("has on one organization's site all its papers, and only its own searches", async () => {
  const store = await storeWith(...region);
  const searches = {
    'Egen havn': { q: 'havn', organization: elm },
    'Naboens sol': { q: 'solceller', organization: northElm },
    'Fælles sol': { q: 'solceller' },
    'Naboens gynger': { q: 'legeplads' },
  };
  for (const [name, query] of Object.entries(searches)) await saveSearch(store, { name, query, published: true });
  await using archive = await openArchive({ store: store.place });
  let out = '';
  const siteOf = async (organization?: string) => {
    out = emptyFolder();
    const { published } = await archive.run('publish', { out, organization, pdf: false });
    const text = everyText(out);
    expect(brokenLinks(out)).toEqual([]);
    return [
      published,
      text.includes(paths.meeting(budget.id)),
      Object.keys(searches).filter((name) => text.includes(name)),
    ];
  };
  expect(await siteOf(elm)).toEqual([4, true, ['Egen havn', 'Fælles sol']]);
  expect(await siteOf(northElm)).toEqual([2, false, ['Naboens sol', 'Fælles sol', 'Naboens gynger']]);
  expect(await siteOf()).toEqual([8, true, Object.keys(searches)]);
  expect(read(out, paths.documents)).toContain(`<small><a href="${paths.organization(key)}">${elm}`);
});
