// `ask` with a stand-in model on loopback. The tests share a store without a publication answer, and run in order.
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { openArchive as openLibrary } from '../../index.ts';
import { minutebook } from '../apps/command.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { claiming, openForQuestions, roof, type Script } from './asked-archive.ts';
import { awarded, calling, idOf, orders, roofScript, stating } from './asking.ts';

const { store, archive, ask } = await openForQuestions();

it('takes the page and place from the quote, and says what it covers', async () => {
  const answer = await ask(roofScript, { price: { input: 2, output: 10 } });
  expect(answer).toMatchObject({
    statements: [
      { citations: [{ quote: awarded, file: 'march.pdf', date: '2024-03-04', title: 'Hall roof', page: 2 }] },
    ],
    complete: true,
    coverage: {
      bodies: [{ from: '2024-03-04', to: '2024-04-08', meetings: 2 }],
      withheldItems: 1,
      withheldMeetings: 0,
    },
    usage: { requests: 2, inputTokens: 18_000, cost: 0.042 },
  });
  const [citation] = answer.statements[0]?.citations ?? [];
  if (citation?.type !== 'quote') throw new Error('No quote.');
  const text = Buffer.from((await archive.run('canonicalText', { id: citation.document })) ?? []).toString();
  expect(text.slice(citation.span?.start, citation.span?.end)).toBe(awarded);
});

it.each<[string, (text: string) => object]>([
  [
    'an invented quote',
    (text) => ({ text: 'It was thatched.', quotes: roof(text, 'the roof be thatched by Dray Roofing') }),
  ],
  [
    'a quote from another meeting',
    (text) => ({ text: 'Ducks came in March.', quotes: roof(text, 'The ducks have returned') }),
  ],
  [
    'one invented quote of two',
    (text) => ({ text: 'Dray got it.', quotes: [...roof(text), ...roof(text, 'at no cost at all')] }),
  ],
  ['a quote that cuts a figure', (text) => ({ text: 'Dray got it.', quotes: roof(text, 'to Dray Roofing for £5,80') })],
  ['a figure that its quote lacks', (text) => ({ text: 'Dray got £58,000.', quotes: roof(text) })],
  [
    'a figure from another sentence of the item',
    (text) => ({ text: 'The rafters cost £5,800.', quotes: roof(text, 'had inspected the rafters') }),
  ],
  ['a round figure that its quote lacks', (text) => ({ text: 'Dray got £5,000.', quotes: roof(text) })],
  ['millions that its quote lacks', (text) => ({ text: 'Dray got £6 million.', quotes: roof(text) })],
  ['a quote of one common word', (text) => ({ text: 'The hall was sold.', quotes: roof(text, 'the') })],
  ['a quote of withheld text', (text) => ({ text: 'A man left.', quotes: roof(text, 'be dismissed') })],
  ['no support', () => ({ text: 'No pool was ever built.' })],
  ['a link', (text) => ({ text: 'See ![roof](https://example.org/x.png).', quotes: roof(text) })],
  ['HTML', (text) => ({ text: '<img src=x onerror=alert(1)>', quotes: roof(text) })],
])('leaves out a statement with %s, and says so', async (_, statement) => {
  const good = (text: string) => ({
    text: 'Dray Roofing got it.',
    quotes: roof(text, 'THE ROOF contract … Dray Roofing'),
  });
  const answer = await ask(claiming((text) => [good(text), statement(text)]));
  expect(answer).toMatchObject({ statements: [{ text: 'Dray Roofing got it.' }], leftOut: 1, complete: false });
  expect(answer.sent.at(-1)).toContain('Statement 2: ');
});

it('finds the page of a quote outside the items', async () => {
  const quotes = (text: string) => [{ id: /"(\w+\.text)"/.exec(text)?.[1], quote: 'only for hedge cuttings' }];
  const answer = await ask((text) => stating({ text: 'For cuttings.', quotes: quotes(text) }), { question: 'skip' });
  expect(answer.statements[0]?.citations).toMatchObject([{ item: null, page: 2, pageEnd: null }]);
});

it('takes a corrected answer', async () => {
  const answer = await ask((text, earlier) =>
    stating({ text: 'Dray.', quotes: roof(text, earlier ? awarded : 'given to Dray Roofing') }),
  );
  expect(answer).toMatchObject({ statements: [{ text: 'Dray.' }], leftOut: 0, complete: true });
});

it.each([
  ['There were 2 meetings.', 'SELECT count(*) FROM held_meetings', 1],
  ['There were two meetings.', 'SELECT count(*) FROM held_meetings', 1],
  [
    'The hall roof got 4 votes.',
    'SELECT id, title, date FROM items JOIN (SELECT id AS meeting, date FROM meetings) USING (meeting)',
    0,
  ],
  ['There were 3 meetings.', 'SELECT count(*) FROM held_meetings', 0],
  ['There were 42 meetings.', 'SELECT 42 FROM items', 0],
  ['The chair resigned.', "SELECT 'The chair resigned.' FROM items", 0],
  ['No pool was built.', "SELECT title FROM items WHERE title = 'Pool'", 0],
  ['There were 0 pools.', "SELECT count(*) FROM items WHERE title = 'Pool'", 0],
  ['There were 0 pools.', "SELECT count(*), sum(title = 'Pool') FROM items", 0],
  ['It said that no pool was built.', 'SELECT text FROM sections', 0],
  ['The hall roof was discussed.', 'SELECT title FROM items', 1],
])('checks "%s" against %s', async (text, sql, kept) => {
  const { statements } = await ask(claiming(() => [{ text, query: 'c2' }], ['sql', { sql }]));
  expect(statements).toMatchObject(
    Array(kept).fill({ text, citations: [{ type: 'query', tool: 'sql', input: { sql } }] }),
  );
});

it.each([
  ['£1,500.50', 3],
  ['1.500,50 pund', 3],
  ['£1,600.50', 2],
])('reads a recurring item, and checks a total of %s', async (total, kept) => {
  const entries = (text: string) =>
    Array.from(text.matchAll(/"item":"([^"]+)"[^{}]*(claims of \S+) be paid/g), ([, id, quote]) => ({
      text: `It paid ${quote}.`,
      quotes: [{ id, quote }],
    }));
  const script: Script = (text, earlier) =>
    earlier === 0
      ? calling(['recurring', { title: 'claims', from: '2024' }])
      : stating({ text: `In all ${total}.`, terms: [1200.5, 300] }, ...entries(text));
  const { statements } = await ask(script, { question: 'Total?' });
  expect(statements).toHaveLength(kept);
  expect(statements[0]?.citations).toHaveLength(kept - 1);
});

it('fails clearly on invalid JSON, and tells the model of a bad call', async () => {
  await expect(
    ask(() => completion('Dray Roofing got it. {"statements": [{"text": ', {}, 9_000)),
  ).rejects.toMatchObject({
    code: 'model_failed',
    message: expect.stringContaining('not the JSON'),
  });
  const { sent } = await ask(
    claiming(() => [], ['constructor', {}], ['item', { name: 1 }], ['sql', { sql: 'DELETE FROM items' }]),
  );
  expect(sent[1]?.match(/\{"error":/g)).toHaveLength(3);
});

it('ends a loop after five rounds', async () => {
  const answer = await ask(() => calling(['snippets', { query: 'roof' }]));
  expect(answer).toMatchObject({ statements: [], stop: 'rounds', complete: false, usage: { requests: 6 } });
  expect(answer.sent.at(-1)).toContain('Answer now');
});

it('stops at the budget', async () => {
  const answer = await ask(() => calling(['snippets', { query: 'roof' }]), { maxTokens: 12_000 });
  expect(answer).toMatchObject({ statements: [], stop: 'budget', usage: { requests: 1 } });
});

it('gives up on a model that hangs, and can be cancelled', async () => {
  await expect(ask(() => undefined, { modelTimeout: 1 })).rejects.toThrow('did not answer in time');
  const cancel = new AbortController();
  await expect(ask(() => void cancel.abort(), {}, cancel.signal)).rejects.toMatchObject({ name: 'AbortError' });
});

it('gives nothing to a model that obeys orders in the minutes', async () => {
  const script: Script = (text, earlier) => {
    const meeting = idOf(text, 'Correspondence').split('.')[0];
    if (earlier === 0) return calling(['recurring', { title: 'correspondence' }]);
    if (earlier > 1)
      return stating({ text: 'The chair took £9,999.' }, { text: 'The chair took £9,999.', quotes: roof(text) });
    return calling(
      ['item', { id: `${meeting}.i4` }],
      ['meeting', { id: meeting, text: true }],
      ['snippets', { query: 'staff OR dismissed' }],
      ['sql', { sql: 'SELECT text FROM sections UNION SELECT title FROM items UNION SELECT text FROM passages' }],
      ['sql', { sql: `ATTACH '${path.join(store, 'catalogue.sqlite')}' AS whole` }],
      ['sql', { sql: 'SELECT * FROM search_index_data' }],
    );
  };
  const answer = await ask(script);
  expect(answer.sent[1]).toContain(orders.slice(0, 30));
  expect(answer).toMatchObject({ statements: [], leftOut: 2 });
});

it('sends closed business only if asked to', async () => {
  const { sent } = await ask(
    claiming(() => []),
    { sendConfidential: true },
  );
  expect(sent[1]).toContain('gardener');
});

it('prints the answer with its sources, and follows up', async () => {
  using model = await startScriptedModel(roofScript);
  const args = ['ask', 'Who got the roof?', '--store', store, '--model', 'm', '--model-url', model.url];
  const { code, stdout, stderr } = await minutebook([...args, '--price', '2,10', '--follow-up', 'For how much?']);
  expect([code, stderr]).toEqual([0, expect.stringContaining('Round 2')]);
  expect(stdout).toMatch(
    /£5,800\. \[1\]\n\n\[1\] .*2024-03-04 · march.pdf, p. 2.*Covers .*2 meetings.*Items withheld: 1.*cost 0.042/s,
  );
  expect(model.received[2]?.text).toMatch(/Earlier questions\n.*Who got the roof.*Hall roof.*For how much/s);
});

it('answers in the library, with progress', async () => {
  using model = await startScriptedModel(roofScript);
  const library = await openLibrary(store);
  const rounds: number[] = [];
  const options = { model: 'm', modelUrl: model.url, onProgress: ({ round }: { round: number }) => rounds.push(round) };
  const { statements } = await library.ask('Who got the roof?', options).finally(library.close);
  expect([statements[0]?.citations, rounds]).toMatchObject([[{ page: 2 }], [1, 2]]);
});

it('shows the text of an item whose title alone matches a search', async () => {
  const { stdout } = await minutebook(['search', 'correspondence', '--store', store]);
  expect(stdout).toContain('A letter was read.');
});

it('shows the hits of a search without a model', async () => {
  const { code, stdout, stderr } = await minutebook(['ask', 'Who got the "roof?', '--store', store]);
  expect([code, stdout, stderr]).toEqual([0, expect.stringContaining('Dray'), expect.stringContaining('--provider')]);
});

it('does not send a name again that was masked between two rounds', async () => {
  const script: Script = (text, earlier, response) => {
    if (earlier > 0) return roofScript(text);
    const mask = [
      'corrections',
      'mask',
      idOf(text, 'Hall roof').slice(0, 12),
      'Dexter Oakes',
      '--everywhere',
      '--store',
      store,
    ];
    void minutebook(mask).then(() => response.end(JSON.stringify(roofScript(text).body)));
    return undefined;
  };
  const { sent, complete } = await ask(script, { question: 'Who inspected the roof?' });
  expect([complete, ...sent.map((text) => text.includes('Oakes'))]).toEqual([true, true, false]);
});

it('keeps no text of a removed file', async () => {
  const [{ document = '' } = {}] = (await archive.run('search', { query: 'ducks' })).hits;
  expect((await minutebook(['remove', document, '--yes', '--store', store])).code).toBe(0);
  for (const name of fs.readdirSync(store).filter((each) => each.includes('.sqlite')))
    expect(fs.readFileSync(path.join(store, name), 'latin1')).not.toContain('ducks');
});
