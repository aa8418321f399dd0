// Operates the review screen with the mouse, and with the keys of the buttons that it no longer shows.
import { degrees, PDFDocument } from '@cantoo/pdf-lib';
import { describe, expect, it } from 'vitest';
import { correctionLog } from '#extractors/annotators/corrections/log.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { turnedHandwriting } from '#tests/pipeline/ocr/old-pages.ts';
import { axeFindings, cutConnection } from '../browser.ts';
import { correct, openDocument, pagesShown, press, recordOf, selectText, upload } from './driver.ts';
import { clubMinutes, textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, page, store } = await startSession();
const button = (name: string) => page.getByRole('button', { name, exact: true });
const row = (text: string) => page.locator('.fact', { hasText: text }).first();
const badge = (text: string) => page.locator('.document-toolbar .badge', { hasText: text });
const reviewOf = async (id: string) => (await recordOf(server, id)).review;
const uploaded = async (lines: readonly string[]) => upload(server, await textPdf([lines]));

async function saved(action: Promise<unknown>): Promise<void> {
  const [response] = await Promise.all([page.waitForResponse((each) => each.request().method() === 'POST'), action]);
  const { corrections } = await response.json();
  await page.locator('#tab-history', { hasText: `History ${corrections.length}` }).waitFor();
}

describe('finishing', async () => {
  const [first = '', second = '', third = '', fourth = ''] = await Array.fromAsync([2024, 2023, 2022, 2021], (year) =>
    uploaded([...clubMinutes(year), ...(year > 2021 ? ['Questions go to heron7@example.org.'] : [])]),
  );

  it('asks about publication, and opens the next document', async () => {
    await page.goto('/documents');
    await page.locator(`table a[href="/documents/${fourth}"]`).first().waitFor();
    await page.locator(`table a[href="/documents/${first}"]`).first().click();
    await pagesShown(page);
    expect(await page.locator('.document-actions .button').allTextContents()).toEqual(['UndoU', 'Finish…⇧F', '?']);
    expect(await axeFindings(page, 'screen')).toEqual([]);
    await button('Finish…').click();
    await page.getByText('You have not checked 1 place that may have personal data.').waitFor();
    expect(await axeFindings(page, 'finish')).toEqual([]);
    await button('See what the public will see').click();
    await page.locator('.public-preview h3').first().waitFor();
    await press(page, 'Escape');
    // An entry is still listed under To check, so the facts count as reviewed only on request.
    expect(await page.getByLabel('Mark the facts as reviewed').isChecked()).toBe(false);
    await page.getByLabel('Mark the facts as reviewed').check();
    await using _cutAfterOne = await cutConnection(page, '**/corrections', 1);
    await button('Yes, approve for publication').click();
    await page.waitForURL(new RegExp(second));
    expect(await reviewOf(first)).toMatchObject({ status: 'reviewed', clearance: 'cleared' });
  });

  it('publishes nothing after a no', async () => {
    await pagesShown(page);
    await press(page, 'Shift+F');
    await page.getByLabel('Mark the facts as reviewed').check();
    await button('No, not yet').click();
    await page.waitForURL(new RegExp(third));
    expect(await reviewOf(second)).toMatchObject({ status: 'reviewed', uncleared: true });
    expect((await reviewOf(second))?.clearance).toBeUndefined();
  });

  it('clears without a review, stays on request, and does not ask twice', async () => {
    await pagesShown(page);
    await button('Finish…').click();
    await page.getByLabel('Mark the facts as reviewed').uncheck();
    await page.getByLabel('Then open the next document').uncheck();
    await button('Yes, approve for publication').click();
    await badge('For publication').waitFor();
    expect(await reviewOf(third)).toMatchObject({ status: 'unreviewed', clearance: 'cleared' });
    await button('Finish…').click();
    await page.getByText('already approved for publication').waitFor();
    await page.getByLabel('Mark the facts as reviewed').check();
    await button('Finish').click();
    await page.waitForURL(new RegExp(fourth));
    expect(await reviewOf(third)).toMatchObject({ status: 'reviewed', clearance: 'cleared' });
  });

  it('keeps R, G, Shift+R and Shift+G, which ask nothing if there are no contact details', async () => {
    await pagesShown(page);
    await correct(page, 'r');
    expect(await reviewOf(fourth)).toMatchObject({ status: 'reviewed', uncleared: true });
    await correct(page, 'u');
    await correct(page, 'g');
    expect(await reviewOf(fourth)).toMatchObject({ status: 'unreviewed', clearance: 'cleared' });
    await correct(page, 'u');
    await press(page, 'Shift+G');
    await page.waitForURL(new RegExp(second));
    expect(await reviewOf(fourth)).toMatchObject({ status: 'unreviewed', clearance: 'cleared' });
    await openDocument(page, fourth);
    await press(page, 'Shift+R');
    await page.locator('.archive-table').waitFor();
    expect(await reviewOf(fourth)).toMatchObject({ status: 'reviewed' });
  });
});

it('offers a few actions for selected text, and the others on request', async () => {
  const id = await uploaded(clubMinutes(2019));
  await openDocument(page, id);
  const offered = async (phrase: string) => {
    await selectText(page, phrase);
    await page.locator('.inspector q', { hasText: phrase }).waitFor();
    return page.locator('.inspector .command-row .button').allTextContents();
  };
  expect((await offered('14 May 2019'))[0]).toBe('Use as date3');
  expect((await offered('21:00'))[0]).toBe('Use as end5');
  expect((await offered('4 for and 1 against'))[0]).toBe('Add as voteV');
  expect((await offered('Map of the lake'))[0]).toBe('Add as headingH');
  expect(await offered('Dexter Oakes')).toHaveLength(4);
  expect(await axeFindings(page, 'likely-actions')).toEqual([]);
  await saved(button('Add as attendee').click());
  await offered('Map of the lake');
  await button('More actions').click();
  expect(await axeFindings(page, 'all-actions')).toEqual([]);
  await saved(button('Location').click());
  // A key works whether or not its button is shown.
  expect((await offered('Summer regatta')).join()).not.toContain('body');
  await correct(page, '2');
  const { meeting, attendance } = await recordOf(server, id);
  expect(meeting).toMatchObject({ location: 'Map of the lake', body: 'Summer regatta' });
  expect(attendance.at(-1)?.name).toBe('Dexter Oakes');
});

it("names a heading's level, and explains the numbers only where one is typed", async () => {
  const id = await uploaded(clubMinutes(2009));
  await openDocument(page, id);
  await page.locator('.fact.kind-heading', { hasText: 'Repair of the jetty' }).click();
  await page.locator('.fact-details', { hasText: 'Level: Main item' }).waitFor();
  await saved(page.locator('.inspector .choices .button', { hasText: /^Sub-item/ }).click());
  expect((await recordOf(server, id)).items[1]).toMatchObject({ title: 'Repair of the jetty', level: 2 });
  await page.locator('.fact.kind-heading', { hasText: 'Repair of the jetty' }).click();
  await button('Edit').click();
  expect(await page.getByLabel('Level (1 = main item, 2 = sub-item)').inputValue()).toBe('2');
});

it('edits and deletes the title and an action, and stores only those corrections in the newer format', async () => {
  const id = await uploaded(clubMinutes(2017).with(17, 'Action: Bruno Marlow to write to the joiner by 1 July 2017.'));
  await openDocument(page, id);
  await row('Minutes of the Board Meeting').click();
  await button('Edit').click();
  await page.getByLabel('Title').fill('Spring meeting');
  await saved(button('Save').click());
  await page.locator('.fact.kind-action').click();
  await button('Edit').click();
  await page.getByLabel('Deadline').fill('2017-06-01');
  expect(await axeFindings(page, 'action-form')).toEqual([]);
  await saved(button('Save').click());
  const { meeting, items } = await recordOf(server, id);
  expect([meeting.title, items.at(-1)?.actions[0]?.deadline]).toEqual(['Spring meeting', '2017-06-01']);
  await row('Spring meeting').click();
  await saved(button('Delete').click());
  expect((await recordOf(server, id)).meeting.title).toBeNull();
  await correct(page, 'u');
  expect((await recordOf(server, id)).meeting.title).toBe('Spring meeting');
  await page.locator('#tab-history').click();
  expect(await page.locator('.correction-history').textContent()).toMatch(
    /Deleted title.*Changed action.*Changed title/,
  );
  const log = correctionLog(await readInputs(await openFolderStore(store, { create: false }), id));
  expect(log.map(({ formatVersion }) => formatVersion)).toEqual(['1.4.0', '1.4.0', '1.4.0', '1.2.0']);
});

it('shows handwriting as it was scanned, although OCR has turned it', async () => {
  const pdf = await PDFDocument.load(await turnedHandwriting(), { updateMetadata: false });
  pdf.getPage(0).setRotation(degrees(180));
  const id = await upload(server, await pdf.save());
  const { pages, coverage } = (await recordOf(server, id)).extraction;
  expect([coverage.handwrittenPages, (pages[0]?.rotation ?? 0) % 180]).toEqual([[1], 90]);
  await page.goto(`/documents/${id}`);
  await page.locator('.pdf-page canvas').waitFor();
  // The writing is in the upper half of the sheet, and so in the lower half of this PDF's page.
  const inkedHalves = () =>
    page.locator('.pdf-page canvas').evaluate((canvas: HTMLCanvasElement) =>
      [0, 0.5].map((from) => {
        const half = canvas.getContext('2d')?.getImageData(0, from * canvas.height, canvas.width, 0.4 * canvas.height);
        return half?.data.some((value) => value < 128);
      }),
    );
  await expect.poll(inkedHalves, { timeout: 30_000 }).toEqual([false, true]);
});

it('makes withheld items public, one or all from there on, by button and by key', async () => {
  const id = await uploaded([
    ...clubMinutes(2018).slice(0, 13),
    '',
    '!3. Exclusion of the public',
    'Resolved that the press and public be excluded from the meeting.',
    ...['4. Salary of the coach', '5. New oars', '6. Winter dinner'].flatMap((title) => ['', `!${title}`, 'Noted.']),
  ]);
  const publicNumbers = async () => {
    const headers = { authorization: `Bearer ${server.key}` };
    const view = await (await fetch(`${server.address}/v1/documents/${id}/public-view`, { headers })).json();
    const { items }: MinutesRecord = view.record;
    return items.map(({ number }) => number).filter((number) => Number(number) > 3);
  };
  await openDocument(page, id);
  expect(await publicNumbers()).toEqual([]);
  await row('New oars').click();
  expect(await axeFindings(page, 'withheld-item')).toEqual([]);
  for (const [act, expected] of [
    [() => button('Make public').click(), ['5']],
    [() => press(page, 'o'), ['5']],
    [() => button('Make public from here on').click(), ['5', '6']],
    [() => press(page, 'Shift+O'), ['5', '6']],
  ] as const) {
    await row('New oars').click();
    await saved(act());
    expect(await publicNumbers()).toEqual(expected);
    await correct(page, 'u');
    expect(await publicNumbers()).toEqual([]);
  }
});
