// The app takes the Word files of a folder, and offers to include the other texts.
import path from 'node:path';
import { zipSync } from 'fflate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { docx, paragraph, run } from '#tests/pipeline/formats/documents.ts';
import { folderWith } from '#tests/pipeline/formats/folder.ts';
import { sample } from '#tests/pipeline/formats/office/samples.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

it('takes Word files, includes other texts with one click, and advises on the rest', async () => {
  vi.stubEnv('MINUTEBOOK_LIBREOFFICE', 'none');
  const folder = folderWith({
    'board/may.docx': docx(paragraph(run('The bench will be repaired.'))),
    'board/june.doc': sample('doc'),
    'board/april.txt': 'The pond will be drained.',
    'board/letter.eml': 'Subject: Minutes',
  });
  const server = await startReview(path.join(folder, 'store'));
  onTestFinished(server.close);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Choose a folder' }).click();
  await (await chooser).setFiles(path.join(folder, 'board'));
  await page.getByText('1 file is waiting for LibreOffice').waitFor();
  await page.getByRole('link', { name: 'may.docx' }).first().waitFor();
  await page.getByText('1 text file was skipped.').waitFor();
  await page.getByText('save its attachments').waitFor();
  const rejected = await page.request.get(`${server.address}/v1/rejected-files`, {
    headers: { authorization: `Bearer ${server.key}` },
  });
  expect(await rejected.json()).toEqual({ rejected: [] });
  expect(await axeFindings(page)).toEqual([]);

  await page.getByRole('button', { name: 'Include them' }).click();
  await page.getByRole('link', { name: 'april.txt' }).first().waitFor();

  const buffer = Buffer.from(zipSync({ 'july.docx': docx(paragraph(run('The gate will be painted.'))) }));
  const next = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Upload minutes' }).click();
  await (await next).setFiles({ name: 'later.zip', mimeType: 'application/zip', buffer });
  await page.getByRole('link', { name: 'july.docx' }).first().waitFor();
});
