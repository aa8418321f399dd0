import { describe, expect, it } from 'vitest';
import { completionReply, errorReply } from '#assist/endpoint/reply.ts';
import { retryPause } from '#assist/endpoint/retries.ts';
import { completion } from '../servers/model.ts';
import { answerTo, minutes } from './samples.ts';

const plain = answerTo(minutes().reduce((text, line, at) => `${text}#${at + 1} ${line}\n`, ''));
const answer = { ...plain, otherMeetings: [], privatePersons: [], proxies: [] };
const json = JSON.stringify(answer);
const draft = JSON.stringify({ ...answer, items: [] });
const replyTo = (message: object) => completionReply(completion('', { message }).body);
const changed = (from: string | RegExp, to: string) => {
  expect(json.replace(from, to)).not.toBe(json);
  return replyTo({ content: json.replace(from, to) });
};
const withAnswer = (expected: unknown) => ({ answer: expected, tokens: { input: 3000, output: 300 } });

describe('the answer is found', () => {
  it.each<[string, object]>([
    [
      'in parts',
      {
        content: [
          { type: 'thinking', thinking: [{ text: draft }] },
          { type: 'text', text: json },
        ],
      },
    ],
    ['in reasoning_content', { content: '\n', reasoning_content: json }],
    ['in reasoning', { content: null, reasoning: `Block 2 has {b}. ${json}` }],
    ['in a tool call', { content: null, tool_calls: [{ function: { name: 'minutes', arguments: json } }] }],
    ['beside a draft', { content: json, reasoning_content: draft, tool_calls: null }],
    ['after a thought', { content: `<thought>A "{b} mark. ${draft}</thought>${json}` }],
    ['after an unmarked draft', { content: `First ${draft}, or rather:\n\`\`\`json\n${json}\n\`\`\`` }],
    ['inside the thinking tags', { content: `<think>${json}</think>\n` }],
    ['before a remark', { content: `${json}\nI ignored {b} and {"items": "none"}.` }],
    ['in a wrapper', { content: `[{"minutes": ${json}}]` }],
  ])('%s', (_name, message) => expect(replyTo(message)).toEqual(withAnswer(answer)));

  it.each<[string, object]>([
    ['a draft that the model then withdrew', { content: 'I cannot tell.', reasoning_content: draft }],
    ['a draft before a broken answer', { content: `[THINK]${draft}[/THINK]${json.slice(0, 400)}` }],
    ['an answer that ends early', { content: json.slice(0, json.indexOf(',"otherMeetings"')) }],
    ['an empty object', { content: '{}' }],
    ['endless nesting', { content: '{"items":['.repeat(20_000) }],
  ])('but not in %s', (_name, message) => expect(replyTo(message)).toMatchObject({ failure: 'invalid' }));
});

describe('a slip', () => {
  it.each<[string | RegExp, string]>([
    [/"adopted"/g, '"Adopted"'],
    [/"level":1/g, '"level":"1"'],
    ['"yes":2', '"yes":"2"'],
    ['"number":"2"', '"number":2'],
    [/"votes":\[\]/g, '"votes":null'],
    [/"mover":null,|"votes":\[\],/g, ''],
    ['"names":["Reed"]', '"names":"Reed",'],
    ['"startTime"', '"start_time"'],
    [/}$/, '\n```'],
  ])('is repaired: %s as %s', (from, to) => expect(changed(from, to)).toEqual(withAnswer(answer)));

  it.each<[string, string, string, string]>([
    ['"adopted"', '"approved"', '"adopted"', '"unknown"'],
    ['"pass"', '"carried"', '"pass"', 'null'],
    ['"yes":2', '"yes":"most"', '"yes":2', '"yes":null'],
    ['"level":1', '"level":3', '"level":1', '"level":2'],
    ['"option":"no"', '"option":"cool"', '{"option":"no","names":["Reed"]}', ''],
    ['"level":1', '"level":1,"closed":true', '"level":1', '"level":1,"closed":"[?]"'],
  ])('costs only its value: %s as %s', (from, to, before, after) =>
    expect(changed(from, to)).toEqual(withAnswer(JSON.parse(json.replace(before, after)))),
  );

  it('is not assumed if the answer follows another schema', () =>
    expect(changed(/"(title|names)"/g, '"other $1"')).toMatchObject({ failure: 'invalid' }));

  it('never costs a page a line', () => {
    const page = (y: unknown) => ({ regions: [{ kind: 'Body', left: 1, right: 9, lines: [{ y, text: 'Agreed.' }] }] });
    const read = (y: unknown) => completionReply(completion({ rotation: '0', ...page(y) }).body, 0, true);
    expect(read('40')).toMatchObject({ answer: { rotation: 0, regions: [{ kind: 'body', lines: [{ y: 40 }] }] } });
    expect(read(null)).toMatchObject({ failure: 'invalid' });
  });
});

it.each<[object, object]>([
  [{ error: { code: 502, message: 'Lost' } }, { failure: 'http-error', status: 502 }],
  [[{ error: { code: '429' } }], { failure: 'rate-limited' }],
  [{ error: 'The prompt exceeds the context length.' }, { failure: 'context-overflow' }],
  [{ choices: [{ message: { content: json }, error: { code: 503 } }] }, { failure: 'http-error', status: 503 }],
  [{ choices: [{ message: { content: json }, finish_reason: 'error' }] }, { failure: 'http-error' }],
  [{ choices: [{ finish_reason: 'content_filter: RECITATION' }] }, { failure: 'refused' }],
  [{ choices: [{ message: {}, finish_reason: 'SAFETY' }] }, { failure: 'refused' }],
  [{ choices: [{ message: { content: '{' }, finish_reason: 'model_length' }] }, { failure: 'truncated' }],
])('classifies a failure with status 200: %#', (body, reply) => expect(completionReply(body)).toMatchObject(reply));

it.each<[number, unknown, string]>([
  [400, { error: { code: 'content_policy_violation' } }, 'refused'],
  [400, { error: { message: 'Output blocked by content filtering policy' } }, 'refused'],
  [403, { error: { metadata: { flagged_input: 'gate' } } }, 'refused'],
  [403, '<html>Blocked by the content filter of your office</html>', 'http-error'],
  [429, { error: { message: 'Request too large for this model on tokens per min' } }, 'context-overflow'],
])('classifies HTTP %d %j', (status, body, failure) => expect(errorReply(status, body).failure).toBe(failure));

describe('the pause after a 429', () => {
  const pause = (text: string, headers = {}, retries = 0) =>
    retryPause(errorReply(429, text), { status: 429, headers, text }, retries);

  it.each<[string, object, number]>([
    ['', { 'retry-after': '90' }, 90],
    ['', { 'retry-after-ms': '2000', 'retry-after': '9' }, 2],
    ['[{"error":{"details":[{"retryDelay": "15s"}]}}]', {}, 15],
    ['Please try again in 1m3s.', {}, 63],
    ['Please try again in 2000ms.', {}, 2],
    ['Please retry after 20 seconds.', {}, 20],
  ])('follows %j %j', (text, headers, seconds) => expect(pause(text, headers)).toBe(seconds * 1000 + 50));

  it('lasts until a stated time', () => {
    const time = new Date(Date.now() + 300_000);
    for (const headers of [{ 'retry-after': time.toUTCString() }, { 'x-ratelimit-reset': String(+time) }])
      expect(pause('', headers)).toBeGreaterThan(200_000);
  });

  it('adds up to over a minute if the server names no time, and then ends', () => {
    const pauses = Array.from({ length: 8 }, (_, retries) => pause('', {}, retries));
    expect(pauses.pop()).toBeNull();
    expect(pauses.reduce((sum: number, each) => sum + Number(each), 0)).toBeGreaterThan(60_000);
  });

  it.each(['insufficient_quota', '"quotaId":"RequestsPerDay","retryDelay":"9s"', 'Try again in 2h5m.'])(
    'is not made for %s',
    (text) => expect(pause(text)).toBeNull(),
  );
});
