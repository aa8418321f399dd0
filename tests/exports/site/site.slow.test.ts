import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { appendEdit } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import { paths } from '#exports/site/paths.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { minutesRecord } from '#schemas/record.ts';
import { hashesBelow } from '#tests/apps/command.ts';
import { reading } from '#tests/catalogue/archive.ts';
import { decision, person, section } from '#tests/catalogue/invented.ts';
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
  review,
  storeWith,
} from './publishing.ts';

afterAll(removeFolders);

const inCase = (title: string) => [decided(1, title, { caseNumber: '23/1188' })];
const first = meeting('cykelsti', { date: '2023-05-02', body: 'Teknisk Udvalg', items: inCase('Ny cykelsti') });
const second = meeting('bevilling', { date: '2024-03-04', items: inCase('Bevilling til cykelsti') });
const unchecked = meeting('ukendt', {
  date: '2022-01-10',
  body: 'Ukendtnævnet',
  items: inCase('Ukendt sag'),
  more: { review: undefined },
});
const closed = meeting('lukket', {
  date: '2021-02-01',
  items: inCase('Lukket'),
  more: { supplied: { restricted: true } },
});

describe('what is published', () => {
  it('is the same as if the other documents did not exist, and the report says why they are left out', async () => {
    const lapsed = meeting('lapsed', { more: { review: review({ status: 'reviewed', clearance: 'lapsed' }) } });
    const lost = meeting('lost', { more: { review: review({ lostMasks: [1] }) } });
    const [swedish, damaged] = [meeting('svensk', { language: 'sv' }), meeting('damaged')];
    const [store, out] = [
      await storeWith(first, second, unchecked, closed, lapsed, lost, swedish, damaged),
      emptyFolder(),
    ];
    fs.writeFileSync(path.join(store.place, keys.record(damaged.id, buildWith(defaultConfiguration).version)), '{');
    const options = { people: true, language: 'da', baseUrl: 'https://example.org/a' };
    const report = await publish(store, out, options);
    expect(report).toMatchObject({ written: true, published: 2, unreviewed: 0 });
    expect(report.leftOut.map(({ reason, documents }) => [reason, ...documents.map(({ name }) => name)])).toEqual([
      ['not-cleared', 'lapsed.pdf', 'ukendt.pdf'],
      ['closed-document', 'lukket.pdf'],
      ['mask-unanchored', 'lost.pdf'],
      ['filtered', 'svensk.pdf'],
      ['damaged', `${damaged.id.slice(0, 16)}.pdf`],
    ]);
    expect(hashesBelow(out)).toEqual(await freshSite(await storeWith(first, second), options));
    expect(brokenLinks(out)).toEqual([]);
    expect(filesOf(out, 'matters/*').map((file) => read(out, file))).toEqual([
      expect.stringMatching(/2\. maj 2023.*4\. marts 2024/s),
    ]);
    expect(read(out, 'sitemap.xml')).toContain(`<loc>https://example.org/a/${paths.meeting(first.id)}</loc>`);
    expect(minutesRecord.parse(JSON.parse(read(out, 'downloads/2023.json'))[0]).id).toBe(first.id);
  });

  it('is nothing if no document is cleared', async () => {
    const out = emptyFolder();
    const report = await publish(await storeWith(unchecked), out);
    expect(report).toMatchObject({ written: false, leftOut: [{ reason: 'not-cleared', count: 1 }] });
    expect(filesOf(out)).toEqual([]);
  });

  it('forgets --unreviewed and --people, and says so', async () => {
    const [store, out] = [await storeWith(first, unchecked, closed), emptyFolder()];
    expect(await publish(store, out, { unreviewed: true, people: true })).toMatchObject({
      published: 2,
      unreviewed: 1,
    });
    expect(filesOf(out, 'people/*')).toHaveLength(1);
    expect(everyText(out)).toMatch(/ukendtnaevnet/);
    expect(await publish(store, out)).toMatchObject({ published: 1, droppedOptions: ['people', 'unreviewed'] });
    expect(everyText(out)).not.toMatch(/ukendt|people/i);
    expect(hashesBelow(out)).toEqual(await freshSite(store));
  });

  it('has one version of a meeting, to which the address of a draft leads', async () => {
    const items = (text: string) => [
      decided(1, 'Ny skole', { sections: [section(`Skolen bygges ved åen til sommer ${text}`)] }),
    ];
    const draft = meeting('draft', { items: items('udkastord'), more: { approvalStatus: 'draft' } });
    const final = meeting('final', { items: items(''), more: { approvalStatus: 'approved' } });
    const [store, out] = [await storeWith(draft), emptyFolder()];
    await publish(store, out);
    expect(read(out, 'index.html')).toContain('Udkast');
    put(store, final);
    expect(await publish(store, out)).toMatchObject({ published: 1, leftOut: [{ reason: 'superseded' }] });
    expect(read(out, paths.meeting(draft.id))).toContain(paths.meeting(final.id));
    expect(everyText(out)).not.toContain('udkastord');
  });

  it('includes agendas, and documents without a date, a body or items', async () => {
    const bare = meeting('bare', { date: null, body: null, organization: null, items: [], language: 'und' });
    const agenda = meeting('agenda', { date: '2024-02-31', more: { documentKind: 'agenda' } });
    const out = emptyFolder();
    await publish(await storeWith(bare, agenda), out, { locale: 'en' });
    expect(read(out, 'bodies/other/undated.html')).toContain(paths.meeting(bare.id));
    expect(read(out, paths.meeting(bare.id))).toContain('No agenda items were identified');
    expect(read(out, paths.documents)).toMatch(/Agenda.*2024-02-31/);
    expect(filesOf(out)).not.toContain('years/2024.html');
    expect(brokenLinks(out)).toEqual([]);
  });

  it("follows the user's merges of bodies and people", async () => {
    const renamed = meeting('renamed', {
      date: '2025-01-06',
      attendance: [person(1, 'Anna Lind', { role: 'member' })],
    });
    const [store, out] = [await storeWith(first, second, renamed), emptyFolder()];
    const counts = async () => {
      await publish(store, out, { people: true });
      const isPage = (file: string) => !read(out, file).includes('http-equiv="refresh"');
      return ['bodies/*/index.html', 'people/*'].map((pattern) => filesOf(out, pattern).filter(isPage).length);
    };
    expect(await counts()).toEqual([2, 2]);
    const file = path.join(emptyFolder(), 'catalogue.sqlite');
    for (const [subject, ...targets] of [
      ['body', 'Byrådet', 'Teknisk Udvalg'],
      ['person', 'Anna Holm', 'Anna Lind'],
    ] as const) {
      await updateCatalogue({ store, file });
      await appendEdit(
        store,
        reading(file, (db) => editFor(db, { subject, action: 'merge', targets })),
      );
    }
    expect(await counts()).toEqual([1, 1]);
    expect([filesOf(out, 'bodies/*').length, filesOf(out, 'people/*').length]).toEqual([2, 2]);
    expect(hashesBelow(out)).toEqual(await freshSite(store, { people: true }));
  });
});

describe('a meeting', () => {
  it('sets off each decision once, marks gaps, and says whether it is reviewed', async () => {
    const items = [
      decided(1, 'Først'),
      decided(2, 'Personalesag om Fiktivsen', { public: false }),
      decided(3, 'Sidst', { public: true, decisions: [decision(3, 'Indtastet tekst.', { outcome: 'rejected' })] }),
    ];
    const reviewed = meeting('reviewed', { date: '2020-01-01', more: { review: review({ status: 'reviewed' }) } });
    const [record, out] = [meeting('gaps', { items }), emptyFolder()];
    expect(await publish(await storeWith(record, reviewed), out)).toMatchObject({ withheld: 1 });
    const page = read(out, paths.meeting(record.id));
    expect(page).toMatch(
      /Om Først\..*class="decision".*Vedtaget.*Maskinlæst.*Godkendt\..*Ikke-offentligt punkt.*Forkastet.*Indtastet/s,
    );
    expect(page.match(/class="decision"/g)).toHaveLength(2);
    expect(everyText(out)).not.toMatch(/fiktivsen/i);
    expect(read(out, paths.meeting(reviewed.id))).toContain('Kontrolleret');
    expect(read(out, paths.meeting(reviewed.id))).not.toContain('Maskinlæst');
  });

  it('keeps markup and formulas as text', async () => {
    const text = '=1+"><script>alert(1)</script>';
    const items = [decided(1, text, { number: text, caseNumber: text, decisions: [decision(1, text)] })];
    const attendance = [person(1, `Anna ${text}`, { role: 'member', party: text })];
    const out = emptyFolder();
    await publish(await storeWith(meeting('a', { body: text, organization: text, items, attendance })), out, {
      title: text,
      people: true,
    });
    for (const file of filesOf(out)) expect(read(out, file), file).not.toMatch(/<script>|1\+"/);
    const [row] = parse(read(out, 'downloads/2024-decisions.csv'), { bom: true, columns: true });
    expect(row).toMatchObject({ body: `'${text}`, item_title: `'${text}`, text: `'${text}`, reviewed: '0' });
  });
});

describe('a rerun', () => {
  it('reads and writes only what changed, and gives the bytes of a first run', async () => {
    const [store, out] = [await storeWith(first, second, unchecked), emptyFolder()];
    await publish(store, out);
    const get = vi.spyOn(store, 'get');
    const recordsRead = () => get.mock.calls.flat().filter((key) => key.startsWith('records/'));
    expect((await publish(store, out)).files).toMatchObject({ written: 0, deleted: 0 });
    expect(recordsRead()).toEqual([]);
    const untouched = fs.statSync(path.join(out, paths.meeting(first.id))).ino;
    put(store, { ...second, items: inCase('Rettet titel') });
    await publish(store, out);
    // Once for its entry, and once for its pages.
    const changed = keys.record(second.id, buildWith(defaultConfiguration).version);
    expect(recordsRead()).toEqual([changed, changed]);
    expect(fs.statSync(path.join(out, paths.meeting(first.id))).ino).toBe(untouched);
    expect(everyText(out)).not.toMatch(/bevilling/i);
    expect(hashesBelow(out)).toEqual(await freshSite(store));
  });

  it('empties the site when its last document is closed', async () => {
    const [store, out] = [await storeWith(first), emptyFolder()];
    await publish(store, out);
    put(store, { ...first, supplied: { restricted: true } });
    expect(await publish(store, out)).toMatchObject({ written: true, published: 0 });
    expect(everyText(out)).not.toMatch(/cykelsti|teknisk/i);
    expect(brokenLinks(out)).toEqual([]);
  });

  it('restores deleted and truncated files, and needs no cache to skip the others', async () => {
    const [store, out] = [await storeWith(first, second), emptyFolder()];
    await publish(store, out);
    const before = hashesBelow(out);
    for (const file of ['search/pagefind.js', paths.meeting(first.id)]) fs.rmSync(path.join(out, file));
    fs.truncateSync(path.join(out, 'downloads/2024.json'));
    for (const cache of filesOf(store.place, '*.sqlite')) fs.writeFileSync(path.join(store.place, cache), 'damaged');
    expect((await publish(store, out)).files).toMatchObject({ written: 3, deleted: 0 });
    expect(hashesBelow(out)).toEqual(before);
  });
});

describe('files of the user', () => {
  it('are kept, even if the manifest lists them', async () => {
    const [store, parent] = [await storeWith(first, second), emptyFolder()];
    const out = path.join(parent, 'site');
    await publish(store, out);
    const own = ['CNAME', 'meetings/notes.html', 'bodies/klithede-kommune--teknisk-udvalg/photo.jpg', '../outside.txt'];
    for (const file of own) {
      fs.writeFileSync(path.join(out, file), 'mine');
      fs.appendFileSync(
        path.join(out, '.minutebook/manifest.ndjson'),
        `${JSON.stringify({ key: file, files: [[file, 4, '']] })}\n`,
      );
    }
    fs.writeFileSync(path.join(out, '.minutebook/journal'), own.join('\n'));
    put(store, { ...first, supplied: { restricted: true } });
    expect((await publish(store, out)).files.deleted).toBeGreaterThan(0);
    expect(own.map((file) => read(out, file))).toEqual(own.map(() => 'mine'));
  });

  it('are copied out of the site before an edit is lost', async () => {
    const [store, out] = [await storeWith(first, second), emptyFolder()];
    await publish(store, out);
    const [page, home] = [`meetings/${first.id.slice(0, 16)}.html`, read(out, 'index.html').replace('<h1', '<h2')];
    fs.writeFileSync(path.join(out, 'index.html'), home);
    fs.appendFileSync(path.join(out, page), 'mine');
    put(store, { ...first, supplied: { restricted: true } });
    const { paths, copies = '' } = (await publish(store, out)).edited ?? {};
    expect([paths, path.dirname(copies)]).toEqual([['index.html', page], store.place]);
    expect([read(copies, 'index.html'), read(copies, page).endsWith('mine')]).toEqual([home, true]);
    put(store, first);
    expect((await publish(store, out)).edited).toBeUndefined();
  });

  it('are not overwritten', async () => {
    const out = emptyFolder();
    fs.writeFileSync(path.join(out, 'index.html'), 'mine');
    await expect(publish(await storeWith(first), out)).rejects.toThrow(/index\.html is in the way/);
    expect(filesOf(out, '**/*')).toEqual(['index.html']);
    expect(read(out, 'index.html')).toBe('mine');
  });

  it.each(['meetings', 'index.html', '.minutebook', '.minutebook/manifest.ndjson'])(
    'are not reached through a link at %s',
    async (name) => {
      const [store, out, elsewhere] = [await storeWith(first), emptyFolder(), emptyFolder()];
      await publish(store, out);
      fs.renameSync(path.join(out, name), path.join(elsewhere, 'moved'));
      fs.symlinkSync(path.join(elsewhere, 'moved'), path.join(out, name));
      const before = hashesBelow(elsewhere);
      put(store, { ...first, supplied: { restricted: true } });
      await expect(publish(store, out)).rejects.toThrow(/is in the way/);
      expect(hashesBelow(elsewhere)).toEqual(before);
    },
  );
});
