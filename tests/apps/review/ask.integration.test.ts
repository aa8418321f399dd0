// In Chromium: a question on the Search page, and its citations. The tests build on each other.
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { awarded, calling, hidden, idOf, roofScript, stating, writeMinutes } from '#tests/assist/asking.ts';
import { answerTo } from '#tests/assist/samples.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { completion, type Scripted, startScriptedModel } from '#tests/servers/model.ts';
import { minutebook } from '../command.ts';
import { axeFindings, launchBrowser, openTab, startReview } from './browser.ts';

const folder = scratchFolder();
const store = path.join(folder, 'store');
await writeMinutes(path.join(folder, 'minutes'));
await minutebook(['import', path.join(folder, 'minutes'), '--store', store]);

let script: (text: string) => Scripted | undefined = (text) => completion(answerTo(text));
let abandoned = 0;
const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync());
const model = cleanup.use(
  await startScriptedModel((text, _, response) => {
    response.once('close', () => response.writableEnded || abandoned++);
    return script(text);
  }),
);
const server = await startReview(store);
cleanup.defer(() => server.close());
const { page } = cleanup.use(await openTab(cleanup.use(await launchBrowser()), server.url));

const post = (route: string, body: object, method = 'POST') =>
  fetch(`${server.address}/v1/${route}`, {
    method,
    headers: { authorization: `Bearer ${server.key}`, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
const panel = page.getByRole('region', { name: 'Ask a question' });
const click = (name: string) => panel.getByRole('button', { name, exact: true }).click();
async function followUp(question: string): Promise<void> {
  await panel.getByLabel('Ask a follow-up question').fill(question);
  await click('Ask');
}

it('shows the hits and how to connect a model, and counts the nearest results', async () => {
  await page.getByRole('searchbox', { name: 'Search the minutes' }).fill('Who got the roof?');
  await page.keyboard.press('Enter');
  await page.getByText('connect a language model').waitFor();
  await page.getByRole('link', { name: /Hall roof/ }).waitFor();
  await page.getByRole('status').getByText('1 nearest result').waitFor();
  expect(await page.getByText('0 items').count()).toBe(0);
  expect((await post('ask', { question: 'Who?' })).status).toBe(404);
});

it('asks, opens a citation at its place, and comes back', async () => {
  expect((await post('model/setup', { model: 'm', modelUrl: model.url }, 'PUT')).ok).toBe(true);
  script = roofScript;
  await page.reload();
  await click('Ask');
  await panel.getByText('Dray Roofing got the roof for £5,800.').waitFor();
  expect(await panel.textContent()).toMatch(/4 Mar 2024 · p. 2.*Covers .*2 meetings.*Items withheld: 1.*18,600 tokens/);
  expect(await axeFindings(page, 'ask')).toEqual([]);
  await panel.getByRole('link', { name: awarded }).click();
  await page.waitForURL(/documents\/\w+\?start=\d+&end=\d+/);
  const place = page.locator('.pdf-page[data-page="2"] .text-selection > *');
  await place.waitFor();
  const { y = -1 } = (await place.boundingBox()) ?? {};
  expect(y > 0 && y < 768).toBe(true);
  const sent = model.received.length;
  await page.goBack();
  await panel.getByText('Dray Roofing got the roof for £5,800.').waitFor();
  await page.reload();
  await panel.getByText('Dray Roofing got the roof for £5,800.').waitFor();
  expect(model.received).toHaveLength(sent);
});

it('follows up, and opens the query behind a count', async () => {
  const sql = "SELECT count(*) AS paid FROM items WHERE title = 'Claims'";
  script = (text) =>
    text.includes('\nc2 ')
      ? stating({ text: 'Claims were paid **2** times.', query: 'c2' }, { text: 'Never late.' })
      : calling(['sql', { sql }]);
  await followUp('And how often were claims paid?');
  await panel.getByText('Claims were paid **2** times.').waitFor();
  await panel.getByText('do not support them: 1').waitFor();
  expect(model.received.at(-1)?.text).toContain('Who got the roof?');
  await panel.getByText('leaves out the text that is withheld').waitFor();
  await panel.getByRole('cell', { name: '2', exact: true }).waitFor();
  expect(await panel.getByText(sql).isVisible()).toBe(false);
  await panel.getByText('Show the SQL').click();
  await panel.getByText(sql).waitFor();
  expect(await axeFindings(page, 'ask-count')).toEqual([]);
  await panel.getByRole('link', { name: 'Open the query' }).click();
  await page.waitForURL(/\/sql/);
  await page.getByRole('cell', { name: '2', exact: true }).waitFor();
  await page.goBack();
});

it('takes no figure from the question, and no small one from a date or the number of an item', async () => {
  const texts = [
    'Yes, it granted £75,000.',
    'It passed with 3 for and 2 against.',
    'Under item 2, on 4 March, it granted £5,800.',
  ];
  script = (text) =>
    stating(...texts.map((each) => ({ text: each, quotes: [{ id: idOf(text, 'Hall roof'), quote: awarded }] })));
  await followUp('Did the roof get £75,000?');
  await panel.getByText('do not support them: 2').waitFor();
  expect(await panel.locator('.ask-statement > p').allTextContents()).toEqual([
    expect.stringContaining('Dray Roofing got'),
    expect.stringContaining('Claims were paid'),
    expect.stringContaining('Under item 2'),
  ]);
});

it('cancels a question and keeps it, and shows a failure', async () => {
  script = () => undefined;
  const sent = model.received.length;
  await followUp('Anything else?');
  await panel.getByText('round 1').waitFor();
  await expect.poll(() => model.received.length).toBe(sent + 1);
  await click('Cancel');
  await expect.poll(() => abandoned).toBe(1);
  script = () => ({ status: 401, body: { error: 'wrong key' } });
  expect(await panel.getByLabel('Ask a follow-up question').inputValue()).toBe('Anything else?');
  await click('Ask');
  await panel.getByRole('alert').getByText('wrong key').waitFor();
  expect(await panel.getByLabel('Ask a follow-up question').inputValue()).toBe('Anything else?');
});

it('follows a question with its good hits only, at their pages', async () => {
  const search = page.url();
  await page.goto(`/search?${new URLSearchParams({ q: 'Who was awarded the roof contract by the pond?' })}`);
  await page.getByRole('link', { name: /Pond/ }).waitFor();
  await page.getByRole('button', { name: 'Follow this search' }).click();
  await page.getByRole('button', { name: 'Follow', exact: true }).click();
  await page.locator('.case-step').first().waitFor();
  expect(await page.locator('.case-step').allTextContents()).toEqual([
    expect.stringMatching(/Hall roof\D{1,9}2\D.*pond/),
  ]);
  await page.goto(search);
});

it('says in Danish what the answers cover', async () => {
  await page.evaluate("localStorage.setItem('minutebook.language', 'da')");
  await page.reload();
  const footer = page.locator('.ask-panel small').first();
  await footer.waitFor();
  await expect
    .poll(() => footer.textContent())
    .toMatch(/^Dækker .*2 møder, 4. mar. 2024 til 8. apr. 2024.*Tilbageholdte punkter: 1/);
  expect(await axeFindings(page, 'ask-da')).toEqual([]);
});

it('answers through the API too, and has sent nothing hidden', async () => {
  script = roofScript;
  expect(await (await post('ask', { question: 'Who got the roof?' })).json()).toMatchObject({
    statements: [{ citations: [{ quote: awarded, page: 2 }] }],
  });
  expect(JSON.stringify(model.received)).not.toMatch(hidden);
});
