// The spending page in Chromium: from a year's total to the page of the minutes, and corrections with one click.
import fs from 'node:fs/promises';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { scratchFolder } from '#tests/scratch.ts';
import { makePdf, minutebook } from '../command.ts';
import { axeFindings, cutConnection, cutMessage, goTo, launchBrowser, openTab, startReview } from './browser.ts';

function minutesOf(year: number, ...business: string[]) {
  const opening = [
    'Oakley Parish Council',
    `Minutes of the meeting of the Parish Council held on 14 May ${year}`,
    'Present: Ann Holm (chair), Boris Plum, Cora Tennant',
    '1. Minutes',
    'Resolved that the minutes of the last meeting be approved.',
  ];
  return makePdf([opening, business].map((lines) => ({ lines: lines.flatMap((line) => [line, ' ']) })));
}

it('leads from a total to its page, and stores which amounts count', async () => {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'spending-'));
  const store = path.join(folder, 'store');
  const business = {
    2023: [
      '2. Payments',
      'Resolved that the following payments be made:',
      'Elm Joinery, bench £600.00',
      'Oak Ltd, mowing £330.10',
    ],
    2024: [
      '2. Footbridge',
      'Resolved to accept the quotation of £5,800 for a new deck.',
      '3. Grants',
      'Resolved to grant £200 to the Sea Scouts.',
    ],
    2025: ['2. Pond', 'Resolved that the matter of the £1,500 be settled by the clerk.'],
  };
  const files = Object.keys(business).map((year) => path.join(folder, `${year}.pdf`));
  for (const [year, lines] of Object.entries(business))
    await fs.writeFile(path.join(folder, `${year}.pdf`), await minutesOf(Number(year), ...lines));
  expect(await minutebook(['import', ...files, '--store', store, '--jobs', '1', '--quiet'])).toMatchObject({ code: 0 });
  const server = await startReview(store);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const link = (name: string | RegExp) => page.getByRole('link', { name });
  const yearLink = (name: string) => page.getByRole('row', { name: /^20\d\d / }).getByRole('link', { name });
  const yearCells = (year: string) => page.getByRole('row', { name: year }).getByRole('cell').allTextContents();

  await goTo(page, 'Decisions', 'Spending');
  await yearLink('6,000.00 GBP').waitFor();
  expect(await yearCells('2025')).toEqual(['None', 'None', '1,500.00 GBP', '–', '0', '1 of 1', '0 of 1']);
  expect(await axeFindings(page, 'spending')).toEqual([]);

  await yearLink('6,000.00 GBP').click();
  await link('£5,800 for a new deck.” on page 2').waitFor();
  expect(await axeFindings(page, 'spending-amounts')).toEqual([]);
  await page.getByRole('row', { name: '£200' }).getByRole('button', { name: 'Leave out' }).click();
  await link('Unchecked 5,800.00 GBP').waitFor();
  await link('Left out').click();
  await page.getByRole('row', { name: '£200' }).getByRole('button', { name: 'Count' }).waitFor();

  await link('All bodies and years').click();
  await yearLink('1,500.00 GBP').click();
  await page.getByRole('button', { name: 'Count' }).click();
  await link('Confirmed 1,500.00 GBP').waitFor();

  await page.goto('/spending');
  await yearLink('5,800.00 GBP').waitFor();
  expect(await yearCells('2025')).toEqual(['1,500.00 GBP', 'None', 'None', '–', '1', '1 of 1', '0 of 1']);
  await yearLink('5,800.00 GBP').click();
  await link('£5,800 for a new deck.” on page 2').click();
  await page.locator('[data-page="2"] canvas').waitFor();
  await expect.poll(() => page.locator('.page-number').inputValue(), { timeout: 30_000 }).toBe('2');
  expect(await axeFindings(page, 'spending-minutes')).toEqual([]);

  await page.goto('/?body=renamed');
  await page.getByRole('button', { name: /: renamed$/ }).waitFor();
  await page.goto('/spending?body=renamed&year=2023&currency=GBP&status=counted');
  await page.getByText('The body may have been renamed').waitFor();
  await link('All bodies and years').click();
  await page.getByText('A model or a person has read 0 of 3 meetings.').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), link('Download CSV').click()]);
  expect(await fs.readFile(await download.path(), 'utf8')).toContain('left-out,200,GBP,Resolved to grant £200');

  await yearLink('930.10 GBP').click();
  await page.getByRole('button', { name: 'Leave all out' }).click();
  await page.getByText('No such amounts').waitFor();
  await link('Left out').click();
  await page.getByRole('button', { name: 'Count all' }).click();
  await link('Confirmed 930.10 GBP').click();
  await link('Oak Ltd, mowing £330.10').last().click();
  await page.locator('.fact', { hasText: '330.10 GBP' }).waitFor();
  const id = new URL(page.url()).pathname.split('/').at(-1) ?? '';
  expect(await minutebook(['corrections', 'review', id, '--store', store])).toMatchObject({ code: 0 });
  await goTo(page, 'Decisions', 'Spending');
  await page.getByText('has read 1 of 3 meetings.').waitFor();
});

it('lists the payees, largest first, and opens the decisions behind each figure', async () => {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'payees-'));
  const store = path.join(folder, 'store');
  const business = {
    2023: [
      '2. Car park',
      'Resolved to award the contract to Quill Paving Ltd for £9,000.',
      '3. Grants',
      'Resolved to grant £200 to the Sea Scouts.',
    ],
    2024: [
      '2. Footpath',
      'Resolved to accept the quotation from QUILL PAVING for £3,000.',
      '3. Roof',
      'Resolved to accept the quotation from Quill Roofing for £5,800.',
      '4. Bench',
      'Resolved to buy a bench for £450.',
      '5. Pond',
      'Resolved that the matter of the £1,500 be settled by the clerk.',
    ],
  };
  for (const [year, lines] of Object.entries(business))
    await fs.writeFile(path.join(folder, `${year}.pdf`), await minutesOf(Number(year), ...lines));
  const files = Object.keys(business).map((year) => path.join(folder, `${year}.pdf`));
  expect(await minutebook(['import', ...files, '--store', store, '--jobs', '1', '--quiet'])).toMatchObject({ code: 0 });
  const server = await startReview(store);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const link = (name: string) => page.getByRole('link', { name });
  const payees = page.locator('.spending-payees');
  const figures = () => payees.locator(':is(tbody, tfoot) :is(th, td:nth-child(2))').allTextContents();
  const plain = async () => (await figures()).join('|').replaceAll(/\s/gu, ' ');

  await page.goto('/spending');
  await payees.getByRole('heading', { name: 'Not checked' }).waitFor();
  expect(await plain()).toBe(
    'Quill Paving Ltd|12,000.00 GBP|Quill Roofing|5,800.00 GBP|Sea Scouts|200.00 GBP|No payee found|450.00 GBP',
  );
  const [counted, unknown] = await Promise.all(
    ['unchecked', 'unknown'].map((status) => page.locator(`.spending-column .${status}`).last().boundingBox()),
  );
  expect(unknown?.x).toBeGreaterThanOrEqual((counted?.x ?? 0) + (counted?.width ?? Infinity));
  expect(await axeFindings(page, 'payees')).toEqual([]);

  await link('12,000.00 GBP').click();
  await link('Quill Paving Ltd for £9,000.” on page 2').waitFor();
  await link('QUILL PAVING for £3,000.” on page 2').waitFor();
  expect(await axeFindings(page, 'payee-amounts')).toEqual([]);
  await link('Open in the list of decisions').click();
  await page.getByRole('button', { name: 'Paid to Quill Paving Ltd' }).waitFor();
  await page.getByText('2 decisions').first().waitFor();

  await page.goto('/spending');
  await page.getByRole('combobox', { name: 'From' }).selectOption('2024');
  await expect
    .poll(plain, { timeout: 30_000 })
    .toBe('Quill Roofing|5,800.00 GBP|Quill Paving Ltd|3,000.00 GBP|No payee found|450.00 GBP');
  await payees.getByRole('link', { name: '450.00 GBP' }).click();
  await link('a bench for £450.” on page 2').waitFor();

  await page.getByRole('button', { name: 'Correct payee' }).click();
  await page.getByRole('textbox', { name: 'Payee' }).fill('Elm Joinery');
  expect(await axeFindings(page, 'correct-payee')).toEqual([]);
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('No such amounts').waitFor();
  await page.locator('a[href^="/spending"]', { hasText: 'Elm Joinery' }).click();
  await link('Unchecked 450.00 GBP').waitFor();
  await page.getByRole('button', { name: 'Correct payee' }).click();
  await page.getByRole('textbox', { name: 'Payee' }).fill('Ash Timber');
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByText('The sum is now listed under Ash Timber').waitFor();
  await page.locator('.spending-lists').waitFor({ state: 'detached' });
  expect(await page.locator('h1').textContent()).toMatch(/^Elm Joinery/);
  expect(await axeFindings(page, 'payee-moved')).toEqual([]);
  {
    await using _cut = await cutConnection(page, '**/corrections');
    await page.getByRole('button', { name: 'Undo' }).click();
    await cutMessage(page);
  }
  await page.getByRole('button', { name: 'Undo' }).click();
  await link('Unchecked 450.00 GBP').waitFor();
  await link('All payees').click();
  await expect.poll(plain, { timeout: 30_000 }).toContain('Elm Joinery|450.00 GBP');

  // The second click of a double click may come after the first is saved, when another sum has taken its place.
  await page.goto('/spending');
  await link('12,000.00 GBP').click();
  const confirm = page.getByRole('button', { name: 'Confirm' });
  await confirm.first().click();
  await link('Confirmed 9,000.00 GBP').waitFor();
  await link('Quill Paving Ltd for £9,000.” on page 2').waitFor({ state: 'detached' });
  const saved: string[] = [];
  page.on('request', (request) => saved.push(request.url()));
  await confirm.dispatchEvent('click', { detail: 2 });
  await link('Confirmed 9,000.00 GBP').click();
  await link('Quill Paving Ltd for £9,000.” on page 2').waitFor();
  expect(saved.filter((url) => url.endsWith('/corrections'))).toEqual([]);
});

it('lists the sums that are left out with their reasons, offers them, and corrects a value', async () => {
  const folder = await fs.mkdtemp(path.join(scratchFolder(), 'left-out-'));
  const [file, store] = [path.join(folder, '2024.pdf'), path.join(folder, 'store')];
  const business = [
    '2. Budget',
    'Resolved to adopt the 2025 budget with expenditure of £48,200.',
    '3. Footbridge',
    'Resolved to accept the quotation of £5,800 for a new deck.',
    '4. Hall',
    'A motion to buy a piano for £7,000 was lost.',
  ];
  await fs.writeFile(file, await minutesOf(2024, ...business));
  expect(await minutebook(['import', file, '--store', store, '--jobs', '1', '--quiet'])).toMatchObject({ code: 0 });
  const server = await startReview(store);
  onTestFinished(() => server.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const click = (name: string | RegExp) => page.getByRole('button', { name }).click();
  const shows = (text: string | RegExp) => page.getByText(text).waitFor();

  await page.goto('/spending');
  await shows(/2 sums, up to 48,200.GBP/);
  expect(await axeFindings(page, 'left-out-summary')).toEqual([]);
  await page.getByRole('link', { name: '2 sums' }).click();
  await shows('Read as no payment');
  await shows('Its decision is not read as adopted');
  expect(await axeFindings(page, 'left-out')).toEqual([]);

  await page.getByRole('link', { name: 'Check the largest' }).click();
  await click('Correct value');
  await page.getByRole('spinbutton', { name: 'Value' }).fill('5300.5');
  expect(await axeFindings(page, 'correct-value')).toEqual([]);
  {
    await using _cut = await cutConnection(page, '**/corrections');
    await click('Save and count');
    await cutMessage(page.getByRole('dialog'));
    await shows(/^0.GBP is confirmed, 5,800.GBP unchecked/);
    expect(await axeFindings(page, 'correct-value-failed')).toEqual([]);
    expect(await page.locator('.failure').count()).toBe(1);
  }
  {
    await using _cutAfterOne = await cutConnection(page, '**/corrections', 1);
    await click('Save and count');
    await shows(/5,300.50.GBP is confirmed, 0.GBP unchecked/);
  }
  await click(/^Undo/);
  await shows(/^0.GBP is confirmed, 5,800.GBP unchecked/);
  await click('Check those left out');
  await shows('Read as no payment');
  expect(await axeFindings(page, 'largest-left-out')).toEqual([]);
  await click('Correct value');
  await page.getByRole('spinbutton', { name: 'Value' }).fill('200');
  await click('Save and count');
  await shows(/^200.GBP is confirmed/);
  await shows('Its decision is not read as adopted');
  await click(/^Leave out/);
  await shows('All sums that are left out have been checked');

  await page.evaluate("localStorage.setItem('minutebook.language', 'da')");
  await page.goto('/spending');
  await shows(/1 beløb, op til 7.000.GBP/);
  expect(await axeFindings(page, 'left-out-da')).toEqual([]);
});
