import { expect, it } from 'vitest';
import { scoresPerToken } from '#extractors/tagger/labels.ts';
import type { Window } from '#extractors/tagger/windows.ts';
import { readModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { installedNetwork, openNetwork } from '#pipeline/stages/tagger/network.ts';

/** One sentence of the same word. `row` is the word's row, of which there is one. */
function windowOf(length: number, row = 0): Window {
  const index = Array(length).fill(0);
  const bag = { rows: [['word=a']], index };
  const bags = { word: { ...bag, index: Array(length).fill(row) }, print: bag, layout: bag, verdict: bag };
  return { tokens: [], core: { start: 0, end: 0 }, bags, sentence: index, form: [0] };
}

it('answers windows that are sent at once, each with its own scores', async () => {
  const network = await installedNetwork();
  const scored = await Promise.all([40, 3, 12].map((length) => network.run(windowOf(length))));
  expect(scored.map(({ scores }) => scores.length / scoresPerToken)).toEqual([40, 3, 12]);
});

it('fails only the window on which the runtime fails', async () => {
  const network = await installedNetwork();
  const [before, bad, after] = await Promise.allSettled([0, 7, 0].map((row) => network.run(windowOf(5, row))));
  expect([before?.status, bad?.status]).toEqual(['fulfilled', 'rejected']);
  expect(after).toEqual(before);
});

it('rejects a graph that the runtime cannot load', async () => {
  await expect(openNetwork({ ...readModelFiles(), graph: new Uint8Array(8) })).rejects.toThrow(/do not know/);
});

it.each([
  ['another operator', 'Relu', 'Tanh', /its graph has the hash \w+, not \w+\. See "Changing the network"/],
  ['a missing tensor', 'network.scores.bias', 'network.scores.none', /it has no tensor network\.scores\.bias/],
])('rejects a graph with %s', async (_, name, other, message) => {
  const files = readModelFiles();
  const graph = Buffer.from(files.graph);
  graph.write(other, graph.lastIndexOf(name));
  await expect(openNetwork({ ...files, graph })).rejects.toThrow(message);
});

it('rejects the vocabulary of another network', async () => {
  const files = readModelFiles();
  const vocabulary = files.vocabulary.subarray(1);
  await expect(openNetwork({ ...files, vocabulary })).rejects.toThrow(/tensor table has another size/);
});

it('lets timers run between windows', async () => {
  const network = await installedNetwork();
  const signal = AbortSignal.timeout(1);
  let windows = 0;
  for (; windows < 1000 && !signal.aborted; windows++) await network.run(windowOf(100));
  expect(windows).toBeLessThan(1000);
});
