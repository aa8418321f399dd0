import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { openClient } from '#assist/endpoint/client.ts';
import { adaptedBody, unrestricted } from '#assist/endpoint/parameters.ts';
import { completionReply, errorReply, type FailedReply } from '#assist/endpoint/reply.ts';
import { retryPause } from '#assist/endpoint/retries.ts';
import { testRequest } from '#assist/reading/request.ts';
import { causeOf } from '#operations/services/model/failures.ts';
import { startScriptedModel } from '../servers/model.ts';
import { settings } from './samples.ts';

const error = (message: string, more = {}) => ({ error: { message, ...more } });
const ask = async (url: string) =>
  (await (
    await openClient({ url, timeoutSeconds: 50 })
  )(testRequest(settings), new AbortController().signal)) as FailedReply;

afterEach(() => void vi.unstubAllEnvs());

const expected = {
  firewall: ['unreachable', 'IT department'],
  credit: ['credit', 'Add credit'],
  workspace: ['provider', 'one workspace'],
} as const;

it.each<[keyof typeof expected, number, unknown]>([
  ['firewall', 403, '<html itemtype="https://schema.org/WebPage">This category is not allowed.</html>'],
  ['firewall', 403, ''],
  ['firewall', 403, error('Access denied due to Virtual Network/Firewall rules.')],
  ['credit', 402, error('Payment required.')],
  ['credit', 429, error('Look at your plan. '.repeat(30), { type: 'insufficient_quota' })],
  ['credit', 429, [error('Your prepayment credits are depleted.')]],
  ['credit', 429, error('No more this month.', { details: { error_code: 'enforced_spend_limit_reached' } })],
  ['credit', 400, error('Your credit balance is too low.')],
  ['credit', 400, error('You have reached your specified workspace API usage limits.')],
  ['credit', 403, error('Key limit exceeded.')],
  ['workspace', 400, error('anthropic-workspace-id is required with this API key.')],
])('gives the advice on %s for status %d, and asks only once: %#', async (diagnosis, status, body) => {
  using server = await startScriptedModel(() => ({ status, body }));
  const reply = await ask(server.url);
  const [cause, advice] = expected[diagnosis];
  expect(reply).toMatchObject({ failure: status === 429 ? 'rate-limited' : 'http-error', diagnosis });
  expect([causeOf(reply), reply.detail, server.received.length]).toEqual([cause, expect.stringContaining(advice), 1]);
});

it.each<[string, number, unknown]>([
  ['key', 403, error('This key may not use the model.')],
  ['key', 400, [error('API key not valid.')]],
  ['quota', 429, [error('You exceeded your current quota, please check your plan and billing details.')]],
])('still blames the %s for status %d', (cause, status, body) => expect(causeOf(errorReply(status, body))).toBe(cause));

it('names a proxy that forbids the address, and does not try again', async () => {
  const onConnect = vi.fn((_, socket) => socket.end('HTTP/1.1 403 Forbidden\r\n\r\n'));
  const proxy = http.createServer().on('connect', onConnect);
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void proxy.close());
  using model = await startScriptedModel(() => ({ body: '' }));
  vi.stubEnv('no_proxy', '').stubEnv('NO_PROXY', '');
  vi.stubEnv('https_proxy', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  expect(await ask(model.url.replace('http', 'https'))).toMatchObject({
    failure: 'unreachable',
    diagnosis: 'firewall',
  });
  expect(onConnect).toHaveBeenCalledOnce();
});

it.each([
  [503, 63_500],
  [529, 63_500],
  [500, 1_500],
])('after status %d without Retry-After, waits %d ms in all', (status, total) => {
  const pauses = Array.from({ length: 20 }, (_, retries) =>
    retryPause(errorReply(status, ''), { status, headers: {}, text: '' }, retries),
  );
  expect(pauses.reduce((sum: number, each) => sum + Number(each), 0)).toBe(total);
});

it('outlasts an overload, and announces only a long wait', async () => {
  using server = await startScriptedModel((_, earlier) => ({
    status: 503,
    headers: { 'retry-after-ms': earlier < 3 ? '0' : '60000' },
    body: error('Loading model'),
  }));
  const stop = new AbortController();
  const client = await openClient({ url: server.url, timeoutSeconds: 50 });
  await expect(
    client(testRequest(settings), stop.signal, undefined, (_, reply) => stop.abort(reply)),
  ).rejects.toThrow();
  expect([server.received.length, stop.signal.reason.diagnosis]).toEqual([4, 'overloaded']);
});

it.each<[number, unknown]>([
  [401, error('Incorrect key.')],
  [400, [error('API key not valid.')]],
])('says where a key was entered that status %d refuses', async (status, body) => {
  using server = await startScriptedModel(() => ({ status, body }));
  vi.stubEnv('MINUTEBOOK_MODEL_KEY', 'own-9f3c');
  const client = await openClient({ url: server.url, key: 'typed-77c1', timeoutSeconds: 50 });
  const typed = (await client(testRequest(settings), new AbortController().signal)) as FailedReply;
  const fromVariable = await ask(server.url);
  expect([typed, fromVariable].map(causeOf)).toEqual(['key', 'key']);
  expect(typed.detail).toMatch(/Check the key that you gave for this endpoint\.$/);
  expect(fromVariable.detail).toMatch(/Check the key in MINUTEBOOK_MODEL_KEY\.$/);
});

it.each<[string, object, object, boolean]>([
  ['counted', {}, { completion_tokens: 12_000, completion_tokens_details: { reasoning_tokens: 11_500 } }, true],
  ['counted only in the total', {}, { completion_tokens: 20, total_tokens: 15_000 }, true],
  ['shown beside the answer', { reasoning_content: 'First, the date. Or wait.' }, {}, true],
  ['shown in the answer', { content: '<think>First, the date.' }, {}, true],
  ['short', {}, { completion_tokens: 12_000, completion_tokens_details: { reasoning_tokens: 900 } }, false],
  ['absent', { content: '{"items": [' }, { completion_tokens: 12_000, total_tokens: 15_000 }, false],
])('blames a cut-off answer on reasoning that is %s: %#', (_, message, usage, isBlamed) => {
  const choices = [{ message: { content: '', ...message }, finish_reason: 'length' }];
  const reply = completionReply({ choices, usage: { prompt_tokens: 3000, ...usage } }) as FailedReply;
  expect(reply.failure).toBe('truncated');
  expect(/on reasoning.*max_completion_tokens/.test(reply.detail ?? '')).toBe(isBlamed);
});

it.each([
  ['https://api.openai.com/v1', 'max_completion_tokens'],
  ['https://marsh.openai.azure.com/openai/v1', 'max_completion_tokens'],
  ['https://generativelanguage.googleapis.com/v1beta/openai', 'max_tokens'],
  ['https://api.mistral.ai/v1', 'max_tokens'],
  ['http://localhost:11434/v1', 'max_tokens'],
])('sends %s one limit, as %s, under whichever name the user gave it', (url, name) => {
  for (const parameters of [{ max_tokens: 700 }, { max_completion_tokens: 700 }]) {
    const body = adaptedBody(testRequest({ ...settings, parameters }), unrestricted, url);
    expect(Object.entries(body).filter(([key]) => key.startsWith('max_'))).toEqual([[name, 700]]);
  }
});
