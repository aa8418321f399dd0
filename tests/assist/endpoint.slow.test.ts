import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { noUsage } from '#assist/endpoint/budget.ts';
import { openClient } from '#assist/endpoint/client.ts';
import type { ModelRequest } from '#assist/reading/request.ts';
import { assistEach } from '#assist/runs/documents.ts';
import { completion, startScriptedModel } from '../servers/model.ts';
import { answerTo, archiveOf, decisionsOf, factsOf, minutes, missed, modelIssues } from './samples.ts';

type Script = Parameters<typeof startScriptedModel>[0];

const { signal } = new AbortController();
const good = (text: string) => completion(answerTo(text));
const error = (status: number, body: object, headers = { 'retry-after': '0' }) => ({
  status,
  headers,
  body: { error: body },
});
const overflow = error(400, { code: 'context_length_exceeded' });
const truncated = completion('{"meeting":', { finish_reason: 'length' });

async function against(script: Script, timeoutSeconds = 50) {
  const server = await startScriptedModel(script);
  onTestFinished(server[Symbol.dispose]);
  const client = await openClient({ url: server.url, timeoutSeconds });
  const archive = await archiveOf(minutes());
  const send = (request: ModelRequest) => client(request, signal);
  return { ...archive, ...server, send, run: () => archive.assistWith(send) };
}

describe('a failure keeps the record and raises an issue:', () => {
  it.each<[string, string, Script]>([
    ['no response', 'timeout', () => undefined],
    ['a stalled body', 'timeout', (_text, _earlier, response) => void response.write('{')],
    ['a dropped connection', 'unreachable', (_text, _earlier, response) => void response.destroy()],
    ['a quota that lasts an hour', 'rate-limited', () => error(429, {}, { 'retry-after': '3600' })],
    ['500 every time', 'http-error', () => error(500, {})],
    ['a web page', 'http-error', () => ({ body: '<html>' })],
    ['an overflow at every size', 'context-overflow', () => overflow],
    ['a prompt that is cut at every size', 'context-overflow', (text) => completion(answerTo(text), {}, 700)],
    ['an endless answer', 'truncated', () => truncated],
    ['a refusal', 'refused', () => completion('', { message: { content: null, refusal: 'No.' } })],
    ['a content filter', 'refused', () => completion('', { finish_reason: 'content_filter' })],
    ['prose', 'invalid', () => completion('These are minutes.')],
    ['another schema', 'invalid', () => completion({ items: 'three' })],
  ])('%s', async (_name, failure, script) => {
    const { run, record } = await against(script, failure === 'timeout' ? 0.1 : 50);
    const before = factsOf(await record());
    expect(await run()).toMatchObject({ status: 'failed', failure });
    expect(factsOf(await record())).toEqual(before);
    expect(modelIssues(await record())).toEqual(['MODEL_FAILED']);
  });
});

describe('recovery', () => {
  it('waits as long as Retry-After says', async () => {
    const { run, received } = await against((text, earlier) =>
      earlier ? good(text) : error(429, {}, { 'retry-after': '1' }),
    );
    expect((await run()).status).toBe('applied');
    expect((received[1]?.time ?? 0) - (received[0]?.time ?? 0)).toBeGreaterThan(900);
  });

  it.each([overflow, truncated, completion(answerTo(''), {}, 700), completion(answerTo(''), {}, 4098, 'fp_ollama')])(
    'splits a request that is too long',
    async (tooLong) => {
      const { run, received, record } = await against((text, earlier) => (earlier ? good(text) : tooLong));
      await run();
      expect(received).toHaveLength(3);
      expect(decisionsOf(await record())).toContain(missed);
    },
  );

  it("keeps another server's answer whose prompt happens to have the length of a context", async () => {
    const { run, received } = await against((text) => completion(answerTo(text), {}, 4096));
    expect((await run()).status).toBe('applied');
    expect(received).toHaveLength(1);
  });

  it('clears the issue when a later run succeeds, here with reasoning and a code fence', async () => {
    const fenced = (text: string) => `<think>{hm}</think>\`\`\`json\n${JSON.stringify(answerTo(text))}\n\`\`\``;
    const { run, record } = await against((text, earlier) => completion(earlier > 1 ? fenced(text) : ''));
    expect([(await run()).status, (await run()).status]).toEqual(['failed', 'applied']);
    expect(modelIssues(await record())).toEqual([]);
  });

  it('ends a run whose endpoint keeps failing', async () => {
    const { run: assist, received, id } = await against(() => error(401, {}));
    const run = { jobs: 1, signal, usage: noUsage(), isLive: true, assist, onDocument: () => undefined };
    expect(await assistEach(Array(10).fill(id), run)).toBe('endpoint');
    expect(received).toHaveLength(3);
  });
});

describe('an endpoint with rules of its own', () => {
  /** `refusalOf` gives the server's message for a request that it does not take. */
  async function strictServer(refusalOf: (body: Record<string, unknown>) => string | false) {
    const server = await against((text, earlier) => {
      const message = refusalOf(server.received[earlier]?.body ?? {});
      return message ? error(400, { message }) : good(text);
    });
    return server;
  }

  it('gets the output limit under the name that Ollama reads', async () => {
    const { assistWith, send, received } = await against(good);
    await assistWith(send, { parameters: { max_completion_tokens: 500 } });
    expect(received.map(({ body }) => [body.max_tokens, body.max_completion_tokens])).toEqual([[500, undefined]]);
  });

  it('is sent the parameters that a reasoning model refuses only once', async () => {
    const { assistWith, send, received } = await strictServer((body) =>
      'max_tokens' in body
        ? "Unsupported parameter: 'max_tokens'. Use 'max_completion_tokens' instead."
        : 'temperature' in body && "Unsupported value: 'temperature' does not support 0 with this model.",
    );
    expect((await assistWith(send, { chunkSize: 300 })).status).toBe('applied');
    expect(received.map(({ body }) => [body.max_tokens, body.temperature, body.max_completion_tokens])).toEqual([
      [12_000, 0, undefined],
      [undefined, 0, 12_000],
      [undefined, undefined, 12_000],
      [undefined, undefined, 12_000],
    ]);
  });

  it.each(['ignores', 'refuses'])('gets the schema in the prompt if it %s response_format', async (kind) => {
    const hasSchema = (body: object = {}) => JSON.stringify(body).includes('# JSON Schema of the answer');
    const server = await against((text, earlier) => {
      const body = server.received[earlier]?.body ?? {};
      if (kind === 'refuses' && 'response_format' in body) return error(400, { message: 'No response_format here' });
      return hasSchema(body) ? good(text) : completion({ items: 'three' });
    });
    expect((await server.assistWith(server.send, { chunkSize: 300 })).status).toBe('applied');
    expect(server.received.map(({ body }) => hasSchema(body))).toEqual([false, true, true]);
  });

  it('fails with advice if it refuses the temperature that the user chose', async () => {
    const { assistWith, send } = await strictServer((body) => 'temperature' in body && 'temperature is unsupported');
    expect(await assistWith(send, { parameters: { temperature: 0.3 } })).toMatchObject({
      status: 'failed',
      message: expect.stringContaining(String.raw`"{\"temperature\": null}"`),
    });
  });

  it('gets the whole text without a limit if it counts the limit against its context, as vLLM does', async () => {
    const { run, received } = await strictServer(
      (body) =>
        ('max_tokens' in body || 'max_completion_tokens' in body) &&
        "This model's maximum context length is 8192 tokens. However, you requested 12000 output tokens.",
    );
    expect((await run()).status).toBe('applied');
    expect(received).toHaveLength(2);
    expect(received[1]?.text).toBe(received[0]?.text);
  });
});

describe('the client', () => {
  it('ignores the variables of its library, and does not repeat its key', async () => {
    using other = await startScriptedModel(good);
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('OPENAI_BASE_URL', other.url).stubEnv('OPENAI_API_KEY', 'foreign').stubEnv('OPENAI_ORG_ID', 'foreign');
    vi.stubEnv('OPENAI_CUSTOM_HEADERS', 'x-token: foreign').stubEnv('MINUTEBOOK_MODEL_KEY', 'own-key');
    await expect(openClient({ url: '', timeoutSeconds: 1 })).rejects.toThrow('needs an endpoint');
    const { run, received } = await against(() => error(401, { message: 'Bad key own-key' }));
    expect((await run()).message).toContain('Bad key [key]');
    expect(received).toMatchObject([{ url: '/v1/chat/completions', headers: { authorization: 'Bearer own-key' } }]);
    expect(JSON.stringify(received)).not.toContain('foreign');
    expect(other.received).toEqual([]);
  });

  it('follows no redirect', async () => {
    using other = await startScriptedModel(good);
    const { run } = await against(() => ({ status: 307, headers: { location: other.url }, body: '' }));
    expect((await run()).failure).toBe('http-error');
    expect(other.received).toEqual([]);
  });
});
