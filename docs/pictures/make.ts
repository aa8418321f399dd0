// Takes the README's screenshot of the review app, with synthetic minutes: npx node docs/pictures/make.ts (needs chromium)
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { launchBrowser, openTab, startReview } from '../../tests/apps/review/browser.ts';
import { openDocument, recordOf, upload } from '../../tests/apps/review/document/driver.ts';

const sample = await readFile(path.join(packageRoot, 'fixtures', 'golden', 'en-council-rollcall', 'source.pdf'));
await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
const server = await startReview(folder.path);
try {
  const { id, items } = await recordOf(server, await upload(server, sample));
  const item = items.findIndex(({ attachments, votes }) => attachments.length > 0 && votes.length > 0);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  await openDocument(tab.page, `${id}?fact=/items/${item}/decisions/0`);
  await tab.page.waitForFunction(() => !document.querySelector('.page-canvas:empty'));
  await tab.page.screenshot({ path: path.join(packageRoot, 'docs', 'pictures', 'page-and-facts.png') });
} finally {
  await server.close();
}
