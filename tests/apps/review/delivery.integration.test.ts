// Describing a delivery in Chromium: several documents at once, and a dropped finding aid.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { makePdf, minutesLines } from '../command.ts';
import { axeFindings, goTo } from './browser.ts';
import { openDocument, recordOf, upload } from './document/driver.ts';
import { startSession } from './document/session.ts';

const { server, page, store } = await startSession();
const [first = '', second = '', third = ''] = await Array.fromAsync([1, 8, 15], async (day) =>
  upload(server, await makePdf([{ lines: minutesLines(day) }]), `${day}.pdf`),
);
const dialog = page.getByRole('dialog');
const click = (name: string) => page.getByRole('button', { name, exact: true }).click();

async function drop(files: Record<string, string>): Promise<void> {
  await page.evaluate((entries) => {
    const dataTransfer = new DataTransfer();
    for (const [name, text] of entries) dataTransfer.items.add(new File([text], name));
    dispatchEvent(new DragEvent('drop', { dataTransfer }));
  }, Object.entries(files));
}

it('does not offer to sign out of the local app', async () => {
  await page.getByRole('link', { name: 'Help' }).waitFor();
  expect(await page.getByText('Sign out').count()).toBe(0);
});

it('sets the body and kind of the selected documents, and leaves empty fields alone', async () => {
  await goTo(page, 'Manage', 'Documents');
  await page.getByLabel('Select 15.pdf').waitFor();
  await page.getByLabel('Select all that are shown').check();
  await click('Edit 3 selected…');
  await dialog.getByLabel('Shelf mark').fill('A/1');
  await click('Save');
  await dialog.waitFor({ state: 'detached' });
  for (const name of ['1.pdf', '8.pdf']) await page.getByLabel(`Select ${name}`).check();
  await click('Edit 2 selected…');
  await dialog.getByLabel('Body').fill('Pond Committee');
  await dialog.getByLabel('Kind of document').selectOption('Other document');
  expect(await axeFindings(page, 'selection')).toEqual([]);
  await click('Save');
  await dialog.waitFor({ state: 'detached' });
  await page.locator('.badge', { hasText: 'Other document' }).nth(1).waitFor();
  for (const id of [first, second])
    expect(await recordOf(server, id)).toMatchObject({
      documentKind: 'other',
      meeting: { body: 'Pond Committee' },
      supplied: { shelfMark: 'A/1' },
    });
  expect((await recordOf(server, third)).supplied).toEqual({ shelfMark: 'A/1' });
});

it('previews a finding aid, also for a file that is dropped with it, and then applies it', async () => {
  // The start page hands what is dropped on it to Manage.
  await goTo(page, 'Meetings');
  await page.locator('.meeting-list').waitFor();
  await drop({
    'aid.csv': 'Fil;Dokumentart;Dato;Adgang;Kasse\n1.pdf;Referat;03/04/2019;75 år;2\nnew.txt;;;;3\nlost.pdf;;;;4',
    'new.txt': minutesLines(20).join('\n'),
  });
  await dialog.getByText('describes 2 files').waitFor();
  expect(await dialog.textContent()).toMatch(/keeps 1 file.*Kasse.*ambiguous.*"lost.pdf" matches no file/);
  await dialog.getByRole('combobox').selectOption('3 April');
  await dialog.getByText('2019-04-03').waitFor();
  expect(await axeFindings(page, 'finding-aid')).toEqual([]);
  expect((await recordOf(server, first)).documentKind).toBe('other');
  await click('Apply the spreadsheet');
  await dialog.getByText('2 files is saved').waitFor();
  await click('Done');
  expect(await recordOf(server, first)).toMatchObject({
    documentKind: 'minutes',
    supplied: { date: '2019-04-03', restricted: true },
  });
});

it('warns before a restriction is lifted, and names the fault of a sheet', async () => {
  await drop({ 'aid.csv': 'File,Access\n1.pdf,open\n8.pdf,open' });
  await dialog.getByText(/can become public: 1\.pdf$/).waitFor();
  await click('Cancel');
  await drop({ 'aid.csv': 'Cost,Sum\nBench,900' });
  await dialog.getByText('has no header row').waitFor();
  expect(await dialog.getByText('Apply the spreadsheet').isDisabled()).toBe(true);
  expect((await recordOf(server, first)).supplied?.restricted).toBe(true);
});

it('changes the kind of a document either way with one click', async () => {
  await openDocument(page, second);
  await page.getByRole('tab', { name: 'Details' }).click();
  await click('Count it as minutes');
  await page.getByRole('button', { name: 'Make it a paper' }).waitFor();
  expect((await recordOf(server, second)).documentKind).toBe('minutes');
  await click('Make it a paper');
  await page.getByRole('button', { name: 'Count it as minutes' }).waitFor();
  expect((await recordOf(server, second)).documentKind).toBe('other');
});

it('offers to repair a document that has lost a file of its history', async () => {
  fs.rmSync(path.join(store, 'history', second, 'input.000001.json'));
  await page.goto(`/documents/${second}`);
  await page.getByText('cannot be opened').waitFor();
  expect(await axeFindings(page, 'damaged')).toEqual([]);
  await click('Repair');
  await page.getByRole('tab', { name: 'Facts' }).waitFor();
});
