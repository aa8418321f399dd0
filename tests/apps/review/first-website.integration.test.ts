// In Chromium, with the mouse: from an empty archive, through a provider's mock, to a website. It counts the clicks.
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { agreeing, disputedMinutes } from '#tests/assist/disputed.ts';
import { pointerTo, textOf } from '#tests/assist/samples.ts';
import { startMock } from '#tests/servers/mock.ts';
import { completion } from '#tests/servers/model.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { pagesShown } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const maxClicks = 25;
const key = 'test-key-5f2a';
const complaint = 'A letter came from Zelda Quillfeather of 14 Heron Row. She suffers from asthma.';
const lines = disputedMinutes.toSpliced(6, 0, complaint);

/** The model takes the deferral for a rejection, and points out the neighbour. */
function answerTo(text: string): object {
  const answer = JSON.parse(JSON.stringify(agreeing(text)).replace('postponed', 'rejected'));
  const meeting = { ...answer.meeting, body: pointerTo(text, 'Parish Council') };
  return { ...answer, meeting, privatePersons: [pointerTo(text, 'Zelda Quillfeather') ?? []].flat() };
}

it(`gets from an empty archive to a website in at most ${maxClicks} clicks`, async () => {
  const provider = await startMock(({ headers, url, body }) => {
    if (headers.authorization !== `Bearer ${key}`) return { status: 401, body: { error: 'Unknown key.' } };
    if (url.pathname === '/v1/models')
      return { body: { data: ['wren-large', 'wren-small', 'wren-embedding'].map((id) => ({ id })) } };
    return { body: completion(answerTo(textOf({ body: JSON.parse(body) }))).body as object };
  });
  await using store = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
  const server = await startReview(store.path);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  let [clicks, views] = [0, 0];
  const click = async (target: Locator) => {
    clicks += 1;
    await target.click();
  };
  const type = async (label: string, text: string) => {
    await click(page.getByLabel(label));
    await page.keyboard.insertText(text);
  };
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const shows = async (text: string, name: string, on: Page = page) => {
    await on.getByText(text).first().waitFor();
    views += 1;
    expect(await axeFindings(on, `${String(views).padStart(2, '0')}-${name}`)).toEqual([]);
  };

  await page.getByText('The archive is empty').waitFor();
  await shows('Upload minutes', 'empty');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), click(button('Upload minutes'))]);
  const buffer = Buffer.from(await textPdf([lines.flatMap((line) => [line, ''])]));
  await chooser.setFiles({ name: 'minutes-2031-03-04.pdf', mimeType: 'application/pdf', buffer });
  // In the system's dialog: the file, and Open.
  clicks += 2;
  await page.getByText('1 of 1 finished').waitFor();
  await shows('than the offline reader', 'uploaded');

  await click(button('Connect a model'));
  await shows('Choose who runs the model', 'providers');
  await click(page.getByRole('radio', { name: 'Other' }));
  await type('Address', `${provider.url}/v1`);
  await type('API key', key);
  await click(button('Show the models'));
  await click(page.getByRole('radio', { name: 'wren-large' }));
  await shows('wren-small', 'models');
  await click(button('Test and connect'));
  await shows('Connected to wren-large', 'choice');
  await click(button('Estimate'));
  await shows('Tokens to send', 'estimate');
  expect(provider.requests.map(({ body }) => body).join()).not.toContain('Quillfeather');
  await click(button('Send 1 meeting'));
  await shows('What changed in 1 meeting', 'result');

  await click(page.getByRole('link', { name: 'Review 1 disputed fact' }));
  await shows('1 disputed', 'disputed');
  await click(page.getByRole('row', { name: '1 disputed' }).getByRole('link').first());
  await pagesShown(page);
  await click(page.locator('#tab-check'));
  await shows('Zelda Quillfeather', 'to-check');
  await click(page.locator('.fact', { hasText: 'deferred' }));
  await shows('Postponed', 'dispute');
  await click(page.locator('.readings button', { hasText: 'Postponed' }));
  await page.locator('#tab-history', { hasText: 'History 1' }).waitFor();
  await click(page.locator('.fact', { hasText: 'Zelda Quillfeather' }).first());
  await page.locator('.person-parts').waitFor();
  await shows('Mask only this', 'person');
  await click(button('Accept'));
  await page.locator('#tab-history', { hasText: 'History 2' }).waitFor();
  await click(button('Finish…'));
  await shows('May this document be published?', 'finish');
  await click(button('Yes, approve for publication'));
  await page.locator('.archive-title').waitFor();
  await shows('No disputes are left', 'finished');

  await click(page.getByRole('link', { name: 'Publish' }));
  await page.getByRole('button', { name: 'Will be public 1' }).waitFor();
  await shows('Build the website', 'publish');
  await click(button('Build the website'));
  await shows('The website has 1 document.', 'built');
  const [site] = await Promise.all([
    page.context().waitForEvent('page'),
    click(page.getByRole('link', { name: 'Preview the website' })),
  ]);
  await shows('4 March 2031', 'website', site);
  console.info(`The journey took ${clicks} clicks.`);
  expect(clicks).toBeLessThanOrEqual(maxClicks);

  await site.getByRole('listitem').filter({ hasText: '4 March 2031' }).getByRole('link').first().click();
  await shows('quotation', 'meeting', site);
  const published = await site.locator('body').textContent();
  expect(published).toContain('Postponed');
  expect(published).not.toMatch(/Quillfeather|Heron Row|asthma/);
});
