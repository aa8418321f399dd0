// In Chromium: a run of the model changes only the meetings that it read, and Undo restores every fact.
import { afterAll, expect, it } from 'vitest';
import { serveReview } from '#apps/server/review.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { answerTo, decisionsOf, factsOf, minutes, missed, settings } from '#tests/assist/samples.ts';
import { scratchFolder } from '#tests/scratch.ts';
import { completion, type Scripted, startScriptedModel } from '#tests/servers/model.ts';
import { axeFindings, goTo, launchBrowser, openTab } from './browser.ts';
import { recordOf, upload } from './document/driver.ts';
import { textPdf } from './document/pdfs.ts';

const answer = (text: string) => completion(answerTo(text));
let script: (text: string, earlier: number) => Scripted | undefined = answer;
const cleanup = new AsyncDisposableStack();
afterAll(() => cleanup.disposeAsync());
const endpoint = cleanup.use(await startScriptedModel((text, earlier) => script(text, earlier)));
const server = await serveReview({
  store: scratchFolder(),
  configuration: defaultConfiguration,
  jobs: 1,
  port: 0,
  author: 'Test Reviewer',
  model: { request: settings, endpoint: { url: endpoint.url, timeoutSeconds: 3 } },
});
cleanup.defer(() => server.close());
const ids: string[] = [];
for (let year = 2011; year < 2019; year++)
  ids.push(await upload(server, await textPdf([minutes(year).flatMap((line) => [line, ''])]), `marsh-${year}.pdf`));
// Neither is a meeting of its own, so a run over every meeting leaves them out.
const invoice = ['Invoice no. 2041', 'Elm Joinery Ltd', 'One oak bench £600.00', 'Total due £600.00'];
await upload(server, await textPdf([invoice]), 'invoice.pdf');
await upload(server, await textPdf([['DRAFT', ...minutes(2011)].flatMap((line) => [line, ''])]), 'draft-2011.pdf');
const { page } = cleanup.use(await openTab(cleanup.use(await launchBrowser()), server.url));
const records = () => Promise.all(ids.map((id) => recordOf(server, id)));
const before = await records();

const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const shows = (text: string | RegExp) => page.getByText(text).first().waitFor();
async function send(choice: string, learns = false) {
  await page.getByRole('radio', { name: choice }).check();
  if (learns) await page.getByLabel('Let the offline reader learn').check();
  await click('Estimate');
  await click(choice === 'Every meeting' ? 'Send 8 meetings' : /^Send \d meetings$/);
}
async function undo() {
  await click('Undo this run');
  await shows('Undone.');
  const after = await records();
  expect(after.map(factsOf)).toEqual(before.map(factsOf));
  expect(after.map(({ issues }) => issues)).toEqual(before.map(({ issues }) => issues));
  expect(after.filter(({ extraction }) => extraction.model ?? extraction.profile)).toEqual([]);
  await click('New selection');
}

it('changes no other meeting when the model refuses its fourth request, although learning was chosen', async () => {
  script = (text, earlier) =>
    earlier < 3 ? answer(text) : { status: 402, body: { error: { message: 'No credit.' } } };
  await goTo(page, 'Manage');
  await click('Ask the model…');
  await send('Every meeting', true);
  await shows('Nothing was learned, because requests failed.');
  expect(await axeFindings(page, 'model-refused')).toEqual([]);
  const after = await records();
  const isUnread = (_: unknown, at: number) => !after[at]?.extraction.model;
  expect(after.filter((record) => decisionsOf(record).includes(missed))).toHaveLength(3);
  expect(after.filter(isUnread).map(factsOf)).toEqual(before.filter(isUnread).map(factsOf));
  expect(after.filter(isUnread)).toHaveLength(5);
  await undo();
});

it('still undoes what a stopped run had changed, after Retry', async () => {
  const { length } = endpoint.received;
  script = (text, earlier) =>
    earlier < length + 3 ? answer(text) : { status: 402, body: { error: { message: 'No credit.' } } };
  await send('Every meeting');
  await click('Retry');
  await shows('Tokens to send');
  await undo();
});

it('says that the model is not answering, and counts a timed-out request as no progress', async () => {
  const { length } = endpoint.received;
  // Two documents are sent at once, and each is tried three times.
  script = (text, earlier) => (earlier < length + 6 ? undefined : answer(text));
  await send('Every meeting');
  await shows(/The model is not answering.*The next try is at \d\d:\d\d/);
  expect(await axeFindings(page, 'model-silent')).toEqual([]);
  await shows('The last try ends at');
  await shows('Only a part could be read.');
  const response = await fetch(`${server.address}/v1/model/runs`, {
    headers: { authorization: `Bearer ${server.key}` },
  });
  expect((await response.json()).run).toMatchObject({ results: { failed: 2 }, progress: { done: 6, total: 8 } });
  await undo();
});

it('learns nothing unless that is chosen', async () => {
  await send('Every meeting');
  await shows('Finished.');
  expect((await records()).filter(({ extraction }) => extraction.profile)).toEqual([]);
  await undo();
});

it('undoes what a sample taught about the meetings that the model did not read', async () => {
  await send('A sample');
  await shows('Finished.');
  const unread = (await records()).filter(({ extraction }) => !extraction.model);
  expect(unread.length).toBeGreaterThan(0);
  for (const record of unread) expect(decisionsOf(record)).toContain(missed);
  await undo();
});
