// In Chromium: follows each tutorial in the demo. Every label comes from the page's bold words, in their order.
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { unzipSync } from 'fflate';
import type { Locator, Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { readPage } from '#tests/handbook/pages.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { end, start } from '../command.ts';
import { goTo, launchBrowser, openTab } from './browser.ts';
import { pagesShown } from './document/driver.ts';

/** `says` is what the tutorial quotes besides its labels. */
const tutorials = [
  {
    file: 'tutorial.md',
    meetings: 4,
    found: 3,
    says: {
      folder: 'delivery',
      date: '12 Mar 2024',
      decision: 'new deck',
      missed: 'The pond gets its railing before the winter.',
      person: 'Alma Quill',
      word: 'footbridge',
    },
    secrets: /Quill|Orchard|asthma/,
  },
  {
    file: 'tutorial-da.md',
    meetings: 2,
    found: 2,
    says: {
      folder: 'aflevering',
      date: '9. apr. 2024',
      decision: 'nyt dæk',
      missed: 'Der kommer et rækværk inden vinter.',
      person: 'Alma Fjerholt',
      word: 'gangbroen',
    },
    secrets: /Fjerholt|Æblevænget|astma/,
  },
];

/** Gives the link that signs in. */
async function startDemo(): Promise<string> {
  const running = start(['review', '--demo', '--no-open', '--quiet', '--port', '0', '--jobs', '1']);
  const ended = end(running);
  onTestFinished(async () => {
    running.kill();
    await ended;
  });
  return (await once(createInterface({ input: running.stdout }), 'line'))[0];
}

/** Gives the folder into which it is extracted. */
async function downloadExample(help: Page): Promise<string> {
  const link = help.getByRole('link', { name: /^(?:Download the example|Hent eksemplet)$/ });
  const [download] = await Promise.all([help.waitForEvent('download'), link.click()]);
  expect(download.suggestedFilename()).toBe('example.zip');
  const folder = fs.mkdtempSync(path.join(scratchFolder(), 'example-'));
  for (const [name, bytes] of Object.entries(unzipSync(fs.readFileSync(await download.path())))) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), bytes);
  }
  await help.close();
  return folder;
}

async function dragOver(page: Page, sentence: string): Promise<void> {
  const words = page.locator('.words text');
  const texts = (await words.allTextContents()).map((text) => text.trim());
  const wanted = sentence.split(' ');
  const first = texts.findIndex((_, at) => wanted.every((word, offset) => texts[at + offset] === word));
  await words.nth(first).hover({ force: true });
  await page.mouse.down();
  await words.nth(first + wanted.length - 1).hover({ force: true });
  await page.mouse.up();
}

it.each(tutorials)('$file can be followed on the screen', async ({ file, meetings, found, says, secrets }) => {
  const text = readPage(file);
  expect(Object.values(says).filter((quoted) => !text.includes(quoted))).toEqual([]);
  const labels = Array.from(text.matchAll(/\*\*([^*]+)\*\*/g), ([, label = '']) => label);
  const next = () => labels.shift() ?? expect.unreachable('The tutorial has no further label.');

  await using browser = await launchBrowser();
  await using tab = await openTab(browser, await startDemo());
  const { page } = tab;
  const exactly = () => ({ name: next(), exact: true });
  // A button's name can end in its key, and a tab's in its count.
  const button = () => page.getByRole('button', { name: next() }).first();
  const saved = (count: number) => page.locator('#tab-history', { hasText: String(count) }).waitFor();
  const popupOf = async (link: Locator) => (await Promise.all([page.waitForEvent('popup'), link.click()]))[0];
  if (file === 'tutorial-da.md') await button().click();

  const example = await downloadExample(await popupOf(page.getByRole('link', exactly())));
  await goTo(page, next());
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button().click()]);
  await chooser.setFiles(path.join(example, says.folder));
  const done = page.locator('.uploads').getByText(next(), { exact: true });
  await done.nth(meetings - 1).waitFor();
  await button().click();
  await page.getByRole('dialog').getByRole('radio', { name: next() }).check();
  await button().click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });

  await goTo(page, next());
  await page.getByRole('link', { name: says.date }).first().click();
  await page.locator('.summary-decision').first().waitFor();
  await page.getByRole('link', exactly()).click();
  await pagesShown(page);
  await page.locator('.fact', { hasText: says.decision }).first().click();
  await page.locator('.highlight rect').first().waitFor({ state: 'attached' });

  await page.getByText(next()).first().waitFor();
  await dragOver(page, says.missed);
  await button().click();
  await page.locator('.inspector').getByRole('button', { name: next() }).first().click();
  await saved(2);

  await page.getByRole('tab', { name: next() }).click();
  await page.locator('.fact.suggested', { hasText: says.person }).first().click();
  await page.locator('.inspector').getByRole('button', { name: next() }).first().click();
  await saved(3);

  const reviewed = page.url();
  await button().click();
  await page.getByRole('checkbox', { name: next() }).check();
  await button().click();
  await page.waitForURL(({ href }) => !href.startsWith(reviewed.replace(/\?.*/, '')));

  await goTo(page, next(), next());
  await button().click();
  const site = await popupOf(page.getByRole('link', exactly()));
  await site.locator('a[href*="meetings/"]').first().click();
  await site.getByText('██').first().waitFor({ state: 'attached' });
  const published = await site.locator('body').textContent();
  expect(published).toContain(says.missed);
  expect(published).not.toMatch(secrets);
  await site.close();

  await page.getByRole('searchbox').first().fill(says.word);
  await page.keyboard.press('Enter');
  const results = page.locator('.search-result', { hasText: /Møllestien|Mill Lane/ });
  await expect.poll(() => results.count(), { timeout: 30_000 }).toBe(found);
  expect(labels).toEqual([]);
});
