// An analyst's questions in Chromium, on the minutes of the invented town.
import { mkdtemp, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { importTown } from '#tests/catalogue/town.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

it('leads from a typing error to a case, a person and the pending matters', async () => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'minutebook-questions-'));
  const server = await startReview(await importTown(folder));
  onTestFinished(() => server.close().then(() => rm(folder, { recursive: true })));
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const shows = async (text: string | RegExp): Promise<void> => {
    await page.getByText(text).first().waitFor();
    expect(await axeFindings(page)).toEqual([]);
  };

  await page.goto('/search?q=cyklesti');
  await page.getByRole('link', { name: 'cykelsti', exact: true }).click();
  await page.getByLabel('Order').selectOption('oldest');
  await page.locator('.search-result:first-child', { hasText: '6 Mar 2023' }).waitFor();
  await page.getByRole('link', { name: 'Case 23/1101' }).first().click();
  await shows('Expenditure 2,400,000 DKK (not counted in sums)');
  expect(await page.locator('blockquote').first().textContent()).toContain('der bevilges 2.400.000 kr.');

  await page.goto('/search?q=rådhuset');
  await shows('Outside the items');
  await page.locator('.search-snippet').first().click();
  await page.locator('canvas').first().waitFor();

  await page.goto('/search');
  const dissent = page.getByRole('button', { name: /^Dissent or divided vote/ });
  const [all, divided] = [
    page.getByRole('status').getByText(/\d+ items/),
    await dissent.locator('small').last().textContent(),
  ];
  expect(await all.textContent()).not.toContain(` ${divided} items`);
  const slow = Promise.withResolvers<void>();
  await page.route(/dissent=true/, (route) => slow.promise.then(() => route.continue()));
  await dissent.click();
  await page.getByRole('img', { name: 'Loading' }).waitFor();
  slow.resolve();
  await expect.poll(() => page.locator('.search-result').count(), { timeout: 30_000 }).toBe(Number(divided));
  await page
    .locator('.search-facts', { hasText: /Voted against|Dissent/ })
    .first()
    .waitFor();
  expect(await axeFindings(page)).toEqual([]);

  const [help] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Help' }).click()]);
  await help.getByRole('heading', { name: 'Ask questions' }).waitFor();
  await help.waitForFunction(() => document.querySelector('img')?.naturalWidth);
  expect(await axeFindings(help)).toEqual([]);
  await help.getByRole('link', { name: 'phrases and exclusions' }).click();
  await help.locator('h2:target', { hasText: 'Search' }).waitFor();
  expect((await help.goto('/help/missing.md'))?.status()).toBe(404);
  await help.close();

  await page.getByRole('link', { name: 'People' }).click();
  await page.getByRole('link', { name: 'Karen Ladegren' }).click();
  await page.getByRole('link', { name: 'næstformand' }).waitFor();
  await shows('With the party');

  await page.getByRole('button', { name: 'Dansk' }).click();
  await goTo(page, 'Beslutninger', 'Uafsluttede sager');
  await shows('Salg af grund på Mosevej');
  await page.reload();
  await page.getByRole('link', { name: 'Sag 23/1107' }).click();
  await shows('Ingen senere omtale fundet');

  page.setDefaultTimeout(30_000);
  await page.getByRole('button', { name: 'English' }).click();
  await goTo(page, 'Decisions', 'Pending matters');
  const plot = page.getByRole('row').filter({ has: page.getByRole('link', { name: 'Salg af grund på Mosevej' }) });
  await plot.getByText('The likeliest later item is Salg af grund på Engvej').waitFor();
  await plot.getByText('May have come back').waitFor();
  const wide = page.viewportSize() ?? { width: 1280, height: 800 };
  await page.setViewportSize({ width: 360, height: 640 });
  // In a narrow column, its words would break.
  expect((await page.locator('.open-matter').first().boundingBox())?.width).toBeGreaterThan(260);
  expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
  await page.setViewportSize(wide);
  await plot.getByRole('button', { name: 'Mark as settled' }).click();
  await plot.waitFor({ state: 'detached' });
  await shows('The matter is marked as settled.');
  await page.getByRole('button', { name: 'Undo the latest “settled”' }).click();
  await plot.getByRole('button', { name: 'Link to another item…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Search for the other item').fill('Engvej');
  await dialog.getByRole('row', { name: 'Engvej' }).getByRole('button', { name: 'Same matter' }).click();
  await shows('The items are linked.');
  await plot.waitFor({ state: 'detached' });
  await dialog.getByRole('button', { name: 'Undo the latest link' }).click();
  await page.keyboard.press('Escape');
  await plot.waitFor();
});
