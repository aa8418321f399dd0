// Proves the protocol against a real server. The model is far too small for the task, so this says nothing about quality.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openClient } from '#assist/endpoint/client.ts';
import type { Reply } from '#assist/endpoint/reply.ts';
import { startLlama } from '../servers/model.ts';
import { archiveOf, factsOf, minutes, modelIssues, textOf } from './samples.ts';

/** The model cannot follow the real instructions, and any change to their wording would change its answer. */
const instructions = { role: 'system', content: 'Point at the facts of these minutes, in JSON.' };

let llama: Awaited<ReturnType<typeof startLlama>>;

beforeAll(async () => {
  llama = await startLlama(768);
});
afterAll(() => llama?.kill());

async function ask(lines: string[], parameters: Record<string, unknown>) {
  const client = await openClient({ url: llama.url, timeoutSeconds: 500 });
  const { assistWith, record } = await archiveOf(lines);
  const before = factsOf(await record());
  const replies: Reply<unknown>[] = [];
  await assistWith(
    async (request) => {
      const messages = [instructions, { role: 'user', content: textOf(request) }];
      const reply = await client(
        { ...request, minTokens: 0, body: { ...request.body, messages } },
        new AbortController().signal,
      );
      replies.push(reply);
      return reply;
    },
    { parameters },
  );
  expect(factsOf(await record())).toEqual(before);
  return { replies, issues: modelIssues(await record()) };
}

it('gets an answer in the schema from llama-server, and keeps the better record', async () => {
  // Without a bias towards closing them, this model repeats the entries of a list until its tokens run out.
  const { replies, issues } = await ask(minutes(), {
    max_completion_tokens: 300,
    logit_bias: [
      ['],', 12],
      [']', 12],
    ],
  });
  expect(replies).toMatchObject([{ answer: { meeting: {} }, tokens: { input: expect.any(Number) } }]);
  expect(issues).toEqual(['MODEL_REJECTED']);
});

it("recognises the server's context overflow and truncation", async () => {
  const figures = Array.from({ length: 14 }, (_, row) => `Meter ${row} showed ${'31415926 '.repeat(7)}units.`);
  const { replies, issues } = await ask(minutes(2031, ...figures), { max_completion_tokens: 2 });
  expect([replies[0], replies.at(-1)]).toMatchObject([{ failure: 'context-overflow' }, { failure: 'truncated' }]);
  expect(issues).toEqual(['MODEL_FAILED']);
});
