// One folder with papers, versions, extracts and a renamed body gives the same numbers and names everywhere.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ReviewServer } from '#apps/server/review.ts';
import { brokenLinks } from '#tests/exports/site/publishing.ts';
import { hostSite } from '#tests/exports/site/web-host.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { openArchive } from '../../../index.ts';
import { makePdf, minutebook, program } from '../command.ts';
import { connectMcp } from '../mcp-client.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';
import { openDocument, pagesShown } from './document/driver.ts';

const heading = (day: string) => ['Eldermoor Parish Council', `Minutes of the meeting held on ${day} 2024`];
const present = 'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes';
const stile = ['1. Footpaths', 'A walker had written about the glebe.', 'RESOLVED: that the stile be mended.'];
const shelter = ['2. Bus shelter', 'Three builders had seen the roof.', 'RESOLVED: that the shelter be tiled.'];
const pond = ['1. Village pond', 'The water was low.', 'RESOLVED: that the pond be dredged.'];
const clock = ['2. Church clock', 'It had stopped at noon.', 'RESOLVED: that the clock be repaired.'];
const april = [
  ['8. Allotment rents', 'The tenants had been asked.', 'RESOLVED: that the rents stay as they are.'],
  ['9. War memorial', 'The names are hard to read.', 'RESOLVED: that the memorial be cleaned.'],
  ['10. Grit bins', 'Two bins are cracked.', 'RESOLVED: that both bins be replaced.'],
] as const;
const texts = {
  'February minutes.pdf': [...heading('6 February'), present, ...stile, ...shelter],
  'February minutes draft.pdf': [...heading('6 February'), present, ...stile, 'One member spoke twice.', ...shelter],
  'February agenda.pdf': [
    ...['Eldermoor Parish Council', 'Agenda for the meeting on 6 February 2024'],
    ...['1. Footpaths', 'To consider a letter.', '2. Bus shelter', 'To consider its roof.'],
  ],
  'March minutes.pdf': [...heading('5 March'), present, ...pond, ...clock],
  'March clock.pdf': [...heading('5 March'), ...clock],
  'c.pdf': [...heading('2 April'), present, ' ', ...april[0]],
  'b.pdf': [...heading('2 April'), present, ' ', ...april[1]],
  'a.pdf': [...heading('2 April'), present, ' ', ...april[2]],
  'May agenda.pdf': [
    ...['Eldermoor Parish Council', 'Agenda for the meeting on 7 May 2024'],
    ...['1. Fete', 'To consider a date.', '2. Flagpole', 'To consider a quotation.'],
  ],
  'Map.pdf': ['Rights of way', 'The stile is at the north end of the glebe.'],
};
const name = 'Full Council';
const counts = { meetings: 3, minutes: 7, papers: 3, members: 3 };
const decisions = 7;
const aprilTitles = april.map(([title]) => expect.stringContaining(title.replace(/^\d+\. /, '')));

const folder = fs.mkdtempSync(path.join(scratchFolder(), 'one-count-'));
const store = path.join(folder, 'store');
const ids: Record<string, string> = {};
let browser: Browser;
let server: ReviewServer;

async function run(...args: string[]) {
  const { code, stdout, stderr } = await minutebook([...args, '--store', store, '--jobs', '1']);
  expect(code, stderr).toBe(0);
  return stdout;
}
const json = async (...args: string[]) => JSON.parse(await run(...args, '--json'));

async function get(route: string) {
  const [base, key] = server.url.split('/#key=');
  const reply = await fetch(`${base}/v1/${route}`, { headers: { authorization: `Bearer ${key}` } });
  expect(reply.status, route).toBe(200);
  return JSON.parse(await reply.text());
}

/** For files without line breaks in their cells. */
function csvRows(file: string) {
  const [columns = [], ...rows] = fs
    .readFileSync(file, 'utf8')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/));
  return rows.map((row) => Object.fromEntries(columns.map((column, at) => [column, row[at]])));
}

beforeAll(async () => {
  const delivery = path.join(folder, 'in');
  fs.mkdirSync(delivery);
  for (const [file, lines] of Object.entries(texts)) {
    const bytes = await makePdf([{ lines }]);
    fs.writeFileSync(path.join(delivery, file), bytes);
    ids[file] = hash('sha256', bytes);
  }
  await run('import', delivery);
  const { bodies } = await json('stats');
  await run('bodies', 'rename', bodies[0].id, name);
  [browser, server] = await Promise.all([launchBrowser(), startReview(store)]);
});
afterAll(() => Promise.all([browser?.close(), server?.close()]));

describe('the same numbers and names', () => {
  const body = { name, meetings: counts.meetings };
  const totals = 'SELECT * FROM archive_counts';
  const held =
    'SELECT body_name AS name, count(*) AS meetings, sum(decisions) AS decisions FROM held_meetings GROUP BY 1';

  it("come from the app's routes", async () => {
    expect(await get('overview')).toMatchObject({ counts, bodies: [body] });
    expect(await get('check-up')).toMatchObject(counts);
    expect((await get('organizations')).proposals[0]).toMatchObject({ meetings: counts.meetings, bodies: [body] });
    expect((await get('spending')).coverage).toMatchObject([{ body: name, meetings: counts.meetings }]);
    expect((await get('search?q=clock')).results).toMatchObject([{ body: name }]);
    const { people } = await get('people?per=person');
    expect(people).toMatchObject(Array(counts.members).fill({ body: name, meetingCount: counts.meetings }));
    expect((await get(`person?id=${people[0].id}`)).meetings).toHaveLength(counts.meetings);
  });

  it('come from the command line', async () => {
    const rows = { meetings: counts.meetings, decisions };
    expect(await json('stats')).toMatchObject({ counts, rows, bodies: [{ ...body, decisions }] });
    expect(await json('check-up')).toMatchObject(counts);
    expect(await run('bodies')).toMatch(/Full Council.*3 meetings/);
    expect((await json('search', 'clock')).hits).toMatchObject([{ body: name }]);
  });

  it('come from the library', async () => {
    const archive = await openArchive(store);
    expect(await archive.query(totals)).toEqual([{ ...counts, decisions }]);
    expect(await archive.query('SELECT DISTINCT meetings FROM members')).toEqual([{ meetings: counts.meetings }]);
    expect(await archive.query(held)).toEqual([{ ...body, decisions }]);
    expect((await archive.search('clock')).hits).toMatchObject([{ body: name }]);
    await archive.close();
  });

  it('come from MCP', async () => {
    const { client, results } = await connectMcp(process.execPath, [program, 'mcp', '--store', store]);
    const [counted, meeting] = [await results('sql', { sql: totals }), await results('meeting', { id: 'a.pdf' })];
    await client.close();
    // MCP has the public view, which lacks the draft.
    expect(counted).toMatchObject([{ ...counts, minutes: counts.minutes - 1, decisions }]);
    expect(meeting[0]).toMatchObject({ body: name });
    expect(meeting.flatMap(({ title }) => title ?? [])).toEqual(aprilTitles);
  });

  it('come from the exports', async () => {
    const out = path.join(folder, 'csv');
    await run('export', '--to', 'csv', '--all', '--out', out);
    const table = (which: string) => csvRows(path.join(out, `${which}.csv`));
    const counted = table('meetings').filter(({ preferred }) => preferred === '1');
    expect(counted.filter(({ part }) => part === '1')).toHaveLength(counts.meetings);
    expect(table('decisions').filter(({ id }) => counted.some((each) => id?.startsWith(each.id ?? '')))).toHaveLength(
      decisions,
    );
    expect(table('bodies')).toMatchObject([{ name }]);
    expect(table('people').filter(({ member }) => member === '1')).toHaveLength(counts.members);
  });

  it('are on the website, where the extracts share a page', async () => {
    const out = path.join(folder, 'site');
    await run('publish', '--unreviewed', '--people', '--out', out);
    expect(brokenLinks(out)).toEqual([]);
    const download = (which: string) => csvRows(path.join(out, 'downloads', `2024-${which}.csv`));
    expect(download('meetings')).toMatchObject(Array(counts.meetings).fill({ body: name }));
    expect(download('decisions')).toHaveLength(decisions);
    expect(fs.readdirSync(path.join(out, 'people'))).toHaveLength(counts.members);
    await using host = await hostSite(out);
    await using tab = await openTab(browser, host.url);
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    expect(await page.locator('.columns > section:last-child .rows li').first().textContent()).toMatch(
      /Full Council 3 meetings/,
    );
    await page.getByRole('listitem').filter({ hasText: '2 April 2024' }).getByRole('link').first().click();
    await page.locator('#item-10').waitFor();
    expect(await page.locator('section.item h2').allTextContents()).toEqual(aprilTitles);
    expect(await axeFindings(page, 'extracts-site')).toEqual([]);
    await page.goto(`${host.url}meetings/${ids['March minutes.pdf']?.slice(0, 16)}.html`);
    const link = page.locator('#item-2').getByRole('link', { name: 'Extract as PDF' });
    expect(await link.getAttribute('href')).toContain(ids['March clock.pdf']?.slice(0, 16));
  });
});

it('the app shows extracts as one meeting, and opens one from its item', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const meetings = page.locator('.meeting-list > li');
  await meetings.filter({ hasText: '6 Feb' }).getByText('1 paper').click();
  await meetings.getByRole('link', { name: 'February agenda.pdf' }).waitFor();
  expect(await meetings.count()).toBe(counts.meetings);
  await meetings.getByRole('link', { name: '2 Apr' }).click();
  await page.getByRole('heading', { name: 'Grit bins' }).waitFor();
  expect(await page.locator('.summary-item h3').allTextContents()).toEqual(aprilTitles);
  expect(await page.getByRole('region', { name: 'Attendance' }).getByRole('link').count()).toBe(counts.members);

  await goTo(page, 'Manage', 'Documents');
  const rows = page.locator('.archive-table tbody tr').filter({ hasText: '2 Apr' });
  await rows.getByRole('button', { name: '3 extracts' }).waitFor();
  expect(await rows.count()).toBe(1);
  await rows.getByRole('button').click();
  expect((await rows.allTextContents()).map((row) => /\w\.pdf/.exec(row)?.[0])).toEqual([
    undefined,
    'c.pdf',
    'b.pdf',
    'a.pdf',
  ]);
  expect(await axeFindings(page, 'extracts-list')).toEqual([]);
  await rows.first().getByRole('link', { name }).click();
  await page.getByRole('link', { name: 'Next file of the meeting' }).click();
  await page.getByText('File 2 of 3').waitFor();
  await page.getByRole('tab', { name: 'Meeting' }).click();
  expect(await page.locator('.meeting-agenda a').allTextContents()).toEqual(aprilTitles);
  expect(await page.locator('h1').textContent()).toContain(name);
  await pagesShown(page);
  expect(await axeFindings(page, 'extracts-meeting')).toEqual([]);

  await openDocument(page, `${ids['March minutes.pdf']}?item=i2`);
  const extract = page.getByRole('link', { name: 'March clock.pdf' });
  await extract.waitFor();
  expect(await axeFindings(page, 'extracts-item')).toEqual([]);
  await extract.click();
  await page.getByRole('link', { name: 'Extract: open the minutes' }).click();
  await page.getByRole('option', { name: /Church clock/, selected: true }).waitFor();
});
