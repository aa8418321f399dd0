// What `ask` shows of its checks, and what its first search and its tools give the model.
import { expect, it } from 'vitest';
import { minutebook } from '../apps/command.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { claiming, openForQuestions, roof } from './asked-archive.ts';
import { calling, stating } from './asking.ts';

const { store, ask } = await openForQuestions();

it('shows the skipped words and the whole sentence of a quote', async () => {
  const quotes = (text: string) => roof(text, 'the roof contract … to Dray Roofing');
  const { statements } = await ask(claiming((text) => [{ text: 'Dray got it.', quotes: quotes(text) }]));
  expect(statements[0]?.citations).toMatchObject([
    { before: 'RESOLVED: that ', quote: 'the roof contract be awarded to Dray Roofing', after: ' for £5,800.' },
  ]);
});

it('takes no printed sum for two terms of a total', async () => {
  const entry = (text: string) => ({ text: 'Dray got £5,800.', quotes: roof(text) });
  const answer = await ask(
    claiming((text) => [{ text: 'In all £11,600.', terms: [5800, 5800] }, entry(text), entry(text)]),
  );
  expect(answer).toMatchObject({ statements: { length: 2 }, leftOut: 1 });
});

it('says that a count lacks withheld text, and shows the result of its query', async () => {
  const script = claiming(
    () => [{ text: 'There were 2 meetings.', query: 'c2' }],
    ['sql', { sql: 'SELECT count(*) AS held FROM held_meetings' }],
  );
  const citations = [{ result: { columns: ['held'], rows: [[2]], isPartial: false } }];
  expect(await ask(script)).toMatchObject({ statements: [{ citations, lacksWithheld: true }], complete: false });
  const whole = await ask(script, { sendConfidential: true });
  expect([whole.complete, whole.statements[0]?.lacksWithheld]).toEqual([true, undefined]);

  using model = await startScriptedModel((text, _, response) => script(text, Number(text.includes('\nc2 ')), response));
  const args = ['ask', 'How many meetings?', '--store', store, '--model', 'm', '--model-url', model.url];
  const { stdout } = await minutebook(args);
  expect(stdout).toMatch(/leaves out the text that is withheld.*held\n +2\n/s);
  expect([stdout, (await minutebook([...args, '--sql'])).stdout].map((text) => text.includes('SELECT'))).toEqual([
    false,
    true,
  ]);
});

it('says so too of a count that has its own quotes', async () => {
  const quotes = (text: string) => [...roof(text, 'the roof contract'), ...roof(text, 'awarded to Dray Roofing')];
  const counts = (text: string) =>
    [2, 11].map((count) => ({ text: `It came up ${count} times.`, quotes: quotes(text) }));
  const answer = await ask(claiming(counts));
  expect(answer).toMatchObject({ statements: [{ text: 'It came up 2 times.', lacksWithheld: true }], leftOut: 1 });
});

it.each([
  ['Millrace attended 2 meetings in 2024.', 1],
  ['B. Millrace took bribes.', 0],
])('checks "%s" against a person', async (text, kept) => {
  const { statements } = await ask(claiming(() => [{ text, query: 'c2' }], ['person', { name: 'Millrace' }]));
  const result = { columns: expect.arrayContaining(['year', 'present']) };
  expect(statements).toMatchObject(Array(kept).fill({ citations: [{ tool: 'person', result }] }));
});

it('passes on a gap without a quote, unless it has a sum', async () => {
  const gaps = ['The minutes of 2024 do not say when the work began.', 'The chair took £9,999.'];
  const answer = await ask(() => completion({ calls: [], statements: [], gaps, complete: true }));
  expect(answer).toMatchObject({ gaps: [gaps[0]], leftOut: 0, complete: false });
});

it.each([
  ['What happened to the pond?', /c1 .*"query":"[^"]*pond"}}\n\{"results":\[\{"(?:total":1|nearest)/],
  ['Who has seen "returned to the pond"?', /c1 .*\\"returned to the pond\\".*\n.*ducks/],
  ['Who painted the roof purple?', /\n\{"results":\[\{"nearest":1/],
])('begins %s with a search for its subject', async (question, search) => {
  expect((await ask(() => stating(), { question })).sent[0]).toMatch(search);
});

it('lists only the recurring items that have the words', async () => {
  const { sent } = await ask((_, earlier) =>
    earlier ? stating() : calling(['recurring', { title: 'claims', words: '300' }]),
  );
  const { results } = JSON.parse(/\nc2 .*\n(.*)/.exec(sent[1] ?? '')?.[1] ?? '');
  expect(results).toMatchObject([{ total: 1, without_words: 1 }, { date: '2024-04-08' }]);
});
