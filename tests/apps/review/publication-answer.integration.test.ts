// The app asks whether the public may see files, and lets the user change that answer.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { cliFor, newFolder } from '#tests/upgrade/frozen-store.ts';
import { makePdf, minutesLines } from '../command.ts';
import { axeFindings, goTo, launchBrowser, openTab, startReview } from './browser.ts';

it('asks before or after an upload, preselects nothing, undoes an answer, and shows those of the archive', async () => {
  const server = await startReview(newFolder());
  onTestFinished(server.close);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  const dialog = page.getByRole('dialog');
  const field = page.getByRole('group', { name: 'May the public see the files that you add now?' });
  const later = field.getByRole('radio', { name: 'I will answer later' });
  const answers = page.getByRole('region', { name: 'May the public see the files in the archive?' });
  const upload = async (name: string, day: number) => {
    const lines = [...minutesLines(day), '9. Staffing (confidential)', 'RESOLVED: that the lengthsman be warned.'];
    const file = { name, mimeType: 'application/pdf', buffer: await makePdf([{ lines }]) };
    await page.locator('input[type=file]').setInputFiles(file);
    await page.locator('.uploads').getByRole('link', { name }).waitFor();
  };
  const answer = async (choice: string, opener = 'Who may see it?') => {
    await page.getByRole('button', { name: opener }).click();
    expect(await dialog.getByRole('radio', { checked: true }).count()).toBe(0);
    expect(await axeFindings(page)).toEqual([]);
    await dialog.getByRole('radio', { name: choice }).check();
    await dialog.getByRole('button', { name: 'Save the answer' }).click();
    await dialog.waitFor({ state: 'detached' });
  };

  expect(await later.isChecked()).toBe(true);
  await field.getByRole('radio', { name: 'No, or I am not sure' }).check();
  await upload('internal.pdf', 1);
  expect(await later.isChecked()).toBe(true);
  await upload('web.pdf', 8);
  await page.getByText('You have just added 1 file.').waitFor();
  await answer('Yes, they are already public');
  await page.getByText('You have just added').waitFor({ state: 'detached' });

  await page.locator('.uploads').getByText('web.pdf').click();
  await page.getByText('Already public', { exact: true }).waitFor();
  expect(await page.locator('.fact.withheld').count()).toBe(0);

  await goTo(page, 'Manage', 'Publish');
  await page.getByText('Needs approval').waitFor();
  await page.getByRole('button', { name: 'Will be public 1' }).click();
  await page.getByText('web.pdf').waitFor();
  await page.getByRole('button', { name: 'Select all' }).click();
  await answer('Undo the last answer');
  await page.getByRole('button', { name: 'Not approved 2' }).waitFor();
  const notice = page.getByText('The public gets nothing of 1 file');
  await notice.waitFor();
  await answer('Yes, except what they mark as closed', 'Answer…');
  await notice.waitFor({ state: 'detached' });

  await goTo(page, 'Manage');
  await answers.getByText('By wording: 1 file').waitFor();
  await answer('Yes, they are already public', 'Change… By wording');
  await answers.getByText('Already public: 1 file').waitFor();
  await answers.getByText('Needs approval: 1 file').waitFor();
});

it('warns of the linked papers that an answer left public, and gives them the answer too', async () => {
  const [folder, { store, json }] = [newFolder(), cliFor(newFolder())];
  const survey = 'Appendix A - Survey of the shelter';
  const business = ['9. Bus shelter', 'RESOLVED: that the roof be replaced.', 'Attachments:', survey];
  const files = { Minutes: [...minutesLines(1), ...business], [survey]: [survey, 'The purlins are rotten.'] };
  for (const [name, lines] of Object.entries(files))
    fs.writeFileSync(path.join(folder, `${name}.pdf`), await makePdf([{ lines }]));
  await json('import', folder, '--already-public');
  const server = await startReview(store);
  onTestFinished(server.close);
  await using browser = await launchBrowser();
  await using tab = await openTab(browser, server.url);
  const { page } = tab;
  page.setDefaultTimeout(30_000);
  const dialog = page.getByRole('dialog');

  // With this filter, the answer empties the list behind the dialog.
  await page.goto('/publish?show=public&q=Minutes.pdf');
  await page.getByRole('button', { name: 'Select all' }).click();
  await page.getByRole('button', { name: 'Who may see it?' }).click();
  await dialog.getByRole('radio', { name: 'No, or I am not sure' }).check();
  await dialog.getByRole('button', { name: 'Save the answer' }).click();
  await page.locator('.publish-list').waitFor({ state: 'detached' });
  await dialog.getByText('1 paper that is linked to these minutes did not get the answer').waitFor();
  expect(await axeFindings(page, 'papers-left')).toEqual([]);
  expect(await json('publication')).toMatchObject({ alreadyPublic: 1, needsApproval: 1 });
  await dialog.getByRole('button', { name: 'Give the papers the same answer' }).click();
  await dialog.waitFor({ state: 'detached' });
  expect(await json('publication')).toMatchObject({ alreadyPublic: 0, needsApproval: 2 });
});
