// In Chromium, with the keyboard alone: from an item to its attachment and back, in the app and on the website.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { brokenLinks } from '#tests/exports/site/publishing.ts';
import { hostSite } from '#tests/exports/site/web-host.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { makePdf, minutebook } from '../command.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { openDocument, pagesShown, typeAt } from './document/driver.ts';

const [survey, arrears] = ['Appendix A - Survey of the shelter', 'Appendix B - Statement of rent arrears'];
const minutes = [
  ...['Eldermoor Parish Council', 'Minutes of the meeting held on 6 February 2024'],
  'Present: Cllr Nora Pell (Chair), Cllr Ivo Brandreth, Cllr Sunita Oakes',
  ...['1. Footpaths', 'RESOLVED: that the stile be fixed before the summer.'],
  ...['2. Bus shelter', 'RESOLVED: that £1,450 be spent on a new roof.', 'Attachments:', survey],
  ...['3. Lease of the lodge (confidential)', 'RESOLVED: that the lease be extended.', 'Attachments:', arrears],
];
const texts = {
  'Minutes.pdf': minutes,
  'Minutes draft.pdf': minutes.toSpliced(5, 0, 'One member called the farmer obstinate.'),
  'Agenda.pdf': [
    'Eldermoor Parish Council',
    'Agenda for the meeting on 6 February 2024',
    ...['1. Footpaths', 'To consider a letter about the stile.'],
    ...['2. Bus shelter', 'To consider the survey of its roof.'],
    ...['3. Lease of the lodge', 'To consider a request from the tenant.'],
  ],
  [`${survey}.pdf`]: [survey, 'The purlins are rotten.'],
  [`${arrears}.pdf`]: [arrears, 'Mr Yarrow owes £4,200.'],
  'Map.pdf': ['Rights of way', 'The stile is at the north end of the glebe.'],
};
const folder = fs.mkdtempSync(path.join(scratchFolder(), 'papers-'));
const ids: Record<string, string> = {};
let browser: Browser;

async function run(store: string, ...args: string[]) {
  const { code, stdout, stderr } = await minutebook([...args, '--store', store, '--jobs', '1']);
  expect(code, stderr).toBe(0);
  return stdout + stderr;
}

function copyOfStore(): string {
  const store = fs.mkdtempSync(path.join(folder, 'copy-'));
  fs.cpSync(path.join(folder, 'store'), store, { recursive: true });
  return store;
}

beforeAll(async () => {
  const delivery = path.join(folder, 'in', 'cellarbox');
  fs.mkdirSync(delivery, { recursive: true });
  for (const [name, lines] of Object.entries(texts)) {
    const bytes = await makePdf([{ lines }]);
    fs.writeFileSync(path.join(delivery, name), bytes);
    ids[name] = hash('sha256', bytes);
  }
  expect(await run(path.join(folder, 'store'), 'import', path.dirname(delivery))).toContain(
    'file of a closed attachment',
  );
  browser = await launchBrowser();
});
afterAll(() => browser?.close());

const wordings = [
  {
    ...{ locale: 'en-GB', tab: 'Papers', linkMeeting: 'Link to a meeting…', link: 'Link', unlink: 'Unlink' },
    ...{ undo: 'Undo', unlinked: 'not linked to a meeting', minutes: 'Open the minutes', release: 'Release this file' },
  },
  {
    ...{
      locale: 'da-DK',
      tab: 'Materiale',
      linkMeeting: 'Knyt til et møde…',
      link: 'Tilknyt',
      unlink: 'Fjern tilknytning',
    },
    ...{
      undo: 'Fortryd',
      unlinked: 'ikke knyttet til et møde',
      minutes: 'Åbn referatet',
      release: 'Ophæv tilbageholdelsen',
    },
  },
];

describe.each(wordings)('in $locale', ({ locale, ...t }) => {
  it('the app leads from an item to its attachment and back, links a paper, and releases a withheld one', async () => {
    const server = await startReview(copyOfStore());
    onTestFinished(() => server.close());
    await using tab = await openTab(browser, server.url, { locale });
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    const control = (role: 'button' | 'link' | 'tab', name: string | RegExp) =>
      page.locator('.fact-panel').getByRole(role, { name });
    const expectAccessible = async (name: string) =>
      expect(await axeFindings(page, `papers-${name}-${locale}`)).toEqual([]);

    await openDocument(page, `${ids['Minutes.pdf']}?item=i2`);
    await control('link', survey).waitFor();
    await expectAccessible('item');
    await typeAt(control('link', survey));
    await control('link', /Bus shelter/).waitFor();
    await pagesShown(page);
    expect(page.url()).toContain(ids[`${survey}.pdf`]);
    await expectAccessible('attachment');
    await typeAt(control('link', /Bus shelter/));
    await page.getByRole('option', { name: /Bus shelter/, selected: true }).waitFor();

    await openDocument(page, ids['Map.pdf'] ?? '');
    await typeAt(control('button', t.linkMeeting));
    const choice = page.getByRole('dialog').getByRole('button', { name: `${t.link}: cellarbox/Minutes.pdf` });
    await choice.waitFor();
    await expectAccessible('choice');
    await typeAt(choice);
    await typeAt(control('button', t.unlink));
    await page.getByText(t.unlinked).waitFor();
    await typeAt(control('button', t.undo));
    await typeAt(control('link', /2024/));
    await control('tab', t.tab).click();
    await expect.poll(() => page.getByRole('tabpanel').getByRole('link').count()).toBe(4);
    await expectAccessible('list');

    await typeAt(page.getByRole('tabpanel').getByRole('link', { name: arrears }));
    await control('link', t.minutes).waitFor();
    await expectAccessible('withheld');
    await typeAt(control('button', t.release));
    await control('link', t.minutes).waitFor({ state: 'detached' });
  });

  it('the website leads from an item to its attachment and back, once that is approved too', async () => {
    const [store, out] = [copyOfStore(), path.join(folder, `site-${locale}`)];
    const published = async (...names: string[]) => {
      for (const name of names) await run(store, 'corrections', 'clear', ids[name] ?? '');
      await run(store, 'publish', '--out', out, '--no-pdf', '--locale', locale.slice(0, 2));
      const files = fs.globSync('**/*.{html,json,csv}', { cwd: out });
      return files.map((file) => fs.readFileSync(path.join(out, file), 'utf8')).join();
    };
    expect(await published('Minutes.pdf', 'Minutes draft.pdf')).not.toMatch(/purlins|obstinate/);
    await minutebook(['corrections', 'clear', ids[`${arrears}.pdf`] ?? '', '--store', store]);
    expect(await published(`${survey}.pdf`, 'Agenda.pdf')).not.toMatch(/Yarrow|arrears|cellarbox|Lease of the lodge/);
    expect(brokenLinks(out)).toEqual([]);
    await using host = await hostSite(out);
    await using tab = await openTab(browser, `${host.url}meetings/${ids['Minutes.pdf']?.slice(0, 16)}.html`);
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    expect(await axeFindings(page, `papers-site-meeting-${locale}`)).toEqual([]);
    expect(await page.locator(`a[href*="${ids['Agenda.pdf']?.slice(0, 16)}"]`).count()).toBe(1);
    await typeAt(page.locator('#item-2').getByRole('link', { name: /Survey of the shelter/ }));
    await page.getByText('The purlins are rotten.').waitFor();
    expect(await page.locator('.note').textContent()).not.toMatch(/votes|afstemning/i);
    expect(await axeFindings(page, `papers-site-paper-${locale}`)).toEqual([]);
    await typeAt(page.getByRole('link', { name: /Bus shelter/ }));
    await page.waitForURL(/#item-2$/);
  });
});

it('links a paper by command, and gives OParl the public files', async () => {
  const [store, out] = [copyOfStore(), path.join(folder, 'oparl')];
  expect(await run(store, 'papers')).toMatch(/1 paper without a meeting\n {2}\w+ {2}Map\.pdf/);
  await run(store, 'papers', 'link', 'Map.pdf', 'Minutes.pdf:1');
  await run(store, 'export', '--to', 'oparl', '--public', '--out', out);
  const id = ids['Minutes.pdf'] ?? '';
  const text = fs.readFileSync(path.join(out, id.slice(0, 2), `${id}.json`), 'utf8');
  const file = (name: string) => ({
    fileName: `${ids[name]}.pdf`,
    accessUrl: expect.stringContaining(`file/${ids[name]?.slice(0, 2)}/${ids[name]}.pdf`),
  });
  expect(JSON.parse(text).meeting).toMatchObject({
    invitation: file('Agenda.pdf'),
    agendaItem: [{ auxiliaryFile: [file('Map.pdf')] }, { auxiliaryFile: [file(`${survey}.pdf`)] }],
  });
  expect(text).not.toMatch(/arrears|cellarbox/);
  await run(store, 'papers', 'undo');
  expect(await run(store, 'papers', 'Map.pdf')).toContain('without a meeting');
});
