// The app says what an upload has replaced and what did not carry over, and removes a meeting with its earlier version.
import { expect, it } from 'vitest';
import { openOffice, pdfOf } from '../../operations/revisions.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

it('lets an uploaded revision take over', async () => {
  await using office = await openOffice();
  const old = await office.save('december.pdf');
  await office.import();
  await office.archive.correct(old, [{ op: 'mask', selection: { quote: 'Hester Quill' } }]);
  await office.archive.correct(old, [{ op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby and Daughters' } }]);
  const { bytes: buffer, id } = await pdfOf({ sum: 1450 });
  const server = await startReview(office.store);
  try {
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, server.url);
    const { page } = tab;
    await goTo(page, 'Manage');
    const file = { name: 'december.pdf', mimeType: 'application/pdf', buffer };
    await page.locator('input[type=file]').first().setInputFiles(file);
    const uploads = page.locator('.uploads');
    await uploads.getByText('1 correction did not carry over').waitFor({ timeout: 120_000 });
    expect(await uploads.locator(`a[href$="${old}"]`).textContent()).toBe('december.pdf');
    expect(await axeFindings(page)).toEqual([]);
    expect((await office.archive.corrections(id)).record.review?.masks).toHaveLength(1);

    await uploads.locator(`a[href$="${id}"]`).click();
    await page.getByRole('tab').last().click();
    await page.getByRole('button', { name: 'Remove from the archive' }).click();
    await page.getByText('the files that it replaced are erased too').waitFor();
    await page.getByRole('button', { name: 'Erase permanently' }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
  } finally {
    await server.close();
  }
  expect(await office.values('SELECT id FROM documents')).toEqual([]);
});
