// In Chromium: from a council's address to a published website that keeps itself current.
import { expect, it } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration as configuration } from '#pipeline/system/config/configuration.ts';
import { everyText } from '#tests/exports/site/publishing.ts';
import { pdfOf } from '#tests/operations/revisions.ts';
import { clerkIn, meetings } from '#tests/operations/updates/clerk.ts';
import { startCouncilSite } from '#tests/servers/council-site.ts';
import { startModernGov } from '#tests/servers/moderngov.ts';
import { axeFindings, goTo, launchBrowser, openTab } from './browser.ts';

it('gets from an address to a published website without a terminal', async () => {
  const council = await startCouncilSite();
  council.put('2024/december.pdf', (await pdfOf(meetings.december)).bytes, { text: 'December minutes' });
  const { at } = clerkIn();
  const server = await serveReview({
    store: at('store'),
    site: at('site'),
    configuration,
    jobs: 1,
    port: 0,
    author: 'Ann',
  });
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const sources = page.getByRole('region', { name: 'Sources' });

  await goTo(page, 'Manage');
  await sources.getByLabel('Web page or folder').fill(council.url);
  await button('See what is there').click();
  await sources.getByText('1 document found').waitFor();
  await sources.getByText('December minutes').waitFor();
  expect(council.downloads()).toEqual([]);
  await sources.getByRole('radio', { name: 'Yes, they are already public' }).check();
  expect(await axeFindings(page, 'sources-found')).toEqual([]);
  await button('Add the source').click();
  await sources.getByText('1 new file.').waitFor();

  await goTo(page, 'Manage', 'Publish');
  await button('Build the website').click();
  await page.getByText('The website has 1 document.').waitFor();
  const [site] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: 'Preview the website' }).click(),
  ]);
  await site.getByText('10 December 2024').first().waitFor();

  council.put('2025/january.pdf', (await pdfOf(meetings.january)).bytes);
  council.fail('2024/december.pdf', 404);
  await goTo(page, 'Manage');
  await button('Update now').click();
  await sources.getByText('Its publisher has taken it down.').waitFor();
  await button('Update now').waitFor();
  const shown = () => ['rafters', 'Silt has filled'].map((words) => everyText(at('site')).includes(words));
  expect(shown()).toEqual([false, true]);
  expect(await axeFindings(page, 'sources-list')).toEqual([]);
  await button('Dismiss').click();
  await sources.getByText('Its publisher has taken it down.').waitFor({ state: 'detached' });

  await goTo(page, 'Manage', 'Publish');
  await page.getByRole('listitem').filter({ hasText: 'taken it down' }).getByRole('checkbox').check();
  await button('Approve 1 document for publication…').click();
  await page.getByRole('dialog').getByRole('checkbox').uncheck();
  await page.getByRole('dialog').getByRole('button', { name: 'Approve 1 document for publication' }).click();
  await page.getByText('You have approved 1 of 1 document').waitFor();
  await button('Done').click();
  await goTo(page, 'Manage');
  await button('Update now').click();
  await sources.getByText('2 documents published.').waitFor();
  expect(shown()).toEqual([true, true]);
  await sources.getByRole('checkbox', { name: 'Keep files public' }).click();
  await sources.getByRole('checkbox', { name: 'Keep files public', checked: true }).waitFor();

  const row = sources.getByRole('listitem').filter({ hasText: council.url });
  await row.getByRole('button', { name: 'Remove' }).click();
  await row.getByText('Stop updating it?').waitFor();
  await row.getByRole('button', { name: 'Remove' }).click();
  await row.waitFor({ state: 'detached' });

  const bodies = ['Cabinet', 'Youth Panel'].map((body, id) => ({ id: id + 1, body, day: '2024-05-02' }));
  const portal = await startModernGov(bodies, { '/robots.txt': 'User-agent: *\nDisallow: /' });
  await sources.getByLabel('Web page or folder').fill(`${portal.url}/mgWebService.asmx`);
  await button('See what is there').click();
  await sources.getByText('0 documents found').waitFor();
  expect(await sources.textContent()).toMatch(/Ask the publisher to allow/);
  expect(await sources.textContent()).not.toMatch(/--\w/);
  expect(await axeFindings(page, 'sources-forbidden')).toEqual([]);
  await sources.getByRole('checkbox', { name: 'I run this site' }).click();
  await sources.getByRole('checkbox', { name: 'Youth Panel' }).uncheck();
  await sources.getByRole('radio', { name: 'Yes, they are already public' }).check();
  await button('Add the source').click();
  await sources.getByText('Bodies: Cabinet. Left out: Youth Panel. New bodies are taken too.').waitFor();
  expect(await axeFindings(page, 'sources-permission')).toEqual([]);
  await button('Update now').waitFor();
  await sources.getByRole('checkbox', { name: 'I run this site', checked: true }).click();
  await sources.getByText('forbids reading the minutes').waitFor();
});
