// In Chromium: three councils in one archive are compared, chosen with the switch, and published on one website.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { hostSite } from '#tests/exports/site/web-host.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { openArchive } from '../../../index.ts';
import { makePdf, minutebook } from '../command.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

const councils = {
  'Ashby Town Council': {
    present: 'Ann Holm (Chair), Boris Plum, Cora Tennant',
    '6 February 2023': ['Solar panels on the hall', 'RESOLVED that the matter be deferred to a later meeting.'],
    '4 March 2024': ['Solar panels on the depot', 'RESOLVED that £5,800 be spent on panels for the depot.'],
  },
  'Birchfield Town Council': {
    present: 'Dan Quill (Chair), Eve Marsh, Fay Sorrel',
    '8 April 2024': ['Solar farm at Mill Lane', 'Eve Marsh moved that the farm be supported. The motion failed.'],
    '13 May 2024': ['Playground', 'RESOLVED that £700 be spent on a new swing.'],
  },
  'Coldwater Town Council': {
    present: 'Greta Lowe (Chair), Hugo Pell, Iris Dunn',
    '7 January 2019': ['Solar street lights', 'RESOLVED that the lights be ordered.'],
    '4 February 2019': ['Library', 'RESOLVED that the library open on Saturdays.'],
  },
};
const [ashby = '', birchfield = '', coldwater = ''] = Object.keys(councils);

const folder = scratchFolder();
const [files, store] = [path.join(folder, 'files'), path.join(folder, 'store')];
async function save(name: string, lines: string[]) {
  fs.mkdirSync(path.dirname(path.join(files, name)), { recursive: true });
  fs.writeFileSync(path.join(files, name), await makePdf([{ lines: lines.flatMap((line) => [line, ' ']) }]));
}
for (const [name, { present, ...meetings }] of Object.entries(councils))
  for (const [date, [title, decision = '']] of Object.entries(meetings))
    await save(`${name}/${date}.pdf`, [
      ...[name, `Minutes of the meeting held on ${date}`, `Present: ${present}`],
      ...['1. Apologies', 'There were none.', `2. ${title}`, decision],
    ]);
await save(`${ashby}/Budget 2025.pdf`, [
  'Budget for 2025',
  'The precept rises by two per cent, and the reserves stay.',
]);
const run = async (...words: string[]) => (await minutebook([...words, '--store', store])).stdout;
await run('import', files, '--already-public', '--jobs', '1');
const [server, browser] = [await startReview(store), await launchBrowser()];
afterAll(() => Promise.all([browser.close(), server.close()]));

it('compares one subject over three councils, and opens a page of each', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(15_000);
  await page.getByRole('searchbox', { name: 'Search the minutes' }).fill('solar');
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: 'Compare organisations' }).click();
  const row = (name: string) => page.getByRole('row', { name });
  expect(await row(ashby).textContent()).toMatch(
    /2 meetings6 Feb 2023 – 4 Mar 2024.*2 items.*1 Postponed.*hall.*depot/,
  );
  expect(await row(birchfield).textContent()).toMatch(/1 item1 Rejected/);
  expect(await axeFindings(page, 'compare')).toEqual([]);
  for (const [name, title] of [
    [ashby, 'Solar panels on the depot'],
    [birchfield, 'Solar farm at Mill Lane'],
    [coldwater, 'Solar street lights'],
  ] as const) {
    await row(name).getByRole('link', { name: title }).first().click();
    await page.locator('[data-page="1"] canvas').waitFor();
    await page.getByText(title).first().waitFor();
    await page.goBack();
  }
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'Download CSV' }).click();
  expect(fs.readFileSync(await (await download).path(), 'utf8')).toContain(
    `${coldwater},2,2019-01-07,2019-02-04,,1,1,`,
  );
  await row(ashby).getByRole('link', { name: 'Postponed' }).click();
  await page.getByRole('status').getByText('1 item').waitFor();
  expect(await page.getByLabel('Show one organisation').inputValue()).toBe('');
  expect(await axeFindings(page, 'compare-hits')).toEqual([]);
  await page.getByRole('button', { name: /Remove filter: .*Postponed/ }).click();
  await page.getByRole('status').getByText('2 items').waitFor();
  await page.getByRole('button', { name: `Remove filter: ${ashby}` }).click();
  await page.getByRole('link', { name: 'Solar farm at Mill Lane' }).first().waitFor();

  await page.goto('/compare?q=swing&from=2024');
  expect(await row(ashby).textContent()).toContain('None in this period');
  expect(await row(coldwater).textContent()).toContain('No meetings');
  await page.getByRole('button', { name: 'Dansk' }).click();
  await page.setViewportSize({ width: 390, height: 700 });
  expect(await axeFindings(page, 'compare-da')).toEqual([]);
});

it('shows only the chosen organisation on every page', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(15_000);
  const failed: string[] = [];
  page.on('response', (response) => response.status() >= 400 && failed.push(response.url()));
  const [content, choice] = [page.locator('#content'), page.getByLabel('Show one organisation')];
  await content.getByText('6 meetings').first().waitFor();
  await choice.selectOption(birchfield);
  for (const [own, section, link] of [
    ['Playground', 'Meetings'],
    ['Playground', 'Decisions'],
    ['700', 'Decisions', 'Spending'],
    ['Eve Marsh', 'People'],
    ['13 May 2024.pdf', 'Manage', 'Documents'],
    ['2 meetings', 'Manage', 'Check'],
  ] as const) {
    await goTo(page, section, link);
    await content.getByText(own).first().waitFor();
    await page.locator('.app-header .spinner').waitFor({ state: 'detached' });
    expect(await content.textContent()).not.toMatch(/Ashby|Coldwater|5,800|Holm|depot/);
    expect(new URL(page.url()).searchParams.get('organization')).toBe(birchfield);
    expect(await axeFindings(page, `switch-${link ?? section}`)).toEqual([]);
  }
  await goTo(page, 'Decisions');
  expect(await page.getByRole('link', { name: 'Download CSV' }).getAttribute('href')).toContain('organization=Birch');
  await choice.selectOption('');
  await content.getByText('Library').first().waitFor();
  expect(failed).toEqual([]);
});

it('shows a link as it was made, keeps the choice through a comparison, and does not urge a merge', async () => {
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(15_000);
  const choice = page.getByLabel('Show one organisation');
  await choice.selectOption(birchfield);
  await page.goto('/search?q=solar');
  await page.getByRole('status').getByText('4 items').waitFor();
  await choice.selectOption(birchfield);
  await page.getByRole('link', { name: 'Compare organisations' }).click();
  await page.getByRole('row', { name: ashby }).waitFor();
  expect(await choice.inputValue()).toBe(birchfield);
  await page.goBack();
  await page.goBack();
  await page.getByRole('status').getByText('4 items').waitFor();
  expect(await choice.inputValue()).toBe('');

  await goTo(page, 'Manage', 'Name');
  await page.getByRole('button', { name: 'These are all from one organisation' }).waitFor();
  expect(await page.locator('main .button.primary').allTextContents()).toEqual(['Confirm']);
  expect(await axeFindings(page, 'name-three')).toEqual([]);
});

it('gives the same in the commands and the library', async () => {
  expect(await run('compare', 'solar')).toContain(`${ashby}  2 hits in 2 meetings from 2023-02-06 to 2024-03-04`);
  const news = await run('news', '--organization', 'birchfield');
  expect(news).toMatch(new RegExp(`2 new meetings\\n  2024-05-13 .*${birchfield}`));
  expect(news).not.toMatch(/Ashby|Coldwater/);
  const archive = await openArchive(store);
  onTestFinished(() => archive.close());
  expect((await archive.compare('solar')).organizations.map(({ hits }) => hits)).toEqual([2, 1, 1]);
  expect(await archive.people({ organization: coldwater })).toHaveLength(3);
});

it("leads a visitor from a joint website to one organisation's decisions and search", async () => {
  const out = path.join(folder, 'site');
  await run('publish', '--out', out, '--no-pdf');
  await using host = await hostSite(out);
  await using tab = await openTab(browser, host.url);
  const { page } = tab;
  page.setDefaultTimeout(15_000);
  expect(await axeFindings(page, 'joint-site')).toEqual([]);
  await page.locator('section').last().getByRole('link', { name: ashby }).click();
  await page.getByRole('heading', { name: ashby }).waitFor();
  expect(await axeFindings(page, 'joint-site-organization')).toEqual([]);
  await page.getByRole('link', { name: 'All decisions' }).click();
  await page.getByRole('status').getByText('2 results').waitFor();
  await page.goBack();
  await page.getByRole('searchbox').fill('solar');
  await page.keyboard.press('Enter');
  await page.getByRole('status').getByText('2 results').waitFor();
  expect(await axeFindings(page, 'joint-site-search')).toEqual([]);
  await page.getByLabel('Organisation').selectOption('');
  await page.getByRole('status').getByText('4 results').waitFor();
  expect(await run('publish', '--out', `${out}-ashby`, '--no-pdf', '--organization', 'Ashby')).toMatch(/^3 documents/);
});
