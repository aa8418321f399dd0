// In Chromium, as the manual says: from a muddled delivery to a website. It counts the actions.
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, cutConnection, cutMessage, launchBrowser, openTab, startReview } from './browser.ts';
import { boardNames, writeDelivery } from './muddled-delivery.ts';

const maxActions = 25;

it(`sorts, names and publishes a delivery in at most ${maxActions} actions`, async () => {
  const folder = newFolder();
  await writeDelivery(folder);
  const server = await startReview(path.join(newFolder(), 'store'));
  onTestFinished(server.close);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  let actions = 0;
  const click = async (target: Locator) => {
    actions += 1;
    await target.click();
  };
  const type = async (label: string | RegExp, text: string) => {
    actions += 1;
    await page.getByRole('textbox', { name: label, exact: true }).fill(text);
  };
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const step = (name: string) => page.getByRole('navigation', { name: 'Manage' }).getByRole('link', { name });
  const side = (name: string) => page.getByRole('region', { name });
  const shows = async (text: string, view: string) => {
    await page.getByText(text).first().waitFor();
    expect(await axeFindings(page, `delivery-${view}`)).toEqual([]);
  };
  const get = async (route: string) => (await page.request.get(`/v1/${route}`)).json();
  const names = async () => {
    const { bodies } = await get('overview');
    const organizations = new Set(bodies.map(({ organization }: { organization: string }) => organization));
    return { organizations: organizations.size, bodies: bodies.length };
  };
  const eventually = { timeout: 60_000 };

  await click(page.getByRole('radio', { name: 'Yes, they are already public' }));
  // The count is of putting the delivery right, so it leaves out choosing the folder.
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Choose a folder').click()]);
  await chooser.setFiles(folder);
  await page.getByText(/^[1-3]\d of 43 finished/).waitFor({ timeout: 600_000 });
  await page.getByText('43 of 43 finished').waitFor({ timeout: 600_000 });
  await shows('Already public: 43 files', 'added');
  // 18 minutes and 3 papers are on the right side.
  expect((await get('overview')).counts).toMatchObject({ minutes: 18 + 7, papers: 3 + 15 });
  expect(await names()).toEqual({ organizations: 5, bodies: 9 });

  await click(step('Sort'));
  for (const name of ['10 files like agenda with notes', '5 files like completed agenda'])
    await click(side('Papers').getByRole('checkbox', { name }));
  for (const name of ['4 files like script for the chair', '3 files like proposed wording'])
    await click(side('Minutes').getByRole('checkbox', { name }));
  // Not counted: the selection survives a filter that hides it.
  const filter = page.getByLabel('Filter by file name or folder');
  await filter.fill('proposed');
  await side('Papers').getByText('No files').waitFor();
  await button('Move 15 to minutes').waitFor();
  await filter.fill('');
  await shows('10 files like', 'selected');
  {
    await using _cutAfterOne = await cutConnection(page, '**/v1/sorting', 1);
    await button('Move 15 to minutes').click();
    await cutMessage(page, 'Only a part was saved. Try again to save the rest.');
  }
  await click(button('Move 5 to minutes'));
  await click(button('Move 7 to papers'));
  await side('Papers').getByRole('heading', { name: '10 files' }).waitFor();
  await side('Minutes').getByRole('heading', { name: '33 files' }).waitFor();
  await shows('Saved.', 'sorted');

  await click(step('Name'));
  await shows('Proposed:', 'proposed');
  await type('Organisation', 'Town of Elm');
  await click(button('These are all from one organisation'));
  await page.getByText('Confirmed:').waitFor();
  await expect.poll(names, eventually).toEqual({ organizations: 1, bodies: 9 });
  for (const name of boardNames) await click(page.getByRole('checkbox', { name: `Select ${name}` }));
  await click(button('Merge selected'));
  await click(button('Select the rest'));
  await click(button('Merge selected'));
  await type(new RegExp(`^Name of (${boardNames.join('|')})`), 'Harbour Board');
  await shows('5 bodies are merged', 'merged');
  await click(button('Confirm'));
  await expect.poll(names, eventually).toEqual({ organizations: 1, bodies: 2 });
  expect((await get('overview')).bodies).toMatchObject([
    { organization: 'Town of Elm', name: expect.stringContaining('Committee'), meetings: 20 },
    { organization: 'Town of Elm', name: 'Harbour Board', meetings: 13 },
  ]);

  await click(step('Check'));
  await shows('1 organisation, 2 bodies, 33 meetings', 'checked');
  await click(step('Publish'));
  await click(button('Build the website'));
  await page.getByText('The website has 43 documents.').waitFor({ timeout: 600_000 });
  await shows('Preview the website', 'published');
  await Promise.all([page.waitForEvent('download'), click(page.getByRole('link', { name: 'Download ZIP' }))]);
  console.info(`The delivery took ${actions} actions.`);
  expect(actions).toBeLessThanOrEqual(maxActions);
});
