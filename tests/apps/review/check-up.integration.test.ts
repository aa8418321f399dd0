// The check-up from the import's summary to the last doubt, with the command and in Chromium.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import type { Doubt } from '#catalogue/check-up/schema.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { board, months } from '#tests/catalogue/club.ts';
import { keep } from '#tests/catalogue/invented.ts';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { makePdf, minutesLines } from '../command.ts';
import {
  axeFindings,
  cutConnection,
  cutMessage,
  goTo,
  launchBrowser,
  openTab,
  startReview,
  type Tab,
} from './browser.ts';

async function openApp(store: string): Promise<Tab> {
  await using stack = new AsyncDisposableStack();
  const server = await startReview(store);
  stack.defer(server.close);
  const { page } = stack.use(await openTab(stack.use(await launchBrowser()), server.url));
  const opened = stack.move();
  return { page, [Symbol.asyncDispose]: () => opened.disposeAsync() };
}

it('lists doubts after an import, and settles each with one action', async () => {
  const [folder, { store, run, json }] = [newFolder(), cliFor(newFolder())];
  const undated = (number: number) => minutesLines(number).with(1, 'Minutes of the meeting held in the village hall');
  const withMember = (number: number, name: string) =>
    minutesLines(number).map((line) => line.replace('B. Millrace', `B. Millrace, ${name}`));
  const files = {
    one: withMember(1, 'E. Pike'),
    two: withMember(8, 'E. Pike'),
    three: withMember(15, 'E. Pike'),
    four: withMember(22, 'E. Pyke'),
    bench: undated(2),
    gate: undated(3),
    pond: undated(4),
  };
  for (const [name, lines] of Object.entries(files))
    fs.writeFileSync(path.join(folder, `${name}.pdf`), await makePdf([{ lines }]));
  const imported = await run('import', folder);
  expect(imported.code).toBe(0);
  expect(imported.stdout).toMatch(/The archive has 1 organisation, 1 body, 7 meetings in 2024, \d members\./);
  expect(await json('catalogue')).toMatchObject({ built: false, added: 0, changed: 0 });
  const { checkUp } = JSON.parse((await run('import', folder, '--json')).stdout);
  expect(await json('import', folder)).not.toHaveProperty('checkUp');
  expect(await json('check-up')).toEqual(checkUp);

  expect(imported.stdout).toMatch(/\d doubts \(minutebook check-up/);
  const [, id = ''] = /check-up settle (\w+) YYYY-MM-DD/.exec((await run('check-up')).stdout) ?? [];
  // A reviewed document gets its date as a correction, and the one in the browser as metadata.
  await json('corrections', 'review', checkUp.doubts.find((doubt: Doubt) => doubt.id === id).documents[0].id);
  expect(await json('check-up', 'settle', id, '2024-04-02')).toEqual({ settled: id });
  expect(await run('check-up', 'settle', id, '2024-04-02')).toMatchObject({ code: 1 });

  await using app = await openApp(store);
  const { page } = app;
  await goTo(page, 'Manage', 'Check 3');
  const duplicate = page.getByRole('form', { name: /may be one person/ });
  await duplicate.waitFor();
  expect(await axeFindings(page, 'check-up')).toEqual([]);
  expect(await page.getByText('more will appear').count()).toBe(0);
  await duplicate.getByRole('button', { name: 'Merge' }).click();
  await duplicate.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByText('Undone.').waitFor();
  await duplicate.getByRole('button', { name: 'Merge' }).click();
  await duplicate.waitFor({ state: 'detached' });
  const dates = page.getByRole('form', { name: /has no date/ });
  await dates.first().getByLabel('Date', { exact: true }).fill('2502-01-07');
  await dates.first().getByRole('button', { name: 'Save the date' }).click();
  await dates.getByText('cannot have been held in the year 2502').waitFor();
  await dates.first().getByLabel('Date', { exact: true }).fill('2025-01-07');
  await dates.first().getByRole('button', { name: 'Save the date' }).click();
  await page.getByText('7 meetings from 2024 to 2025').waitFor();
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByText('7 meetings in 2024').waitFor();
  await dates.first().getByRole('button', { name: 'Leave as it is' }).click();
  await expect.poll(() => dates.count()).toBe(1);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect.poll(() => dates.count()).toBe(2);
  await dates.first().getByLabel('Date', { exact: true }).fill('2025-01-07');
  await dates.first().getByRole('button', { name: 'Save the date' }).click();
  await page.getByText('7 meetings from 2024 to 2025').waitFor();

  await page.getByRole('button', { name: 'Dansk' }).click();
  await page
    .getByRole('form', { name: /har ingen dato/ })
    .getByRole('button', { name: 'Lad det stå' })
    .click();
  await page.getByText('Der er ingen tvivlsspørgsmål').waitFor();
  await page.reload();
  await page.getByText('7 møder fra 2024 til 2025').waitFor();
  await page.getByText('Tvivlsspørgsmål, du har ladet stå').click();
  await page.getByRole('button', { name: 'Spørg igen' }).waitFor();
  expect(await axeFindings(page, 'check-up-dismissed')).toEqual([]);
  await page.getByRole('button', { name: 'Spørg igen' }).click();
  await page.getByRole('form', { name: /har ingen dato/ }).waitFor();
});

it('says at publishing that a name is in doubt, until it is answered, and undoes the date of a reviewed meeting', async () => {
  const [folder, { store, run, json }] = [newFolder(), cliFor(newFolder())];
  const heading = (number: number) => minutesLines(number).slice(1);
  const files = {
    one: heading(1),
    two: heading(8),
    three: heading(15).with(0, 'Minutes of the meeting held in the hall'),
  };
  for (const [name, lines] of Object.entries(files))
    fs.writeFileSync(path.join(folder, `${name}.pdf`), await makePdf([{ lines }]));
  await json('import', folder, '--already-public');
  const publish = ['publish', '--no-pdf', '--out', newFolder()];
  expect((await run(...publish)).stderr).toMatch(/names that are in doubt[\s\S]*organisation .* is unknown/);
  const { doubts }: { doubts: Doubt[] } = await json('check-up');
  await json('corrections', 'review', doubts.find(({ kind }) => kind === 'missing-date')?.documents[0]?.id ?? '');
  await using app = await openApp(store);
  const { page } = app;
  await page.goto('/publish');
  await page.getByRole('link', { name: 'Open the check-up' }).click();
  const undated = page.getByRole('form', { name: /has no date/ });
  await undated.getByLabel('Date', { exact: true }).fill('2204-05-07');
  await undated.getByRole('button', { name: 'Save the date' }).click();
  await undated.getByText('cannot have been held in the year 2204').waitFor();
  await undated.getByLabel('Date', { exact: true }).fill('2024-05-07');
  await undated.getByRole('button', { name: 'Save the date' }).click();
  await undated.waitFor({ state: 'detached' });
  const other = await page.context().newPage();
  await other.goto('/check-up');
  await other.getByRole('button', { name: 'Undo' }).click();
  await other.getByRole('button', { name: 'Undo' }).waitFor({ state: 'detached' });
  await undated.waitFor();
  const ids = doubts.filter(({ action }) => action === 'name').map(({ id }) => id);
  for (const id of ids) await json('check-up', 'dismiss', id);
  expect(await json(...publish)).not.toHaveProperty('nameQuestions');
  await json('check-up', 'undo-dismiss', ...ids);
  expect((await json(...publish)).nameQuestions).toHaveLength(ids.length);
});

it('shows all candidates for a name, and undoes the answer', async () => {
  const [folder, { store, run, json }] = [newFolder(), cliFor(newFolder())];
  for (const month of ['January', 'February', 'March', 'April', 'May']) {
    const isEarly = month === 'January' || month === 'February';
    const lines = [
      'Thornwick Town Council',
      `Minutes of the meeting held on 9 ${month} 2024`,
      `Present: Supervisor Ledyard, Councilmen Ferris, Tarrant, ${isEarly ? 'Voss' : 'Garland'} and Clerk Ames.`,
      ...(isEarly ? ['Guests: Peter Garland, Denise Garland and Carol Garland'] : []),
      `1. Repairs of ${month}`,
      'Motion by Councilman Ferris to paint the gate. Second by Councilman Tarrant. Vote all ayes.',
    ];
    fs.writeFileSync(
      path.join(folder, `${month}.pdf`),
      await makePdf([{ lines: lines.flatMap((line) => [line, ' ']) }]),
    );
  }
  await json('import', folder);
  const { stdout } = await run('check-up');
  expect(stdout).toContain(
    'It may be “Carol Garland” (not a member) or “Denise Garland” (not a member) or “Peter Garland” (not a member).',
  );
  expect(stdout).not.toContain('Merge them');
  await using app = await openApp(store);
  const { page } = app;
  await page.goto('/check-up');
  const doubt = page.getByRole('form', { name: /uncertain who “Garland” is/ });
  await doubt.getByRole('radio', { name: 'Peter Garland (not a member)' }).check();
  expect(await axeFindings(page, 'check-up-candidates')).toEqual([]);
  await doubt.getByRole('button', { name: 'Save the name' }).click();
  await doubt.waitFor({ state: 'detached' });
  await page.getByRole('button', { name: 'Undo' }).click();
  await doubt.waitFor();
});

it('says how many of the doubts that the step counts are not listed yet', async () => {
  const [folder, { store, json }] = [newFolder(), cliFor(newFolder())];
  const lines = minutesLines(1).with(1, 'Minutes of the meeting held in the village hall');
  fs.writeFileSync(path.join(folder, 'bench.pdf'), await makePdf([{ lines }]));
  await json('import', folder);
  await using app = await openApp(store);
  const { page } = app;
  // Only a large archive has more doubts than the page lists.
  await page.route('**/v1/open-questions*', async (route) => {
    const open = await (await route.fetch()).json();
    await route.fulfill({ json: { ...open, doubts: open.doubts + 9 + 4, wordings: open.wordings + 4 } });
  });
  await page.goto('/check-up');
  await page.getByRole('form', { name: /has no date/ }).waitFor();
  expect(await page.getByText('more will appear').textContent()).toBe('9 more will appear as you settle these.');
});

it('shows the folders of two files of one name, takes yes for an answer, and undoes it', async () => {
  const [folder, { store, json }] = [newFolder(), cliFor(newFolder())];
  const business = {
    signed: [
      '1. Pond dredging',
      'Resolved that the pond be dredged.',
      '2. New gate',
      'Resolved that a gate be bought.',
    ],
    old: ['1. Annual fair', 'Resolved to hold the fair in June.', '2. Insurance', 'Resolved to claim for the storm.'],
  };
  for (const [name, items] of Object.entries(business)) {
    const heading = [
      'Thornwick Parish Council',
      'Minutes of the meeting held on 9 January 2024',
      'Present: Maud Ferris, Owen Tarrant',
    ];
    fs.mkdirSync(path.join(folder, name));
    fs.writeFileSync(path.join(folder, name, 'Minutes.pdf'), await makePdf([{ lines: [...heading, ...items] }]));
  }
  await json('import', folder);
  await using app = await openApp(store);
  const { page } = app;
  await page.goto('/check-up');
  const doubt = page.getByRole('form', { name: /is one a copy/ });
  await doubt.getByRole('link', { name: /signed\/Minutes/ }).waitFor();
  expect(await axeFindings(page, 'check-up-copy')).toEqual([]);
  await doubt.getByRole('button', { name: 'Yes, one is a copy' }).click();
  await page.getByText('1 meeting in 2024').waitFor();
  await page.getByRole('button', { name: 'Undo' }).click();
  await page.getByText('2 meetings in 2024').waitFor();
});

it('does not urge a merge of bodies that share only their members, and tells of an answer lost after leaving', async () => {
  const folder = path.join(newFolder(), 'store');
  const store = await openStore(folder, { create: true });
  for (const [from, body] of [
    [0, 'Planning Committee'],
    [6, 'Finance Committee'],
  ] as const)
    for (const record of months(from, 6, board, { body })) await keep(store, record);
  await using app = await openApp(folder);
  const { page } = app;
  await page.goto('/check-up');
  const doubt = page.getByRole('form', { name: /only their members or dates suggest it/ });
  expect(await doubt.locator('.primary').textContent()).toBe('Leave as it is');
  {
    await using _cut = await cutConnection(page, '**/v1/check-up/*');
    await doubt.getByRole('button', { name: 'Merge' }).click();
    await cutMessage(doubt);
    expect(await axeFindings(page, 'check-up-bodies')).toEqual([]);
    expect(await page.getByRole('alert').count()).toBe(1);
  }
  const left = Promise.withResolvers<void>();
  await page.route('**/v1/check-up/*', (route) => left.promise.then(() => route.abort()));
  await doubt.getByRole('button', { name: 'Merge' }).click();
  await goTo(page, 'People');
  await doubt.waitFor({ state: 'detached' });
  left.resolve();
  await cutMessage(page);
});
