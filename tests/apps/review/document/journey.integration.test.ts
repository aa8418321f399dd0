import { hash } from 'node:crypto';
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import type { GoldItem } from '#schemas/learning/gold.ts';
import type { Item } from '#schemas/record.ts';
import { guildMinutes } from '#tests/learning/guild-minutes.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from '../browser.ts';
import { correct, highlightedText, pagesShown, press, recordOf, selectText } from './driver.ts';
import { textPdf } from './pdfs.ts';

const outline = (items: readonly (Item | GoldItem)[] = []) =>
  items.map(({ title, decisions = [] }) => [title, ...decisions.map(({ text, outcome }) => `${outcome}: ${text}`)]);

async function review(page: Page, items: readonly GoldItem[]): Promise<void> {
  const misread = page.locator('.fact:is(.kind-heading, .kind-decision):not(.suggested)');
  while ((await misread.count()) > 0) {
    await misread.first().click();
    await correct(page, 'x');
  }
  for (const { title, decisions = [] } of items) {
    await selectText(page, title);
    await correct(page, 'h');
    for (const { text, outcome } of decisions) {
      await selectText(page, text);
      await correct(page, 'd');
      await press(page, 'e');
      const field = page.getByLabel('Outcome');
      // A form without a change sends nothing.
      if ((await field.inputValue()) === outcome) await press(page, 'Enter');
      else {
        await field.selectOption(outcome);
        await correct(page, 'Enter');
      }
    }
  }
  // A tally that is misread as a decision may show only once its item has a heading.
  const tallies = page.locator('.fact.kind-decision:not(.suggested)', { hasText: 'Pebbles' });
  while ((await tallies.count()) > 0) {
    await tallies.first().click();
    await correct(page, 'x');
  }
  await correct(page, 'r');
}

it('uploads four misread minutes, learns from two corrected ones, and finds a decision in the others', async () => {
  const files = await Array.fromAsync([0, 1, 2, 3].map(guildMinutes), async ({ pages, gold }) => {
    const buffer = Buffer.from(await textPdf(pages));
    return {
      name: gold.file,
      mimeType: 'application/pdf',
      buffer,
      id: hash('sha256', buffer),
      items: gold.items ?? [],
    };
  });
  await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  await using cleanup = new AsyncDisposableStack();
  const server = cleanup.adopt(await startReview(folder.path), (started) => started.close());
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const linkTo = (id: string) => page.locator(`table a[href="/documents/${id}"]`).first();

  await page.locator('input[type=file]').first().setInputFiles(files);
  await goTo(page, 'Manage', 'Documents');
  for (const { id, items } of files) {
    await linkTo(id).waitFor();
    expect(outline((await recordOf(server, id)).items)).not.toEqual(outline(items));
  }

  for (const { id, items } of files.slice(0, 2)) {
    await goTo(page, 'Manage', 'Documents');
    await linkTo(id).click();
    await pagesShown(page);
    await review(page, items);
  }

  await page.getByRole('link', { name: 'Learn from this' }).click();
  const apply = page.getByRole('button', { name: 'Apply to 2 documents' });
  await apply.waitFor();
  await page.getByText(/Decisions: \d+ more found/).waitFor();
  const leaveOut = page.getByLabel(`Leave out ${files[1]?.name}`);
  for (const examples of ['1 document', '2 documents']) {
    await leaveOut.press('Space');
    await page.getByRole('button', { name: 'Update the preview' }).press('Enter');
    await page.getByText(`Learned from ${examples}.`).waitFor();
  }
  expect(await axeFindings(page)).toEqual([]);
  await apply.click();
  await page.getByText(/^Applied\./).waitFor();
  for (const { id, items } of files) expect(outline((await recordOf(server, id)).items)).toEqual(outline(items));

  await page.getByRole('searchbox').first().fill('pontoon February');
  await press(page, 'Enter');
  await page.locator(`.search-snippet[href*="${files[3]?.id}"][href*="decisions"]:has(mark)`).click();
  await expect.poll(() => highlightedText(page), { timeout: 60_000 }).toBe(files[3]?.items[4]?.decisions?.[0]?.text);
  expect(await page.locator('.inspector').textContent()).toContain('page 3 · Source: Profile');
});
