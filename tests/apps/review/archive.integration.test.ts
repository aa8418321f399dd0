// The archive, search, person and case pages in Chromium.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { javascript } from '#fixtures/hostile/active.ts';
import { userPassword } from '#fixtures/hostile/locked.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { linkedRecords } from '#tests/catalogue/archive.ts';
import { keep } from '#tests/catalogue/invented.ts';
import { makePdf, minutesLines } from '../command.ts';
import { openSite } from '../server/site.ts';
import { expectAccessible, markup } from './accessible.ts';
import { goTo, launchBrowser, openTab } from './browser.ts';

const browser = await launchBrowser();
const site = await openSite({ redis: null });
afterAll(() => Promise.all([browser.close(), site.close()]));

async function drop(page: Page, files: Record<string, Uint8Array>): Promise<void> {
  const dataTransfer = await page.evaluateHandle(
    (entries) => {
      const transfer = new DataTransfer();
      for (const { name, bytes } of entries) transfer.items.add(new File([new Uint8Array(bytes)], name));
      return transfer;
    },
    Object.entries(files).map(([name, bytes]) => ({ name, bytes: [...bytes] })),
  );
  await page.dispatchEvent('main', 'drop', { dataTransfer });
}

it('takes a new user from a missing store and a busy port to a search result', async () => {
  const store = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'minutebook-review-')), 'store');
  const port = Number(new URL(site.url).port);
  const server = await serveReview({
    store,
    port,
    portFallback: true,
    configuration: defaultConfiguration,
    jobs: 1,
    author: markup,
  });
  onTestFinished(() => server.close().then(() => fs.rmSync(path.dirname(store), { recursive: true })));
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  await expectAccessible(page, 'The archive is empty');
  expect(page.url()).not.toContain(server.key);

  const lines = minutesLines(1).with(7, `RESOLVED: that the gazebo ${markup} be painted.`);
  await drop(page, {
    [`=${markup}.pdf`]: await makePdf([{ lines }]),
    'script.pdf': javascript(),
    'locked.pdf': await userPassword(),
    'notes.wpd': Buffer.from('notes'),
    'invoice.pdf': await makePdf([{ lines: ['Invoice no. 2041', 'Elm Joinery Ltd', 'Total due £600.00'] }]),
  });
  await expectAccessible(page, '5 of 5 finished');
  await goTo(page, 'Manage', 'Documents');
  await page.getByRole('cell').filter({ hasText: markup }).waitFor();
  await goTo(page, 'Meetings');
  await expectAccessible(page, `=${markup}.pdf`);
  await page.getByRole('link', { name: 'for your answer under Manage' }).click();
  await page.getByRole('listitem').filter({ hasText: 'invoice.pdf' }).getByText('Not minutes').waitFor();
  await page.reload();
  await page.getByRole('button', { name: '2 failed' }).click();
  await page.getByRole('dialog').getByText('notes.wpd').first().waitFor();
  await page.getByRole('button', { name: 'Retry' }).click();
  await expectAccessible(page, '2 attempts');
  expect(await page.getByRole('dialog').textContent()).toContain('without a password');
  await page.keyboard.press('Escape');

  // Written behind the server's back, as another process would.
  for (const record of linkedRecords) await keep(await openStore(store, { create: false }), record);
  await page.getByText('7 documents').waitFor();
  await goTo(page, 'Manage', 'Documents');
  await page.getByRole('link', { name: 'script.pdf' }).first().click();
  await page.locator('canvas').first().waitFor();

  await page.getByRole('searchbox').fill('gazebo');
  await page.keyboard.press('Enter');
  await page.locator('mark').waitFor();
  await expectAccessible(page, `gazebo ${markup}`);
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByText('Download CSV').click()]);
  expect(parse(fs.readFileSync(await download.path()), { bom: true, columns: true })).toMatchObject([
    { outcomes: 'adopted', file: `'=${markup}.pdf` },
  ]);
  for (const key of ['/', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await page.locator('canvas').first().waitFor();
  expect(new URL(page.url()).searchParams.get('fact')).toBe('/items/1/decisions/0');

  await page.goto(`/search?q=${encodeURIComponent('When did the gazebo get a weathervane?')}`);
  await expectAccessible(page, 'No item has all the words.');
  const nearest = page.getByRole('region', { name: 'Nearest results' });
  expect(await nearest.locator('.search-missing').allTextContents()).toEqual(['Lacks: get, weathervane']);
  expect(await page.getByText('Download CSV').count()).toBe(0);
  const year = page.locator('.facet-value', { hasText: /^\d{4}\s?$/ });
  await year.click();
  await year.and(page.locator('[aria-pressed=true]')).waitFor();

  await page.getByRole('button', { name: 'Dansk' }).click();
  await nearest.waitFor({ state: 'detached' });
  await page.getByText('Mangler: get, weathervane').waitFor();
  await page.goto('/search?q=05.04.00-P20-3-23');
  await page.getByRole('link', { name: /^Sag .{1,40}cykelsti/i }).click();
  await expectAccessible(page, '3 dagsordenspunkter');
  await page.getByRole('button', { name: 'Adskil sager' }).click();
  await page.getByRole('checkbox').last().check();
  await page.getByRole('button', { name: 'Flyt de markerede' }).dblclick();
  await expectAccessible(page, '2 dagsordenspunkter');
  await page.getByRole('button', { name: 'Fortryd seneste adskillelse' }).click();
  await page.getByText('3 dagsordenspunkter').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Personer' }).click();
  await expectAccessible(page, 'Carl Dam');
  await page.getByText('Carl Dam').first().click();
  await expectAccessible(page, 'Fremmøde');
});

it('shows a read-only key the files that failed, also while the archive is empty', async () => {
  const own = await openSite({ redis: null });
  onTestFinished(() => own.close());
  const upload = async (name: string, bytes: Uint8Array) => {
    const body = new FormData();
    body.append('files', new Blob([new Uint8Array(bytes)]), name);
    await own.ask('/v1/documents', { key: own.key('write'), method: 'POST', body });
  };
  await using tab = await openTab(browser, `${own.url}/#key=${own.key('read')}`);
  const { page } = tab;
  const expectFailure = async () => {
    await page.getByRole('button', { name: '1 failed' }).click();
    await expectAccessible(page, 'locked.pdf');
    expect(await page.getByRole('button', { name: 'Retry' }).count()).toBe(0);
    await page.keyboard.press('Escape');
  };
  await upload('locked.pdf', await userPassword());
  await expectFailure();
  await upload('open.pdf', await makePdf([{ lines: minutesLines(1) }]));
  await page.getByText('1 document').waitFor();
  await expectFailure();
});
