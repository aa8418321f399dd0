// Operates the document page as a user does.
import { hash } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { Locator, Page } from 'playwright-core';
import type { ReviewServer } from '#apps/server/review.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';

type Api = Pick<ReviewServer, 'address' | 'key'>;

/** Resolves to the id once the record exists. */
export async function upload(api: Api, pdf: Uint8Array, name = 'minutes.pdf'): Promise<string> {
  const body = new FormData();
  body.set('file', new File([Buffer.from(pdf)], name));
  const headers = { authorization: `Bearer ${api.key}` };
  const response = await fetch(`${api.address}/v1/documents`, { method: 'POST', headers, body });
  if (!response.ok) throw new Error(await response.text());
  return (await recordOf(api, hash('sha256', pdf))).id;
}

export async function recordOf({ address, key }: Api, id: string): Promise<MinutesRecord> {
  for (;;) {
    const response = await fetch(`${address}/v1/documents/${id}/record`, {
      headers: { authorization: `Bearer ${key}` },
    });
    const body = await response.json();
    if (response.ok) return minutesRecord.parse(body);
    if (body.code !== 'not_ready') throw new Error(body.detail);
    await setTimeout(100);
  }
}

/** Navigates inside the app, as a link does. `path` is an id with an optional query. */
export async function openDocument(page: Page, path: string): Promise<void> {
  await page.evaluate((url) => history.pushState(null, '', url), `/documents/${path}`);
  await pagesShown(page);
}

export async function pagesShown(page: Page): Promise<void> {
  await page.locator('.pdf-page:has(canvas):has(.words text)').first().waitFor();
}

export async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Presses keys that make one correction, and waits until it shows. */
export async function correct(page: Page, ...keys: string[]): Promise<void> {
  const pending = page.waitForResponse((response) => response.request().method() === 'POST');
  await press(page, ...keys);
  const response = await pending;
  if (!response.ok()) throw new Error(await response.text());
  const { corrections } = await response.json();
  await page.locator('#tab-history', { hasText: `History ${corrections.length}` }).waitFor();
}

/** Selects the first occurrence of a phrase with the keyboard. */
export async function selectText(page: Page, phrase: string): Promise<void> {
  await press(page, 'f');
  await page.keyboard.insertText(phrase);
  await press(page, 'Escape');
}

/** The words of the text layer whose centre is under the highlight. */
export function highlightedText(page: Page): Promise<string> {
  return page.evaluate(() => {
    const boxes = [...document.querySelectorAll('.highlight rect')].map((rect) => rect.getBoundingClientRect());
    const words = [...document.querySelectorAll('.words text')].filter((word) => {
      const { left, top, width, height } = word.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      const isInView = document.elementFromPoint(x, y)?.closest('.pdf-page');
      return isInView && boxes.some((box) => x > box.left && x < box.right && y > box.top && y < box.bottom);
    });
    return words.map((word) => word.textContent.trim()).join(' ');
  });
}

/** Reaches a control with Tab, and types there. */
export async function typeAt(control: Locator, text = '\n') {
  for (let presses = 0; !(await control.evaluate((element) => element === document.activeElement)); presses++) {
    if (presses > 120) throw new Error(`Tab does not reach ${control}.`);
    await press(control.page(), 'Tab');
  }
  await control.page().keyboard.type(text);
}
