// An import of a council's site, again and again while the site changes.
import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { minutebook } from '#tests/apps/command.ts';
import { minutes, openOffice, pdfOf } from '#tests/operations/revisions.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { sitePage, startCouncilSite } from '#tests/servers/council-site.ts';

const options = { jobs: 1, ocr: 'never', alreadyPublic: true } as const;
const [december, january] = await Promise.all([pdfOf(), pdfOf({ day: '14 January 2025', subject: 'pond' })]);

it('follows a site through new, replaced, vanished and removed files, and downloads each once', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const run = () => office.archive.import(site.url, options);
  const address = site.put('2024/a.pdf', december.bytes, { row: '10 December 2024' });
  site.put('2024/copy.pdf', december.bytes);
  expect(await run()).toMatchObject({ read: 1, duplicates: 1, failed: 0 });
  expect(await office.archive.get(december.id)).toMatchObject({
    file: { name: '10 December 2024 Minutes.pdf' },
    supplied: { sourceUrl: address },
  });
  site.unlink('2024/copy.pdf');
  site.downloads();

  const revised = await pdfOf({ resident: 'A resident' });
  site.put('2024/a.pdf', revised.bytes, { row: '10 December 2024' });
  site.put('2025/b.pdf', january.bytes);
  site.throttle(2);
  expect(await run()).toMatchObject({ read: 2, replacements: [{ id: revised.id, replaces: [december.id] }] });
  expect(await office.dates()).toEqual(['2024-12-10', '2025-01-14']);
  site.downloads();
  expect(await run()).toMatchObject({ read: 0, known: 2 });

  site.fail('2024/a.pdf', 404);
  site.unlink('2025/b.pdf');
  const lossy = await run();
  expect(lossy.gone).toContainEqual(expect.objectContaining({ id: revised.id, state: 'taken-down' }));
  expect(lossy.gone).toContainEqual({ id: january.id, path: 'Minutes 2025/Minutes - b.pdf' });
  site.outage(true);
  const down = await run();
  expect([down.failedDownloads?.map(({ code }) => code), down.gone?.map(({ id }) => id)]).toEqual([
    ['unavailable'],
    [revised.id],
  ]);
  expect([site.downloads(), await office.dates()]).toEqual([[], ['2024-12-10', '2025-01-14']]);

  site.outage(false);
  site.put('2025/b.pdf', january.bytes);
  await office.archive.remove(january.id);
  expect(await run()).toMatchObject({ read: 0, skipped: [{ reason: 'removed before' }] });
  await run();
  expect([site.downloads(), await office.dates()]).toEqual([['2025/b.pdf'], ['2024-12-10']]);
});

it.each(['date', 'none'] as const)('notices a changed file on a server with the validators: %s', async (validators) => {
  await using office = await openOffice();
  const site = Object.assign(await startCouncilSite(), { validators });
  site.put('2024/a.pdf', december.bytes);
  await office.archive.import(site.url, options);
  expect(await office.archive.import(site.url, options)).toMatchObject({ known: 1 });
  expect(site.downloads()).toHaveLength(validators === 'none' ? 2 : 1);
  site.put('2024/a.pdf', january.bytes);
  expect(await office.archive.import(site.url, options)).toMatchObject({ read: 1 });
});

it('stores no error page, no half file and no secret', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const other = await startCouncilSite();
  const half = december.bytes.subarray(0, 600);
  site.route('/error.pdf', { headers: { 'content-type': 'application/pdf' }, body: sitePage('Sorry', '') });
  site.route('/login.pdf', { body: sitePage('Members', '<input type="password">') });
  site.route('/empty.pdf', { body: '' });
  site.route('/cut.pdf', (_, response) =>
    response.writeHead(200, { 'content-length': 9_000 }).write(half, () => response.destroy()),
  );
  site.route('/ended.pdf', (_, response) => response.write(half, () => response.end()));
  site.route('/large.pdf', { headers: { 'content-encoding': 'gzip' }, body: gzipSync(Buffer.alloc(2e6)) });
  site.route('/moved.pdf', { status: 302, headers: { location: `${other.origin}/get?sig=hunter2` } });
  other.route('/get', { headers: { 'content-encoding': 'gzip' }, body: gzipSync(december.bytes) });
  const names = ['error', 'login', 'empty', 'cut', 'ended', 'large', 'moved'];
  site.route('/list', {
    body: sitePage('Minutes', names.map((name) => `<p><a href="${name}.pdf?v=1&token=hunter2">${name}</a>`).join('')),
  });
  const address = `${site.origin.replace('//', '//clerk:hunter2@')}/list`;
  const report = await office.archive.import(address, { ...options, limits: { fileBytes: 1e6 } });
  expect(report.failedDownloads?.map(({ code }) => code)).toEqual([
    'not_a_document',
    'sign_in',
    'not_a_document',
    'unavailable',
    'unavailable',
    'too_large',
  ]);
  expect(report.documents).toMatchObject([{ id: december.id, path: `${site.origin}/moved.pdf?v=1` }]);
  expect(site.requests.every(({ headers }) => headers.authorization)).toBe(true);
  expect(other.requests.some(({ headers }) => headers.authorization)).toBe(false);
  const files = fs.readdirSync(office.store, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  const stored = files.map(({ parentPath, name }) => fs.readFileSync(path.join(parentPath, name), 'latin1'));
  expect(stored.join() + JSON.stringify(report)).not.toContain('hunter2');
});

it('takes minutes that are web pages, and reads them again only if their words change', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const serve = (resident: string) => {
    const lines = minutes({ resident }).map((line) => `<p>${line}</p>`);
    site.route('/meeting', (_, response) =>
      response.end(sitePage('Minutes', `${lines.join('')}<!-- ${Math.random()} -->`)),
    );
  };
  site.route('/list', { body: sitePage('Minutes', '<a href="/meeting">10 December 2024</a>') });
  const run = () => office.archive.import(`${site.origin}/list`, options);
  serve('Hester Quill');
  expect(await run()).toMatchObject({ read: 1 });
  expect(await run()).toMatchObject({ read: 0, known: 1 });
  serve('A resident');
  expect((await run()).replacements).toHaveLength(1);
  expect(await office.dates()).toEqual(['2024-12-10']);
});

it('takes bytes with and without a name, and the address of a ZIP file', async () => {
  await using office = await openOffice();
  const site = await startCouncilSite();
  const zip = site.put(
    '2024/all.zip',
    zipSync({ 'clock.pdf': (await pdfOf({ day: '4 March 2025', subject: 'clock' })).bytes }),
  );
  const report = await office.archive.import(
    [december.bytes, { name: 'jan.pdf', bytes: january.bytes }, new URL(zip)],
    options,
  );
  expect(report.documents.map((each) => each.path).sort()).toEqual([
    `document-${december.id.slice(0, 12)}.pdf`,
    `${zip}/clock.pdf`,
    'jan.pdf',
  ]);
  expect(await office.dates()).toEqual(['2024-12-10', '2025-01-14', '2025-03-04']);
  expect(await office.archive.import(zip, options)).toMatchObject({ known: 1 });
  expect(site.downloads()).toHaveLength(1);
});

it('names a page whose years it could not follow, and exits with 8', async () => {
  const site = await startCouncilSite();
  const file = site.put('2024/a.pdf', december.bytes);
  site.route('/list', { body: sitePage('Minutes', `<a href="${file}">Minutes</a> <button>2023</button>`) });
  const { code, stdout } = await minutebook(['import', `${site.origin}/list`, '--ocr', 'never'], scratchFolder());
  expect(stdout).toContain(`incomplete ${site.origin}/list: Documents may be missing, since "2023"`);
  expect(code).toBe(8);
});

it('says on the command line what was found and what failed, and exits with 2', async () => {
  const site = await startCouncilSite();
  site.put('2024/a.pdf', december.bytes);
  const dead = site.put('2024/b.pdf', january.bytes);
  site.fail('2024/b.pdf', 404);
  const { code, stdout, stderr } = await minutebook(['import', site.url, '--ocr', 'never'], scratchFolder());
  expect(stderr).toContain('Found 2 documents on 2 pages, 2 new.');
  expect(stdout).toContain(`not downloaded ${dead}: The site has nothing at this address (HTTP 404).`);
  expect(code).toBe(2);
});
