// A published address stays or forwards, and the names of a site outlast a meeting that comes or goes.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { paths } from '#exports/site/paths.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { reading } from '#tests/catalogue/archive.ts';
import { on, person, type Said, section } from '#tests/catalogue/invented.ts';
import { emptyFolder, newCatalogue, removeFolders } from '../exporting.ts';
import { brokenLinks, decided, everyText, filesOf, meeting, publish, put, read, storeWith } from './publishing.ts';

afterAll(removeFolders);

const members = (...names: string[]) =>
  names.map((name, at) =>
    person(at + 1, name, { role: 'member', status: 'present', evidence: on(1, 20 * at, 20 * at + 9) }),
  );
const held = (month: number, said: Partial<Said> = {}): MinutesRecord =>
  meeting(`month ${month}`, {
    ...{ language: 'en', organization: null, body: 'Board', date: `2024-0${month}-05` },
    attendance: members('Ada Thorne', 'Basil Okoro', 'Clara Venn'),
    items: [decided(1, 'Roof', { caseNumber: '24/7' })],
    ...said,
  });
const months = (count: number, said: (month: number) => Partial<Said> = () => ({})): MinutesRecord[] =>
  Array.from({ length: count }, (_, at) => held(at + 1, said(at + 1)));
const withdraw = (store: Store, record: MinutesRecord): void =>
  put(store, { ...record, supplied: { restricted: true } });

async function build(store: Store, out = emptyFolder()): Promise<string> {
  await publish(store, out, { people: true });
  return out;
}

/** The heading of each page of a body, a member or a matter, after following it. */
function headings(
  out: string,
  files = filesOf(out, '{bodies,people,matters}/**/*.html'),
): Record<string, string | undefined> {
  const headingAt = (file: string): string | undefined => {
    if (!fs.existsSync(path.join(out, file))) return undefined;
    const target = /http-equiv="refresh" content="0; url=([^"]+)"/.exec(read(out, file))?.[1];
    return target ? headingAt(path.join(path.dirname(file), target)) : /<h1[^>]*>([^<]*)/.exec(read(out, file))?.[1];
  };
  return Object.fromEntries(files.map((file) => [file, headingAt(file)]));
}
const titleOf = (out: string): string | undefined => /class="brand".*?<span>(.*?)</.exec(read(out, paths.home))?.[1];

describe.each(['its folder', 'a new folder, as in the app', 'the folder of an earlier release'])(
  'a build in %s',
  (place) => {
    it.each([
      ['the only letterhead', (month: number) => ({ organization: month === 1 ? 'Town of Elm' : null })],
      ['no letterhead', () => ({})],
    ])('keeps the names and addresses when a meeting goes, with %s', async (_, said) => {
      const records = months(3, said);
      const gone =
        records.find(({ meeting }) => meeting.organization) ?? records.toSorted((a, b) => a.id.localeCompare(b.id))[0];
      const store = await storeWith(...records);
      const first = await build(store);
      const [before, title] = [headings(first), titleOf(first)];
      if (place.includes('earlier')) {
        fs.rmSync(path.join(store.place, 'addresses'), { recursive: true });
        const manifest = path.join(first, '.minutebook', 'manifest.ndjson');
        fs.writeFileSync(manifest, fs.readFileSync(manifest, 'utf8').replace(/"store":"[^"]+",/, ''));
      }
      withdraw(store, gone as MinutesRecord);
      for (const _run of [1, 2]) {
        const out = await build(store, place.includes('new') ? emptyFolder() : first);
        expect(filesOf(out, 'bodies/*')).toHaveLength(2);
        expect(titleOf(out)).toBe(title);
        expect(headings(out, Object.keys(before))).toEqual(before);
        expect(everyText(out)).not.toContain(`meetings/${gone?.id.slice(0, 16)}`);
        expect(brokenLinks(out)).toEqual([]);
      }
    });
  },
);

it('keeps a name against one more meeting, but not against a clear majority', async () => {
  const named = (month: number) => held(month, { organization: month === 1 ? 'Town of Elm' : 'The Town of Elm' });
  const [store, out] = [await storeWith(named(1)), emptyFolder()];
  const titles = [titleOf(await build(store, out))];
  for (const month of [2, 3, 4, 5]) {
    put(store, named(month));
    titles.push(titleOf(await build(store, out)));
  }
  expect(titles).toEqual([...Array(4).fill('Town of Elm'), 'The Town of Elm']);
  expect(headings(out)['bodies/town-of-elm--board/index.html']).toBe('Board');
});

it('follows a corrected name of an organization or a member, and a corrected year', async () => {
  const store = await storeWith(held(1, { organization: 'Town of Elk', attendance: members('Ada Thorn') }));
  const out = await build(store);
  const [member = ''] = filesOf(out, 'people/*');
  put(store, held(1, { organization: 'Town of Elm', attendance: members('Ada Thorne'), date: '2025-01-05' }));
  await build(store, out);
  expect(titleOf(out)).toBe('Town of Elm');
  const files = [member, 'bodies/town-of-elk--board/2024.html', 'years/2024.html'];
  expect(Object.values(headings(out, files))).toEqual(['Ada Thorne', 'Meetings in 2025', 'Meetings in 2025']);
});

it('drops a misspelled name of a body as soon as another meeting has it right', async () => {
  const named = (month: number, body: string) => held(month, { organization: 'Town of Elm', body });
  const store = await storeWith(named(1, 'Finance Comittee'));
  const out = await build(store);
  put(store, named(2, 'Finance Committee'));
  expect(headings(await build(store, out))['bodies/town-of-elm--finance-comittee/index.html']).toBe(
    'Finance Committee',
  );
});

describe('the address of a member', () => {
  const addressOf = (out: string) => Object.entries(headings(out)).find(([, name]) => name === 'Ada Thorne')?.[0] ?? '';

  it('leads to her latest meeting when she no longer counts as one', async () => {
    const store = await storeWith(...months(2));
    const out = await build(store);
    const address = addressOf(out);
    const attendance = members('Ada Thorne', 'Basil Okoro', 'Clara Venn').map((each, at) =>
      at === 0 ? { ...each, role: 'staff' as const } : each,
    );
    for (const record of months(2, () => ({ attendance }))) put(store, record);
    expect(read(await build(store, out), address)).toContain(`url=../${paths.meeting(held(2).id)}`);
    await publish(store, out);
    expect(filesOf(out, 'people/*')).toEqual([]);
  });

  it('outlasts the meetings that she had when it moved', async () => {
    const store = await storeWith(held(1));
    const out = await build(store);
    const address = addressOf(out);
    for (const month of [2, 3, 4]) put(store, held(month, { organization: 'Town of Elm' }));
    expect(read(await build(store, out), address)).toContain('refresh');
    withdraw(store, held(1));
    expect(headings(await build(store, out), [address])).toEqual({ [address]: 'Ada Thorne' });
  });
});

it('leads from the undated meetings to the year that they have got', async () => {
  const store = await storeWith(held(1, { organization: 'Town of Elm', date: null }));
  const out = await build(store);
  put(store, held(1, { organization: 'Town of Elm', date: '2025-01-05' }));
  await build(store, out);
  const files = ['bodies/town-of-elm--board/undated.html', 'years/undated.html'];
  expect(Object.values(headings(out, files))).toEqual(['Meetings in 2025', 'Meetings in 2025']);
});

it('takes a name that a user gives', async () => {
  const [store, file] = [await storeWith(...months(2, () => ({ organization: 'Town of Elm' }))), newCatalogue()];
  const out = await build(store);
  await updateCatalogue({ store, file });
  const request = { subject: 'body', action: 'rename', targets: ['Board'], name: 'Select Board' } as const;
  await appendEdit(
    store,
    reading(file, (db) => editFor(db, request)),
  );
  put(store, held(3, { organization: 'Town of Elm' }));
  expect(headings(await build(store, out))['bodies/town-of-elm--board/index.html']).toBe('Select Board');
});

describe('no forwarding page or kept name', () => {
  it.each<[string, Partial<Said>, Partial<Said>]>([
    [
      'a body',
      { organization: 'Town of Elm', body: 'Quennell Inquiry Panel' },
      { organization: 'Town of Elm', body: null },
    ],
    ['a person who was taken for the organization', { organization: 'Hester Quennell' }, {}],
  ])('shows %s that only withdrawn meetings named', async (_, secret, others) => {
    const naming = [held(1, secret), held(4, secret)];
    const store = await storeWith(...naming, held(2, others), held(3, others));
    const out = await build(store);
    expect(read(out, paths.meeting(held(2).id))).toContain('Quennell');
    for (const record of naming) withdraw(store, record);
    expect(everyText(await build(store, out))).not.toMatch(/quennell/i);
  });

  it('stays at the address of a masked member', async () => {
    const store = await storeWith(held(1, { attendance: members('Hester Quennell') }));
    const out = await build(store);
    expect(filesOf(out, 'people/*')).toHaveLength(1);
    put(store, held(1, { attendance: members('██████') }));
    expect(filesOf(await build(store, out), 'people/*')).toEqual([]);
  });

  it('comes from a preview of unapproved documents', async () => {
    const unapproved = held(1, { organization: 'Town of Quennell', more: { review: undefined } });
    const store = await storeWith(unapproved, held(2), held(3));
    const preview = emptyFolder();
    await publish(store, preview, { unreviewed: true });
    expect(titleOf(preview)).toBe('Town of Quennell');
    expect(everyText(await build(store))).not.toMatch(/quennell/i);
  });
});

it('gives the JSON file of a draft the content of the approved minutes', async () => {
  const version = (approvalStatus: 'draft' | 'approved', word: string) =>
    held(1, {
      name: approvalStatus,
      items: [decided(1, 'School', { sections: [section(`The school is built by the river next summer ${word}`)] })],
      more: { approvalStatus },
    });
  const [draft, final] = [version('draft', 'draftword'), version('approved', '')];
  const store = await storeWith(draft);
  const out = await build(store);
  put(store, final);
  await build(store, out);
  expect(read(out, paths.meeting(draft.id, 'json'))).toBe(read(out, paths.meeting(final.id, 'json')));
  expect(everyText(out)).not.toContain('draftword');
  withdraw(store, final);
  withdraw(store, draft);
  expect(filesOf(await build(store, out), '{meetings,bodies,people}/*')).toEqual([]);
});
