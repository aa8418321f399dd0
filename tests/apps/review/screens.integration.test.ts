// Every screen of the app passes axe, and fits a laptop in English and a phone in Danish.
import { afterAll, expect, it } from 'vitest';
import { importTown } from '#tests/catalogue/town.ts';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

const server = await startReview(await importTown(newFolder()));
const browser = await launchBrowser();
afterAll(() => Promise.all([browser.close(), server.close()]));

async function get(route: string) {
  return (await fetch(`${server.address}/v1/${route}`, { headers: { authorization: `Bearer ${server.key}` } })).json();
}
const [{ id: meeting }] = (await get('documents?only=meetings')).documents;
const [{ id: person }] = (await get('people?per=person&first=members')).people;
const { caseId } = (await get('search?q=cykelsti')).results.find((result: { caseId?: string }) => result.caseId);

/** Each with its address, and what it shows once it has loaded. */
const screens = {
  start: ['/', '.latest-business'],
  summary: [`/meetings/${meeting}`, '.summary-decision'],
  fact: [`/meetings/${meeting}?fact=/items/1`, 'dialog canvas'],
  editor: [`/documents/${meeting}`, '.pdf-page canvas'],
  search: ['/search?q=cykelsti', '.search-result'],
  decisions: ['/decisions', '.decision-bars a'],
  spending: ['/spending', 'main table'],
  amounts: ['/spending?payee=-&currency=DKK&status=counted', '.spending-decision'],
  largest: ['/spending/largest?currency=DKK', 'main canvas'],
  pending: ['/open-matters', '.open-matter'],
  case: [`/case?id=${encodeURIComponent(caseId)}`, 'main .card'],
  sql: ['/sql?sql=SELECT+*+FROM+members', 'main table'],
  people: ['/people', 'main table'],
  person: [`/person?id=${encodeURIComponent(person)}`, '.person-timeline'],
  agreement: ['/people/votes', 'main h1'],
  add: ['/manage', 'main section'],
  sort: ['/manage/sort', '.sorting-group'],
  name: ['/manage/name', 'main form'],
  check: ['/check-up', 'main h2'],
  publish: ['/publish', '.publish-list li'],
  documents: ['/documents', '.archive-table'],
  teach: ['/teach', 'main .card'],
  settings: ['/settings', 'main h2'],
} as const;

it.each([
  { locale: 'en-GB', width: 1366, tabs: ['Meetings', 'Decisions', 'People', 'Manage'] },
  { locale: 'da', width: 375, tabs: ['Møder', 'Beslutninger', 'Personer', 'Administrér'] },
])('shows every screen in $locale, $width pixels wide', async ({ locale, width, tabs }) => {
  await using tab = await openTab(browser, server.url, { locale, viewport: { width, height: 768 } });
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  for (const [name, [address, content]] of Object.entries(screens)) {
    expect((await page.request.get(address)).status(), address).toBe(200);
    await page.evaluate((to) => history.pushState(null, '', to), address);
    await page.locator(`${content}:visible`).first().waitFor();
    await expect
      .poll(() => page.locator('.app-header .spinner, .loading[role=status]').count(), { timeout: 30_000 })
      .toBe(0);
    expect.soft(await axeFindings(page, `screen-${locale}-${name}`), name).toEqual([]);
    expect.soft(await page.evaluate('document.documentElement.scrollWidth'), name).toBe(width);
    expect.soft(await page.evaluate('scrollY'), name).toBe(0);
    const clipped = await page
      .locator('.spending-payees, .card:has(.text-cell, .person-timeline)')
      .evaluateAll((cards) => cards.filter((card) => card.scrollWidth > card.clientWidth).length);
    expect.soft(clipped, name).toBe(0);
    const rights = await page
      .locator(':is(.app-header, .section-nav) :is(a, button, input)')
      .evaluateAll((controls) => controls.map((control) => control.getBoundingClientRect().right));
    expect.soft(Math.max(...rights), name).toBeLessThanOrEqual(width);
  }
  expect(await page.locator('.app-header nav a').allTextContents()).toEqual(tabs);
});
