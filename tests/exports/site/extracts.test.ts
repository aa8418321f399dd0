// A meeting in several files is one meeting on the website and in the exports.
import { afterAll, expect, it } from 'vitest';
import type { Item } from '../../../schemas/record.ts';
import { hashesBelow } from '../../apps/command.ts';
import { section } from '../../catalogue/invented.ts';
import { emptyFolder, exported, removeFolders } from '../exporting.ts';
import { brokenLinks, decided, freshSite, meeting, publish, put, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const titles = ['Kloakering', 'Skolebus', 'Havnen'];
const itemOf = (at: number, position: number, more: Partial<Item> = {}) =>
  decided(position, titles[at] ?? '', {
    number: String(at + 9),
    sections: [section(`Udvalget drøftede ${titles[at]} og hørte om nummer ${at} af de tre planer.`)],
    ...more,
  });
const extractOf = (at: number, more: Partial<Item> = {}) =>
  meeting(`extract-${at}`, { attendance: [], items: [itemOf(at, 1, more)] });
const [first, second, third] = [extractOf(0), extractOf(1), extractOf(2)];
const minutes = meeting('minutes', { items: titles.map((_, at) => itemOf(at, at + 1)) });
const pageOf = ({ id }: { id: string }) => `meetings/${id.slice(0, 16)}.html`;

it('shows extracts on one page, also when they are published one by one', async () => {
  const [store, out] = [await storeWith(third), emptyFolder()];
  for (const record of [second, first]) {
    await publish(store, out);
    put(store, record);
  }
  await publish(store, out);
  expect(read(out, pageOf(first))).toMatch(/id="item-9".*id="item-10".*id="item-11"/s);
  expect(read(out, pageOf(third))).toContain(`${pageOf(first)}#item-11`);
  expect(read(out, 'index.html')).toContain('1 møde');
  expect(read(out, 'downloads/2024-meetings.csv').trim().split('\n')).toHaveLength(2);
  expect(brokenLinks(out)).toEqual([]);
  expect(hashesBelow(out)).toEqual(await freshSite(store));
});

it.each([
  ['without', []],
  ['with', [minutes]],
])('counts a closed extract once %s the minutes', async (_, whole) => {
  const closed = { public: false };
  const records = whole.map((each) => ({ ...each, items: each.items.with(1, itemOf(1, 2, closed)) }));
  const [store, out] = [await storeWith(first, extractOf(1, closed), third, ...records), emptyFolder()];
  await publish(store, out);
  const page = read(out, pageOf(whole[0] ?? first));
  expect(page.match(/class="item withheld"/g)).toHaveLength(1);
  expect(page.match(/class="item level-2"/g)).toHaveLength(2);
  expect(read(out, 'index.html')).toContain('1 møde');
});

it.each([
  ['without', [], first.id],
  ['with', [minutes], minutes.id],
])('gives OParl and Popolo one meeting %s the minutes', async (_, whole, id) => {
  const store = await storeWith(first, second, third, ...whole);
  const parsed = async (format: string, name: RegExp) =>
    [...(await exported(store, format)).files].flatMap(([file, text]) =>
      name.test(file) ? JSON.parse(String(text)) : [],
    );
  expect((await parsed('oparl', /^lists\/.*\/meeting$/)).flatMap(({ data }) => data)).toMatchObject([
    {
      id: expect.stringContaining(id),
      agendaItem: titles.map((name, order) => ({ name, order, resolutionFile: { fileName: `extract-${order}.pdf` } })),
    },
  ]);
  const events = (await parsed('popolo', /^\w\w\//)).flatMap((document) => document.events);
  expect(events.map((event) => event.parent_id).sort()).toEqual([id, id, id, null]);
});
