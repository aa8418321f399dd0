// Disputes that recur in several meetings are decided once, with the command and in the app.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { disputedMinutes, disputing } from '#tests/assist/disputed.ts';
import { completion, startScriptedModel } from '#tests/servers/model.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from '../browser.ts';
import { correct, openDocument, recordOf } from './driver.ts';
import { textPdf } from './pdfs.ts';

it('groups the disputes of an archive, and decides each group once', async () => {
  using endpoint = await startScriptedModel((text) => completion(disputing(text)));
  const [folder, { store, json }] = [newFolder(), cliFor(newFolder())];
  for (const year of ['2031', '2032']) {
    const lines = disputedMinutes.flatMap((line) => [line.replace('2031', year), '']);
    fs.writeFileSync(path.join(folder, `${year}.pdf`), await textPdf([lines]));
  }
  await json('import', folder, '--jobs', '1');
  await json('assist', '--all', '--model', 'm', '--model-url', endpoint.url, '--jobs', '1');
  const groups = await json('corrections', 'disputes');
  expect(groups).toMatchObject(['attendee', 'vote', 'decision'].map((role) => ({ meetings: 2, dispute: { role } })));

  const [{ id, dispute }] = groups;
  const { decided } = await json('corrections', 'decide', id, 'tagger', dispute.id, '--everywhere');
  expect(decided).toHaveLength(2);
  expect(await json('corrections', 'disputes')).toEqual(groups.slice(1));

  const server = await startReview(store);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  await openDocument(tab.page, id);
  await tab.page.locator('.fact', { hasText: 'For: 2' }).click();
  await correct(tab.page, '2');
  await tab.page.getByRole('button', { name: 'Show look-alikes' }).click();
  await tab.page.getByText('Follow the offline reader').waitFor();
  expect(await axeFindings(tab.page, 'dispute-recurring')).toEqual([]);
  await tab.page.getByRole('button', { name: 'Correct 1 place' }).click();
  for (const each of decided) {
    const states = async () => (await recordOf(server, each)).disputes?.map((one) => one.decided);
    await expect.poll(states, { timeout: 60_000 }).toEqual([true, true, false]);
    const { attendance, items } = await recordOf(server, each);
    expect([attendance[2]?.status, items[1]?.votes[0]?.counts.yes]).toEqual(['present', 2]);
  }
});
