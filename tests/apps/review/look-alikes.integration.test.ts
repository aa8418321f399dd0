// Look-alikes in the app and on the command line: from a correction, the Spending page and the check-up.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openLearner } from '#learning/store/learner.ts';
import { readExamples } from '#learning/store/stored-examples.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { granted, missed, parishMinutes } from '#tests/operations/parish.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { correct, openDocument, press, recordOf, upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const pdfOf = (year: number) => textPdf([parishMinutes(year).flatMap((line) => [line, ''])]);

async function importThree() {
  const [folder, cli] = [newFolder(), cliFor(newFolder())];
  for (const year of [2021, 2022, 2023]) fs.writeFileSync(path.join(folder, `${year}.pdf`), await pdfOf(year));
  await cli.json('import', folder, '--jobs', '1');
  const [first = '', second = ''] = fs.readdirSync(path.join(cli.store, 'records'));
  return { ...cli, first, second };
}

it('corrects and restores look-alikes in the app', async () => {
  const { store, first, second } = await importThree();
  const server = await startReview(store);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const click = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const go = (url: string) => page.evaluate((to) => history.pushState(null, '', to), url);
  const decisions = async (id: string, item = 0) => (await recordOf(server, id)).items[item]?.decisions;
  const correctAll = async (places: string) => {
    await click('Show look-alikes');
    expect(await axeFindings(page, 'look-alikes-list')).toEqual([]);
    await click(`Correct ${places}`);
    await page.getByText(`Also saved in ${places}.`).waitFor();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  };

  await openDocument(page, first);
  await page.locator('.fact', { hasText: granted }).click();
  await correct(page, 'x');
  await page.getByText('2 other places are read the same way.').waitFor();
  expect(await axeFindings(page, 'look-alikes-notice')).toEqual([]);
  await correctAll('2 places');
  expect(await decisions(second)).toEqual([]);
  await press(page, 'u');
  await page.getByText('Undone in 2 places.').waitFor();
  expect([(await decisions(first))?.length, (await decisions(second))?.length]).toEqual([0, 1]);

  await go('/spending');
  await page.locator('.spending-bar').first().click();
  await click('Leave out');
  await correctAll('2 places');
  expect(await axeFindings(page, 'look-alikes-spending')).toEqual([]);
  expect((await decisions(second, 1))?.[0]?.amounts).toMatchObject([{ kind: 'other' }]);

  const later = await upload(server, await pdfOf(2024));
  await expect
    .poll(
      async () => {
        const response = await fetch(`${server.address}/v1/check-up`, {
          headers: { authorization: `Bearer ${server.key}` },
        });
        return (await response.json()).lookAlikes;
      },
      { timeout: 30_000, interval: 500 },
    )
    .toBe(2);
  await go('/check-up');
  await page.getByText('Your earlier corrections also fit 2 places').waitFor();
  expect(await axeFindings(page, 'look-alikes-check-up')).toEqual([]);
  await correctAll('2 places');
  expect(await decisions(later)).toEqual([]);
  await click('Undo all');
  await page.getByText('Undone in 2 places.').waitFor();
  expect(await decisions(later)).toHaveLength(1);
});

it('corrects them with commands, and learns from the corrected places alone', async () => {
  const { store: folder, json, first } = await importThree();
  await json('corrections', 'add', first, 'decision', missed, 'outcome=adopted');
  const [kept, left] = (await json('corrections', 'look-alikes', first)).lookAlikes;
  expect(await json('corrections', 'look-alikes', first, '--apply', '--untick', left.id)).toMatchObject({ places: 1 });

  await json('corrections', 'review', first);
  const store = await openFolderStore(folder, { create: false });
  const { preview } = await openLearner(store).propose({ document: first });
  expect(preview.learnedFrom.map(({ id }) => id)).toEqual([first, kept.document]);
  const [example] = await readExamples(store, [kept.document]);
  expect(example?.gold.items).toMatchObject([{ title: 'Duck pond', decisions: [{ text: missed }] }]);

  expect(await json('corrections', 'undo-look-alikes')).toEqual({ places: 1, skipped: 0, failed: [] });
  expect(await json('corrections', 'look-alikes')).toEqual({ lookAlikes: [], batches: [] });
});
