// The forward pass of the tagger's network. It follows `Network` in training/network/model.py, and has its names.
import { type Bag, type BagName, bagNames, featureHash } from '#extractors/tagger/features/bags.ts';
import { scoresPerToken } from '#extractors/tagger/labels.ts';
import type { Window } from '#extractors/tagger/windows.ts';
import { weightsIn } from './graph.ts';
import { type Address, type Kernels, openKernels } from './kernels/kernels.ts';
import {
  convolution,
  floatBytes,
  layerNorm,
  linear,
  type Matrix,
  type Model,
  matrixIn,
  projection,
  recurrent,
} from './layers.ts';
import type { ModelFiles } from './model-files.ts';

const embeddingWidth = 48;
const width = 96;
const sentenceWidth = 128;
const factors = { mentions: 0.3, recurrent: 2 } as const;

/** PyTorch numbers the tensors that it rearranges for the export. */
const inputNames = { word: 'onnx::MatMul_646', print: 'onnx::MatMul_647', layout: 'onnx::MatMul_648' } as const;
const recurrentNames = [
  { norm: 'network.recurrent.0.norm', bias: 'onnx::LSTM_711', input: 'onnx::LSTM_712', state: 'onnx::LSTM_713' },
  { norm: 'network.recurrent.1.norm', bias: 'onnx::LSTM_762', input: 'onnx::LSTM_763', state: 'onnx::LSTM_764' },
] as const;

/** Returns `scoresPerToken` scores for each token. */
type Forward = (window: Pick<Window, 'bags' | 'form'>) => Float32Array;

/** The group of each row of a matrix. */
interface Grouping {
  readonly index: Address;
  readonly groups: number;
}

export function openForward({ graph, vocabulary }: ModelFiles): Forward {
  const kernels = openKernels();
  const model = { kernels, weights: weightsIn(graph) };
  const embed = embeddings(model, vocabulary);
  const below = [1, 2].map((distance, i) => convolution(model, `network.below.${i}`, width, distance));
  const above = [1, 3].map((distance, i) => convolution(model, `network.above.${i}`, width, distance));
  const tokenNorm = layerNorm(model, 'network.token_norm', width);
  const readSentences = sentenceLayers(model);
  const fromSentence = linear(model, 'network.from_sentence', sentenceWidth, width);
  const fromWord = linear(model, 'network.from_word', width, width);
  const outputNorm = layerNorm(model, 'network.output_norm', width);
  const scores = linear(model, 'network.scores', width, scoresPerToken);

  const forward: Forward = ({ bags, form }) => {
    const { length } = bags.word.index;
    const word = groupingOf(kernels, bags.word.index, length, bags.word.rows.length);
    const print = groupingOf(kernels, bags.print.index, length, bags.print.rows.length);
    const sentence = groupingOf(kernels, bags.layout.index, length, form.length);
    const forms = groupingOf(kernels, form, bags.layout.rows.length, form.length);
    const x = matrixIn(kernels, length, width);
    const add = (rows: Matrix, { index }: Grouping, factor = 1): void =>
      kernels.addRows(rows.at, index, length, width, factor, x.at);
    floatsOf(kernels, x).fill(0);
    kernels.temporarily(() => {
      add(embed('word', bags.word), word);
      add(embed('print', bags.print), print);
      add(embed('layout', bags.layout), sentence);
    });
    for (const layer of below) layer(x);
    kernels.temporarily(() => {
      const tokens = tokenNorm(x);
      add(fromSentence(readSentences(tokens, sentence, forms)), sentence);
      add(fromWord(groupMeans(kernels, tokens, word)), word, factors.mentions);
    });
    for (const layer of above) layer(x);
    return firstColumns(kernels, scores(outputNorm(x)), scoresPerToken);
  };
  return (window) => kernels.temporarily(() => forward(window));
}

/** Gives each row of a bag the projected sum of its features' embeddings. */
function embeddings(model: Model, vocabulary: Uint32Array): (name: BagName, bag: Bag) => Matrix {
  const { kernels, weights } = model;
  const table = kernels.copyIn(weights.integers('table', (vocabulary.length + 1) * embeddingWidth));
  const known = kernels.copyIn(vocabulary);
  const inputOf = (name: BagName): { scales: Address; project: (x: Matrix) => Matrix } => {
    const step = weights.embeddingSteps[bagNames.indexOf(name)] ?? 0;
    const scales = weights.floats(`${inputNames[name]}.step`, embeddingWidth).map((own) => own * step);
    return { scales: kernels.copyIn(scales), project: projection(model, inputNames[name], embeddingWidth, width) };
  };
  const inputs = { word: inputOf('word'), print: inputOf('print'), layout: inputOf('layout') };
  return (name, { rows }) => {
    const hashes = new Uint32Array(rows.reduce((total, row) => total + row.length, 0));
    const ends = new Uint32Array(rows.length);
    let count = 0;
    rows.forEach((row, i) => {
      for (const feature of row) hashes[count++] = featureHash(name, feature);
      ends[i] = count;
    });
    const ids = kernels.copyIn(hashes);
    kernels.lookUp(ids, count, known, vocabulary.length);
    const sums = matrixIn(kernels, rows.length, embeddingWidth);
    kernels.embed(ids, kernels.copyIn(ends), rows.length, table, embeddingWidth, inputs[name].scales, sums.at);
    return inputs[name].project(sums);
  };
}

function sentenceLayers(model: Model): (tokens: Matrix, sentence: Grouping, forms: Grouping) => Matrix {
  const { kernels } = model;
  const toSentence = linear(model, 'network.to_sentence', 4 * width, sentenceWidth);
  const first = recurrent(model, recurrentNames[0], sentenceWidth, factors.recurrent);
  const fromForm = linear(model, 'network.from_form', 2 * sentenceWidth, sentenceWidth);
  const second = recurrent(model, recurrentNames[1], sentenceWidth, factors.recurrent);
  const sentenceNorm = layerNorm(model, 'network.sentence_norm', sentenceWidth);
  return (tokens, sentence, forms) => {
    const pooled = matrixIn(kernels, sentence.groups, 4 * width);
    kernels.pool(tokens.at, tokens.rows, width, sentence.index, pooled.at);
    const s = toSentence(pooled);
    first(s);
    kernels.temporarily(() => {
      const withPeers = matrixIn(kernels, s.rows, 2 * sentenceWidth);
      kernels.join(s.at, groupMeans(kernels, s, forms).at, forms.index, s.rows, sentenceWidth, withPeers.at);
      kernels.addPositive(fromForm(withPeers).at, s.rows * sentenceWidth, s.at);
    });
    second(s);
    return sentenceNorm(s);
  };
}

/** The kernels trust an index, and a wrong one could make them overwrite the weights. */
function groupingOf(kernels: Kernels, index: readonly number[], length: number, groups: number): Grouping {
  const values = new Uint32Array(index);
  let isValid = values.length === length;
  for (let i = 0; i < length; i++) isValid &&= (values[i] ?? groups) < groups;
  if (!isValid) throw new RangeError('A window of the tagger refers to a row that it does not have.');
  return { index: kernels.copyIn(values), groups };
}

function groupMeans(kernels: Kernels, x: Matrix, { index, groups }: Grouping): Matrix {
  const means = matrixIn(kernels, groups, x.width);
  kernels.groupMeans(x.at, x.rows, x.width, index, groups, kernels.allocate(groups * floatBytes), means.at);
  return means;
}

/** Valid until the next allocation. */
function floatsOf({ memory }: Kernels, matrix: Matrix): Float32Array {
  return new Float32Array(memory.buffer, matrix.at, matrix.rows * matrix.width);
}

/** Copies them out of the kernels' memory. */
function firstColumns(kernels: Kernels, matrix: Matrix, count: number): Float32Array {
  const all = floatsOf(kernels, matrix);
  for (let row = 1; row < matrix.rows; row++)
    all.copyWithin(row * count, row * matrix.width, row * matrix.width + count);
  return all.slice(0, matrix.rows * count);
}
