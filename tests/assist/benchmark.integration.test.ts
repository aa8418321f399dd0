// The benchmark tries a model at a real llama.cpp server. The model is far too small for the task, so its answer is not used.
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { tryModel } from '#bench/benchmark/answers/trial.ts';
import { scored } from '#bench/benchmark/measure.ts';
import { importSample } from '../bench/answered.ts';
import { startLlama } from '../servers/model.ts';

it('sends the real request to llama-server, and scores what comes of it', async () => {
  const llama = await startLlama(6144);
  onTestFinished(() => llama.kill());
  const { archive, build, root } = await importSample();
  // Without a bias towards closing them, this model repeats the entries of a list until its tokens run out.
  const parameters = { max_completion_tokens: 400, logit_bias: ['],', ']', '":[]', '[]'].map((token) => [token, 12]) };
  const flags = ['--model=tiny', `--model-url=${llama.url}`, `--model-parameters=${JSON.stringify(parameters)}`];
  const tried = await tryModel(
    [archive],
    { flags, replies: path.join(root, 'replies'), agrees: async () => true },
    build,
  );
  const [report] = tried?.reports ?? [];
  expect(report?.usage.inputTokens).toBeGreaterThan(3000);
  expect(report?.problems).toMatchObject([{ name: 'marsh.pdf' }]);
  expect(tried?.measured[0]?.findings).toEqual(scored(archive).findings);
});
