// The kinds of layers in the tagger's network. Each loads its weights, and returns the function that applies them.
//
// The 8-bit weights are multiplied with inputs of 16 bits. With 8 bits there too, scores would move by a tenth.
import type { Weights } from './graph.ts';
import type { Address, Kernels } from './kernels/kernels.ts';

/** Rows of floats. */
export interface Matrix {
  readonly at: Address;
  readonly rows: number;
  readonly width: number;
}

export interface Model {
  readonly kernels: Kernels;
  readonly weights: Weights;
}

type Layer = (x: Matrix) => Matrix;
/** It adds its result to its input. */
type ResidualLayer = (x: Matrix) => void;

export const floatBytes = 4;
/** `multiply` writes whole tiles. */
const tile = { rows: 4, outputs: 8 } as const;

export function matrixIn(kernels: Kernels, rows: number, width: number): Matrix {
  return { at: kernels.allocate((rows + tile.rows) * width * floatBytes), rows, width };
}

/** Weights in the order of the kernels, with the step of each output. */
interface Packed {
  readonly depth: number;
  readonly width: number;
  readonly values: Address;
  readonly steps: Address;
}

function packed(kernels: Kernels, values: Int8Array, steps: Float32Array, depth: number, strides = [depth, 1]): Packed {
  const [outputStride = 0, inputStride = 0] = strides;
  const width = Math.ceil(steps.length / tile.outputs) * tile.outputs;
  const at = kernels.allocate(2 * width * depth);
  kernels.temporarily(() => kernels.pack(kernels.copyIn(values), steps.length, outputStride, depth, inputStride, at));
  return { depth, width, values: at, steps: kernels.copyIn(steps) };
}

function quantised(kernels: Kernels, { at, rows, width }: Matrix): Address {
  const out = kernels.allocate((rows + tile.rows) * kernels.quantisedRowBytes.value);
  kernels.quantise(at, rows, width, out);
  return out;
}

function product(kernels: Kernels, { depth, width, values, steps }: Packed, bias: Float32Array): Layer {
  const biasAt = kernels.copyIn(bias);
  return (x) => {
    const out = matrixIn(kernels, x.rows, width);
    kernels.temporarily(() =>
      kernels.multiply(quantised(kernels, x), x.rows, depth, values, steps, biasAt, width, out.at),
    );
    return out;
  };
}

/** The result's width is rounded up to whole tiles. */
export function linear({ kernels, weights }: Model, name: string, depth: number, width: number): Layer {
  const values = weights.integers(`${name}.weight.int8`, width * depth);
  const steps = weights.floats(`${name}.weight.step`, width);
  return product(kernels, packed(kernels, values, steps, depth), weights.floats(`${name}.bias`, width));
}

/** Without a bias. Its steps are per input, so the caller applies them. */
export function projection({ kernels, weights }: Model, name: string, depth: number, width: number): Layer {
  const values = weights.integers(`${name}.int8`, depth * width);
  const steps = new Float32Array(width).fill(1);
  return product(kernels, packed(kernels, values, steps, depth, [1, width]), new Float32Array(width));
}

export function layerNorm({ kernels, weights }: Model, name: string, width: number): Layer {
  const gain = kernels.copyIn(weights.floats(`${name}.weight`, width));
  const bias = kernels.copyIn(weights.floats(`${name}.bias`, width));
  return (x) => {
    const out = matrixIn(kernels, x.rows, width);
    kernels.normalise(x.at, x.rows, width, gain, bias, out.at);
    return out;
  };
}

/** Over each token and its two neighbours at a distance. */
export function convolution(model: Model, name: string, width: number, distance: number): ResidualLayer {
  const { kernels, weights } = model;
  const norm = layerNorm(model, `${name}.norm`, width);
  const values = weights.integers(`${name}.linear.weight.int8`, 3 * width * width);
  const steps = weights.floats(`${name}.linear.weight.step`, width);
  const bias = kernels.copyIn(weights.floats(`${name}.linear.bias`, width));
  const tap = (i: number): Packed => packed(kernels, values.subarray(i * width), steps, width, [3 * width, 1]);
  const [before, own, after] = [tap(0), tap(1), tap(2)];
  return (x) =>
    kernels.temporarily(() => {
      const normed = norm(x);
      const input = quantised(kernels, normed);
      // The sums replace the normalised rows, which are still in the CPU's cache.
      const sums = normed.at;
      kernels.multiply(input, x.rows, width, own.values, own.steps, bias, width, sums);
      if (x.rows > distance) {
        const rows = x.rows - distance;
        const laterInput = input + distance * kernels.quantisedRowBytes.value;
        kernels.multiply(
          input,
          rows,
          width,
          before.values,
          before.steps,
          0,
          width,
          sums + distance * width * floatBytes,
        );
        kernels.multiply(laterInput, rows, width, after.values, after.steps, 0, width, sums);
      }
      kernels.addPositive(sums, x.rows * width, x.at);
    });
}

/** The names of a recurrent layer's tensors. */
interface RecurrentNames {
  readonly norm: string;
  readonly bias: string;
  readonly input: string;
  readonly state: string;
}

/** A bidirectional LSTM, whose states count `factor` times. */
export function recurrent(model: Model, names: RecurrentNames, width: number, factor: number): ResidualLayer {
  const { kernels, weights } = model;
  const norm = layerNorm(model, names.norm, width);
  const size = width / 2;
  const gates = 4 * size;
  const directions = [0, 1].map((direction) => {
    const half = (name: string, depth: number): Packed => {
      const values = weights.integers(`${name}.int8`, 2 * gates * depth).subarray(direction * gates * depth);
      const steps = weights.floats(`${name}.step`, 2 * gates).subarray(direction * gates, (direction + 1) * gates);
      return packed(kernels, values, steps, depth);
    };
    // ONNX has one bias for the input and one for the state.
    const biases = weights.floats(names.bias, 4 * gates).subarray(direction * 2 * gates);
    const bias = biases.subarray(0, gates).map((value, i) => value + (biases[gates + i] ?? 0));
    return { fromInput: product(kernels, half(names.input, width), bias), fromState: half(names.state, size) };
  });
  return (x) =>
    kernels.temporarily(() => {
      const normed = norm(x);
      const cells = kernels.allocate(2 * size * floatBytes);
      for (const [direction, { fromInput, fromState }] of directions.entries())
        kernels.recur(
          fromInput(normed).at,
          x.rows,
          size,
          direction,
          fromState.values,
          fromState.steps,
          cells,
          factor,
          x.at,
        );
    });
}
