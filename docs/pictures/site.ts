// Takes the README's screenshot of a published site, with synthetic minutes: npx node docs/pictures/site.ts (needs chromium and dist/)
import { mkdtempDisposable, readdir } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { openArchive } from '../../index.ts';
import { packageRoot } from '../../pipeline/config/installation.ts';
import { launchBrowser, openTab } from '../../tests/apps/review/browser.ts';
import { hostSite } from '../../tests/exports/site/web-host.ts';

await using folder = await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'));
const out = path.join(folder.path, 'site');
const archive = await openArchive(path.join(folder.path, 'store'));
await archive.import(path.join(packageRoot, 'fixtures', 'golden', 'da-municipal-a', 'source.pdf'));
await archive.publish(out, { unreviewed: true, locale: 'en' });
await archive.close();
const page = (await readdir(path.join(out, 'meetings'))).find((name) => name.endsWith('.html'));
await using host = await hostSite(out);
await using browser = await launchBrowser();
await using tab = await openTab(browser, `${host.url}meetings/${page}`, { viewport: { width: 1280, height: 1060 } });
await tab.page.screenshot({ path: path.join(packageRoot, 'docs', 'pictures', 'site.png') });
