// The app says what an upload has replaced and what did not carry over, and removes a meeting with its earlier version.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openOffice, pdfOf } from '#tests/operations/revisions.ts';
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

it('names a lost correction, leads on from a replaced version, and changes the list', async () => {
  await using office = await openOffice();
  const old = await office.save('december.pdf');
  await office.import();
  await office.archive.correct(old, [{ op: 'set', fact: 'i2.d1.m1', values: { payee: 'Ashby and Daughters' } }]);
  await office.save('revised.pdf', { sum: 1450 });
  await office.import();
  const server = await startReview(office.store);
  try {
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, server.url);
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    await page.goto(`/meetings/${old}`);
    const note = page.getByText('This meeting has 2 versions');
    await note.waitFor();
    expect(await note.getByRole('link').allTextContents()).toEqual(['december.pdf', 'revised.pdf']);
    expect(await axeFindings(page, 'summary-versions')).toEqual([]);
    await goTo(page, 'Meetings');
    const news = page.getByRole('region', { name: 'What is new' });
    await news.getByText('1 correction did not carry over to a new version').waitFor();
    await news.getByText(/revised.pdf: Decision .*RESOLVED.* was corrected to: Ashby and Daughters/).waitFor();
    await news.getByRole('link', { name: 'revised.pdf' }).click();
    await page.getByRole('link', { name: 'Decision', exact: true }).click();
    await page.getByText('This version is replaced by').getByRole('link', { name: 'revised.pdf' }).click();
    const notice = page.locator('details', { hasText: 'Ashby and Daughters' });
    await notice.waitFor();
    await page.getByRole('tab').last().click();
    const list = page.getByRole('region', { name: 'Versions' });
    await list.waitFor();
    expect(await axeFindings(page, 'versions')).toEqual([]);
    await notice.getByRole('button', { name: 'Dismiss' }).click();
    await notice.waitFor({ state: 'detached' });
    await list.getByRole('button', { name: 'Let it count' }).click();
    await page.getByText('This version is replaced by').getByRole('link', { name: 'december.pdf' }).waitFor();
    await list.getByRole('button', { name: 'It is another meeting' }).first().click();
    await list.getByText('Marked as another meeting:').waitFor();
    expect(await axeFindings(page, 'versions-apart')).toEqual([]);
    await list.getByRole('button', { name: 'It is the same meeting' }).click();
    await list.getByRole('button', { name: 'It is another meeting' }).first().click();
    await list.getByText('Marked as another meeting:').waitFor();
    await list.getByRole('button', { name: 'Join with another meeting…' }).click();
    await page.getByRole('button', { name: 'Join: december.pdf' }).waitFor();
    expect(await axeFindings(page, 'versions-join')).toEqual([]);
    await page.getByRole('button', { name: 'Join: december.pdf' }).click();
    await list.getByRole('button', { name: 'It is another meeting' }).first().click();
    await list.getByText('Marked as another meeting:').waitFor();
  } finally {
    await server.close();
  }
  expect(await office.dates()).toHaveLength(2);
});

it('orders the files of an added folder as `import` does, by name and by time', async () => {
  await using office = await openOffice();
  const pond = { day: '11 March 2025', subject: 'pond' } as const;
  const counting = [
    await office.save('a updated.pdf', { sum: 1450 }),
    await office.save('c.pdf', { ...pond, sum: 70 }),
  ];
  await office.save('b.pdf');
  await office.save('d.pdf', pond);
  fs.utimesSync(path.join(office.folder, 'd.pdf'), 1e9, 1e9);
  await using added = await openOffice();
  await added.save('other.pdf', { day: '5 March 2024', subject: 'clock' });
  await added.import();
  const server = await startReview(added.store);
  try {
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, server.url);
    const { page } = tab;
    await goTo(page, 'Manage');
    const input = page.locator('input[type=file]').first();
    await input.evaluate((element) => element.toggleAttribute('webkitdirectory', true));
    await input.setInputFiles(office.folder);
    await expect.poll(() => page.locator('.uploads a[href^="/documents/"]').count(), { timeout: 120_000 }).toBe(4);
  } finally {
    await server.close();
  }
  await office.import();
  const sql = "SELECT id FROM meetings WHERE preferred AND date > '2024-04' ORDER BY date";
  expect([await office.values(sql), await added.values(sql)]).toEqual([counting, counting]);
});

it('asks before a wrong join, takes back what it carried over, and redates either file of one day', async () => {
  await using office = await openOffice();
  const january = await office.save('january.pdf', { day: '14 January 2025' });
  await office.import();
  await office.archive.correct(january, [{ op: 'set', fact: 'location', values: { value: 'The Old Forge' } }]);
  const march = await office.save('march.pdf', { day: '11 March 2025', subject: 'pond' });
  await office.save('x.pdf', {
    day: '11 March 2025',
    subject: 'clock',
    sum: 9,
    resident: 'Mr Oakes',
    closed: '9.15 pm',
  });
  await office.import();
  const server = await startReview(office.store);
  try {
    await using browser = await launchBrowser();
    await using tab = await openTab(browser, server.url);
    const { page } = tab;
    page.setDefaultTimeout(30_000);
    const meeting = async () => (await (await page.request.get(`/v1/documents/${march}/record`)).json()).meeting;
    const before = await meeting();
    await page.goto(`/documents/${march}`);
    await page.getByRole('tab').last().click();
    const list = page.getByRole('region', { name: 'Versions' });
    for (const answer of ['Keep them apart', 'Join them anyway']) {
      await list.getByRole('button', { name: 'Join with another meeting…' }).click();
      await page.getByRole('button', { name: 'Join: january.pdf' }).click();
      const question = page.getByRole('dialog', { name: 'These meetings have different business' });
      await question.waitFor();
      expect([await axeFindings(page, 'versions-question'), await meeting()]).toEqual([[], before]);
      await question.getByRole('button', { name: answer }).click();
    }
    await list.getByText('Counts').waitFor();
    expect(await meeting()).toMatchObject({ location: 'The Old Forge' });
    await list.getByRole('button', { name: 'It is another meeting' }).first().click();
    await list.getByText('Marked as another meeting:').waitFor();
    expect(await meeting()).toEqual(before);

    await page.goto('/check-up');
    const doubt = page.getByRole('form', { name: /is one a copy/ });
    const second = doubt.getByRole('radio').last();
    await second.check();
    const name = (await second.locator('..').textContent())?.trim();
    await doubt.getByLabel('Date', { exact: true }).fill('2025-04-08');
    expect(await axeFindings(page, 'check-up-redate')).toEqual([]);
    await doubt.getByRole('button', { name: 'Save the date' }).click();
    await doubt.waitFor({ state: 'detached' });
    expect(await office.values("SELECT name FROM meeting_documents WHERE date = '2025-04-08'")).toEqual([name]);
  } finally {
    await server.close();
  }
});
