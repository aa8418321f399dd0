// Checks a page that shows text from documents.
import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { axeFindings } from './browser.ts';

/** It must be shown as text. */
export const markup = '<img src=x onerror=alert(1)>';

export async function expectAccessible(page: Page, text: string): Promise<void> {
  await page.getByText(text).first().waitFor();
  expect(await axeFindings(page)).toEqual([]);
  expect(await page.locator('img[src=x]').count()).toBe(0);
}
