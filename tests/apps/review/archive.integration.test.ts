// The archive, search, person and case pages in Chromium, and what each kind of key may see.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parse } from 'csv-parse/sync';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { serveReview } from '../../../apps/server/review.ts';
import { javascript } from '../../../fixtures/hostile/active.ts';
import { userPassword } from '../../../fixtures/hostile/locked.ts';
import { defaultConfiguration } from '../../../pipeline/config/configuration.ts';
import { openStore } from '../../../pipeline/store/objects/address.ts';
import { linkedRecords } from '../../catalogue/archive.ts';
import { keep } from '../../catalogue/invented.ts';
import { makePdf, minutesLines } from '../command.ts';
import { openSite } from '../server/site.ts';
import { axeFindings, goTo, launchBrowser, openTab } from './browser.ts';

const markup = '<img src=x onerror=alert(1)>';
const browser = await launchBrowser();
const site = await openSite({ redis: null });
afterAll(() => Promise.all([browser.close(), site.close()]));

async function expectAccessible(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await axeFindings(page)).toEqual([]);
  expect(await page.locator('img[src=x]').count()).toBe(0);
}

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

describe('under serve', () => {
  const secrets = /SECRET\d|Fiktivsen|grievance|sygemeldt|\b0\d\.?01\.?90\D{0,3}000\d\b/i;
  const text = async (scope: 'read' | 'public', url: string) =>
    (await site.ask(url, { key: site.key(scope) })).bytes.toString();
  const json = async (scope: 'read' | 'public', url: string) => JSON.parse(await text(scope, url));

  beforeAll(async () => {
    const folder = path.join(import.meta.dirname, '../../../fixtures/public');
    const body = new FormData();
    for (const name of fs.readdirSync(folder)) body.append('files', await fs.openAsBlob(path.join(folder, name)), name);
    const { batch } = Object(
      (await site.ask('/v1/documents', { key: site.key('write'), method: 'POST', body })).json(),
    );
    const headers = { authorization: `Bearer ${site.key('read')}` };
    await (await fetch(`${site.url}/v1/batches/${batch}/events`, { headers })).text();
  });

  it('gives a public key no closed text on any list route, and no original', async () => {
    const { results } = await json('read', '/v1/search?limit=200');
    expect(JSON.stringify(results)).toMatch(secrets);
    const urls = [
      '/v1/documents',
      '/v1/documents?only=meetings',
      '/v1/decisions/latest?limit=100',
      '/v1/search?limit=200',
      '/v1/search.csv',
      '/v1/search/facets',
      '/v1/decisions?facets=true',
      '/v1/decisions.csv',
      '/v1/people',
      '/v1/cases/open',
      '/v1/spending',
      '/v1/spending.csv',
    ];
    for (const { item, caseId } of results)
      urls.push(`/v1/search/similar?item=${item}`, `/v1/case?id=${encodeURIComponent(caseId)}`);
    for (const { id } of (await json('read', '/v1/documents')).documents) urls.push(`/v1/meeting/summary?id=${id}`);
    for (const { id } of (await json('read', '/v1/people')).people)
      urls.push(`/v1/person?id=${encodeURIComponent(id)}`);
    for (const url of urls) expect(await text('public', url), url).not.toMatch(secrets);
    expect(await text('public', '/v1/search.csv')).toContain('Playground');
    expect(await json('public', '/v1/search/facets?q=secret*')).toMatchObject({ total: 0, keyword: [] });
    expect(await json('read', '/v1/overview')).toMatchObject({ documents: 10 });
    // One is closed, one is a searchable scan that cannot be checked without OCR, and three are earlier versions.
    expect(await json('public', '/v1/overview')).toMatchObject({ documents: 5, waiting: 0 });
    const closed = [
      '/v1/failures',
      '/v1/rejected-files',
      '/v1/open-questions',
      '/v1/sorting?side=minutes',
      ...['original', 'text', 'corrections'].map((part) => `/v1/documents/${results[0].document}/${part}`),
    ];
    for (const url of closed) expect(await json('public', url), url).toMatchObject({ code: 'no_scope' });
  });

  it('lets only a review key correct, and withdraws a closed item from the public at once', async () => {
    const [{ document, item }] = (await json('public', '/v1/search?q=playground')).results;
    const url = `/v1/documents/${document}/corrections`;
    const body = { revision: (await json('read', url)).revision, edits: [{ op: 'close', fact: item.split('.')[1] }] };
    for (const scope of ['read', 'public', 'write'] as const)
      expect((await site.ask(url, { key: site.key(scope), method: 'POST', body })).status).toBe(403);
    expect((await site.ask(url, { key: site.key('review'), method: 'POST', body })).status).toBeLessThan(300);
    expect(await text('public', '/v1/search?q=playground')).not.toContain(item);
  });

  it('signs a public key in and out, under a strict content security policy', async () => {
    const policy = (await fetch(site.url)).headers.get('content-security-policy');
    expect(policy).toContain("default-src 'none'");
    expect(policy).not.toMatch(/'unsafe-|\*|http/);
    await using tab = await openTab(browser, `${site.url}/#key=expired`);
    const { page } = tab;
    await page.getByLabel('Server key').fill('wrong');
    await page.keyboard.press('Enter');
    await expectAccessible(page, 'This key is not valid');
    await page.getByLabel('Server key').fill(site.key('public'));
    await page.keyboard.press('Enter');
    await page.getByText('5 documents').waitFor();
    expect(await page.textContent('body')).not.toMatch(/Manage|Upload|Improve reading|Merge/);
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Server key').waitFor();
  });
});
