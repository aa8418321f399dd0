// Protects a person with one action, and looks for them in everything that the website holds.
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { minutebook } from '#tests/apps/command.ts';
import { emptyFolder, removeFolders } from '#tests/exports/exporting.ts';
import { ocrText, pdftotext, rawText } from '#tests/exports/pdf/reading.ts';
import { everyText, filesOf } from '#tests/exports/site/publishing.ts';
import { axeFindings, launchBrowser, openTab, startReview } from '../browser.ts';
import { correct, openDocument, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';

afterAll(removeFolders);

const lines = [
  '!Grundejerforeningen Lærkemose',
  '!Referat af bestyrelsesmøde',
  'Dato: 14. maj 2024',
  'Til stede: Anna Holm, Ida Berg, Bo Lund',
  '',
  '!1. Klage over røg',
  'Naboen Gudrun Vestermark, Kirkebakken 14, har skrevet om røgen, da hun',
  'lider af astma. Hun er sygemeldt indtil pinse.',
  '',
  'Bestyrelsen besluttede at flytte bålpladsen.',
  '',
  '!2. Hække',
  'Hækken ved Kirkebakken 14 bliver klippet, og Vestermark får besked om det.',
];
const secrets = /gudrun|vestermark|kirkebak|astma|sygemeld|pinse/iu;

it('leaves no name, address or sentence in the pages, the search index or the PDF', async () => {
  const [store, out] = [emptyFolder(), emptyFolder()];
  await using cleanup = new AsyncDisposableStack();
  const server = await startReview(store);
  cleanup.defer(() => server.close());
  const { page } = cleanup.use(await openTab(cleanup.use(await launchBrowser()), server.url));
  const publish = async (...options: string[]) =>
    expect((await minutebook(['publish', '--store', store, '--out', out, '--unreviewed', ...options])).code).toBe(0);
  const id = await upload(server, await textPdf([lines]));
  await publish('--no-pdf');
  expect(everyText(out)).toMatch(/astma/);

  await openDocument(page, id);
  await page.locator('.fact.kind-mask.suggested', { hasText: 'Gudrun Vestermark' }).click();
  await page.locator('.person-parts').getByText('Hun er sygemeldt indtil pinse.').waitFor();
  if (process.env.SCREENSHOTS) await page.screenshot({ path: path.join(process.env.SCREENSHOTS, 'person.png') });
  expect(await axeFindings(page)).toEqual([]);
  await correct(page, 'y');
  await page.locator('.fact.kind-mask.suggested').waitFor({ state: 'detached' });

  await publish();
  expect(everyText(out).match(secrets)?.[0]).toBeUndefined();
  expect(everyText(out)).toContain('flytte bålpladsen');
  const [pdf = ''] = filesOf(out, '**/*.pdf');
  for (const reader of [pdftotext, ocrText, rawText]) {
    const text = await reader(path.join(out, pdf));
    expect(text.match(secrets)?.[0], reader.name).toBeUndefined();
  }
  expect(ocrText(path.join(out, pdf))).toContain('flytte');
});
