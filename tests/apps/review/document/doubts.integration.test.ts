// Works through ranked doubts and lists of documents. The confidences are scripted.
import path from 'node:path';
import { expect, it } from 'vitest';
import type { CorrectionState } from '#schemas/edits/correction.ts';
import { axeFindings, goTo } from '../browser.ts';
import { correct, openDocument, pagesShown, press, recordOf, upload } from './driver.ts';
import { textPdf } from './pdfs.ts';
import { startSession } from './session.ts';

const { server, page } = await startSession();

const minutes = (year: number) => [
  '!Larkmere Rowing Club',
  '!Minutes of the Board Meeting',
  `Date: 14 May ${year}`,
  'Present: Alma Quill, Bruno Marlow, Cora Tennant',
  '',
  '!1. Repair of the jetty',
  'The board resolved to approve the repair.',
  '',
  'Attachments:',
  'Appendix 1: Quote from the joiner',
  'Appendix 2: Photographs of the planks',
  'Appendix 3: Map of the lake',
  '',
  '!2. Summer regatta',
  'The board resolved to buy a new cup.',
];
const [first = '', second = '', third = ''] = await Array.fromAsync([2023, 2022, 2021], async (year) =>
  upload(server, await textPdf([minutes(year)]), `board-${year}.pdf`),
);

await page.route(`**/${first}/corrections`, async (route) => {
  const json: CorrectionState = await (await route.fetch()).json();
  const { attendance, items } = json.record;
  const doubtful: { confidence: number }[] = [
    ...attendance.filter(({ name }) => name === 'Alma Quill'),
    ...items.flatMap(({ attachments }) => attachments),
    ...(items[1]?.decisions ?? []),
  ];
  for (const fact of [...attendance, ...items, ...items.flatMap(({ decisions }) => decisions), ...doubtful])
    if (fact.confidence < 1) fact.confidence = doubtful.includes(fact) ? 0.5 : 0.9;
  json.record.meeting.confidence = {};
  await route.fulfill({ json });
});

const poll = { timeout: 60_000 };
const selected = () => page.locator('.fact[aria-selected=true]').allTextContents();
const expectSelected = (text: string) => expect.poll(selected, poll).toEqual([expect.stringContaining(text)]);

/** Set SCREENSHOTS to a folder to keep a picture of each step. */
async function inspect(name: string): Promise<void> {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: path.join(process.env.SCREENSHOTS, `${name}.png`) });
  expect(await axeFindings(page)).toEqual([]);
}

it('takes doubts by consequence, a list as one, and never lets X reach a fact that is not in doubt', async () => {
  await openDocument(page, first);
  await page.getByRole('tab', { name: 'To check', exact: true }).click();
  await page.getByText('Nothing is flagged').waitFor();
  await inspect('optional');
  await page.getByRole('button', { name: 'Show 3 optional suggestions' }).click();
  await page.getByRole('tab', { name: 'To check 3' }).waitFor();
  expect(await page.locator('.fact').allTextContents()).toEqual(
    [/new cup/, /Alma Quill/, /Quote.*and 2 more/].map((text) => expect.stringMatching(text)),
  );
  await page.locator('.fact', { hasText: 'Quote' }).click();
  expect(await page.locator('.fact[aria-checked=true]').count()).toBe(3);
  await inspect('ranked');
  await page.getByRole('tab', { name: 'Facts' }).click();
  await press(page, 'n');
  await expectSelected('new cup');
  await correct(page, 'y');
  await expectSelected('Alma Quill');
  await correct(page, 'x');
  await expectSelected('Quote');
  await correct(page, 'Escape', 'x');
  await expectSelected('Photographs');
  await correct(page, 'n', 'y');
  await expectSelected('Map');
  await correct(page, 'u');
  await page.locator('.fact', { hasText: 'Bruno' }).click();
  await correct(page, 'n', 'y');
  await press(page, 'x', 'x');
  expect(await selected()).toEqual([]);
  expect(await recordOf(server, first)).toMatchObject({
    attendance: [{ name: 'Bruno Marlow' }, { name: 'Cora Tennant' }],
    items: [{ attachments: [{ confidence: 1 }, { confidence: 1 }] }, { decisions: [{ confidence: 1 }] }],
  });
});

it('leaves the find box with Enter, so that the next key is a command', async () => {
  await press(page, 'f');
  await page.keyboard.insertText('The board resolved');
  await press(page, 'ArrowDown', 'Enter', '.');
  await expect.poll(() => page.locator('.inspector q').textContent(), poll).toContain('buy a new cup');
  expect(await page.getByLabel('Find in document').inputValue()).toBe('The board resolved');
  await press(page, 'f');
  await page.keyboard.insertText('of the');
  await press(page, 'Enter', 'f', 'Enter');
  expect(await page.locator('.find small').textContent()).toMatch(/^2 /);
});

it('finishes within the list that the document came from, also after a reload', async () => {
  const listed = (id: string) => ({ id, name: `${id.slice(0, 6)}.pdf`, date: null, pages: 1, status: 'unreviewed' });
  const template = (ids: string[]) => ({
    name: 'Club',
    size: 2,
    quality: 0.8,
    reviewed: 0,
    examples: [],
    next: ids.map(listed),
  });
  const templates = [template([first, third]), template([second])];
  await page.route('**/v1/review-queue*', (route) => route.fulfill({ json: { templates, total: 2 } }));
  await goTo(page, 'Manage', 'Improve reading');
  await page.getByRole('link', { name: listed(first).name }).click();
  await page.waitForURL(`**/${first}`);
  await page.reload();
  await pagesShown(page);
  await press(page, 'Shift+R');
  await page.waitForURL(`**/${third}`);
  await page.getByRole('heading', { name: /2021/ }).waitFor();
  await press(page, 'Shift+R');
  await page.waitForURL('**/teach');
  expect((await recordOf(server, second)).review).toBeUndefined();
});

it.each([
  [0.84, 1, 'Discard'],
  [0.95, 0, 'Apply to 2 documents'],
])('advises on a profile that scores %d against 0.9', async (profile, warnings, primary) => {
  const lists = { documents: [], effects: [], lessons: [], turnedOff: [], learnedFrom: [], leftOut: [] };
  const preview = {
    ...lists,
    name: `Club ${profile}`,
    examples: 2,
    score: { rules: 0.9, profile },
    affected: 2,
    unchanged: 2,
    newMembers: ['Ida Lund'],
    renamed: [{ from: 'Elm', to: 'Oak' }],
  };
  await page.route(`**/v1/learning/${profile}`, (route) => route.fulfill({ json: { state: 'ready', preview } }));
  await page.evaluate((url) => history.pushState(null, '', url), `/teach?job=${profile}`);
  await page.getByRole('heading', { name: preview.name }).waitFor();
  expect(await page.getByText('not recommended').count()).toBe(warnings);
  expect(await page.locator('main .primary').allTextContents()).toEqual([primary]);
  expect(await page.locator('.notice.warning', { hasText: /Ida Lund|Elm → Oak/ }).count()).toBe(2);
  await inspect(`advice-${profile}`);
});

it('warns of a template whose old weights are ignored, instead of calling it learned', async () => {
  const template = { name: 'Old club', size: 2, quality: 0.8, reviewed: 0, examples: [], next: [] };
  const templates = [{ ...template, profile: { name: 'club', hash: '0'.repeat(64) }, weightsIgnored: true }];
  await page.route('**/v1/review-queue*', (route) => route.fulfill({ json: { templates, total: 1 } }));
  await page.goto(new URL('/teach', page.url()).href);
  expect(await page.locator('.card .notice.warning').textContent()).toMatch(/is now ignored.*Learn again/);
  expect(await page.getByText('Learned', { exact: true }).count()).toBe(0);
  await inspect('ignored-weights');
});
