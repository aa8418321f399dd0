// Follows the manual in Chromium, and takes the pictures of the README and the manual on the way.
// `node docs/pictures/make.ts` needs chromium and pngquant.
import { execFileSync } from 'node:child_process';
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import { goTo, launchBrowser, openTab } from '#tests/apps/review/browser.ts';
import { pagesShown, selectText } from '#tests/apps/review/document/driver.ts';
import { readExample } from '#tests/handbook/model.ts';
import { startScriptedModel } from '#tests/servers/model.ts';

const example = path.join(packageRoot, 'docs', 'example');

await using cleanup = new AsyncDisposableStack();
const folder = cleanup.use(await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-')));
const server = await serveReview({
  store: folder.path,
  configuration: defaultConfiguration,
  jobs: 1,
  port: 0,
  author: 'Anna Holm',
});
cleanup.defer(() => server.close());
const browser = cleanup.use(await launchBrowser());
const { page } = cleanup.use(await openTab(browser, server.url, { viewport: { width: 1280, height: 760 } }));
page.setDefaultTimeout(45_000);

const button = (name: string | RegExp): Locator => page.getByRole('button', { name }).first();

/** A palette of 128 colours makes the file a third as large. */
async function take(name: string, from: Page | Locator = page): Promise<void> {
  await page.mouse.move(0, 0);
  await page.locator('.app-header .spinner').waitFor({ state: 'detached' });
  await page.waitForTimeout(500);
  const file = path.join(import.meta.dirname, `${name}.png`);
  execFileSync('pngquant', ['--force', '--nofs', '--strip', '--output', file, '128', '-'], {
    input: await from.screenshot(),
  });
}

async function addFolder(name: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Choose a folder').click()]);
  await chooser.setFiles(path.join(example, name));
}

async function importDelivery(): Promise<void> {
  await addFolder('delivery');
  await page.getByText('4 documents').first().waitFor();
  await page.getByText('4 of 4 finished').waitFor();
  await take('add');
  await goTo(page, 'Manage', 'Name');
  await take('organisation', page.locator('main .card'));
  await button(/^Confirm$/).click();
  await page.getByText('Confirmed:').waitFor();
  await goTo(page, 'Manage', 'Sort');
  await page.getByRole('checkbox', { name: 'files like' }).check();
  await take('sort');
  await goTo(page, 'Meetings');
  await page.locator('.latest-business').waitFor();
  await take('archive');
}

async function checkLargest(): Promise<void> {
  await goTo(page, 'Decisions', 'Spending');
  await page.getByRole('link', { name: 'Check the largest' }).click();
  await page.locator('[data-page] canvas').first().waitFor();
  await take('largest');
}

async function reviewMeeting(): Promise<void> {
  await goTo(page, 'Meetings');
  await page.getByRole('link', { name: '12 Mar 2024' }).click();
  await page.locator('.summary-decision').first().waitFor();
  await take('summary');
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await pagesShown(page);
  await page.locator('.fact', { hasText: 'new deck for the footbridge' }).first().click();
  await take('page-and-facts');
  await selectText(page, 'The pond gets its railing before the winter.');
  await take('add-decision');
  await button('Add as decision').click();
  await page.locator('.inspector').getByRole('button', { name: 'Adopted' }).first().click();
  await page.locator('#tab-history', { hasText: '2' }).waitFor();
  await page.getByRole('tab', { name: 'To check' }).click();
  await page.locator('.fact.suggested', { hasText: 'Alma Quill' }).click();
  await take('protect');
  await button('Accept').click();
  await page.locator('#tab-history', { hasText: '3' }).waitFor();
  await button('Finish…').click();
  await take('finish', page.getByRole('dialog'));
  const finished = page.url();
  await button('Yes, approve for publication').click();
  await page.waitForURL(({ pathname }) => !finished.includes(pathname) || pathname === '/');
}

async function publish(): Promise<void> {
  await goTo(page, 'Manage', 'Publish');
  await button('Build the website').click();
  const preview = page.getByRole('link', { name: 'Preview the website' });
  await preview.waitFor();
  await take('publish');
  const [site] = await Promise.all([page.waitForEvent('popup'), preview.click()]);
  await site.setViewportSize({ width: 1100, height: 760 });
  await site.locator('a[href*="meetings/"]').first().click();
  await site.getByText('Bonfires').first().waitFor();
  await take('site', site);
  await site.getByRole('heading', { name: 'Duck pond' }).evaluate((heading) => heading.scrollIntoView());
  await take('site-masked', site);
  await site.close();
}

async function askQuestions(): Promise<void> {
  await goTo(page, 'Decisions');
  await page.locator('.decision-bars a').first().waitFor();
  await take('decisions');
  await page.getByRole('searchbox').first().fill('footbridge');
  await page.keyboard.press('Enter');
  await page.getByText('3 items').waitFor();
  await take('search');
  await goTo(page, 'Decisions', 'Spending');
  await page.getByRole('table').first().waitFor();
  await take('spending');
}

/** OpenAI is only shown in the picture. The scripted model gets the requests. */
async function connect(modelUrl: string): Promise<void> {
  await goTo(page, 'Manage');
  await button('Connect a model').click();
  await page.getByRole('radio', { name: 'OpenAI' }).check();
  await take('connect', page.getByRole('dialog'));
  await page.getByRole('radio', { name: 'Other' }).check();
  await page.getByLabel('Address').fill(modelUrl);
  await button('Show the models').click();
  await page.getByRole('radio', { name: 'scripted' }).check();
  await button('Test and connect').click();
  await page.getByRole('radio', { name: 'Every meeting' }).check();
  await page.getByLabel('Input price').fill('3');
  await page.getByLabel('Output price').fill('15');
  await button('Estimate').click();
  await page.getByText('Cost, about').waitFor();
  await take('estimate', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
}

async function transcribe(): Promise<void> {
  await page.getByLabel('Join the pages of each folder').check();
  await page.addLocatorHandler(button('Read without the models'), (offer) => offer.click());
  await addFolder('book');
  await page.getByText('Partly read').waitFor();
  await goTo(page, 'Manage', 'Documents');
  await page.getByRole('row', { name: 'book' }).getByRole('link').first().click();
  await button('Transcribe this page').click();
  await button(/^Send$/).click();
  await button('Back to the document').click();
  await button('Transcript').click();
  await page.locator('.fact', { hasText: 'built of oak' }).first().click();
  await take('handwriting');
}

await importDelivery();
await checkLargest();
await reviewMeeting();
await publish();
await askQuestions();
await connect(cleanup.use(await startScriptedModel(readExample)).url);
await transcribe();
