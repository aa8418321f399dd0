// A user follows a search in the app, and finds its new hit on the start page.
import { expect, it } from 'vitest';
import { openOffice, pdfOf } from '#tests/operations/revisions.ts';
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
