// Compares the tagger's kernels with ONNX Runtime, which computes the exported graph in floats.
import * as fc from 'fast-check';
import { env, InferenceSession, Tensor } from 'onnxruntime-web';
import { afterAll, describe, expect, it } from 'vitest';
import { bagNames, featureHash } from '#extractors/tagger/features/bags.ts';
import { wordFeatures } from '#extractors/tagger/features/words.ts';
import { type Window, windowsOf } from '#extractors/tagger/windows.ts';
import { segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { openForward } from '#pipeline/stages/tagger/forward.ts';
import { weightsIn } from '#pipeline/stages/tagger/graph.ts';
import { openKernels } from '#pipeline/stages/tagger/kernels/kernels.ts';
import { linear } from '#pipeline/stages/tagger/layers.ts';
import { readModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { documentOf } from '../extractors/typeset.ts';

type Input = Pick<Window, 'bags' | 'form'>;

env.wasm.numThreads = 1;
env.logLevel = 'error';

const { graph: installed, vocabulary } = readModelFiles();
const ids = new Map(Array.from(vocabulary, (hash, i) => [hash, i + 1]));

/** Scores are log-odds, mostly between -20 and 10. */
const tolerance = 0.002;

function feedsOf({ bags, form }: Input) {
  const feeds: Record<string, Tensor> = { form: new Tensor(Int32Array.from(form)) };
  for (const name of bagNames) {
    const { rows, index } = bags[name];
    const width = Math.max(1, ...rows.map((row) => row.length));
    const values = new Int32Array(rows.length * width);
    for (const [i, row] of rows.entries())
      values.set(
        row.map((feature) => ids.get(featureHash(name, feature)) ?? 0),
        i * width,
      );
    feeds[`${name}.rows`] = new Tensor(values, [rows.length, width]);
    feeds[`${name}.index`] = new Tensor(Int32Array.from(index));
  }
  return feeds;
}

const [minutes] = windowsOf(
  await segmentPages(
    documentOf([
      '!Minutes of the Harbour Board, 4 May 2021',
      'Present: Oskar Lind (chair), Vera Holm',
      '',
      '!1. Repair of the quay',
      'Lind moved that £5,800 be spent on a new deck. For: 4. Against: 1. The motion was carried.',
      '',
      '!2. Fees',
      'The board resolved to postpone the matter.',
    ]),
  ),
);
if (!minutes) throw new Error('The minutes have no window.');
const known = minutes.bags;

/** Sentences of so many tokens, with the features of the minutes in random order. */
async function inputOf(lengths: number[], seed = 1): Promise<Input> {
  const sentence = lengths.flatMap((length, i) => Array(length).fill(i));
  const picks = (count: number, below: number, salt: number) =>
    fc.sample(fc.noBias(fc.nat(below - 1)), { numRuns: count, seed: seed + salt });
  const bagOf = async (rows: Input['bags']['word']['rows'], salt: number) => ({
    rows,
    index: await picks(sentence.length, rows.length, salt),
  });
  const layouts = (await picks(lengths.length, known.layout.rows.length, 3)).map((i) => known.layout.rows[i] ?? []);
  return {
    form: (await picks(lengths.length, 5, 4)).map((form, i) => Math.min(form, i)),
    bags: {
      word: await bagOf([...known.word.rows, [], ['word=in no vocabulary']], 1),
      print: await bagOf(known.print.rows, 2),
      layout: { rows: layouts, index: sentence },
    },
  };
}

/** The graph with other weights and another scale of its embeddings, as training would export it. */
function retrained(): Uint8Array {
  const graph = Buffer.from(installed);
  const weights = weightsIn(graph);
  for (const name of ['table', 'network.below.1.linear.weight.int8', 'onnx::LSTM_713.int8', 'onnx::MatMul_647.int8'])
    weights
      .integers(name)
      .subarray(name === 'table' ? 48 : 0)
      .reverse();
  const bytesOf = (value = 0) => Buffer.from(Float32Array.of(value).buffer);
  for (const step of weights.embeddingSteps) bytesOf(0.011).copy(graph, graph.indexOf(bytesOf(step)));
  expect(weightsIn(graph).embeddingSteps).toEqual(Array(3).fill(Math.fround(0.011)));
  return graph;
}

describe.each([
  ['the installed network', () => installed],
  ['a retrained network', retrained],
])('%s scores like ONNX Runtime', async (_, graphOf) => {
  const graph = graphOf();
  const forward = openForward({ graph, vocabulary });
  const session = await InferenceSession.create(graph, { graphOptimizationLevel: 'basic' });
  afterAll(() => session.release());

  async function expectSameScores(input: Input) {
    const expected = (await session.run(feedsOf(input))).scores?.data as Float32Array;
    const scores = forward(input);
    expect(scores).toHaveLength(expected.length);
    const error = scores.reduce((max, score, i) => Math.max(max, Math.abs(score - (expected[i] ?? 0))), 0);
    expect(error).toBeLessThan(tolerance);
  }

  it('on minutes', () => expectSameScores(minutes));

  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 150])('on one sentence of %i tokens', async (length) =>
    expectSameScores(await inputOf([length])),
  );

  it('on many sentences of one token', async () => expectSameScores(await inputOf(Array(601).fill(1))));

  it('on the longest window', async () => expectSameScores(await inputOf(Array(30).fill(150))));

  it('on a word with more features than 16 bits could sum', async () => {
    const input = await inputOf([3]);
    const word = { rows: [Array(500).fill(wordFeatures('resolved')).flat()], index: [0, 0, 0] };
    return expectSameScores({ ...input, bags: { ...input.bags, word } });
  });

  it('on random windows', () => {
    const lengths = fc.array(fc.integer({ min: 1, max: 30 }), { minLength: 1, maxLength: 12 });
    const property = fc.property(lengths, fc.nat(1000), async (each, seed) =>
      expectSameScores(await inputOf(each, seed)),
    );
    return fc.assert(property, { seed: 1, numRuns: 20 });
  });
});

it('gives a window the same bytes, whatever came before it', async () => {
  const forward = openForward({ graph: installed, vocabulary });
  const inputs = await Promise.all([[1], [2, 3], [7]].map((lengths) => inputOf(lengths)));
  const first = inputs.map(forward);
  forward(await inputOf(Array(40).fill(25)));
  expect(inputs.toReversed().map(forward).reverse()).toEqual(first);
});

it('sums the largest products of the widest layer without overflow', () => {
  const [kernels, depth] = [openKernels(), 384];
  const weights = {
    integers: (_: string, length = 0) => new Int8Array(length).fill(-128),
    floats: (_: string, length = 0) => new Float32Array(length).fill(1),
    embeddingSteps: [],
  };
  const layer = linear({ kernels, weights }, 'layer', depth, 8);
  const { at } = layer({ at: kernels.copyIn(new Float32Array(depth).fill(-1)), rows: 1, width: depth });
  for (const sum of new Float32Array(kernels.memory.buffer, at, 8)) expect(sum).toBeCloseTo(128 * depth + 1, 1);
});
