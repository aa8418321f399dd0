// Masks a person in the whole archive, and decides the doubtful matches from the keyboard.
import { expect, it } from 'vitest';
import { axeFindings } from '../browser.ts';
import { correct, openDocument, recordOf, selectText, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, page } = await startSession();

const minutes = (year: number, ...lines: string[]) => [
  '!Larkmere Rowing Club',
  '!Minutes of the Board Meeting',
  `Date: 14 May ${year}`,
  'Present: Alma Quill, Bruno Marlow, Cora Tennant',
  '',
  '!1. Repair of the jetty',
  ...lines,
];
const first = await upload(server, await textPdf([minutes(2022, 'Cornelia Burnett fell on the planks.')]), 'a.pdf');
const second = await upload(
  server,
  await textPdf([minutes(2023, 'The coat of Cornelia J. Burnett was found by Cornelia Barnett.')]),
  'b.pdf',
);

it('masks the selected name in every document', async () => {
  await openDocument(page, first);
  await selectText(page, 'Cornelia Burnett');
  await page.keyboard.press('q');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Mask', exact: true }).click();
  await dialog.getByText('The name was found in 2 meetings').waitFor();
  await page.locator('.fact.kind-mask', { hasText: 'whole archive' }).waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await dialog.getByRole('link', { name: 'b.pdf' }).click();
});

it('asks about each doubtful match', async () => {
  const rows = page.locator('.fact.kind-mask.suggested');
  await rows.filter({ hasText: 'Public for now' }).click();
  expect(await axeFindings(page)).toEqual([]);
  await correct(page, 'x');
  await rows.filter({ hasText: 'Hidden for now' }).click();
  await correct(page, 'y');
  const { review } = await recordOf(server, second);
  expect(review?.doubtfulMatches).toBeUndefined();
  expect(new Set(review?.masks?.map(({ start, end }) => end - start))).toEqual(new Set(['Cornelia J. Burnett'.length]));
});

it('closes the dialog with Escape, also after its button has lost the focus', async () => {
  await selectText(page, 'The coat');
  await page.keyboard.press('q');
  await page.getByRole('dialog').waitFor();
  await page.evaluate(() => (document.activeElement as HTMLElement).blur());
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  expect(await page.getByRole('dialog').count()).toBe(0);
});

it('asks before it removes the mask, and names the approval that lapses', async () => {
  const url = `${server.address}/v1/documents/${first}/corrections`;
  const headers = { authorization: `Bearer ${server.key}`, 'content-type': 'application/json' };
  const approved = await fetch(url, {
    method: 'POST',
    headers,
    body: JSON.stringify({
      revision: (await (await fetch(url, { headers })).json()).revision,
      edits: [{ op: 'clear' }],
    }),
  });
  expect(await approved.text()).toContain('cleared');
  await selectText(page, 'The coat');
  await page.keyboard.press('q');
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Remove: Cornelia Burnett' }).click();
  await dialog.getByText('is hidden in 2 meetings').waitFor();
  expect(await dialog.getByRole('listitem').allTextContents()).toEqual([expect.stringContaining('a.pdf')]);
  expect(await axeFindings(page)).toEqual([]);
  await dialog.getByRole('button', { name: 'Keep the mask' }).click();
  await dialog.getByRole('button', { name: 'Remove: Cornelia Burnett' }).click();
  const removed = page.waitForResponse((response) => response.request().method() === 'DELETE');
  await dialog.getByRole('button', { name: 'Remove the mask' }).click();
  expect(await (await removed).json()).toMatchObject({ lostApprovals: [{ id: first }] });
});
