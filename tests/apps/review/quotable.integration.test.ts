// In Chromium, with the keyboard alone: saying whose minutes these are, and checking the largest sums.
import { hash } from 'node:crypto';
import fs from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { associationMinutes } from '../association.ts';
import { minutebook } from '../command.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { correct, openDocument, press, selectText, typeAt } from './document/driver.ts';

async function served(...options: string[]) {
  const { files, store } = await associationMinutes();
  expect(await minutebook(['import', ...files, '--store', store, '--jobs', '1', ...options])).toMatchObject({
    code: 0,
  });
  const server = await startReview(store);
  onTestFinished(() => server.close());
  const bodies = async () => JSON.parse((await minutebook(['bodies', '--store', store, '--json'])).stdout).bodies;
  return { url: server.url, april: hash('sha256', await fs.readFile(files[3] ?? '')), bodies };
}

const wordings = [
  {
    locale: 'en-GB',
    ...{ manage: 'Manage', name: 'Name', proposed: 'Proposed:', decisions: 'Decisions' },
    ...{ body: 'Body of the minutes', currency: 'Currency', confirm: 'Confirm' },
    ...{ spending: 'Spending', largest: 'Check the largest', done: 'Nine tenths are confirmed' },
    ...{ skipped: 'You skipped 2', outside: 'Check those outside the decisions', allDone: 'No sums are left' },
  },
  {
    locale: 'da-DK',
    ...{ manage: 'Administrér', name: 'Navngiv', proposed: 'Forslag:', decisions: 'Beslutninger' },
    ...{ body: 'Organ for referater', currency: 'Valuta', confirm: 'Bekræft' },
    ...{ spending: 'Udgifter', largest: 'Kontrollér de største', done: 'Ni tiendedele er bekræftet' },
    ...{ skipped: 'Du sprang 2', outside: 'Kontrollér dem uden for beslutningerne', allDone: 'ikke flere beløb' },
  },
];

it.each(wordings)('leads from an import to a confirmed total in $locale', async ({ locale, ...t }) => {
  const { url, april, bodies } = await served();
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, url, { locale });
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const control = (role: 'button' | 'link', name: string) => page.getByRole(role, { name, exact: true });
  const shown = (name: string | RegExp) => page.getByRole('heading', { name }).waitFor();
  const answer = async (key: string, next: string | RegExp) => {
    await page.locator(`[aria-keyshortcuts="${key}"][aria-disabled="false"]`).waitFor();
    await press(page, key.toLowerCase());
    await shown(next);
  };
  const expectAccessible = async (name: string) => expect(await axeFindings(page, `${name}-${locale}`)).toEqual([]);

  await typeAt(control('link', t.manage));
  await typeAt(page.locator('.section-nav').getByRole('link', { name: t.name }));
  await page.getByText(t.proposed).waitFor();
  await expectAccessible('whose-question');
  await typeAt(page.getByLabel('Organisation'), 'Elm Park Owners');
  await typeAt(page.getByLabel(t.body), 'Board');
  await typeAt(page.getByLabel(t.currency), 'USD');
  await expectAccessible('whose-form');
  await typeAt(control('button', t.confirm));
  await page.getByText('Elm Park Owners · Board · USD').waitFor();
  expect(await page.getByText(t.proposed).count()).toBe(0);
  expect(await bodies()).toMatchObject([{ organization: 'Elm Park Owners', name: 'Board', meetings: 4 }]);

  await typeAt(control('link', t.decisions));
  await typeAt(control('link', t.spending));
  await typeAt(page.getByRole('link', { name: t.largest }));
  await shown(/^5.800/);
  await page.locator('[data-page="2"] canvas').waitFor();
  await expectAccessible('largest');
  await answer('N', /^1.500/);
  await answer('N', t.skipped);
  await answer('U', /^1.500/);
  await answer('U', /^5.800/);
  await answer('Y', /^1.500/);
  await page.getByText(/^5.800 USD .+, 200 USD .+ 1.500 USD/).waitFor();
  await answer('X', t.done);
  await typeAt(control('button', t.outside));
  await shown(/^9.000/);
  await answer('X', t.allDone);
  await answer('U', /^9.000/);
  await answer('Y', t.allDone);
  await page.getByText(/^14.800 USD .+, 200 USD/).waitFor();
  await expectAccessible('largest-done');

  await openDocument(page, april);
  await selectText(page, '$450');
  await press(page, 'Shift+C');
  await page.locator('#tab-history', { hasText: '1' }).waitFor();
  await typeAt(control('link', t.decisions));
  await typeAt(control('link', t.spending));
  await page.getByRole('row', { name: /^20.*15.250.00 USD.*200.00 USD/ }).waitFor();
  await expectAccessible('confirmed');
});

it.each([[[]], [['--organization', 'Elm Park Owners', '--body', 'Annual Meeting']]])(
  'offers a corrected body to the whole series, after an import with %j',
  async (options) => {
    const { url, april, bodies } = await served(...options);
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, url);
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    await openDocument(page, april);
    const selectedBody = page.locator('.fact[aria-selected="true"]', { hasText: /^Body/ });
    await expect.poll(() => press(page, 'j').then(() => selectedBody.count()), { timeout: 30_000 }).toBe(1);
    await press(page, 'e');
    await page.keyboard.insertText('Trustees');
    await correct(page, 'Enter');
    await page.getByText('3 other meetings are in the same series.').waitFor();
    expect(await axeFindings(page, 'series-offer')).toEqual([]);
    await typeAt(page.getByRole('button', { name: 'Change the whole series' }));
    await page.getByText('The series is filed under “Trustees”.').waitFor();
    expect(await bodies()).toMatchObject([{ name: 'Trustees', meetings: 4 }]);
  },
);
