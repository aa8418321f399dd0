// In Chromium, with the keyboard alone: one answer settles a telephone number, a false closure or a sum everywhere.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { officeMinutes } from '#tests/operations/parish.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';
import { openDocument, press, recordOf, typeAt } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const longItem = Array.from(
  { length: 9 },
  () => 'The clerk went through the prices of the firm, one line after another.',
);
const minutesOf = (year: number) =>
  officeMinutes(year).flatMap((line) => (line.includes('price list') ? [...longItem, line] : line));

const [folder, cli] = [newFolder(), cliFor(newFolder())];
for (const year of [2021, 2022, 2023])
  fs.writeFileSync(path.join(folder, `${year}.pdf`), await textPdf([minutesOf(year).flatMap((line) => [line, ''])]));
await cli.json('import', folder, '--jobs', '1');
const ids = fs.readdirSync(path.join(cli.store, 'records'));

const wordings = [
  {
    locale: 'en-GB',
    ...{ show: 'Show the places', leave: 'Leave it public everywhere', left: 'is left public', undo: 'Undo' },
    ...{ restored: 'The prompt is back', open: 'Make 3 items public', opened: '3 items were made public.' },
    ...{ answers: 'Your answers (1)', undone: 'Undone in 3 places.', together: 'Settle together' },
    ...{ count: 'Count 3 sums', unconfirmed: '3 sums are not confirmed', done: 'No sums are left to check' },
  },
  {
    locale: 'da-DK',
    ...{
      show: 'Vis stederne',
      leave: 'Lad det være offentligt overalt',
      left: 'forbliver offentligt',
      undo: 'Fortryd',
    },
    ...{
      restored: 'Spørgsmålet er tilbage',
      open: 'Gør 3 punkter offentlige',
      opened: '3 punkter er gjort offentlige.',
    },
    ...{ answers: 'Dine svar (1)', undone: 'Fortrudt 3 steder.', together: 'Afgør samlet' },
    ...{ count: 'Tæl 3 beløb med', unconfirmed: '3 beløb er ikke', done: 'Der er ikke flere beløb' },
  },
];

it.each(wordings)('answers once and undoes that in $locale', async ({ locale, ...t }) => {
  const server = await startReview(cli.store);
  await using _running = { [Symbol.asyncDispose]: server.close };
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url, { locale });
  const { page } = tab;
  page.setDefaultTimeout(40_000);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const notice = (hasText: string) => page.locator('.notice', { hasText });
  const go = (url: string) => page.evaluate((to) => history.pushState(null, '', to), url);
  const expectAccessible = async (name: string) => expect(await axeFindings(page, `${name}-${locale}`)).toEqual([]);
  const secondItems = () => Array.fromAsync(ids, async (id) => (await recordOf(server, id)).items[1]);
  const opened = async () => (await secondItems()).filter((item) => item?.public).length;

  await openDocument(page, ids[0] ?? '');
  const prompt = page.locator('.fact.kind-mask', { hasText: '01632 960123' });
  await prompt.waitFor();
  await press(page, 'n');
  await typeAt(button(t.show));
  await expect.poll(() => page.getByRole('dialog').getByRole('listitem').count(), { timeout: 30_000 }).toBe(3);
  await expectAccessible('prompt-places');
  await typeAt(button(t.leave));
  await prompt.waitFor({ state: 'detached' });
  await typeAt(notice(t.left).getByRole('button', { name: t.undo }));
  await notice(t.restored).waitFor();
  await prompt.waitFor();

  await go('/check-up');
  await typeAt(page.locator('.doubt', { hasText: 'Confidential Shredding' }).getByRole('button', { name: t.show }));
  await typeAt(page.getByRole('dialog').getByRole('checkbox').first(), ' ');
  expect(await page.getByRole('dialog').getByText('price list of 2023').isVisible()).toBe(true);
  await expectAccessible('closure-places');
  await typeAt(button(t.open));
  await notice(t.opened).waitFor();
  expect(await opened()).toBe(3);
  await typeAt(page.getByText(t.answers));
  await expectAccessible('prompt-answers');
  await typeAt(page.locator('details').getByRole('button', { name: t.undo }));
  await notice(t.undone).waitFor();
  expect(await opened()).toBe(0);

  await go('/spending/largest?currency=GBP');
  await page.getByText(t.unconfirmed).waitFor();
  await page.getByRole('button', { name: t.together }).waitFor();
  await expectAccessible('largest-recurring');
  await press(page, 'a');
  await expectAccessible('largest-together');
  await typeAt(button(t.count));
  await page.getByRole('heading', { name: t.done }).waitFor();
  await page.locator('[aria-keyshortcuts="U"][aria-disabled="false"]').waitFor();
  await press(page, 'u');
  await page.getByText(t.unconfirmed).waitFor();
});

it('answers with commands', async () => {
  const prompts = (...more: string[]) => cli.json('corrections', 'prompts', ...more);
  const listed = async (wanted: string) =>
    (await prompts()).prompts.find(({ kind }: { kind: string }) => kind === wanted);
  const [phone, closure] = [await listed('phone'), await listed('closure')];
  expect(await prompts(phone.id, '--dismiss')).toEqual({ places: 3 });
  expect(await listed('phone')).toMatchObject({ dismissed: true });
  const [place] = (await prompts(closure.id)).places;
  const { batch, places } = await prompts(closure.id, '--make-public', place.id);
  expect([places, await listed('closure')]).toEqual([1, undefined]);
  expect(await prompts(batch, '--undo')).toEqual({ places: 1, skipped: 0, failed: [] });
  expect(await listed('closure')).toMatchObject({ places: 3 });
});
