// Starts a review server and a signed-in browser tab for one test file.
import { mkdtempDisposable } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll } from 'vitest';
import { type ReviewServer, serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { launchBrowser, openTab } from '../browser.ts';

/** The store is empty, and the server extracts with the rules alone. Everything closes after the file's last test. */
export async function startSession(): Promise<{ server: ReviewServer; browser: Browser; page: Page; store: string }> {
  const cleanup = new AsyncDisposableStack();
  afterAll(() => cleanup.disposeAsync());
  const store = cleanup.use(await mkdtempDisposable(path.join(os.tmpdir(), 'minutebook-'))).path;
  const configuration = { ...defaultConfiguration, tagger: false } as const;
  const server = await serveReview({ store, configuration, jobs: 1, port: 0, author: 'Edith' });
  cleanup.defer(() => server.close());
  const browser = cleanup.use(await launchBrowser());
  const { page } = cleanup.use(await openTab(browser, server.url));
  return { server, browser, page, store };
}
