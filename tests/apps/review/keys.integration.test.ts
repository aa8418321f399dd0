// What each kind of key may see, through the routes of the app and in Chromium.
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { openSite } from '../server/site.ts';
import { expectAccessible } from './accessible.ts';
import { axeFindings, cutConnection, cutMessage, launchBrowser, openTab } from './browser.ts';

const browser = await launchBrowser();
const site = await openSite({ redis: null });
afterAll(() => Promise.all([browser.close(), site.close()]));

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
    // Versions that came together are not public until a person has put them in order.
    for (const { id } of (await json('read', '/v1/documents')).documents) {
      const ids = (await json('read', `/v1/versions?id=${id}`)).versions.map((each: { id: string }) => each.id);
      if (ids.length > 1 && ids.at(-1) === id)
        await site.ask('/v1/versions', { key: site.key('review'), method: 'POST', body: { action: 'order', ids } });
    }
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
    {
      await using _cut = await cutConnection(page, '**/v1/session');
      await page.getByRole('button', { name: 'Sign out' }).click();
      await cutMessage(page, 'You are still signed in.');
      expect(await axeFindings(page, 'sign-out-failed')).toEqual([]);
    }
    await page.getByRole('button', { name: 'Sign out' }).click();
    await page.getByLabel('Server key').waitFor();
  });
});
