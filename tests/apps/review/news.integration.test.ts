// A user follows a search in the app, and finds its new hit on the start page. All screens agree on what is new.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { paths } from '#exports/site/paths.ts';
import { minutes, openOffice, pdfOf, put } from '#tests/operations/revisions.ts';
import { makePdf } from '../command.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';
import { upload } from './document/driver.ts';

it('shows what is new, and follows, publishes and removes a search', async () => {
  await using office = await openOffice();
  await office.save('december.pdf');
  await office.import();
  await office.save('january.pdf', { day: '14 January 2025', subject: 'pond' });
  await office.import({ needsApproval: true });
  const server = await startReview(office.store);
  try {
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, server.url);
    const { page } = tab;
    await page.goto('/search?q=hedge');
    await page.getByRole('button', { name: 'Follow this search' }).click();
    await page.getByRole('dialog').getByLabel('Name').fill('North hedge');
    await page.getByRole('button', { name: 'Follow', exact: true }).click();
    await page.getByRole('heading', { name: 'North hedge' }).waitFor();
    expect(await page.locator('.case-meeting strong').allTextContents()).toEqual(['10 Dec 2024', '14 Jan 2025']);
    expect(await page.locator('.case-step mark').first().textContent()).toBe('hedge');
    expect(await axeFindings(page, 'timeline')).toEqual([]);

    await goTo(page, 'Meetings');
    const news = page.getByRole('region', { name: 'What is new' });
    await news.getByRole('link', { name: '1 new hit for “North hedge”' }).waitFor();
    expect(await news.textContent()).toMatch(/1 new meeting14 Jan 2025.*The pond.*for approval/);
    expect(await axeFindings(page, 'news')).toEqual([]);
    await news.getByLabel('Period').selectOption('Last 7 days');
    await news.getByText('2 new meetings').waitFor();

    await goTo(page, 'Decisions', 'Followed searches');
    await page.getByLabel('Show on the website').click();
    await page.getByRole('checkbox', { checked: true }).waitFor();
    expect(await axeFindings(page, 'followed')).toEqual([]);
    const { searches } = await (await page.request.get('/v1/followed')).json();
    expect(searches).toMatchObject([{ name: 'North hedge', query: { q: 'hedge' }, published: true }]);
    await page.getByRole('button', { name: 'Remove' }).click();
    await page.getByText('No search is followed').waitFor();
    expect(await axeFindings(page, 'followed-removed')).toEqual([]);
    await page.getByRole('button', { name: 'Undo' }).click();
    await page.getByRole('checkbox', { checked: true }).waitFor();

    // Each upload is a run of its own.
    await upload(server, (await pdfOf({ day: '11 February 2025', subject: 'clock' })).bytes, 'february.pdf');
    await upload(server, (await pdfOf({ day: '11 March 2025', sum: 70 })).bytes, 'march.pdf');
    const total = async () => (await (await page.request.get('/v1/news')).json()).meetings.total;
    await expect.poll(total, { timeout: 60_000 }).toBe(2);
  } finally {
    await server.close();
  }
});

it('gives a meeting one year, one outcome and one count of items everywhere', async () => {
  await using office = await openOffice();
  const save = async (name: string, lines: string[]) => put(office, name, await makePdf([{ lines }]));
  const parts = ['3.1 Gate', 'The gate sticks.', '3.2 Water', 'The tap drips.'];
  await save('2024-12-10.pdf', minutes().toSpliced(-1, 0, ...parts));
  await office.save('2025-02-11.pdf', { day: '11 February 2025', subject: 'clock' });
  await office.import();
  const december = await save('2024-12-10.pdf', minutes({ sum: 1450 }).toSpliced(-1, 0, ...parts));
  const misdated = minutes({ day: '14 January 2024', subject: 'pond', resident: 'Ivo Marsh' });
  const january = await save('2025-01-14.pdf', misdated.toSpliced(2, 0, 'Reference: 14 January 2025'));
  await office.import();
  // With a mask, the website does not get the file's name, which has chosen the year.
  await office.archive.correct(january, [{ op: 'mask', selection: { quote: 'Ivo Marsh' } }]);
  for (const file of fs.globSync(path.join(office.store, `records/**/${january}/*.json`))) {
    const record = JSON.parse(fs.readFileSync(file, 'utf8'));
    Object.assign(record.items[1].decisions[0], { outcome: 'adopted-amended', doubtful: true });
    const [before, after] = [hash('sha256', fs.readFileSync(file)), hash('sha256', JSON.stringify(record))];
    fs.rmSync(file);
    fs.writeFileSync(file, JSON.stringify(record));
    for (const checksum of fs.globSync(path.join(office.store, `history/**/*${before}*`)))
      fs.renameSync(checksum, checksum.replace(before, after));
  }
  expect(await office.values(`SELECT document_date FROM meetings WHERE id = '${january}'`)).toEqual(['2024-01-14']);
  await office.archive.publish(office.site, { pdf: false });

  const server = await startReview(office.store);
  onTestFinished(server.close);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(20_000);
  const outcome = 'Adopted as amended (uncertain)';
  await page.getByRole('region', { name: 'What is new' }).getByText(outcome).waitFor();
  const meetings = page.locator('.meeting-list > li');
  await meetings.filter({ hasText: '14 Jan 2025' }).waitFor();
  await meetings.filter({ hasText: '10 Dec 2024' }).getByText('5 items').waitFor();
  await goTo(page, 'Decisions');
  await page.locator('.decision-row').getByText(outcome).waitFor();
  await page.goto(`/documents/${january}`);
  await page.getByRole('heading', { level: 1, name: /14 Jan 2025/ }).waitFor();
  await page.goto(`/documents/${december}`);
  await page.getByRole('tab').last().click();
  await page.getByRole('region', { name: 'Versions' }).locator('[aria-current]').getByText('5 items').waitFor();
  await page.goto('/check-up');
  await page.getByRole('form', { name: /2025-01-14.pdf is dated .*2025.* but prints .*2024/ }).waitFor();
  const reader = await browser.newPage();
  await reader.goto(pathToFileURL(path.join(office.site, paths.meeting(january))).href);
  expect(await reader.locator('h1 .date').textContent()).toBe('14 January 2025');
});
