// In Chromium: from an agenda system to a website, and on to its next meetings.
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration as configuration } from '#pipeline/system/config/configuration.ts';
import { everyText } from '#tests/exports/site/publishing.ts';
import { clerkIn } from '#tests/operations/updates/clerk.ts';
import { danishMeetings, plainPdf, startFirstAgenda } from '#tests/servers/firstagenda.ts';
import { axeFindings, goTo, launchBrowser, openTab } from './browser.ts';

it('gets from FirstAgenda to a website, which an update gives a new meeting and the minutes of an agenda', async () => {
  const { council, culture, coming, later } = danishMeetings();
  const meetings = [council, culture, coming];
  const portal = await startFirstAgenda(meetings, (id) => plainPdf([`Notat ${id}`, 'Stien er lang.']));
  const { at, column } = clerkIn();
  const places = { store: at('minutes-store'), site: at('site'), dataset: at('dataset') };
  const server = await serveReview({ ...places, configuration, jobs: 1, port: 0, author: 'Ann' });
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const sources = page.getByRole('region', { name: 'Sources' });
  const counted = () =>
    column(
      "select date || ' ' || kind from meetings join documents using (id) where preferred and kind != 'other' order by 1",
    );

  await goTo(page, 'Manage');
  await sources.getByLabel('Web page or folder').fill(portal.url);
  await button('See what is there').click();
  await sources.getByText('2 documents found').waitFor();
  await sources.getByRole('checkbox', { name: /Kulturudvalget 2022\s\(1\)/ }).uncheck();
  await sources.getByRole('checkbox', { name: 'Also take agendas and attachments' }).click();
  await sources.getByText('5 documents found (4 chosen)').waitFor();
  await sources.getByText('hides or closes them: 1 document').waitFor();
  await sources.getByRole('radio', { name: 'Yes, they are already public' }).check();
  expect(await axeFindings(page, 'agenda-system-found')).toEqual([]);
  await button('Add the source').click();
  await sources.getByText('4 new files.').waitFor();

  await goTo(page, 'Manage', 'Publish');
  await button('Build the website').click();
  await page.getByText(/The website has \d documents/).waitFor();
  await page.getByText('The server also keeps a dataset').getByText(places.dataset).waitFor();
  expect(await axeFindings(page, 'publish-dataset')).toEqual([]);
  const [site] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: 'Preview the website' }).click(),
  ]);
  await site.getByText('14. marts 2023').first().waitFor();
  expect(everyText(places.site)).toContain('anlægget af cykelstien');
  expect(everyText(places.site)).not.toMatch(/SECRET|zinktag|Musikforeningen/);

  coming.isHeld = true;
  meetings.push(later);
  await goTo(page, 'Manage');
  await button('Update now').click();
  await sources.getByText('2 new files.').waitFor();
  await button('Update now').waitFor();
  await sources.getByText(/Latest meeting: \d/).waitFor();
  await sources.getByText('3 meetings in the dataset.').waitFor();
  expect(await axeFindings(page, 'sources-dataset')).toEqual([]);
  expect(everyText(places.site)).toContain('zinktag');
  expect(everyText(places.site)).toContain('snerydder');
  expect(everyText(places.site)).not.toMatch(/SECRET|Musikforeningen/);
  expect(await counted()).toEqual([council, coming, later].map(({ day }) => `${day} minutes`));
  await site.goto(pathToFileURL(at('site', 'index.html')).href);
  await site.getByText('Teknikudvalget').first().waitFor();
  expect(await axeFindings(site, 'agenda-system-website')).toEqual([]);

  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button('Add several from a sheet…').click()]);
  const buffer = Buffer.from(`address;organisation;answer\n${portal.url}missing;Oakby;no`);
  await chooser.setFiles({ name: 'list.csv', mimeType: 'text/csv', buffer });
  await sources.getByText('The update failed.').waitFor();
  expect(await sources.getByRole('listitem').first().textContent()).toMatch(/^Oakby: .*Needs approval/s);
});
