// Runs the review app in Chromium, against a real server.
import { existsSync } from 'node:fs';
import path from 'node:path';
import axe from 'axe-core';
import { type Browser, type BrowserContextOptions, chromium, type Locator, type Page } from 'playwright-core';
import { type ReviewServer, serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { bundleApp } from '#scripts/bundle-app.ts';

/** What `minutebook review` starts, in this process. */
export function startReview(store: string): Promise<ReviewServer> {
  return serveReview({ store, configuration: defaultConfiguration, jobs: 1, port: 0, author: 'Test Reviewer' });
}

/** The headless shell is preferred, because the whole browser spends more time on its windows than on the app. */
const programs = ['chromium-headless-shell', 'chromium'];

/** Starts Chromium from PATH. It can reach loopback only. Outside the tests, builds the app first. */
export async function launchBrowser(): Promise<Browser> {
  const folders = (process.env.PATH ?? '').split(path.delimiter);
  const executablePath = programs.flatMap((name) => folders.map((folder) => path.join(folder, name))).find(existsSync);
  if (executablePath === undefined) throw new Error('The browser tests need `chromium` on PATH.');
  if (!process.env.VITEST) await bundleApp();
  return chromium.launch({
    executablePath,
    args: [
      '--disable-background-networking',
      '--disable-gpu',
      '--no-proxy-server',
      '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
    ],
  });
}

export interface Tab extends AsyncDisposable {
  readonly page: Page;
}

/**
 * Opens a URL in a new profile; `page.goto` then takes paths. Use it with `await using`: disposal throws if there was a
 * page error, a CSP violation, a native dialog or a request to another origin.
 */
export async function openTab(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<Tab> {
  const { origin } = new URL(url);
  const viewport = { width: 1366, height: 768 };
  const context = await browser.newContext({
    baseURL: origin,
    viewport,
    locale: 'en-GB',
    reducedMotion: 'reduce',
    ...options,
  });
  context.setDefaultTimeout(120_000);
  const page = await context.newPage();
  const problems: string[] = [];
  page.on('pageerror', (error) => problems.push(error.stack ?? error.message));
  page.on('console', (message) => {
    if (/Content.Security.Policy/i.test(message.text())) problems.push(message.text());
  });
  page.on('dialog', (dialog) => {
    problems.push(`Native dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('request', (request) => {
    if (![origin, 'null'].includes(new URL(request.url()).origin)) problems.push(`Request to ${request.url()}`);
  });
  await page.goto(url);
  await page.locator('.brand').waitFor();
  return {
    page,
    async [Symbol.asyncDispose]() {
      await context.close();
      if (problems.length > 0) throw new Error(problems.join('\n'));
    },
  };
}

/** Clicks a tab, and then one of the links under it. */
export async function goTo(page: Page, tab: string, link?: string): Promise<void> {
  await page.locator('.app-header nav').getByRole('link', { name: tab, exact: true }).click();
  if (link) await page.locator('.section-nav').getByRole('link', { name: link }).click();
}

/** Until it is disposed, the requests to a URL that would change something are lost, apart from the first `kept`. */
export function cutConnection(page: Page, url: string, kept = 0): Promise<AsyncDisposable> {
  let sent = 0;
  return page.route(url, (route) =>
    route.request().method() === 'GET' || sent++ < kept ? route.continue() : route.abort('connectionreset'),
  );
}

/** Waits for the message that the connection is cut, after `title`. */
export async function cutMessage(within: Page | Locator, title = 'That did not work.'): Promise<void> {
  await within.getByRole('alert').getByText(`${title} The server is not responding.`).waitFor();
}

/**
 * The serious and critical accessibility findings of axe on the current page. With MINUTEBOOK_SCREENSHOTS set to a folder,
 * it also saves a screenshot there.
 */
export async function axeFindings(page: Page, name = String(Date.now())): Promise<string[]> {
  const { MINUTEBOOK_SCREENSHOTS: screenshots } = process.env;
  if (screenshots) await page.screenshot({ path: path.join(screenshots, `${name}.png`), fullPage: true });
  if (await page.evaluate('typeof axe === "undefined"')) await page.evaluate(axe.source);
  const violations = await page.evaluate<axe.Result[]>(
    'axe.run({ resultTypes: ["violations"] }).then((result) => result.violations)',
  );
  return violations
    .filter(({ impact }) => impact === 'serious' || impact === 'critical')
    .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => `${id}: ${html} ${failureSummary}`));
}
